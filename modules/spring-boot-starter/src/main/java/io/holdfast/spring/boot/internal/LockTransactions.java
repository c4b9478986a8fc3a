// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Ties the holds of methods to transactions. Only this class needs {@code spring-tx}.
 *
 * <p>A listener of each transaction manager checks the holds. Unlike an advisor, it also covers templates and other
 * beans that a locked method calls, and it runs after all synchronizations, immediately before the commit.
 */
final class LockTransactions implements BeanPostProcessor, PriorityOrdered {
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof AbstractPlatformTransactionManager manager && !AopUtils.isAopProxy(bean)) {
            // The application may have set an immutable collection.
            List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
            listeners.add(new CommitCheck());
            listeners.add(UnsynchronizedTransaction.listenerFor(manager));
            manager.setTransactionExecutionListeners(listeners);
        }
        return bean;
    }

    /** Releases the hold of a call that has ended when its transaction has ended. Returns false if it has none. */
    static boolean release(MethodHold hold, MethodInvocation call) {
        TransactionDefinition own = declaredWithinLock(call);
        int propagation = own == null ? TransactionDefinition.PROPAGATION_SUPPORTS : own.getPropagationBehavior();
        if (propagation == TransactionDefinition.PROPAGATION_NOT_SUPPORTED) {
            return false;
        }
        if (propagation != TransactionDefinition.PROPAGATION_REQUIRES_NEW && releaseWithCurrent(hold)) {
            return true;
        }
        if (own != null && hold.isConfirmed()) {
            hold.releaseOrLog(); // after an exception, the caller would repeat committed work
            return true;
        }
        return false;
    }

    private static boolean releaseWithCurrent(MethodHold hold) {
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive()) {
            TransactionSynchronizationManager.registerSynchronization(new LateRelease(hold));
            return true;
        }
        return UnsynchronizedTransaction.keep(hold);
    }

    /** Returns the transaction that the proxy begins after the acquire, or null. Applications can change the order. */
    private static @Nullable TransactionDefinition declaredWithinLock(MethodInvocation call) {
        if (call instanceof ProxyMethodInvocation proxied && proxied.getProxy() instanceof Advised proxy) {
            boolean isWithin = false;
            for (Advisor advisor : proxy.getAdvisors()) {
                isWithin |= advisor.getAdvice() instanceof LockInterceptor;
                if (advisor.getAdvice() instanceof TransactionInterceptor interceptor) {
                    TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
                    return isWithin && source != null
                            ? source.getTransactionAttribute(call.getMethod(), proxy.getTargetClass())
                            : null;
                }
            }
        }
        return null;
    }

    private static final class CommitCheck implements TransactionExecutionListener {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (!transaction.isNewTransaction()) {
                return; // a savepoint
            }
            List<MethodHold> holds = MethodHold.running();
            holds.addAll(UnsynchronizedTransaction.holdsOf(transaction));
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
                    if (each instanceof LateRelease release) {
                        holds.add(release.hold());
                    }
                }
            }
            MethodHold.confirm(holds);
        }
    }

    private record LateRelease(MethodHold hold) implements TransactionSynchronization {
        /** Covers a transaction manager that is no bean, and so has no listener. */
        @Override
        public void beforeCommit(boolean readOnly) {
            if (!hold.handle().isHeld()) {
                MethodHold.confirm(List.of(hold));
            }
        }

        @Override
        public void afterCompletion(int status) {
            hold.releaseOrLog();
        }
    }
}
