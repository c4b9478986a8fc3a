// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.LogEnd;
import io.holdfast.server.fixture.SimulatedDisk;
import io.holdfast.server.metrics.DiskWaits.Part;
import io.holdfast.server.metrics.WaitTracker;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResignationTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private long term = 7;
    private long resigned;
    private long syncAgeNanos;
    private Runnable duringRequest = () -> {};

    /** @param others the milliseconds that each other voter reports; a hyphen if it does not answer */
    private void check(String others) {
        Resignation.Leader leader = new Resignation.Leader() {
            @Override
            public long term() {
                return term;
            }

            @Override
            public List<String> others() {
                return others.isEmpty() ? List.of() : List.of(others.split(" ", -1));
            }

            @Override
            public Optional<Resignation.Disk> diskOf(String voter) {
                duringRequest.run();
                return voter.equals("-")
                        ? Optional.empty()
                        : Optional.of(new Resignation.Disk(MILLISECONDS.toNanos(Long.parseLong(voter)), syncAgeNanos));
            }

            @Override
            public void resign(long led, long waitedNanos) {
                resigned++;
                assertThat(led).isEqualTo(term);
            }
        };
        new Resignation(SimulatedDisk.ELECTION_MAX, disk.stalls, leader).check();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            hung log                              | LOG      | 1000  | 0 0         | 1
            short hang                            | LOG      | 999   | 0 0         | 0
            hung volume with an idle log          | MARK     | 1000  | 0 0         | 1
            hung store                            | STORE    | 1500  | 0 0         | 1
            entry on a busy processor             | APPLY    | 9000  | 0 0         | 0
            entry that is slow on all nodes       | APPLY    | 20000 | 19700 19700 | 0
            hung snapshot                         | SNAPSHOT | 99000 | 0 0         | 0
            all disks are slow                    | LOG      | 1400  | 700 700     | 0
            all disks are slow, and this one hangs| LOG      | 2800  | 700 700     | 1
            all disks hang                        | LOG      | 60000 | 59000 59000 | 0
            two of three disks hang               | LOG      | 60000 | 0 59000     | 0
            one follower is down                  | LOG      | 60000 | - 0         | 0
            the same, but this log can still vote | STORE    | 1500  | - 0         | 1
            three of five are healthy             | LOG      | 1000  | - 0 0 0     | 1
            two of five are healthy               | LOG      | 1000  | - 0 900 0   | 0
            two members                           | LOG      | 60000 | 0           | 0
            single node                           | STORE    | 60000 | ''          | 0
            """)
    void leader_resignsOnlyForAHealthyMajority(String name, Part part, long millis, String others, long expected) {
        disk.hang(part, millis);
        check(others);

        assertThat(resigned).as(name).isEqualTo(expected);
    }

    @Test
    void leader_whoseVolumeHangsInTheStoreFirst_doesNotCountItself() {
        disk.hang(Part.STORE, 1_000);
        disk.hang(Part.MARK, 900);
        check("- 0");

        assertThat(resigned).isZero();
    }

    @Test
    void leader_whoseDiskContinuesWhileItAsks_stays() {
        WaitTracker.Wait wait = disk.hang(Part.LOG, 5_000);
        duringRequest = () -> {
            duringRequest = () -> {};
            wait.end();
        };
        check("0 0");

        assertThat(resigned).isZero();
    }

    @Test
    void idleFollowers_areHealthyOnlyAfterASyncThatBeganDuringTheWait() {
        SimulatedDisk follower = new SimulatedDisk();
        assertThat(follower.stalls.syncAgeNanos()).isEmpty();
        follower.synced(20); // began before the leader's operation
        follower.pass(990);
        disk.hang(Part.MARK, 1_000);
        syncAgeNanos = follower.stalls.syncAgeNanos().orElseThrow();
        check("0 0");
        assertThat(resigned).isZero();

        follower.synced(20);
        syncAgeNanos = follower.stalls.syncAgeNanos().orElseThrow();
        check("0 0");
        assertThat(resigned).isOne();
    }

    @Test
    void voterOfAnEarlierRelease_hasAnUnknownDisk() {
        Identity.Builder identity =
                Identity.newBuilder().setNode("n2").setIncarnation("a1").setLogEnd(LogEnd.getDefaultInstance());
        assertThat(RaftLeader.diskIn(identity.build(), "n2~a1")).isEmpty();

        identity.setSyncAgeMillis(0).setSlowestDiskMillis(3);
        assertThat(RaftLeader.diskIn(identity.build(), "n2~a1")).contains(new Resignation.Disk(3_000_000, 0));
        assertThat(RaftLeader.diskIn(identity.build(), "n2~b2")).isEmpty();
    }

    @Test
    void follower_doesNothing() {
        term = 0;
        disk.hang(Part.LOG, 5_000);
        check("0 0");

        assertThat(resigned).isZero();
    }
}
