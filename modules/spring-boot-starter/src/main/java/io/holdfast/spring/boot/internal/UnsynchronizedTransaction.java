// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Open transaction of a manager without synchronization, which is the default for JMS and Kafka. Spring does not show
 * such a transaction to the methods that run in it, so a listener tracks it for its thread.
 */
final class UnsynchronizedTransaction {
    private static final ThreadLocal<@Nullable UnsynchronizedTransaction> INNERMOST = new ThreadLocal<>();

    private final @Nullable UnsynchronizedTransaction outer = INNERMOST.get();
    private final TransactionExecution execution;
    private final List<MethodHold> holds = new ArrayList<>();

    private UnsynchronizedTransaction(TransactionExecution execution) {
        this.execution = execution;
    }

    /** Keeps a hold until the innermost transaction of this thread ends. Returns false if there is none. */
    static boolean keep(MethodHold hold) {
        UnsynchronizedTransaction innermost = INNERMOST.get();
        return innermost != null && innermost.holds.add(hold);
    }

    /** Returns the holds that a transaction keeps. */
    static List<MethodHold> holdsOf(TransactionExecution execution) {
        UnsynchronizedTransaction innermost = INNERMOST.get();
        return innermost != null && innermost.execution.equals(execution) ? innermost.holds : List.of();
    }

    /** Returns the listener that tracks the transactions of a manager. */
    static TransactionExecutionListener listenerFor(AbstractPlatformTransactionManager manager) {
        return new TransactionExecutionListener() {
            @Override
            public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
                if (failure == null
                        && execution.isNewTransaction()
                        && manager.getTransactionSynchronization()
                                == AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER) {
                    INNERMOST.set(new UnsynchronizedTransaction(execution));
                }
            }

            @Override
            public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
                end(execution);
            }

            @Override
            public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
                end(execution);
            }
        };
    }

    private static void end(TransactionExecution execution) {
        UnsynchronizedTransaction innermost = INNERMOST.get();
        if (innermost != null && innermost.execution.equals(execution)) {
            INNERMOST.set(innermost.outer);
            innermost.holds.forEach(MethodHold::releaseOrLog);
        }
    }
}
