// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.server.threads.ThreadScope;
import org.jspecify.annotations.Nullable;

/** Distinguishes errors that concern one stream from errors that concern the whole node. */
public final class FatalErrors {
    private FatalErrors() {}

    /**
     * Rethrows an error that the node must not survive. Returns if the error concerns only the stream for which it
     * occurred.
     *
     * <p>A full heap concerns the node: any thread may fail at any point, including the thread that applies entries.
     * Full direct memory concerns the stream: it contains only buffers of connections, the failed allocation has
     * changed nothing, and the end of the stream releases its buffers. The JDK and Netty throw an OutOfMemoryError for
     * both. After a StackOverflowError, the stack has been unwound when this method is called.
     */
    public static void rethrowIfFatal(Throwable cause) {
        if (report(cause)) {
            throw (VirtualMachineError) cause;
        }
    }

    /** Stops a node in an application if it must not survive the error, and returns whether the error is such. */
    public static boolean report(@Nullable Throwable cause) {
        boolean isFatal = cause instanceof VirtualMachineError error
                && !(cause instanceof StackOverflowError)
                && !isDirectMemory(error);
        if (isFatal) {
            ThreadScope.report(cause);
        }
        return isFatal;
    }

    private static boolean isDirectMemory(VirtualMachineError error) {
        String message = error.getMessage();
        // "Cannot reserve … bytes of direct buffer memory" of the JDK, "failed to allocate … of direct memory" of
        // Netty.
        return error instanceof OutOfMemoryError && message != null && message.contains("direct");
    }
}
