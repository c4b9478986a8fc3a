// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.Test;

/** The events of each kind, and their batches. */
class EventsTest {
    private final Script script = new Script();
    private final Watcher all = Watcher.of(script, "*");

    private String eventsOf(String lines) {
        lines.lines().forEach(script::answer);
        return all.next();
    }

    @Test
    void dict_reportsWritesAndRemovalsWithTheirCauses() {
        assertThat(eventsOf("""
                a open D dict
                a dict.put D 1 2
                a dict.put D 1 2
                a dict.remove D 9
                a dict.remove D 1
                a dict.clear D
                a dict.put D 3 4
                a dict.clear D
                a delete D"""))
                .isEqualTo("D created; D put 1=2; D put 1=2; D removed 1 by command; D put 3=4; D cleared; D deleted");
    }

    @Test
    void dict_entriesThatExpireOrEndWithTheirSession_nameThatCause() {
        script.answer("a open D dict");
        DictCommand.Builder expiring = put("1", Value.newBuilder().setInteger(2).build());
        expiring.getPutBuilder().setTtlNanos(Script.SECOND);
        script.call(script.session("a"), Command.newBuilder().setDict(expiring));
        DictCommand.Builder bound = put("3", Value.newBuilder().setInteger(4).build());
        bound.getBindingBuilder();
        script.call(script.session("a"), Command.newBuilder().setDict(bound));
        all.next();

        assertThat(eventsOf("tick 1s\nclose a")).isEqualTo("D removed 1 by expiry; D removed 3 by session");
    }

    @Test
    void dict_updateThatIsRolledBack_hasNoEvents() {
        script.answer("a open D dict");
        Value large =
                Value.newBuilder().setText("x".repeat(Limits.VALUE_BYTES - 16)).build();
        DictCommand.Builder update =
                DictCommand.newBuilder().setObject(script.object("D").value());
        for (int key = 0; key < 10; key++) {
            script.call(script.session("a"), Command.newBuilder().setDict(put("" + key, large)));
            update.getUpdateBuilder()
                    .addEntriesBuilder()
                    .setKey(script.value("" + key))
                    .setValue(script.value("0"));
        }
        all.read(Long.MAX_VALUE);

        assertThat(script.call(script.session("a"), Command.newBuilder().setDict(update))
                        .hasRefused())
                .isTrue();
        assertThat(all.next()).isEmpty();
    }

    private DictCommand.Builder put(String key, Value value) {
        DictCommand.Builder command =
                DictCommand.newBuilder().setObject(script.object("D").value());
        command.getPutBuilder().setKey(script.value(key)).setValue(value);
        return command;
    }

    @Test
    void lock_releaseAndNextGrant_areOneBatch() {
        assertThat(eventsOf("""
                a open L lock
                a lock.acquire L
                b lock.acquire L
                a lock.release L
                expire b""")).isEqualTo("L created; L granted #1; L released #1, L granted #2; L released #2");
    }

    @Test
    void watch_afterTheRevisionOfARelease_hasOnlyTheGrant() {
        eventsOf("a open L lock\na lock.acquire L\nb lock.acquire L\na lock.release L");

        assertThat(new Watcher(script, "*", "", script.token("#2") - 1).next()).isEqualTo("L granted #2");
    }

    @Test
    void event_reportsOnlyChangesOfItsFlag() {
        assertThat(eventsOf("a open E event\na event.clear E\na event.set E\na event.set E\na event.clear E"))
                .isEqualTo("E created; E flag true; E flag false");
    }

    @Test
    void queue_commandThatOnlyWaits_hasNoEvent() {
        assertThat(eventsOf("a open Q queue\nb queue.get Q\na queue.put Q 1")).isEqualTo("Q created; Q changed");
    }

    @Test
    void anonymousObject_hasNoEvents() {
        assertThat(eventsOf("a create X dict\na dict.put X 1 2\na drop X")).isEmpty();
    }
}
