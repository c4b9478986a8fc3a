// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Content of a configuration file: the settings of all nodes of a cluster, and the addresses that the command line
 * needs.
 *
 * @param file the path of the file
 * @param warnings one line for each setting that is allowed, but probably not intended
 */
public record ClusterConfig(
        Path file,
        String cluster,
        List<MemberConfig> members,
        boolean insecure,
        NodeConfig.Sessions sessions,
        NodeConfig.Limits limits,
        NodeConfig.Raft raft,
        NodeConfig.Snapshots snapshots,
        NodeConfig.Disk disk,
        int maxVersion,
        Optional<String> meteredQueues,
        SecurityConfig security,
        LoggingConfig logging,
        List<String> warnings) {
    public ClusterConfig {
        members = List.copyOf(members);
        warnings = List.copyOf(warnings);
    }

    public Optional<MemberConfig> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /**
     * Returns the member with that name.
     *
     * @throws ConfigException if there is none; the message has the names of all members
     */
    public MemberConfig requireMember(String name) {
        return member(name)
                .orElseThrow(() -> new ConfigException(file + ": nodes: there is no node '" + name + "'; the nodes are "
                        + String.join(
                                ", ", members.stream().map(MemberConfig::name).toList())));
    }

    /**
     * Returns the configuration of the node with that name. Does not check whether the node may listen on its
     * addresses.
     */
    public NodeConfig forNode(String name) {
        return new NodeConfig(
                cluster,
                requireMember(name),
                members,
                insecure,
                sessions,
                limits,
                raft,
                snapshots,
                disk,
                maxVersion,
                meteredQueues,
                security);
    }
}
