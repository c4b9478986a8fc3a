// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import org.jspecify.annotations.Nullable;

/** Thrown if the test cluster itself fails: a node does not start, or has stopped. */
public final class TestClusterException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TestClusterException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
