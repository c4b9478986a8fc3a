// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.history.Watcher;
import io.holdfast.statemachine.log.CloseSession;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of entries that end with their session. */
class BoundEntryTest {
    private final Script script = new Script().play("a open D dict | a created");

    @Test
    void entries_surviveARestart_andEndWithTheirOwnSession() {
        script.play("""
                a dict.put D 'a' 1 bound 0         | a done
                a dict.update D {'u':1} bound 0    | a ok
                b dict.putIfAbsent D 'b' 2 bound 0 | b done
                b dict.putIfAbsent D 'a' 2 bound 0 | b not 1
                a dict.put D 'stays' 3             | a done
                restart                            | -
                """);
        assertThat(script.inspect(script.object("D")).getDict().getBoundEntries())
                .isEqualTo(3);
        script.play("expire a | -");
        assertThat(DictText.of(script, "D")).isEqualTo("'b'=2 'stays'=3");
        script.play("close b | -");
        assertThat(DictText.of(script, "D")).isEqualTo("'stays'=3");
    }

    @Test
    void newerWrite_isRemovedNeitherByTheOldSessionNorByItsEnd() {
        script.play("""
                a dict.put D 'k' 1 bound 1  | a done
                a dict.put D 'p' 1 bound 1  | a done
                b dict.put D 'k' 2 bound 1  | b done 1
                a dict.put D 'p' 2          | a done 1
                a dict.remove D 'k' bound 1 | a not
                b dict.remove D 'k' bound 2 | b not
                close a                     | -
                b dict.remove D 'k' bound 1 | b done 2
                """);
        assertThat(DictText.of(script, "D")).isEqualTo("'p'=2");
    }

    @Test
    void manyEntries_endInPieces_beforeTheSessionIsReportedAsEnded() {
        for (int i = 0; i < 200; i++) {
            script.play("a dict.put D " + i + " 1 bound 0 | a done");
        }
        script.work(300);
        int entries = 1;
        for (script.close(script.session("a")); script.applied().ended().isEmpty(); script.apply()) {
            assertThat(entries++).isLessThan(1_000);
        }
        assertThat(entries).isGreaterThan(10);
        assertThat(DictText.of(script, "D")).isEmpty();
    }

    @Test
    void endOfTheSession_isTheCauseOfTheEvent() {
        Watcher watcher = Watcher.of(script, "D");
        script.play("a dict.put D 'k' 1 bound 0 | a done").play("close a | -");
        assertThat(watcher.next()).isEqualTo("D put 'k'=1; D removed 'k' by session");
    }

    private static void closeKeeping(Script script, Long... tags) {
        script.applyAll(LogItem.newBuilder()
                .setClose(CloseSession.newBuilder()
                        .setSession(script.session("a").value())
                        .addAllKeptTags(List.of(tags)))
                .build());
    }

    @Test
    void keptEntry_passesToAWriteWithItsTag_orExpires() {
        script.play("""
                a dict.put D 'passes' 1 bound 7   | a done
                a dict.put D 'closed' 1 bound 8   | a done
                a dict.put D 'left' 1 bound 9     | a done
                a dict.put D 'other' 1 bound 6    | a done
                a dict.put D 'untagged' 1 bound 0 | a done
                """);
        Watcher watcher = Watcher.of(script, "D");
        closeKeeping(script, 0L, 7L, 8L, 9L);
        assertThat(watcher.next()).contains("'other'", "'untagged'").doesNotContain("'passes'", "'closed'", "'left'");

        script.play("""
                restart                                 | -
                b dict.putIfAbsent D 'passes' 2         | b not 1
                b dict.putIfAbsent D 'passes' 2 bound 8 | b not 1
                b dict.putIfAbsent D 'passes' 2 bound 7 | b done
                c dict.putIfAbsent D 'passes' 3 bound 7 | c not 2
                b dict.remove D 'closed' bound 7        | b not
                b dict.remove D 'closed' bound 8        | b done 1
                """);
        assertThat(DictText.of(script, "D")).isEqualTo("'passes'=2 'left'=1");
        script.tick(3_600 * Script.SECOND);
        assertThat(DictText.of(script, "D")).isEqualTo("'passes'=2");
        script.play("close b | -");
        assertThat(DictText.of(script, "D")).isEmpty();
    }

    @Test
    void earlierVersion_keepsNoEntry() {
        Script old = new Script().version(ClusterVersions.KEPT_ENTRIES - 1);
        old.play("a open D dict | a created").play("a dict.put D 'k' 1 bound 7 | a done");
        closeKeeping(old, 7L);
        assertThat(DictText.of(old, "D")).isEmpty();
    }

    @Test
    void clearAndDeletion_leaveNoBinding() {
        script.play("""
                a dict.put D 'k' 1 bound 0 | a done
                b dict.clear D             | b ok
                b dict.put D 'k' 2         | b done
                b dict.put D 'b' 2 bound 0 | b done
                close a                    | -
                """);
        assertThat(DictText.of(script, "D")).isEqualTo("'k'=2 'b'=2");
        script.call(script.session("b"), Script.deleting("D"));
        script.finish();
        for (Table<?> table : List.of(DictBindings.DICT_BINDINGS, DictBindings.DICT_HOLDERS, Tables.HOLDINGS)) {
            assertThat(script.view().scan(table, table.key(), 1))
                    .as("%s", table)
                    .isEmpty();
        }
    }

    @Test
    void restore_removesBoundEntries() {
        script.play("a dict.put D 'a' 1 bound 0 | a done").play("a dict.put D 'b' 2 | a done");
        RestoredState.prepare(script.store(), 1_000, ClusterVersions.LATEST);
        script.restart();
        assertThat(DictText.of(script, "D")).isEqualTo("'b'=2");
    }

    @Test
    void earlierVersion_refusesBindingsAndSortedDicts() {
        new Script().version(6).play("""
                a open D dict            | a created
                a dict.put D 1 1 bound 0 | a UNSUPPORTED
                a dict.popItem D         | a not
                a open S dict sorted     | a UNSUPPORTED
                """);
    }
}
