// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.internal.session.Completion;
import java.util.function.Consumer;

/**
 * A hold of a lock or a delivery, which a step ends. Both branches of a transaction may have a step for it.
 *
 * @param identity the handle or the delivery
 * @param begin marks it as ending; throws an exception if it has ended before
 * @param ended marks it as ended
 * @param failed receives the exception with which a single call would fail
 */
public record Grant(Object identity, Runnable begin, Runnable ended, Consumer<RuntimeException> failed) {
    void record(Completion completion) {
        try {
            var _ = completion.reply();
        } catch (RuntimeException e) {
            failed.accept(e);
            return;
        }
        ended.run();
    }
}
