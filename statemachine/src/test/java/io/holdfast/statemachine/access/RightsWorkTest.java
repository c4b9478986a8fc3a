// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.values.ValueRules;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of the checks must not be the product of the references and their depth. */
class RightsWorkTest {
    private static final int REFERENCES = 200;

    private final Script script = new Script();
    private final Administrator root = new Administrator(script);
    private int nested;

    @BeforeEach
    void addUsers() {
        root.add("a", "read,write,create,manage a/*");
        root.add("reader", "read a/*");
        root.enable();
        script.answer("a open a/top dict");
    }

    /** Nests anonymous dicts below the named one, and returns the deepest. */
    private String nest(int depth) {
        nested++;
        String container = "a/top";
        for (int i = 0; i < depth; i++) {
            script.answer("a create N" + i + " dict");
            script.answer("a dict.put " + container + " " + nested + " @N" + i);
            script.answer("a drop N" + i);
            container = "N" + i;
        }
        return container;
    }

    /** Returns a list of references to that many different objects at a depth. */
    private Value references(int depth, int different) {
        String container = nest(depth - 1);
        Value.Builder list = Value.newBuilder();
        for (int i = 0; i < REFERENCES; i++) {
            if (i < different) {
                script.answer("a create L dict");
                script.answer("a dict.put " + container + " " + (100 + i) + " @L");
                script.answer("a drop L");
            }
            list.getListBuilder().addElements(script.value("@L"));
        }
        return list.build();
    }

    private Outcome store(String dict, Value value) {
        script.answer("a open " + dict + " dict");
        Command.Builder put = Command.newBuilder();
        put.getDictBuilder()
                .setObject(script.object(dict).value())
                .getPutBuilder()
                .setKey(script.value("1"))
                .setValue(value);
        return script.call(script.session("a"), put);
    }

    private long workToStore(String dict, Value value) {
        assertThat(store(dict, value).hasDone()).isTrue();
        return script.applied().work();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, REFERENCES})
    void storedReferences_readTheirContainersOnce(int different) {
        long flat = workToStore("a/flat", references(2, different));

        assertThat(workToStore("a/deep", references(60, different)) - flat).isBetween(58L, 1_000L);
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void referencesWithSeparateContainers_readOneRowForEach_andStillFindHandles() {
        int paths = 80;
        int depth = 60;
        Value.Builder list = Value.newBuilder();
        for (int i = 0; i < paths; i++) {
            list.getListBuilder().addElements(script.value("@" + nest(depth)));
        }
        script.answer("a create OnlyHandle dict");
        list.getListBuilder().addElements(script.value("@OnlyHandle"));

        assertThat(workToStore("a/deep", list.build())).isBetween((long) paths * depth, 2L * paths * depth);
    }

    @Test
    void knownContainer_doesNotRaiseTheLimitOfTheDepth() {
        Value tooDeep = references(64, 1);
        Value.Builder both = tooDeep.toBuilder();
        both.getListBuilder().addElements(0, script.value("@N62"));

        assertThat(store("a/last", script.value("@N62")).hasDone()).isTrue();
        script.answer("a delete a/last");
        assertThat(store("a/deep", both.build()).getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 64})
    void missingRights_readTheirContainersOnce_andDenyNoContainerWithinReach(int depth) {
        Value references = references(depth, REFERENCES);
        Rows rows = new Rows(script.store());
        Policy policy = script.kernel().policy();
        ObjectRights rights =
                new ObjectRights(policy, rows, new Caller(root.id("reader"), 0), new KnownRights(policy, true));

        assertThat(ValueRules.references(references)).allMatch(each -> rights.referenceRefusal(each.value()) != null);

        assertThat(rows.work()).isLessThan(10L * REFERENCES);
        assertThat(rights.allows(
                        Right.RIGHT_READ, script.object("N" + (depth - 2)).value()))
                .isTrue();
    }

    @Test
    void grants_countAsWork() {
        long few = workToStore("a/few", script.value("1"));
        String[] grants =
                IntStream.range(0, 250).mapToObj(i -> "read other/" + i).toArray(String[]::new);
        root.require(AccessChange.newBuilder().setGrant(Administrator.role("a", grants)));

        assertThat(workToStore("a/many", script.value("1"))).isGreaterThan(few + 10);
    }
}
