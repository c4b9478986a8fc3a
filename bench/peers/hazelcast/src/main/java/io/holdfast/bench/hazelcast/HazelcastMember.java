// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;

/** Member of a Hazelcast cluster on loopback. */
public final class HazelcastMember {
    private HazelcastMember() {}

    /** Starts the member. The arguments are the addresses of all members, and the own port. */
    public static void main(String[] arguments) {
        Config config = onLoopback(arguments[0], Integer.parseInt(arguments[1]));
        config.getCPSubsystemConfig().setCPMemberCount(3);
        Hazelcast.newHazelcastInstance(config);
    }

    static Config onLoopback(String members, int port) {
        Config config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        NetworkConfig network = config.getNetworkConfig().setPort(port).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember(members);
        return config;
    }
}
