// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.Test;

class HandlesTest {
    private final Script script = new Script();

    @Test
    void retain_outlivesTheCreator_andEachOneNeedsItsDrop() {
        script.play("""
                a create X event | a created
                b retain X       | b true
                b again 1        | b true
                b retain X       | b true
                close a          | -
                restart          | -
                b drop X         | b true
                b event.set X    | b ok
                b drop X         | b true
                b retain X       | b OBJECT_DELETED
                b retain 999     | b NO_SUCH_OBJECT
                """);
    }

    @Test
    void retain_doesNotKeepANamedObject() {
        script.play("""
                a open E event | a created
                a retain E     | a false
                a delete E     | a true
                a event.set E  | a OBJECT_DELETED
                """);
    }

    @Test
    void takerThatWaits_keepsTheItem_whenAnotherThreadDropsItsHandle() {
        script.acknowledgeAtOnce().play("""
                a open Q queue        | a created
                a create X event      | a created
                a keeping queue.get Q | -
                a queue.put Q [@X,@X] | a got [@X,@X], a ok
                a drop X ack 3        | a true
                a drop X              | a true
                a event.set X         | a ok
                a drop X              | a true
                a event.set X         | a OBJECT_DELETED
                """);
    }

    @Test
    void transaction_retainsWhatItReads_unlessItDiscardsOrIsRefused() {
        script.play("""
                a open D dict                                          | a created
                a create X event                                       | a created
                a dict.put D 1 @X                                      | a done
                b keeping tx quiet dict.get D 1                        | b then(_)
                b keeping tx then dict.get D 1 ; then dict.put D nan 1 | b INVALID_ARGUMENT@2
                b dict.putIfAbsent D 1 0                               | b not @X
                b drop X                                               | b false
                b keeping tx quiet dict.get D 1 ; then dict.get D 1    | b then(_; @X)
                b drop X                                               | b true
                b drop X                                               | b false
                """);
    }

    @Test
    void popBehindALongCommand_retainsItsElement() {
        script.play("""
                a open L list     | a created
                a create X event  | a created
                a list.extend L 1 | a done
                """);
        script.answer("a list.repeat L 9000");
        script.finish();
        script.play("a list.insert L 0 @X | a done").play("a drop X | a true");
        script.work(50);
        script.play("a list.reverse L | -").play("b keeping list.pop L | -").finish();
        script.play("b event.set X | b ok").play("b drop X | b true").play("b event.set X | b OBJECT_DELETED");
    }
}
