// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import java.util.concurrent.Callable;

/** Waits without a time limit, because only the checker can subtract the time of faults. */
interface Patience {
    /** Waits until the condition holds. The history shows the text if that takes long. */
    void until(String awaited, Callable<Boolean> condition) throws Exception;
}
