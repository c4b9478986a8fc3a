// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.spring.boot.CurrentLock;
import io.holdfast.spring.boot.LockNotAcquiredException;
import io.holdfast.spring.boot.WithLock;
import io.holdfast.spring.boot.internal.WithLockAutoConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Calls locked methods beside transactions on H2. */
@Timeout(120)
class WithLockIT {
    private static final String TABLE = Cluster.name();
    private static final AnnotationConfigApplicationContext CONTEXT = start(InnerTransactions.class);

    private final Orders orders = CONTEXT.getBean(Orders.class);
    private final JdbcTemplate database = new JdbcTemplate(CONTEXT.getBean(DataSource.class));
    private final TransactionTemplate template =
            new TransactionTemplate(CONTEXT.getBean(PlatformTransactionManager.class));
    private final String key = Cluster.name();
    private final SharedMutex lock = Cluster.CLIENT.locks(TABLE).get(key);

    @EnableTransactionManagement
    static class InnerTransactions {}

    @EnableTransactionManagement(order = 0)
    static class OuterTransactions {}

    static class Orders {
        @WithLock(table = "${table}", key = "#key")
        void plain(String key, Runnable work) {
            work.run();
        }

        @WithLock(table = "${table}", key = "#key")
        @Transactional
        void required(String key, Runnable work) {
            work.run();
        }

        @WithLock(table = "${table}", key = "#key")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void requiresNew(String key, Runnable work) {
            work.run();
        }

        @WithLock(table = "${table}", key = "#key")
        @Transactional(propagation = Propagation.NESTED)
        void nested(String key, Runnable work) {
            work.run();
        }

        @WithLock(table = "${table}", key = "#key", timeout = "0", lease = "50ms")
        @Transactional
        void brief(String key, Runnable work) {
            work.run();
        }
    }

    private static AnnotationConfigApplicationContext start(Class<?> transactions) {
        var context = new AnnotationConfigApplicationContext();
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test", Map.of("table", TABLE)));
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1");
        new JdbcTemplate(source).execute("create table if not exists paid(id varchar)");
        context.registerBean(DataSource.class, () -> source);
        context.registerBean(PlatformTransactionManager.class, () -> new DataSourceTransactionManager(source));
        context.registerBean(HoldfastClient.class, () -> Cluster.NODES.connect());
        context.register(transactions, Orders.class, WithLockAutoConfiguration.class);
        context.refresh();
        return context;
    }

    @AfterAll
    static void stop() {
        CONTEXT.close();
    }

    @AfterEach
    void lock_isFree() {
        assertThat(Cluster.CLIENT.locks(TABLE).get(key).isLocked()).isFalse();
    }

    private void write() {
        database.update("insert into paid values(?)", key);
    }

    private void writeAndLose() {
        write();
        lock.forceRelease();
    }

    private int rows() {
        return database.queryForObject("select count(*) from paid where id = ?", Integer.class, key);
    }

    private void inTransaction(Runnable work) {
        template.executeWithoutResult(status -> work.run());
    }

    private static void atCompletion(Runnable work) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                work.run();
            }
        });
    }

    private void requireRollback(Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(LeaseLostException.class).hasMessageContainingAll(key, "rolls back");
        assertThat(rows()).isZero();
    }

    @ParameterizedTest
    @ValueSource(classes = {InnerTransactions.class, OuterTransactions.class})
    void lock_outlastsTheTransaction_withEitherOrderOfAdvisors(Class<?> transactions) {
        try (var context = start(transactions)) {
            Orders ordered = context.getBean(Orders.class);
            List<Boolean> held = new ArrayList<>();

            ordered.required(key, () -> atCompletion(() -> held.add(lock.isLocked())));
            ordered.requiresNew(key, () -> atCompletion(() -> held.add(lock.isLocked())));

            assertThat(held).containsExactly(true, true);
            assertThat(lock.isLocked()).isFalse();
            requireRollback(() -> ordered.required(key, lock::forceRelease));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void callersTransaction_keepsTheLock_exceptThatOfANewTransaction(boolean commits) {
        template.executeWithoutResult(status -> {
            orders.requiresNew(key, this::write);
            assertThat(lock.isLocked()).isFalse();
            orders.plain(key, this::write);
            orders.required(key, this::write);
            orders.nested(key, this::write);
            orders.requiresNew(key, this::write);
            assertThat(lock.inspect().holdCount()).isEqualTo(3);
            if (!commits) {
                status.setRollbackOnly();
            }
        });

        assertThat(rows()).isEqualTo(commits ? 5 : 2);
    }

    @Test
    void callersTransaction_withoutSynchronization_keepsTheLock_andFailsAfterItsLoss() {
        var manager = CONTEXT.getBean(DataSourceTransactionManager.class);
        manager.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_NEVER);
        try {
            inTransaction(() -> {
                orders.plain(key, () -> {});
                orders.required(key, () -> {});
                orders.requiresNew(key, () -> {});
                assertThat(lock.inspect().holdCount()).isEqualTo(2);
            });
            assertThat(lock.isLocked()).isFalse();
            template.executeWithoutResult(status -> {
                orders.plain(key, this::write);
                status.setRollbackOnly();
            });
            assertThat(lock.isLocked()).isFalse();
            requireRollback(() -> inTransaction(() -> {
                orders.plain(key, this::write);
                lock.forceRelease();
            }));
        } finally {
            manager.setTransactionSynchronization(DataSourceTransactionManager.SYNCHRONIZATION_ALWAYS);
        }
    }

    @Test
    void exception_rollsBack_andIsNotHiddenByALoss() {
        for (Runnable work : List.<Runnable>of(this::writeAndLose, this::write)) {
            assertThatThrownBy(() -> orders.required(key, () -> {
                        work.run();
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
        }
        assertThat(rows()).isZero();
    }

    @Test
    void lostHold_failsEachKindOfCommit() {
        requireRollback(() -> orders.required(key, this::writeAndLose));
        requireRollback(() -> orders.plain(key, () -> inTransaction(this::writeAndLose)));
        requireRollback(() -> orders.required(key, () -> orders.requiresNew("other", this::writeAndLose)));
        requireRollback(() -> inTransaction(() -> orders.nested(key, this::writeAndLose)));
        requireRollback(() -> inTransaction(() -> {
            orders.plain(key, this::write);
            lock.forceRelease();
            orders.plain(key, this::write); // a new grant does not repair the gap
        }));
        requireRollback(() -> orders.brief(key, () -> {
            write();
            await().until(() -> !lock.isLocked());
        }));
    }

    @Test
    void closedClient_failsTheCommit() {
        try (var context = start(InnerTransactions.class)) {
            requireRollback(
                    () -> context.getBean(Orders.class).required(key, context.getBean(HoldfastClient.class)::close));
        }
        await().until(() -> !lock.isLocked());
    }

    @Test
    void deletedTable_failsTheCommit_andIsCreatedAgain() {
        requireRollback(() -> orders.required(key, () -> {
            write();
            Cluster.CLIENT.delete(TABLE);
        }));

        orders.required(key, this::write);
        assertThat(rows()).isOne();
    }

    @Test
    void loss_isThrownWithoutATransaction_butNotAfterTheCommit() {
        assertThatThrownBy(() -> orders.plain(key, lock::forceRelease))
                .isInstanceOf(LeaseLostException.class)
                .hasMessageContaining("has run");

        orders.required(key, () -> atCompletion(lock::forceRelease));
    }

    @Test
    void callsFromTheCallbacksOfATransaction_releaseTheirLocks() {
        List<String> phases = new ArrayList<>();
        inTransaction(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                orders.plain(key, () -> phases.add("before"));
            }

            @Override
            public void afterCommit() {
                orders.plain(key, () -> phases.add("after"));
            }

            @Override
            public void afterCompletion(int status) {
                orders.required(key, () -> phases.add("completed"));
            }
        }));

        assertThat(phases).containsExactly("before", "after", "completed");
    }

    @Test
    void currentLock_isThatOfTheInnermostCall() {
        CurrentLock current = CONTEXT.getBean(CurrentLock.class);
        orders.plain(key, () -> {
            long token = lock.inspect().token();
            orders.plain(key, () -> assertThat(current.token()).isEqualTo(token));
            orders.plain("other", () -> assertThat(current.token()).isGreaterThan(token));
            assertThat(current.token()).isEqualTo(token);
            assertThat(lock.isLocked()).isTrue();
        });

        assertThatThrownBy(current::token).hasMessageContaining("'this' takes no lock");
    }

    @Test
    void otherThread_timesOut() {
        orders.plain(
                key,
                () -> assertThatThrownBy(CompletableFuture.runAsync(
                                () -> orders.brief(key, this::write), task -> new Thread(task).start())::join)
                        .hasCauseInstanceOf(LockNotAcquiredException.class)
                        .hasMessageContainingAll(key, "Orders.brief"));

        assertThat(rows()).isZero();
    }

    @Test
    void interrupt_endsAWait_butNeitherACommitNorARelease() {
        orders.required(key, () -> {
            write();
            Thread.currentThread().interrupt();
        });
        assertThatThrownBy(() -> orders.required(key, this::write))
                .isInstanceOf(LockNotAcquiredException.class)
                .hasCauseInstanceOf(InterruptedException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(rows()).isOne();
    }
}
