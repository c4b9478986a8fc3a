// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

/** Exception that a callback throws on purpose. It has no stack trace, because the client logs it. */
final class PlannedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PlannedException() {
        super("The workload lets this callback throw.", null, false, false);
    }
}
