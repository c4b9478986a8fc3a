// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.log.CloseSession;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.queue.QueueDsl;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Tables;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Tests how entries raise the cluster version, and the rules that depend on it. */
class ClusterVersionTest {
    private final MemoryStore store = new MemoryStore();
    private final Kernel kernel = new Kernel(store);

    private void apply(int version) {
        kernel.apply(
                kernel.appliedIndex() + 1,
                1,
                LogEntry.newBuilder().setVersion(version).build(),
                ApplyListener.NONE);
    }

    @Test
    void version_risesWithAnEntry_neverFalls_andIsStored() {
        apply(0);
        assertThat(kernel.version()).isEqualTo(ClusterVersions.FIRST);
        apply(2);
        apply(0);
        assertThat(new Kernel(store).version()).isEqualTo(2);
    }

    @Test
    void entryOfALaterVersion_changesNothing() {
        assertThatThrownBy(() -> apply(ClusterVersions.LATEST + 1)).hasMessageContaining("Upgrade this node");
        assertThat(StateDigest.of(store).rows()).isZero();
    }

    @Test
    void storeOfALaterVersion_isNotOpened() {
        Rows rows = new Rows(store);
        rows.upsert(
                Tables.META,
                Tables.META.key(),
                MetaRow.newBuilder().setVersion(ClusterVersions.LATEST + 1).build());
        rows.commit();
        assertThatThrownBy(() -> new Kernel(store)).hasMessageContaining("Use the release that wrote it");
    }

    @Test
    void requiredVersion_isThatOfTheFieldsThatAreSet() {
        assertThat(ClusterVersions.requiredBy(LogEntry.newBuilder().setWork(1).build()))
                .isEqualTo(1);
        assertThat(ClusterVersions.requiredBy(
                        LogEntry.newBuilder().setVersion(2).build()))
                .isEqualTo(2);
    }

    @Test
    void deliveries_ofASession_haveTheLimitOfTheVersion() {
        Script script =
                new Script().version(ClusterVersions.MORE_DELIVERIES - 1).play("a open Q queue | a created");
        script.send(
                script.session("a"),
                QueueDsl.put(script.object("Q"), Collections.nCopies(4_001, TestValues.integer(7)), null));
        script.send(script.session("a"), QueueDsl.receive(script.object("Q"), 4_000, null));
        script.play("a queue.receive Q | a RESOURCE_EXHAUSTED");
        script.version(ClusterVersions.MORE_DELIVERIES).play("a queue.receive Q | a got 4001:7*1");
    }

    @Test
    void deadLetters_areCountedOnlyFromTheirVersionOn() {
        Script script = new Script().version(ClusterVersions.FIRST).play("""
                a open Q queue deliveries 1 | a created
                a queue.put Q 'x' 'y'       | a ok
                a queue.receive Q 2         | a got 1:'x'*1 2:'y'*1
                a queue.nack Q 1            | a ok
                """);
        assertThat(script.inspect(script.object("Q")).getQueue().getDeadLetters())
                .isZero();

        LogEntry raising = LogEntry.newBuilder()
                .setVersion(ClusterVersions.DEAD_LETTER_COUNTS)
                .addItems(LogItem.newBuilder()
                        .setClose(CloseSession.newBuilder()
                                .setSession(script.session("a").value())))
                .build();
        script.kernel().apply(script.kernel().appliedIndex() + 1, 1, raising, ApplyListener.NONE);

        assertThat(script.inspect(script.object("Q")).getQueue().getDeadLetters())
                .isEqualTo(1);
    }
}
