// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Position;
import io.holdfast.statemachine.store.Tables;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the ids of the items under one name do not repeat. */
class ItemIdsTest {
    private static final long AHEAD = 1_800_000_000_000_000L;

    private final Script script = new Script();

    static IntStream versions() {
        return IntStream.rangeClosed(ClusterVersions.FIRST + 1, ClusterVersions.LATEST);
    }

    private Position restore(int version) {
        Position position = RestoredState.prepare(script.store(), AHEAD, version);
        script.restart();
        return position;
    }

    /** Returns the id that a consumer gets with the first item of a queue. */
    private long receive(String queue) {
        return script.call(script.session("new"), QueueDsl.receive(script.object(queue), 1, 0L))
                .getDone()
                .getQueue()
                .getItems()
                .getItems(0)
                .getId();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void restoredItems_keepTheirIds_andNewOnesAreAhead(int version) {
        script.version(version).play("""
                a open D queue                     | a created
                a open R queue deliveries 1 dead D | a created
                a open Q queue                     | a created
                a queue.put Q 'x' 'y'              | a ok
                a queue.receive Q                  | a got 1:'x'*1
                a queue.put R 'dead'               | a ok
                a queue.receive R                  | a got 1:'dead'*1
                """);

        assertThat(restore(ClusterVersions.LATEST).index()).isGreaterThanOrEqualTo(AHEAD);

        script.play("""
                new queue.put Q 'z'   | new ok
                new queue.receive Q 2 | new got 1:'x'*2 2:'y'*1
                new open N queue      | new created
                new queue.put N 'n'   | new ok
                """);
        assertThat(receive("Q")).isGreaterThan(AHEAD);
        assertThat(receive("D")).as("a dead letter of the restore").isGreaterThan(AHEAD);
        assertThat(receive("N")).as("a queue that the backup does not have").isGreaterThan(AHEAD);
    }

    @Test
    void restore_keepsAPinnedVersion_whoseRiseMovesNewQueuesAhead() {
        int pinned = ClusterVersions.UNIQUE_ITEM_IDS - 1;
        script.version(pinned).play("a open Q queue | a created");

        restore(pinned);
        script.play("new queue.put Q 'x' | new ok");
        assertThat(script.kernel().version()).isEqualTo(pinned);
        assertThat(receive("Q")).isGreaterThan(AHEAD);

        script.version(ClusterVersions.LATEST).play("new open N queue | new created\nnew queue.put N 'n' | new ok");
        assertThat(receive("N")).isGreaterThan(AHEAD);
    }

    @Test
    void restore_reachesEachOfManyQueues() {
        SessionId session = script.session("a");
        for (int i = 0; i < 1_001; i++) {
            script.applyAll(script.item(session, Script.opening("q" + i, QueueDsl.parameters(0, 0, 0))));
        }

        restore(ClusterVersions.LATEST);

        assertThat(script.view().scan(Tables.QUEUES, Tables.QUEUES.key(), 2_000))
                .hasSize(1_001)
                .allMatch(queue -> queue.row().getLastOrder() == AHEAD);
    }

    @Test
    void queueThatIsCreatedAgain_continuesTheIds_evenIfTheOldOneStillExists() {
        script.play("""
                a open Q queue                     | a created
                a queue.put Q 1 2                  | a ok
                a delete Q                         | a true
                a open Q queue                     | a created
                a open R queue deliveries 1 dead Q | a created
                a queue.put Q 3                    | a ok
                a queue.receive Q                  | a got 3:3*1
                a delete Q                         | a true
                restart                            | -
                a open Q queue                     | a created
                a queue.put Q 4                    | a ok
                a queue.receive Q                  | a got 4:4*1
                """);
    }
}
