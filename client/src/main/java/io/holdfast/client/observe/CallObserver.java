// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.observe;

/**
 * Observer of the calls of a client, for metrics and traces. The artifact {@code holdfast-telemetry} has observers for
 * Micrometer and OpenTelemetry.
 *
 * <p>A call is one command or query, for example {@code lock.acquire} or {@code dict.get}, including its waits and
 * retries. A gRPC interceptor also reports each RPC: {@code rpc.StaleRead}, and the long streams {@code rpc.Connect}
 * and {@code rpc.KeepAlive}.
 *
 * <p>Implementations must be thread-safe, must not block, and must not use the client. The client logs and ignores
 * their exceptions. {@link #begin} happens-before the {@link Call#end} of the same call.
 */
@FunctionalInterface
public interface CallObserver {
    /** Call that has begun. */
    @FunctionalInterface
    interface Call {
        /**
         * Reports the end of the call, once and on any thread. The caller may already have continued.
         *
         * @param result {@code done}, {@code timed_out}, {@code cancelled}, {@code failed} if the cluster has not
         *     answered, or the code of a refusal or of gRPC in lower case
         */
        void end(String result);
    }

    /**
     * Reports the beginning of a call, on the thread that makes it.
     *
     * @param operation one of a fixed set of names; it never contains the name of an object
     * @return the receiver of the result; not null
     */
    Call begin(String operation);
}
