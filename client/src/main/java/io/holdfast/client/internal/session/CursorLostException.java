// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.errors.HoldfastException;

/**
 * Signals that a cursor was lost with its connection, so that the read must start again. {@code
 * PagedReads.inOneInstant} handles it.
 */
public final class CursorLostException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    CursorLostException() {
        super("The cursor was lost with its connection or its leader, or because it was not used for a minute. Read "
                + "again with a new cursor.");
    }
}
