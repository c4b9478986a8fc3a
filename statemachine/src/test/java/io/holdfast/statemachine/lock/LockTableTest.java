// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.LockTableInspection;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.rows.LockTableRow;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LockTableTest {
    private final Script script = new Script();

    /** Returns the number of rows of each table, except the outcomes. */
    private static Map<String, Integer> rows(View view) {
        Map<String, Integer> rows = new TreeMap<>();
        Kinds.ALL
                .tables()
                .forEach(table -> rows.put(
                        table.name(),
                        view.scan(table, table.key(), Integer.MAX_VALUE).size()));
        rows.remove(Tables.REPLIES.name());
        return rows;
    }

    private Outcome send(String session, String key, Command.Builder command) {
        return script.call(script.session(session), LockTableDsl.withKey(key, command));
    }

    private Outcome acquire(String session, String key) {
        return send(session, key, LockDsl.acquire(script.object("T")));
    }

    private static Guard guard(Outcome granted) {
        LockAcquired grant = granted.getDone().getLock().getAcquired();
        return Guard.newBuilder()
                .setLock(grant.getLock())
                .setToken(grant.getToken())
                .build();
    }

    private boolean isCurrent(Guard guard) {
        return script.call(script.session("a"), Script.cancelling(1).addGuards(guard))
                .hasDone();
    }

    @Test
    void eachKey_isAnRLock_andLeavesNothingBehind() {
        script.open("b");
        script.play("a open T lock_table 3s | a created");
        Map<String, Integer> before = rows(script.view());
        script.play("""
                a lock_table.release T x           | a NOT_HELD
                a lock_table.extend T x 1s         | a NOT_HELD
                a lock_table.force T x             | a forced-free
                a lock_table.acquire T x           | a granted #1
                a lock_table.acquire T x           | a granted #1 x2
                b lock_table.acquire T y           | b granted #2
                b lock_table.acquire T x 0         | b timed-out
                b lock_table.release T x           | b HELD_BY_ANOTHER
                b lock_table.acquire T x           | -
                a lock_table.release T x           | a ok
                a lock_table.release T x           | b granted #3, a ok
                b lock_table.release T x           | b ok
                a lock_table.force T y             | a forced
                a lock_table.acquire T x lease=1s  | a granted #4 for 1000ms after 0ms
                tick 1s                            | -
                b lock_table.acquire T x 1s        | -
                tick 1s                            | b timed-out
                c lock_table.acquire T z           | c granted #5
                tick 2s                            | -
                """);
        script.close(script.session("c"));
        script.finish();
        assertThat(rows(script.view())).isEqualTo(before);
    }

    @Test
    void guard_isCurrent_untilTheReleaseOrTheDeletionOfTheTable() {
        script.play("a open T lock_table | a created");
        Guard first = guard(acquire("a", "x"));
        assertThat(isCurrent(first)).isTrue();
        script.play("a lock_table.release T x | a ok");
        Guard second = guard(acquire("a", "x"));
        assertThat(List.of(isCurrent(first), isCurrent(second))).containsExactly(false, true);

        // The sweep runs after both commands.
        var session = script.session("a");
        var applied = script.apply(
                script.item(session, Script.deleting("T")),
                script.item(session, Script.cancelling(1).addGuards(second)),
                script.item(session, LockDsl.force(new ObjectId(second.getLock()))));
        assertThat(applied.completions())
                .extracting(each -> each.outcome().getRefused().getCode())
                .endsWith(RefusalCode.STALE_TOKEN, RefusalCode.OBJECT_DELETED);
    }

    @Test
    void deletion_refusesTheWaiters_andRemovesAllRows() {
        script.open("a");
        script.open("b");
        script.play("a open T lock_table | a created\na delete T | a true");
        script.finish();
        Map<String, Integer> before = rows(script.view());
        script.play("""
                a open T lock_table                | a created
                a lock_table.acquire T x lease=9s  | a granted #1 for 9000ms after 0ms
                b lock_table.acquire T x           | -
                a delete T                         | a true
                tick 0                             | b OBJECT_DELETED
                """);
        assertThat(rows(script.view())).isEqualTo(before);
    }

    @Test
    void deadlock_namesTheKeys() {
        script.play("""
                a open T lock_table                | a created
                a lock_table.acquire T x           | a granted #1
                b lock_table.acquire T y           | b granted #2
                a lock_table.acquire T y           | -
                """);
        assertThat(acquire("b", "x").getRefused().getDetail()).contains("deadlock", "'T[x]'", "'T[y]'");
    }

    @Test
    void limits_areNamed() {
        script.play("a open T lock_table | a created");
        assertThat(acquire("a", "k".repeat(Limits.LOCK_KEY_BYTES + 1))
                        .getRefused()
                        .getBound())
                .isEqualTo("lock-key-bytes");
        LockTableRow nearlyFull =
                LockTableRow.newBuilder().setKeys(Limits.KEYS_PER_TABLE - 1).build();
        script.change(context -> {
            context.rows().setVersion(ClusterVersions.LATEST);
            context.write(LockKeys.LOCK_TABLES, script.object("T"), nearlyFull);
        });
        String longest = "k".repeat(Limits.LOCK_KEY_BYTES);
        assertThat(acquire("a", longest).hasDone()).isTrue();
        assertThat(acquire("a", "x").getRefused().getBound()).isEqualTo("keys-per-table");
        assertThat(acquire("a", longest).hasDone()).isTrue();
    }

    @Test
    void inspection_listsTheFirstKeys() {
        script.play("a open T lock_table | a created");
        for (int key = 0; key <= Limits.INSPECTED_KEYS; key++) {
            acquire("a", "key " + (1_000 + key));
        }
        LockTableInspection table = script.inspect(script.object("T")).getLockTable();
        assertThat(table.getKeysTotal()).isEqualTo(Limits.INSPECTED_KEYS + 1);
        assertThat(table.getKeysCount()).isEqualTo(Limits.INSPECTED_KEYS);
        assertThat(table.getKeys(0).getKey()).isEqualTo("key 1000");
    }

    @Test
    void restore_freesAllKeys() {
        script.play("""
                a open T lock_table                | a created
                a lock_table.acquire T x lease=9s  | a granted #1 for 9000ms after 0ms
                b lock_table.acquire T x           | -
                """);
        RestoredState.prepare(script.store(), 1_000_000, ClusterVersions.LATEST);
        assertThat(rows(new Rows(script.store())))
                .containsEntry(LockKeys.LOCK_TABLES.name(), 1)
                .containsEntry(KeyLocks.LOCK_KEYS.name(), 0)
                .containsEntry(Tables.LOCKS.name(), 0)
                .containsEntry(Tables.TIMERS.name(), 0);
    }

    @Test
    void table_needsItsClusterVersion() {
        new Script().version(ClusterVersions.LOCK_TABLES - 1).play("a open T lock_table | a UNSUPPORTED");
    }
}
