// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static io.holdfast.statemachine.UsageScripts.setQuota;
import static io.holdfast.statemachine.core.ObjectChange.Type.CREATED;
import static io.holdfast.statemachine.core.ObjectChange.Type.DELETED;
import static io.holdfast.statemachine.core.ObjectChange.Type.WRITTEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.log.LogItem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the order of changes, and their rollback. World checks that they are complete. */
class ObjectChangesTest {
    private final Script script = new Script().version(ClusterVersions.LATEST);

    @BeforeEach
    void open() {
        script.play("a open t/d dict | a created").play("a open e dict | a created");
    }

    @Test
    void changes_areNamedOnce_inTheOrderOfTheirFirstOccurrence() {
        assertThat(script.applied().changes()).containsExactly(change("e", CREATED));

        Value one = TestValues.integer(1);
        LogItem[] items = {
            put("e", one), put("t/d", one), put("e", one), script.item(script.session("a"), Script.deleting("t/d"))
        };

        assertThat(script.apply(items).changes())
                .containsExactly(change("e", WRITTEN), change("t/d", WRITTEN), change("t/d", DELETED));
        assertThat(script.apply().changes()).isEmpty();
    }

    @Test
    void commandThatIsUndone_namesNoObject_andEarlierChangesStay() {
        setQuota(script, "prefix: 't/' bytes: 1");
        Value reference = script.value("@e");

        assertThat(script.apply(put("t/d", reference)).limitsReached()).containsExactly("quota");
        assertThat(script.applied().changes()).isEmpty();
        assertThat(script.apply(put("e", TestValues.integer(1)), put("t/d", reference))
                        .changes())
                .containsExactly(change("e", WRITTEN));
    }

    private LogItem put(String dict, Value value) {
        return script.item(script.session("a"), DictDsl.put(script.object(dict), TestValues.integer(1), value));
    }

    private ObjectChange change(String name, ObjectChange.Type type) {
        return new ObjectChange(script.object(name), type);
    }
}
