// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import io.holdfast.bench.driver.HostReport;
import java.io.IOException;

/** Application with an embedded member. It logs nothing, and uses only the loopback interface. */
public final class HazelcastHost {
    private HazelcastHost() {}

    /** Stores one entry. The arguments are the port, and whether to search for other members, as by default. */
    public static void main(String[] arguments) throws IOException {
        Config config = HazelcastMember.onLoopback("127.0.0.1:" + arguments[0], Integer.parseInt(arguments[0]));
        config.setProperty("hazelcast.logging.type", "none");
        if (Boolean.parseBoolean(arguments[1])) {
            config.setProperty("hazelcast.multicast.socket.set.interface", "true");
            JoinConfig join = config.getNetworkConfig().getJoin();
            join.getTcpIpConfig().setEnabled(false);
            join.getMulticastConfig()
                    .setEnabled(true)
                    .setLoopbackModeEnabled(true)
                    .setMulticastTimeToLive(0);
        }
        Hazelcast.newHazelcastInstance(config).getMap("settings").put("colour", "red");
        HostReport.readyAndIdle();
    }
}
