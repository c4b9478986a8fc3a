// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.server.config.MemberConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Configuration of a {@link ProcessCluster}.
 *
 * @param hosts the host of each node
 * @param settings additional YAML for the configuration, such as {@code "snapshots: {log-bytes: 1MiB}\n"}
 * @param jvmOptions additional options for the JVM of every node
 * @param environment additional environment variables for the process of a node
 * @param isSecure whether all ports use TLS, and the cluster needs authentication
 */
public record ClusterPlan(
        List<NodeHost> hosts,
        String settings,
        List<String> jvmOptions,
        Function<MemberConfig, Map<String, String>> environment,
        boolean isSecure) {
    private static final String BEYOND_LOOPBACK = "insecure: true\n";

    public ClusterPlan {
        hosts = List.copyOf(hosts);
        jvmOptions = List.copyOf(jvmOptions);
    }

    /** Returns a plan for nodes with the default configuration. */
    public static ClusterPlan of(int nodes) {
        return new ClusterPlan(Collections.nCopies(nodes, NodeHost.LOOPBACK), "", List.of(), member -> Map.of(), false);
    }

    /** Returns a plan for one node on each of these hosts. */
    public static ClusterPlan on(List<NodeHost> hosts) {
        return new ClusterPlan(hosts, BEYOND_LOOPBACK, List.of(), member -> Map.of(), false);
    }

    public ClusterPlan secure(boolean secure) {
        return new ClusterPlan(hosts, settings, jvmOptions, environment, secure);
    }

    public ClusterPlan withSettings(String yaml) {
        return new ClusterPlan(hosts, settings + yaml, jvmOptions, environment, isSecure);
    }

    /** Returns a plan with another address for clients than that of loopback. */
    public ClusterPlan reachedAt(String address) {
        List<NodeHost> reached = hosts.stream()
                .map(host -> new NodeHost(address, host.nodes(), host.prefix()))
                .toList();
        return new ClusterPlan(reached, settings + BEYOND_LOOPBACK, jvmOptions, environment, isSecure);
    }

    /** Returns a plan with more options for the JVM of every node. */
    public ClusterPlan withJvmOptions(String... options) {
        List<String> all = new ArrayList<>(jvmOptions);
        all.addAll(List.of(options));
        return new ClusterPlan(hosts, settings, all, environment, isSecure);
    }

    /** Returns a plan with more environment variables for the process of every node. */
    public ClusterPlan withEnvironment(Function<MemberConfig, Map<String, String>> variables) {
        return new ClusterPlan(hosts, settings, jvmOptions, variables, isSecure);
    }

    /** Returns a plan whose nodes load the classes in that folder instead of their own. */
    public ClusterPlan withClasses(Path folder) {
        return withJvmOptions(ClassOverlay.option(folder));
    }

    /**
     * Returns a plan for a cluster that runs for about a minute, or whose nodes are restarted often. The nodes use only
     * the first JIT compiler, because the second one would use more time on a small machine than it saves. A start
     * takes about half as long.
     */
    public ClusterPlan shortLived() {
        return withJvmOptions("-XX:TieredStopAtLevel=1");
    }
}
