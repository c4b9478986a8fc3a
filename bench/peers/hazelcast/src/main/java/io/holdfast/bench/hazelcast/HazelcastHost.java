// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import io.holdfast.bench.driver.HostReport;
import java.io.IOException;

/** Application with an embedded member. It lists only itself, so it does not search for others. */
public final class HazelcastHost {
    private HazelcastHost() {}

    /** Stores one entry. The argument is the port. */
    public static void main(String[] arguments) throws IOException {
        Config config = HazelcastMember.onLoopback("127.0.0.1:" + arguments[0], Integer.parseInt(arguments[0]));
        config.setProperty("hazelcast.logging.type", "none");
        Hazelcast.newHazelcastInstance(config).getMap("settings").put("colour", "red");
        HostReport.readyAndIdle();
    }
}
