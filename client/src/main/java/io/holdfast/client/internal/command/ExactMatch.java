// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Value;

/**
 * Makes a write depend on the exact value that a function has read. The equality of the cluster ignores differences
 * that the function can see, such as the order of a map.
 */
public final class ExactMatch {
    /** A conditional write. */
    @FunctionalInterface
    public interface Write {
        /** Sends the command with this value in its field {@code exact}. Returns whether the condition was true. */
        boolean send(boolean exact);
    }

    private ExactMatch() {}

    /** Returns whether an equal value can differ from this one. */
    public static boolean isNeededFor(Value read) {
        return read.hasList() || read.hasMap() || Fingerprints.isIn(read);
    }

    /**
     * Sends a write, and again without {@code exact} if the cluster is too old for it. The session's version cannot
     * decide that, because it does not follow an upgrade.
     */
    public static boolean write(boolean isNeeded, Write write) {
        try {
            return write.send(isNeeded);
        } catch (UnsupportedOperationException e) {
            if (!isNeeded) {
                throw e;
            }
            return write.send(false);
        }
    }
}
