// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples.spring;

import java.time.LocalTime;
import java.time.ZoneOffset;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** One instance of a service. Of all instances, one leads, and one runs each report. */
@SpringBootApplication
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "4s")
public class Fleet {
    private final String name = "instance " + ProcessHandle.current().pid();

    /** Runs the instance until its process ends. */
    public static void main(String[] arguments) {
        SpringApplication.run(Fleet.class, arguments);
    }

    /** Runs in one instance, although all of them schedule it. */
    @Scheduled(cron = "*/2 * * * * *")
    @SchedulerLock(name = "report", lockAtLeastFor = "1s")
    public void report() {
        System.out.println(
                name + " writes the report of " + LocalTime.now(ZoneOffset.UTC).withNano(0));
    }

    @Bean
    LockRegistryLeaderInitiator leaderInitiator(LockRegistry<?> locks) {
        return new LockRegistryLeaderInitiator(locks);
    }

    @EventListener(OnGrantedEvent.class)
    void elected() {
        System.out.println(name + " leads");
    }

    @EventListener(OnRevokedEvent.class)
    void deposed() {
        System.out.println(name + " no longer leads");
    }
}
