// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.EventParameters;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.history.Watcher;
import io.holdfast.statemachine.store.Tables;
import org.junit.jupiter.api.Test;

class ObjectExpiryTest {
    private final Script script = new Script();

    @Test
    void name_isDeletedAtItsLastDeadline_andWaitersAreRefused() {
        script.play("""
                a ttl E 5s         | a false
                a open E event     | a created
                b event.wait E     | -
                a ttl E 5s         | a true
                tick 4s            | -
                a ttl E 3s         | a true
                restart            | -
                tick 2s            | -
                """);
        assertThat(script.inspect(script.object("E")).getTtlNanos()).isEqualTo(Script.SECOND);
        script.play("""
                tick 1s            | b OBJECT_DELETED
                a event.set E      | a OBJECT_DELETED
                a open E event     | a created
                """);
        assertThat(script.inspect(script.object("E")).hasTtlNanos()).isFalse();
    }

    @Test
    void watchers_getTheDeletion() {
        script.play("a open D dict | a created");
        Watcher watcher = Watcher.of(script, "D");
        script.play("""
                a ttl D 1s         | a true
                tick 1s            | -
                """);
        assertThat(watcher.next()).isEqualTo("D deleted");
    }

    @Test
    void removalOrDeletion_endsTheTimer() {
        script.play("""
                a open D dict      | a created
                a open E event     | a created
                a ttl D 1s         | a true
                a ttl E 1s         | a true
                a ttl D            | a true
                a delete E         | a true
                """);
        assertThat(script.view().scan(Tables.TIMERS, Tables.TIMERS.key(), 1)).isEmpty();
        script.play("""
                a open E event     | a created
                tick 1s            | -
                a open E event     | a opened
                a open D dict      | a opened
                """);
    }

    @Test
    void open_setsTheTime_onlyIfItCreatesTheObject() {
        assertThat(open("E", Parameters.newBuilder().setEvent(EventParameters.newBuilder()), 5))
                .isEqualTo("a created");
        assertThat(open("E", Parameters.newBuilder().setEvent(EventParameters.newBuilder()), 9))
                .isEqualTo("a opened");
        script.play("""
                b event.wait E     | -
                tick 5             | b OBJECT_DELETED
                """);
    }

    private String open(String name, Parameters.Builder parameters, long ttlNanos) {
        Command.Builder open = Script.opening(name, parameters.build());
        open.getOpenBuilder().setTtlNanos(ttlNanos);
        script.send(script.session("a"), open);
        return script.reported();
    }

    @Test
    void kindsThatGrantSomething_andTimesOutOfRange_areRefused() {
        assertThat(open("L", Parameters.newBuilder().setLock(LockParameters.newBuilder()), 5))
                .isEqualTo("a INVALID_ARGUMENT");
        script.play("""
                a open L lock                  | a created
                a open S semaphore 1           | a created
                a open X election              | a created
                a open E event                 | a created
                a ttl L 1s                     | a INVALID_ARGUMENT
                a ttl S 1s                     | a INVALID_ARGUMENT
                a ttl X 1s                     | a INVALID_ARGUMENT
                a ttl E 0                      | a INVALID_ARGUMENT
                a ttl E -1                     | a INVALID_ARGUMENT
                tick 1s                        | -
                a ttl E 9223372036854775807    | a true
                tick 1s                        | -
                a event.set E                  | a ok
                """);
    }

    @Test
    void earlierClusterVersion_hasNoTimeToLive() {
        script.version(ClusterVersions.OBJECT_TTL - 1).play("""
                a open E event     | a created
                a ttl E 1s         | a UNSUPPORTED
                """);
        assertThat(open("F", Parameters.newBuilder().setEvent(EventParameters.newBuilder()), 5))
                .isEqualTo("a UNSUPPORTED");
    }
}
