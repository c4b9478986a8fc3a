// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.SetPage;
import io.holdfast.protocol.v1.SetQuery;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.TestValues;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of sets. */
class SetTest {
    private final Script script = new Script().play("a open S set | a created");

    private Answer page(long after, int limit) {
        SetQuery.Builder query =
                SetQuery.newBuilder().setObject(script.object("S").value());
        return script.ask(Query.newBuilder()
                .setSet(query.setPage(SetPage.newBuilder().setAfter(after).setLimit(limit))));
    }

    private List<Value> elements() {
        return page(0, 1_000).getSet().getElements().getElementsList();
    }

    private Outcome update(SetUpdate.Builder update) {
        SetCommand.Builder command =
                SetCommand.newBuilder().setObject(script.object("S").value());
        return script.call(script.session("a"), Command.newBuilder().setSet(command.setUpdate(update)));
    }

    @Test
    void update_clears_thenRemoves_thenAdds_andPopTakesTheNewest() {
        script.play("""
                a set.update S +1 +2 +1 +3   | a +3 -0
                a set.update S -1 -7 +1 +2   | a +1 -1
                a set.pop S                  | a 1
                a set.pop S                  | a 3
                a set.update S clear -2 +4   | a +1 -1
                a set.pop S                  | a 4
                a set.pop S                  | a +0 -0
                """);
    }

    @Test
    void version_changesOnlyWithTheElements() {
        script.play("""
                a set.update S v0 clear -1   | a +0 -0
                a set.update S v0 +1         | a +1 -0
                a set.pop S v0               | a other-version
                """);
        script.play("""
                a set.update S +1                                      | a +0 -0
                a tx when set.version S = NOW ; then set.update S clear | a then(+0 -1)
                a set.update S vNOW +2                                 | a other-version
                a set.update S v0 +2                                   | a other-version
                """.replace("NOW", Long.toString(page(0, 1).getSet().getVersion())));
    }

    @Test
    void invalidElement_refusesTheWholeUpdate() {
        script.play("""
                a set.update S +1            | a +1 -0
                a set.update S clear +2 +nan | a INVALID_ARGUMENT
                a set.update S -1 -?         | a INVALID_ARGUMENT
                """);
        Outcome tooLarge = update(SetUpdate.newBuilder().addAdd(TestValues.text("x".repeat(Limits.KEY_BYTES))));
        assertThat(tooLarge.getRefused().getBound()).isEqualTo("key-bytes");
        assertThat(elements()).containsExactly(script.value("1"));
    }

    @Test
    void setsAndDicts_refuseEachOthersCommands() {
        script.play("""
                a open D dict     | a created
                a dict.put S 1 1  | a OBJECT_MISMATCH
                a set.update D +1 | a OBJECT_MISMATCH
                """);
    }

    @Test
    void pages_continueAfterEachOther_andNeedALimit() {
        script.play("a set.update S +3 +1 +2 | a +3 -0");
        SetElements second =
                page(page(0, 2).getSet().getElements().getNext(), 2).getSet().getElements();
        assertThat(second)
                .isEqualTo(
                        SetElements.newBuilder().addElements(script.value("2")).build());
        assertThat(page(0, 0).getRefused().getCode()).isEqualTo(RefusalCode.INVALID_ARGUMENT);
    }

    @Test
    void element_keepsTheOriginalOfItsFirstWrite() {
        Value first = Value.newBuilder()
                .setInteger(1)
                .setOriginal(ByteString.copyFromUtf8("True"))
                .build();
        update(SetUpdate.newBuilder().addAdd(first));
        script.play("a set.update S +1 | a +0 -0");
        assertThat(elements()).containsExactly(first);
        script.play("a set.update S -1 | a +0 -1");
    }

    @Test
    void fingerprintsOfLargeElements_areLimitedByTheirWeight() {
        Value small = script.value("[1]").toBuilder()
                .setFingerprint(ByteString.copyFromUtf8("f".repeat(16)))
                .build();
        Value large = small.toBuilder()
                .setList(ListValue.newBuilder().addElements(TestValues.text("x".repeat(60_000))))
                .build();
        update(SetUpdate.newBuilder().addAdd(large).addAdd(small));

        Outcome outcome =
                update(SetUpdate.newBuilder().addAdd(script.value("2")).addAllAdd(Collections.nCopies(200, small)));

        assertThat(outcome.getRefused().getBound()).isEqualTo("weight-per-command");
        assertThat(elements()).containsExactly(large);
    }

    @Test
    void earlierClusterVersion_hasNoSets() {
        new Script().version(ClusterVersions.SETS - 1).play("a open S set | a UNSUPPORTED");
    }
}
