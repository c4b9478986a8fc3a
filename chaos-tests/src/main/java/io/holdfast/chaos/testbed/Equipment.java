// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.testbed;

import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.SystemCommand;
import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.network.HostsFile;
import io.holdfast.chaos.network.NodeNetwork;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Libraries and network namespaces of one run, as far as this machine provides them. */
public final class Equipment implements AutoCloseable {

    private final Path folder = Files.createTempDirectory("holdfast-equipment-");
    private final Map<Capability, String> missing = new EnumMap<>(Capability.class);
    private final boolean usesProxies;
    private final ProxyNetwork network;
    private Optional<PowerLoss> power = Optional.empty();
    private Optional<SystemFaults> system = Optional.empty();
    private Optional<NodeNetwork> namespaces = Optional.empty();
    private Optional<HostsFile> names = Optional.empty();

    /** Prepares the capabilities for a cluster of that many nodes. */
    public Equipment(Set<Capability> needed, int nodes) throws IOException {
        if (needed.contains(Capability.LIBRARIES)) {
            try {
                power = Optional.of(PowerLoss.prepare(folder));
                system = Optional.of(new SystemFaults(folder));
            } catch (IOException e) {
                missing.put(Capability.LIBRARIES, "needs Linux and a C compiler (" + e.getMessage() + ")");
            }
        }
        if (needed.contains(Capability.NAMESPACES)) {
            try {
                SystemCommand.run("tc", "-V");
                namespaces = Optional.of(NodeNetwork.of(nodes));
            } catch (IOException e) {
                missing.put(Capability.NAMESPACES, "needs root, ip and tc (" + e.getMessage() + ")");
            }
        }
        String own = namespaces.map(NodeNetwork::ownAddress).orElse("127.0.0.1");
        if (needed.contains(Capability.NAMES)) {
            String second = namespaces.map(NodeNetwork::secondAddress).orElse("127.0.0.2");
            names = Optional.of(new HostsFile(folder.resolve("hosts"), own, second));
        }
        usesProxies = needed.contains(Capability.PROXIES) || names.isPresent();
        network = new ProxyNetwork(own, names);
    }

    /** Returns the reason why a needed capability is missing; empty if it is available. */
    public Optional<String> whyMissing(Capability capability) {
        return Optional.ofNullable(missing.get(capability));
    }

    /**
     * Starts a cluster that uses this equipment, and waits until it serves.
     *
     * @param settings adds the settings of the scenario
     * @param overlay a folder with classes that the nodes load instead of their own
     */
    public ProcessCluster start(
            int nodes, UnaryOperator<ClusterPlan> settings, Optional<Path> overlay, boolean isSecure) {
        ClusterPlan plan = settings.apply(namespaces
                .map(each -> ClusterPlan.on(each.hosts()))
                .orElse(ClusterPlan.of(nodes))
                .secure(isSecure));
        if (system.isPresent()) {
            plan = system().watching(power().watching(plan));
        }
        plan = names.map(HostsFile::jvmOption).map(plan::withJvmOptions).orElse(plan);
        plan = overlay.map(plan::withClasses).orElse(plan);
        return usesProxies ? ProcessCluster.start(plan, network::advertise) : ProcessCluster.start(plan);
    }

    public ProxyNetwork network() {
        return network;
    }

    public PowerLoss power() {
        return power.orElseThrow();
    }

    public SystemFaults system() {
        return system.orElseThrow();
    }

    public NodeNetwork namespaces() {
        return namespaces.orElseThrow();
    }

    /** Ends the faults of links, disks and clocks. */
    void heal() {
        network.heal();
        system.ifPresent(SystemFaults::heal);
    }

    @Override
    public void close() throws IOException {
        network.close();
        FileTrees.delete(folder);
        if (namespaces.isPresent()) {
            namespaces.get().close();
        }
    }
}
