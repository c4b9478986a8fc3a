// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

/**
 * Calls to objects that one client owns, each with its expected result. The scripts are the catalogue of all
 * operations. The workload {@code model} and {@code chaos heap} run each class of this package whose name ends with
 * {@code Script}.
 *
 * <p>An expectation must hold however long each call and each pause takes. So a script expects a timeout only of a wait
 * that cannot succeed, and success only of a wait without a short timeout.
 */
public interface Script {

    void run(Trial trial) throws Exception;

    default String name() {
        return getClass().getSimpleName();
    }
}
