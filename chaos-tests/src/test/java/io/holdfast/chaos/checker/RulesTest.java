// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.part.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each rule with small histories. Each case has a valid and an invalid ending after a common beginning. */
class RulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            register | value | 1-2 a write(5) | 2-4 b read=0 | 3-4 b read=0
            register | value | 3-4 b read=0; 5-6 b read=5 | 1-2 a write(5) info | 1-2 a write(5) fail
            register | value | 1-2 a add info; 3-4 b add=2 | 5-6 b read=2 | 5-6 b read=3
            register | dict | 1-4 a cas(0,5)=1 | 2-3 b cas(0,6)=0 | 2-3 b cas(0,6)=1
            event | event | 2-3 a set; 4-5 a clear | 1-7 b await=1 | 6-7 b await=1
            event | event | 2-3 a set | 1-7 b await=0 | 6-7 b await=0
            latch | latch | 1-2 a set(2)=1; 3-4 a count-down; 3-6 b await=1 | 5-6 a count-down | 7-8 a count-down
            read-write-exclusion | read-write-lock | 1-2 a acquire(0); 5-5 a held note; 5-5 b held note | 3-4 b acquire(0) | 3-4 b acquire(1)
            read-write-exclusion | read-write-lock | 1-2 a acquire(0) | 3-4 a unchanged=1 | 3-4 a unchanged=0
            read-write-order | read-write-lock | 1-4 a acquire(0)=7,5 | 1-6 b acquire(1)=8,6 | 1-6 b acquire(1)=8,4
            read-write-order | read-write-lock | 1-4 a acquire(1)=7,5 | 3-6 b acquire(0)=6,4 | 5-6 b acquire(0)=6,4
            rate-limit | rate-limiter | 1-1 a acquire(3,1,3); 2-2 b acquire(1,1,3) | 2-3 a acquire(1,1,3) | 2-2 a acquire(1,1,3)
            exactly-once | counter | 1-4 a add=1 | 2-3 b add=2 | 2-3 b add=1
            exactly-once | counter | 3-4 b add=2 | 1-2 a add info | 1-2 a add fail
            exactly-once | counter | 1-2 a add info; 3-4 b add=2 | 5-6 b add=3 | 5-6 b add=1
            fresh-read | counter | 1-9 a add=1; 2-3 b read=1 | 4-5 c read=1 | 4-5 c read=0
            stale-age | stale-read | 1-2 a add=1; 3-4 a add=2 | 9-9 b stale(1,5500) note | 9-9 b stale(1,4500) note
            stale-age | stale-read | 1-2 a add=1; 9-9 b stale(1,1) note | 3-10 a add=2 | 3-8 a add=2
            stale-age | stale-read | 3-3 r run/leader:n1(2) note; 3-4 a add=2 | 6-6 b stale(1,2500) note | 6-6 b stale(1,1000) note
            mutual-exclusion | lock | 1-2 a acquire; 1-4 b acquire; 6-6 b held note | 3-3 a held note | 5-5 a held note
            mutual-exclusion | rlock | 1-2 a acquire=7,7 | 3-4 a reenter(7,1)=7 | 3-4 a reenter(7,1)=0
            mutual-exclusion | lock-table | 1-2 a acquire; 1-4 b acquire; 6-6 b held note | 3-3 a held note | 5-5 a held note
            lease-end | leased-lock | 1-2 a acquire(9000); 1-4 b acquire(9000); 6-6 b held note | 3-3 a held note | 5-5 a held note
            lease-end | leased-lock | 1-2 a acquire(9000); 3-4 a extend(2000) | 5-5 a held note | 7-7 a held note
            lock-order | lock | 1-4 a acquire=7,5 | 1-6 b acquire=8,6 | 1-6 b acquire=8,4
            lock-order | lock | 1-4 a acquire=7,5 | 3-6 b acquire=6,4 | 5-6 b acquire=6,4
            election-order | election | 1-6 a campaign(1)=7; 2-2 a queued(1) note | 3-9 b campaign(2)=8 | 3-9 b campaign(2)=6
            election-order | election | 1-6 a campaign(1)=7 | 3-9 b campaign(2)=6 | 3-9 b campaign(2)=7
            one-leader | election | 1-1 a has-led(7) note; 4-4 b has-led(8) note | 3-3 a leads(7) note | 5-5 a leads(7) note
            term-callbacks | election | 1-1 a on-elected(1,7) note; 2-2 a on-lost(1,7) note | 3-3 a on-elected(1,8) note | 3-3 a on-elected(1,7) note
            term-callbacks | election | 1-1 a on-elected(1,7) note | 2-2 a on-lost(1,7) note | 2-2 a closed(1) note
            fencing | election | 1-2 a write(7,1) | 3-4 a late-write(7) fail | 3-4 a late-write(7)
            fencing | lock | 1-2 a write(7,1) | 3-4 b write(8,2) | 3-4 b write(8,1)
            fencing | lock | 1-2 a write(7,1) | 3-4 a late-write(7) fail | 3-4 a late-write(7)
            failed-try | lock | 1-2 a acquire fail | 3-4 a claims=0 | 3-4 a claims=1
            permit-limit | semaphore | 1-2 a acquire(2,3); 5-5 a held note; 5-5 b held note | 3-4 b acquire(1,3) | 3-4 b acquire(2,3)
            permit-conservation | semaphore | 1-2 a acquire(2,3) | 3-4 a count(3)=1,2 | 3-4 a count(3)=1,0
            condition | condition | 1-4 a wait(1,9000)=1,3 | 2-3 b signal(2,1)=1 | 5-6 b signal(4,1)=0
            condition | condition | 2-3 b signal(2,1)=0 | 1-9 a wait(1,1000)=0,3 | 1-9 a wait(1,8000)=0,3
            condition | condition | 3-4 c signal(3,1)=1; 2-5 b wait(2,9000)=1,4 | 1-9 a wait(1,1000)=0,5 | 1-9 a wait(1,8000)=0,5
            condition | condition | 0-1 a acquire | 1-3 a wait(1,2000)=0,2 | 1-2 a wait(1,2000)=0,2
            condition | condition | 1-2 a wait(1,0)=0,2 | 3-4 a holder(2,1)=2 | 3-4 a holder(2,1)=0
            barrier | barrier | 1-4 a await(0,2)=1; 3-3 b action(0) note | 2-4 b await(0,2)=0 | 2-4 b await(0,2)=1
            barrier | barrier | 1-4 a await(0,2)=1; 3-3 b action(0) note | 2-4 b await(0,2) info | 2-4 b await(0,2) fail
            barrier | barrier | 1-4 a await(0,2)=1; 3-3 a action(0) note | 2-6 b await(0,2)=0 | 5-6 b await(0,2)=0
            barrier | barrier | 1-4 a await(0,2)=1; 2-6 b await(0,2)=0 | 3-3 b action(0) note | 5-5 b action(0) note
            queue-loss | queue | 1-2 a put(5); 8-9 a drain | 3-4 b take info | 3-4 b receive=5
            queue-duplicate | queue | 1-2 a put(5); 3-4 b receive=5; 7-8 c receive=5 | 5-6 b ack(5) info | 5-6 b ack(5)
            queue-duplicate | queue | 1-2 a put(5); 3-4 b take=5; 7-8 c take=5 | 5-6 b put(6) info | 5-6 b put(6)
            queue-duplicate | queue | 3-4 b take=5 | 1-2 a put(5) info | 1-2 a put(5) fail
            queue-order | queue | 1-2 a put(5); 3-4 a put(6); 5-6 b take=6 | 5-8 c take=5 | 7-8 c take=5
            queue-order | queue | 1-2 a put(5); 3-4 a put(6); 5-6 b take=6 | 5-8 c take info | 7-8 c take info
            queue-order | queue | 1-2 a put(5); 3-4 a put(6) | 5-6 b drain=5,6 | 5-6 b drain=6,5
            queue-duplicate | queue | 1-2 a put(5) | 5-6 b drain=5 | 5-6 b drain=5,5
            session | lock | 1-2 a acquire; 3-4 a StaleTokenException fail | 8-9 b acquire | 8-9 a acquire
            queue-bound | queue | 1-2 a put(5) | 3-4 a size(6)=6 | 3-4 a size(6)=7
            queue-bound | queue | 0-1 b receive=4; 2-3 a put(5); 6-7 a size(6)=7 | 4-5 b nack(4) | 1-1 b nack(4)
            queue-bound | queue | 1-2 b take=4; 6-7 a size(6)=7 | 4-5 r run/fault:kill(0) | 8-9 r run/fault:kill(0)
            queue-loss | queue | 3-4 a put(5); 8-9 a drain | 1-3 b take info | 1-2 b take info
            queue-loss | queue | 1-2 a put(5); 3-4 a put(6); 8-9 a drain; 1-5 b take info | 1-2 c take info | 0-0 c take info
            lease | lock | 0-14 r run/fault:pause-client(0); 1-1 a held note; 1-6 b acquire | 11-11 b held note | 6-6 b held note
            lease | lock | 0-14 r run/fault:pause-client(0); 1-1 a held note; 6-6 b held note | 5-7 a release | 13-14 a release
            queue-bound | queue | 4-5 r run/fault:kill(0); 6-7 a size(6)=7 | 1-1 b take=4 | 1-1 b take fail
            queue-loss | queue | 3-4 a put(5); 8-9 a drain | 1-2 b take(1) info | 1-2 b take(1) fail
            lease | lock | 0-14 r run/fault:pause-client(0); 1-1 a held(4000000000) note | 6-6 b held note | 4-4 b held note
            queue-join | queue | 1-2 a put(5); 3-6 b join | 5-8 c ack(5) | 7-8 c ack(5)
            sequence | list | 1-2 a append(5); 3-4 a append(6) | 5-6 b read=5,6 | 5-6 b read=6,5
            sequence | list | 1-2 a append(5); 3-4 a append(6) | 3-6 b read=5 | 5-6 b read=5
            sequence | list | 1-2 a append(5) info | 3-4 b read=5 | 3-4 b read=5,5
            sequence | list | 1-9 a append(5); 1-9 b append(6); 2-3 c read=5 | 4-5 c read=5,6 | 4-5 c read=6,5
            model | model | 1-2 a expect(5)=5 | 3-4 a expect(6) info | 3-4 a expect(6)=7
            liveness | lock | 1-40 a acquire invoke | 10-20 r run/fault:kill(0) | 5-10 r run/fault:kill(0)
            session | lock | 1-2 a acquire | 10-10 a run/session:lost(1,10000,2000) note | 5-5 a run/session:lost(1,10000,2000) note
            session | lock | 1-2 a acquire; 5-5 a run/session:lost(1,10000,2000) note | 2-4 r run/fault:cut(1) | 2-4 r run/fault:kill(0)
            session | lock | 1-2 a acquire; 12-12 a run/session:lost(1,10000,2000) note | 2-11 r run/harmless:x | 2-13 r run/harmless:x
            error | queue | 2-5 r run/fault:low-disk(0) | 3-4 a ResourceExhaustedException fail | 6-7 a ResourceExhaustedException fail
            replica | lock | 1-1 a run/hash:abc(7) note | 1-1 b run/hash:abd(8) note | 1-1 b run/hash:abd(7) note
            error | lock | 1-2 a acquire | 3-4 a release info | 3-3 a run/error:release note
            """)
    void rule_distinguishesTheEndings(String rule, String workload, String beginning, String valid, String invalid) {
        Checker checker = Parts.named(Checker.class, rule);

        assertThat(Findings.of(checker, Histories.parse(workload, beginning + ";" + valid))
                        .examples())
                .isEmpty();
        assertThat(Findings.of(checker, Histories.parse(workload, beginning + ";" + invalid))
                        .verdict())
                .isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void checkersAndHistories_useNoClassOfTheProduct() throws IOException {
        for (String name : List.of("checker", "history", "model", "part")) {
            try (Stream<Path> files = Files.list(Path.of("src/main/java/io/holdfast/chaos", name))) {
                for (Path file : files.toList()) {
                    assertThat(Files.readString(file))
                            .doesNotContainPattern("io\\.holdfast\\.(?!chaos\\.(checker|history|model|part))");
                }
            }
        }
    }
}
