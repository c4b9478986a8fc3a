// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import org.jspecify.annotations.Nullable;

/** Reason why a node does not start, or has stopped itself. The message names the directory, address or key. */
public final class HoldfastNodeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    HoldfastNodeException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
