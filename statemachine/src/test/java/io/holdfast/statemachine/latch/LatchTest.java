// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.latch;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.Test;

class LatchTest {
    private final Script script = new Script();

    @Test
    void countDown_wakesAllWaitersAtZero_andStaysThere() {
        script.play("""
                a open L latch 2       | a created
                a latch.wait L 0       | a timed-out
                a latch.wait L 5s      | -
                c latch.wait L         | -
                b latch.wait L 9s      | -
                a latch.down L         | a ok
                tick 5s                | a timed-out
                a latch.down L         | c ok, b ok, a ok
                a latch.down L         | a ok
                a latch.wait L 0       | a ok
                tick 9s                | -
                """);
    }

    @Test
    void trySetCount_worksOnlyAtZero() {
        script.play("""
                a open L latch 0           | a created
                a latch.set L 0            | a INVALID_ARGUMENT
                a latch.set L 2147483648   | a INVALID_ARGUMENT
                a latch.set L 1            | a true
                b latch.set L 5            | b false
                b latch.wait L             | -
                a latch.down L             | b ok, a ok
                a latch.set L 2147483647   | a true
                """);
        assertThat(script.inspect(script.object("L")).getLatch().getCount()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void endOfASession_removesItsWaits_andKeepsTheCount() {
        script.play("""
                a open L latch 2       | a created
                b latch.down L         | b ok
                b latch.wait L         | -
                c latch.wait L         | -
                expire b               | -
                restart                | -
                a latch.wait L 0       | a timed-out
                a latch.down L         | c ok, a ok
                """);
    }

    @Test
    void wrongObjectsAndParameters_areRefused() {
        script.play("""
                a open L latch 2147483648  | a INVALID_ARGUMENT
                a open L latch 1           | a created
                b open L latch 2           | b OBJECT_MISMATCH
                a open E event             | a created
                a latch.down E             | a OBJECT_MISMATCH
                b latch.wait L             | -
                a delete L                 | b OBJECT_DELETED, a true
                a latch.down L             | a OBJECT_DELETED
                """);
    }
}
