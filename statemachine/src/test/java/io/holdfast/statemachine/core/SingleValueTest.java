// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Tables;
import org.junit.jupiter.api.Test;

class SingleValueTest {
    private final Script script = new Script();

    @Test
    void attachment_isThatOfTheCreation_andKeepsItsObjects() {
        script.play("""
                a create X event                 | a created
                a open B barrier 2 attach (1,@X) | a created
                b open B barrier 2               | b opened
                b open B barrier 2 attach 2      | b opened
                close a                          | -
                b event.set X                    | b ok
                """);
        assertThat(script.inspect(script.object("B")).getParameters().getAttachment())
                .isEqualTo(script.value("(1,@X)"));
        script.play("b delete B | b true").play("b event.set X | b OBJECT_DELETED");
    }

    @Test
    void refusedCreation_leavesNothing() {
        script.play("""
                a create X event                  | a created
                a create Y event attach ?         | a INVALID_ARGUMENT
                a create Y value O @X attach @999 | a NO_SUCH_OBJECT
                a create Y value O ? attach @X    | a INVALID_ARGUMENT
                a drop X                          | a true
                """);
        script.play("a create Y event attach '" + "x".repeat(Limits.ATTACHMENT_BYTES) + "' | a TOO_LARGE");
        assertThat(script.view().scan(Tables.OBJECTS, Tables.OBJECTS.key(), 1)).isEmpty();
    }

    @Test
    void anyValue_storesEachType_andCannotAdd() {
        script.play("""
                a open V value O null                        | a created
                a value.getSet V {1:2,3:(4)}                 | a null
                a value.cas V {3:[4],1:2} 1                  | a true
                a value.cas V 1.0 2                          | a false
                a value.cas V ? 2                            | a INVALID_ARGUMENT
                a value.cas V 0 ?                            | a INVALID_ARGUMENT
                a value.set V @999                           | a NO_SUCH_OBJECT
                a value.addGet V 1                           | a WRONG_TYPE
                a tx when value.get V = 1 ; then value.get V | a then(1)
                """);
    }

    @Test
    void anyValue_needsItsClusterVersion() {
        script.version(ClusterVersions.ANY_VALUES - 1).play("a open V value O 1 | a INVALID_ARGUMENT");
    }

    @Test
    void longChain_isDeletedByManyEntries() {
        script.play("a create X event | a created");
        for (int i = 0; i < 200; i++) {
            long previous = script.object("X").value();
            script.play("a create X " + (i % 2 == 0 ? "value O" : "event attach") + " @X | a created");
            script.play("a drop " + previous + " | a true");
        }
        script.work(100);
        assertThat(script.play("a drop X | a true").finish()).hasSizeGreaterThan(20);
        assertThat(script.view().scan(Tables.OBJECTS, Tables.OBJECTS.key(), 1)).isEmpty();
    }
}
