// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

/** The behavior of the clients of a process. */
public enum Manner {
    /** Makes one call at a time, of every script in turn. */
    STEADY("steady.calls"),
    /** Owns hundreds of objects, and waits for thousands, until it is killed. */
    HOARDING("waits.LARGE_PUT"),
    /** Asks for large answers, and does not read them. */
    SLOW("slow.reads"),
    /** Calls without waiting for answers, as much as its own heap holds. */
    GREEDY("greedy.0"),
    /** Uses the largest possible objects. */
    LARGE("large.sort"),
    /** Owns as many waits, and then handles, as a session may have, and requests more. */
    OWNING("own.handles"),
    /** Holds as many locks as a session may, and asks for more. */
    LOCKING("own.locks"),
    /** Opens thousands of streams, and sends nothing. */
    MUTE("mute.streams");

    private final String needed;

    Manner(String needed) {
        this.needed = needed;
    }

    /** Returns the operation without which a run shows nothing of this manner. */
    public String needed() {
        return needed;
    }

    /** Returns whether one piece of the work takes minutes, and begins again if the session is lost. */
    public boolean needsOneSession() {
        return this == LARGE || this == OWNING || this == LOCKING;
    }
}
