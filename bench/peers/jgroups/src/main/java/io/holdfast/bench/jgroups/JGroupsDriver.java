// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.jgroups;

import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;
import org.jgroups.JChannel;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.CounterService;

/** Member of a jgroups-raft group with counters. The library is embedded, so the driver is the third member. */
public final class JGroupsDriver implements Driver {
    private final CounterService counters;

    private JGroupsDriver(String addresses, int index) throws Exception {
        String[] all = addresses.split(",", -1);
        System.setProperty("port", all[index].substring(all[index].indexOf(':') + 1));
        System.setProperty("hosts", addresses.replaceAll(":(\\d+)", "[$1]"));
        System.setProperty("member", "m" + index);
        JChannel channel = new JChannel("raft-stack.xml").name("m" + index);
        counters = new CounterService(channel).allowDirtyReads(false);
        channel.connect("bench");
        RAFT raft = channel.getProtocolStack().findProtocol(RAFT.class);
        while (raft.leader() == null) {
            Thread.sleep(100);
        }
    }

    /** Runs a member. The arguments are the addresses of all members, and the own index unless it is the last. */
    public static void main(String[] arguments) {
        DriverMain.serve(
                () -> new JGroupsDriver(arguments[0], arguments.length > 1 ? Integer.parseInt(arguments[1]) : 2));
    }

    @Override
    public Driver.Call open(Operation operation, String name) throws Exception {
        if (operation != Operation.ADD) {
            throw new UnsupportedOperationException(operation.toString());
        }
        return counters.getOrCreateCounter(name, 0).sync()::incrementAndGet;
    }
}
