// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

/**
 * Thrown if the cluster lacks changes that a watch would have to deliver next: they are too old, nobody has watched the
 * name at that time, or the cluster was restored from a backup. Read the state again with its revision, and watch after
 * that revision.
 */
public final class CompactedException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     */
    public CompactedException(String message) {
        super(message);
    }
}
