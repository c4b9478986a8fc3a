// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.netty.channel.DefaultChannelId;
import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Settings for a copy of Netty that no other library uses. Safe for any thread. */
public final class PrivateNetty {
    /**
     * System properties below Netty's package. Without them, it loads the flight recorder, searches the network
     * interfaces for the names of its channels, and warns if there is only loopback.
     */
    private static final Map<String, String> SETTINGS =
            Map.of("jfr.enabled", "false", "machineId", "02:00:00:00:00:01");

    private PrivateNetty() {}

    /** Applies the settings, unless Netty has read its properties. Leaves no system property behind. */
    public static synchronized void configure() {
        String prefix = DefaultChannelId.class.getPackageName().replace(".channel", ".");
        List<String> added = new ArrayList<>();
        SETTINGS.forEach((name, value) -> {
            if (System.getProperties().putIfAbsent(prefix + name, value) == null) {
                added.add(prefix + name);
            }
        });
        try {
            var _ = PlatformDependent.isJfrEnabled();
            var _ = DefaultChannelId.newInstance();
        } finally {
            added.forEach(System::clearProperty);
        }
    }
}
