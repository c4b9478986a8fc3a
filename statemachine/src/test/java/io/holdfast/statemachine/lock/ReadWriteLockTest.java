// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadWriteLockTest {
    private final Script script = new Script();

    /** Plays lines in which {@code read.} and {@code write.} name the modes. */
    private void play(String lines) {
        script.play(lines.replace(" read.", " read_write_lock.").replace(" write.", " lock."));
    }

    @Test
    void queue_grantsItsFirstWriter_orAllReadersAtItsHead() {
        play("""
                a open L read_write_lock | a created
                a read.acquire L         | a granted #1
                b read.acquire L         | b granted #2
                c write.acquire L        | -
                d read.acquire L 0       | d timed-out
                d read.acquire L         | -
                e read.acquire L         | -
                f write.acquire L        | -
                a read.acquire L         | a granted #1 x2
                restart                  | -
                a read.release L         | a ok
                a read.release L #2      | a NOT_HELD
                a read.release L #1      | a ok
                close b                  | c granted #3
                c read.acquire L         | c granted #4
                c write.release L        | d granted #5, e granted #6, c ok
                expire c d e             | f granted #7
                """);
    }

    @Test
    void writerThatLeavesTheQueue_letsReadersIn() {
        play("""
                a open L read_write_lock | a created
                a read.acquire L         | a granted #1
                b write.acquire L 1s     | -
                c read.acquire L         | -
                tick 1s                  | b timed-out, c granted #2
                """);
    }

    @Test
    void readerThatWouldWaitForItself_isRefused_andKeepsItsLocks() {
        play("""
                a open L read_write_lock wait | a created
                a open C condition L          | a created
                a write.acquire L             | a granted #1
                a read.acquire L              | a granted #2
                a condition.wait C            | a DEADLOCK
                a write.release L             | a ok
                a write.acquire L             | a DEADLOCK
                a write.acquire L 0           | a timed-out
                a read.release L #2           | a ok
                """);
    }

    @Test
    void cycle_throughAReaderBehindAWriter_isRefused_unlessTheWriterHasATimeout() {
        play("""
                a open L read_write_lock | a created
                a open M rlock           | a created
                a read.acquire L         | a granted #1
                b lock.acquire M         | b granted #2
                a lock.acquire M         | -
                b write.acquire L        | b DEADLOCK
                c write.acquire L 1s     | -
                b read.acquire L         | -
                tick 1s                  | c timed-out, b granted #3
                b read.release L         | b ok
                c write.acquire L        | -
                b read.acquire L         | b DEADLOCK
                """);
    }

    @Test
    void leaseOfAReader_endsItsGuard_andItsLockDelayKeepsOnlyWritersOut() {
        play("""
                a open L read_write_lock 2s | a created
                a open E event              | a created
                a read.acquire L lease=1s   | a granted #1 for 1000ms after 0ms
                a read.extend L 3s          | a ok
                tick 2s                     | -
                b event.set E if L#1        | b ok
                tick 1s                     | -
                b event.set E if L#1        | b STALE_TOKEN
                b read.acquire L            | b granted #2
                b read.release L            | b ok
                c write.acquire L           | -
                tick 2s                     | c granted #3
                """);
    }

    @Test
    void manyReaders_areGrantedAndReleasedInPieces_andAForcedReleaseEndsAllAtOnce() {
        play("""
                a open L read_write_lock | a created
                a write.acquire L        | a granted #1
                """);
        for (int tag = 0; tag < 200; tag++) {
            play("b read.acquire L t" + tag + " lease=9s | -\nc read.acquire L t" + tag + " | -");
        }
        script.work(500);
        script.answer("a lock.release L");
        assertThat(script.finish()).hasSizeGreaterThan(3);
        assertThat(readers()).isEqualTo(400);
        script.answer("close c");
        assertThat(script.finish()).hasSizeGreaterThan(2);
        assertThat(readers()).isEqualTo(200);

        play("a write.force L | a forced");
        assertThat(readers()).isZero();
        script.tick(9 * Script.SECOND);
        script.finish();
        for (Table<?> table : List.<Table<?>>of(
                Tables.READ_TOKENS, ReadGrants.READ_GRANTS, ReadGrants.READ_SESSIONS, Tables.HOLDINGS, Tables.TIMERS)) {
            assertThat(script.view().scan(table, table.key(), 1))
                    .as("%s", table)
                    .isEmpty();
        }
    }

    @Test
    void scanOfReaders_beginsAfterThoseOfEarlierRounds() {
        play("""
                a open L read_write_lock | a created
                a read.acquire L         | a granted #1
                a read.release L         | a ok
                b read.acquire L         | b granted #2
                c read.acquire L         | c granted #3
                """);

        assertThat(LockOwnership.require(script.view(), script.object("L")).getReadersFrom())
                .isEqualTo(script.token("#2"));
        assertThat(script.inspect(script.object("L")).getReadWriteLock().getReadersList())
                .extracting(reader -> reader.getToken())
                .containsExactly(script.token("#2"), script.token("#3"));
    }

    @Test
    void readerAboveTheLimit_isRefused() {
        play("""
                a open L read_write_lock | a created
                a read.acquire L         | a granted #1
                """);
        script.change(context -> LockOwnership.write(
                context,
                script.object("L"),
                LockOwnership.require(context.rows(), script.object("L")).toBuilder()
                        .setReaders(Limits.READERS_PER_LOCK)
                        .build()));
        play("""
                a read.acquire L         | a granted #1 x2
                b read.acquire L         | b RESOURCE_EXHAUSTED
                """);
        assertThat(script.applied().completions().get(0).outcome().getRefused().getBound())
                .isEqualTo("readers-per-lock");
    }

    @Test
    void otherLocks_andOlderClusters_haveNoReadLock() {
        script.version(ClusterVersions.READ_WRITE_LOCKS - 1);
        play("""
                a open L read_write_lock | a UNSUPPORTED
                a open M rlock           | a created
                a read.acquire M         | a OBJECT_MISMATCH
                """);
    }

    private long readers() {
        return script.inspect(script.object("L")).getReadWriteLock().getReadersTotal();
    }
}
