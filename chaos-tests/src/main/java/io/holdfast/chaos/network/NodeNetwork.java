// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import io.holdfast.chaos.cluster.NodeHost;
import io.holdfast.chaos.cluster.SystemCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A network namespace for each node, with links that can reset and refuse connections. Needs root and {@code ip}.
 *
 * <p>A router connects the namespaces with each other and with this process. Each node has a ghost: a namespace with
 * the same address, where nothing listens. While a link is reset, the router sends its packets to the ghosts, whose
 * kernels answer with resets. So no packet filter is needed.
 */
public final class NodeNetwork implements AutoCloseable {
    private static final String ROUTER_SETTINGS =
            // Reverse path filtering would drop the packets of a ghost, because the router reaches its address
            // elsewhere.
            "cd /proc/sys/net/ipv4 && echo 1 >ip_forward && echo 0 >conf/all/rp_filter && echo 0 >conf/default/rp_filter";

    private final String name = "hf" + ProcessHandle.current().pid();
    private final String router = name + "-r";
    private final String subnet = Subnets.free();
    private final int nodes;
    private final List<String> namespaces = new ArrayList<>();

    private NodeNetwork(int nodes) throws IOException {
        this.nodes = nodes;
    }

    /**
     * Creates a network for nodes with numbers from 1.
     *
     * @throws IOException if that is not possible here; nothing is left then
     */
    public static NodeNetwork of(int nodes) throws IOException {
        NodeNetwork network = new NodeNetwork(nodes);
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(network::closeAtExit));
            network.create();
            return network;
        } catch (IOException e) {
            network.close();
            throw e;
        }
    }

    private void create() throws IOException {
        addNamespace(router);
        SystemCommand.run("ip", "netns", "exec", router, "sh", "-c", ROUTER_SETTINGS);
        connect(0, "", name);
        ip("addr add %s/32 dev %s".formatted(secondAddress(), name));
        ip("-n %s route add %s via %s".formatted(router, secondAddress(), ownAddress()));
        for (int node = 1; node <= nodes; node++) {
            int ghost = nodes + node;
            addNamespace(namespace(node));
            connect(node, namespace(node), "eth0");
            addNamespace(namespace(ghost));
            connect(ghost, namespace(ghost), "eth0");
            ip("-n %s addr add %s/32 dev lo".formatted(namespace(ghost), address(node)));
            ip("-n %s route add default via %s table %d".formatted(router, address(ghost), table(node)));
        }
    }

    private void addNamespace(String namespace) throws IOException {
        ip("netns add %s".formatted(namespace));
        namespaces.add(namespace);
        ip("-n %s link set lo up".formatted(namespace));
    }

    /**
     * Connects a host with the router.
     *
     * @param namespace empty for that of this process
     */
    private void connect(int host, String namespace, String device) throws IOException {
        String there = namespace.isEmpty() ? "" : "-n " + namespace + " ";
        String gateway = subnet + (4 * host + 1);
        ip("%slink add %s type veth peer name %s netns %s".formatted(there, device, port(host), router));
        ip("-n %s addr add %s/30 dev %s".formatted(router, gateway, port(host)));
        ip("-n %s link set %s up".formatted(router, port(host)));
        ip("%saddr add %s/30 dev %s".formatted(there, address(host), device));
        ip("%slink set %s up".formatted(there, device));
        ip("%sroute add %s0/24 via %s".formatted(there, subnet, gateway));
    }

    /** Returns where each node runs, in order. */
    public List<NodeHost> hosts() {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(node ->
                        new NodeHost(address(node), address(node), List.of("ip", "netns", "exec", namespace(node))))
                .toList();
    }

    /** Resets all connections between two nodes when they are next used, and refuses new ones. */
    public void reset(int a, int b) throws IOException {
        ip("-n %s rule add iif %s to %s lookup %d".formatted(router, port(a), address(b), table(b)));
        ip("-n %s rule add iif %s to %s lookup %d".formatted(router, port(b), address(a), table(a)));
    }

    /** Restores the link after {@link #reset}. */
    public void restore(int a, int b) throws IOException {
        ip("-n %s rule del iif %s to %s lookup %d".formatted(router, port(a), address(b), table(b)));
        ip("-n %s rule del iif %s to %s lookup %d".formatted(router, port(b), address(a), table(a)));
    }

    /** Returns the address at which nodes reach this process. */
    public String ownAddress() {
        return address(0);
    }

    /** Returns another address at which nodes reach this process. */
    public String secondAddress() {
        return subnet + 254;
    }

    /** Drops packets to a node: a tenth of them, or those above a low rate if the kernel has no netem. */
    public void losePackets(int node) throws IOException {
        try {
            tc("qdisc add dev " + port(node) + " root netem loss 10%");
        } catch (IOException e) {
            tc("qdisc add dev " + port(node) + " root tbf rate 32kbit burst 1600 limit 1600");
        }
    }

    /** Ends {@link #losePackets}, and returns the number of dropped packets. */
    public long stopLosingPackets(int node) throws IOException {
        Matcher dropped = Pattern.compile("dropped (\\d+)").matcher(tc("-s qdisc show dev " + port(node)));
        tc("qdisc del dev " + port(node) + " root");
        return dropped.find() ? Long.parseLong(dropped.group(1)) : 0;
    }

    private String tc(String arguments) throws IOException {
        return SystemCommand.run(("tc -n " + router + " " + arguments).split(" ", -1));
    }

    private String namespace(int host) {
        return name + "-" + host;
    }

    private String address(int host) {
        return subnet + (4 * host + 2);
    }

    /** Returns the name of the router's interface to the host. */
    private static String port(int host) {
        return "port" + host;
    }

    /** Returns the number of the routing table that leads to the node's ghost. */
    private static int table(int node) {
        return 100 + node;
    }

    private static void ip(String arguments) throws IOException {
        SystemCommand.run(("ip " + arguments).split(" ", -1));
    }

    /** Removes the namespaces, and with them all interfaces. */
    @Override
    public synchronized void close() throws IOException {
        for (String namespace : namespaces) {
            ip("netns del %s".formatted(namespace));
        }
        namespaces.clear();
    }

    private void closeAtExit() {
        try {
            close();
        } catch (IOException e) {
            System.err.println("Network namespaces remain. Remove them with `ip netns del`: " + e.getMessage());
        }
    }
}
