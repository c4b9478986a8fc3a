// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples.counter;

import io.holdfast.spring.boot.CurrentLock;
import io.holdfast.spring.boot.WithLock;
import java.util.Objects;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** One instance of a service that increments a row. With {@code holdfast.node.*}, the instances are the cluster. */
@SpringBootApplication
@EnableScheduling
@EnableTransactionManagement
public class Counter {
    /** Runs the instance until its process ends. The property {@code database} is the JDBC URL of an H2 server. */
    public static void main(String[] arguments) {
        SpringApplication.run(Counter.class, arguments);
    }

    @Bean
    DataSource database(@Value("${database}") String url) {
        return JdbcConnectionPool.create(url, "", "");
    }

    @Bean
    PlatformTransactionManager transactionManager(DataSource database) {
        return new DataSourceTransactionManager(database);
    }

    @Bean
    Row row(DataSource database, CurrentLock lock) {
        return new Row(new JdbcTemplate(database), lock);
    }

    static class Row {
        private final JdbcTemplate database;
        private final CurrentLock lock;

        Row(JdbcTemplate database, CurrentLock lock) {
            this.database = database;
            this.lock = lock;
        }

        /** Reads and then writes, so that instances without the lock would overwrite each other's updates. */
        @Scheduled(fixedDelay = 1)
        @WithLock(table = "counters", key = "'visits'")
        @Transactional
        void increment() throws InterruptedException {
            long next = Objects.requireNonNull(database.queryForObject("select visits from counter", Long.class)) + 1;
            Thread.sleep(50); // stands for the work of a service
            database.update("update counter set visits = ?", next);
            database.update(
                    "insert into history values(?, ?, ?)",
                    next,
                    lock.token(),
                    ProcessHandle.current().pid());
        }
    }
}
