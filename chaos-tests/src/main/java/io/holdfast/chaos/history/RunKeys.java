// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

/** Keys of the records that describe the run instead of a shared object. */
public final class RunKeys {

    /** Fault, from its injection until it is healed. Its argument is 1 if it breaks the connections of clients. */
    public static final String FAULT = "run/fault";

    /** Time from the end of a fault until all nodes are ready. */
    public static final String RECOVERY = "run/recovery";

    /** Note that the cluster did not do in time what it must do. */
    public static final String STALL = "run/stall";

    /** Note that the named node serves. Its value is the term. */
    public static final String LEADER = "run/leader";

    /** Note with the hash of the named node's state. Its value is the log index. */
    public static final String HASH = "run/hash";

    /**
     * Note that the named client process was killed or has ended. Its value is the number of sessions that it left
     * open.
     */
    public static final String EXIT = "run/exit";

    /**
     * Note that a client lost a session. Its values are the session, the TTL and the grace period in milliseconds. Its
     * detail is the previous state of the client.
     */
    public static final String SESSION = "run/session";

    /** Part of a fault that must cost no session. */
    public static final String HARMLESS = "run/harmless";

    /** Note of a behaviour that the documentation does not allow, such as an unexpected exception. */
    public static final String ERROR = "run/error";

    /** Note that a node or a client exceeded a bound of the scenario {@code heap}. */
    public static final String BOUND = "run/bound";

    private RunKeys() {}
}
