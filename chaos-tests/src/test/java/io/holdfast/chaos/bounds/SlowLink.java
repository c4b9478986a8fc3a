// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.bounds;

import io.holdfast.chaos.cluster.SystemCommand;
import io.holdfast.chaos.network.Subnets;
import java.io.IOException;
import java.util.List;

/** A network namespace behind a slow link. Needs root, {@code ip} and {@code tc}. */
final class SlowLink implements AutoCloseable {
    private final String subnet;
    private final String name = "hf-" + ProcessHandle.current().pid();
    private final String outer = name + "o";
    private final String inner = name + "i";

    private SlowLink(String subnet) {
        this.subnet = subnet;
    }

    /**
     * Makes the namespace.
     *
     * @param rate as {@code tc} writes it
     * @throws IOException if that is not possible here; nothing is left then
     */
    static SlowLink of(String rate) throws IOException {
        SlowLink link = new SlowLink(Subnets.free());
        try {
            link.set(rate);
            return link;
        } catch (IOException e) {
            link.close();
            throw e;
        }
    }

    private void set(String rate) throws IOException {
        SystemCommand.run("ip", "netns", "add", name);
        SystemCommand.run("ip", "link", "add", outer, "type", "veth", "peer", "name", inner, "netns", name);
        SystemCommand.run("ip", "addr", "add", address() + "/30", "dev", outer);
        SystemCommand.run("ip", "link", "set", outer, "up");
        SystemCommand.run("ip", "-n", name, "addr", "add", subnet + "2/30", "dev", inner);
        SystemCommand.run("ip", "-n", name, "link", "set", inner, "up");
        SystemCommand.run(
                "tc", "qdisc", "add", "dev", outer, "root", "tbf", "rate", rate, "burst", "32kbit", "latency", "400ms");
        SystemCommand.run(
                "tc", "-n", name, "qdisc", "add", "dev", inner, "root", "tbf", "rate", rate, "burst", "32kbit",
                "latency", "400ms");
    }

    /** Returns the address outside of the namespace that is reached through the link. */
    String address() {
        return subnet + 1;
    }

    /** Returns the command that runs another command within the namespace. */
    List<String> prefix() {
        return List.of("ip", "netns", "exec", name);
    }

    /** Removes the namespace, and with it both ends of the link. */
    @Override
    public void close() throws IOException {
        SystemCommand.run("ip", "link", "del", outer);
        SystemCommand.run("ip", "netns", "del", name);
    }
}
