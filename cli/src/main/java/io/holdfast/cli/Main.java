// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.server.config.HostAddresses;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Entry point of nodes and of all other commands. */
public final class Main {
    /**
     * Logger of gRPC that warns, with a stack trace, of each client that ends its stream before it has read everything.
     * The constant keeps the level of the logger: java.util.logging discards loggers without references.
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

    private static int run(String[] args) {
        HostAddresses.shortenCacheOfJvm();
        if (args.length == 0 || !args[0].equals("node")) { // the image passes the options of a node to all commands
            System.setProperty("logback.configurationFile", "io/holdfast/conf/logback-tool.xml");
        }
        quietJavaLogging();
        return HoldfastCommand.execute(args);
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
