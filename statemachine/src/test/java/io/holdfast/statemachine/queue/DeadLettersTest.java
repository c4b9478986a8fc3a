// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.QueueRedrive;
import io.holdfast.protocol.v1.QueueRedriven;
import io.holdfast.statemachine.Script;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadLettersTest {
    private final Script script = new Script().play("""
            a open D queue                              | a created
            a open Q queue max 3 deliveries 1 dead D    | a created
            a open P queue deliveries 1 dead D          | a created
            """);

    /** Lets the values fail in a consumer of an empty queue. */
    private void fail(String queue, String values) {
        script.answer("a queue.put " + queue + " " + values);
        SessionId consumer = script.open("consumer");
        script.call(consumer, QueueDsl.receive(script.object(queue), 10_000, 0L));
        script.close(consumer);
        script.finish();
    }

    @Test
    void redrive_movesOnlyTheLettersOfItsQueue_inOrder_andWithoutTheirDeliveries() {
        fail("Q", "1 2");
        fail("P", "7");
        fail("Q", "3");

        script.play("""
                a queue.redrive Q D 1   | a moved 1
                a queue.redrive Q D 9   | a moved 2
                a queue.get Q 9         | a got 1 2 3
                a queue.redrive Q D 9   | a moved 0
                """);
        script.answer("b queue.get P");
        script.answer("c queue.join D");
        assertThat(script.answer("a queue.redrive P D 9")).contains("a moved 1", "b got 7", "c ok");
    }

    @Test
    void redrive_takesItemsWithoutAnExistingOrigin_untilTheQueueIsFull() {
        fail("P", "1 2");
        script.answer("a delete P");

        script.play("""
                a queue.put D 3 4       | a ok
                a queue.redrive Q D 9   | a moved 3
                a queue.get D 9         | a got 4
                """);
    }

    @Test
    void redrive_ofManyLetters_takesSeveralCommands_andLeavesLaterOnes() {
        fail("P", "1 ".repeat(700).trim());

        QueueRedriven first = redrive(QueueRedrive.newBuilder()
                .setDeadLetter(script.object("D").value())
                .setMax(Long.MAX_VALUE)
                .build());
        fail("P", "2"); // the moved items fail again
        QueueRedriven second = redrive(first.getNext());

        assertThat(List.of(first.getMoved(), second.getMoved())).containsExactly(500L, 200L);
        assertThat(second.hasNext()).isFalse();
        assertThat(script.inspect(script.object("D")).getQueue().getSize()).isEqualTo(501);
    }

    private QueueRedriven redrive(QueueRedrive command) {
        return script.call(script.session("a"), QueueDsl.redrive(script.object("P"), command))
                .getDone()
                .getQueue()
                .getRedriven();
    }

    @Test
    void redrive_thatIsRefused_losesNothing() {
        fail("Q", "1");

        script.play("""
                a queue.redrive D Q 1   | a INVALID_ARGUMENT
                a queue.redrive Q P 1   | a INVALID_ARGUMENT
                a queue.redrive Q D 0   | a INVALID_ARGUMENT
                a queue.shutdown Q      | a ok
                a queue.redrive Q D 1   | a SHUT_DOWN
                a queue.get D 9         | a got 1
                """);
    }
}
