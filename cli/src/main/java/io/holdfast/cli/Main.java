// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.MemoryBudget;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Entry point of nodes and of all other commands. */
public final class Main {
    /**
     * Logger of gRPC that warns, with a stack trace, of each malformed frame. The constant keeps the level of the
     * logger: java.util.logging discards loggers without references.
     */
    private static final Logger STREAM_ERRORS =
            Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler");

    /**
     * Logger of gRPC that warns, with a stack trace, of each host name that cannot be resolved. The failed call already
     * has the name.
     */
    private static final Logger NAME_ERRORS = Logger.getLogger("io.grpc.internal.ManagedChannelImpl");

    private Main() {}

    public static void main(String[] args) {
        System.exit(run(args));
    }

    static int run(String... args) {
        HostAddresses.shortenCacheOfJvm();
        switch (args.length == 0 ? "" : args[0]) {
            case "node" -> MemoryBudget.claimHeap();
            case "dev" -> {
                MemoryBudget.claimHeap();
                System.setProperty("logback.configurationFile", "io/holdfast/conf/logback-tool.xml");
            }
            default -> {
                CommandLog.install();
                configureNetty("transport.noNative", "true"); // it would first copy its library to a file
            }
        }
        configureNetty("jfr.enabled", "false"); // the events of its buffers would load the flight recorder
        // Only the names of channels contain it. Netty would search the interfaces, and warn if there is only loopback.
        configureNetty("machineId", "02:00:00:00:00:01");
        // Picocli would otherwise search for Groovy, and load types that no option has.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.(sql|time).*");
        quietJavaLogging();
        return HoldfastCommand.execute(args);
    }

    /** Sets a default for the copies of Netty in gRPC and in the client. */
    private static void configureNetty(String name, String value) {
        String key = "io.grpc.netty.shaded.io.netty.".concat(name);
        System.getProperties().putIfAbsent(key, value);
        System.getProperties().putIfAbsent("io.holdfast.client.shaded.".concat(key), value);
    }

    /** Passes the warnings of gRPC, which uses java.util.logging, to the log of this process. */
    private static void quietJavaLogging() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        Logger.getLogger("").setLevel(Level.WARNING);
        STREAM_ERRORS.setLevel(Level.SEVERE);
        NAME_ERRORS.setLevel(Level.SEVERE);
    }
}
