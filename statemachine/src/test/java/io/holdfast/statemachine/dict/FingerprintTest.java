// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static io.holdfast.statemachine.TestValues.integer;
import static io.holdfast.statemachine.TestValues.value;
import static io.holdfast.statemachine.UsageScripts.setQuota;
import static io.holdfast.statemachine.UsageScripts.usage;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictAnswer;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictGet;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.list.ListDsl;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests values and keys with fingerprints, beside those of clients that send none. */
class FingerprintTest {
    private static final Value ONE = marked("[1,2]", 'a');
    private static final Value REORDERED = marked("[2,1]", 'a');

    private final Script script = new Script();
    private ObjectId dict;

    @BeforeEach
    void open() {
        script.play("a open D dict | a created\na open L list | a created");
        dict = script.object("D");
    }

    private static Value marked(String text, char fingerprint) {
        return value(text).toBuilder()
                .setFingerprint(
                        ByteString.copyFromUtf8(String.valueOf(fingerprint).repeat(16)))
                .build();
    }

    private Outcome call(Command.Builder command) {
        return script.call(script.session("a"), command);
    }

    private DictAnswer ask(DictQuery.Builder query) {
        return script.ask(Query.newBuilder().setDict(query.setObject(dict.value())))
                .getDict();
    }

    /** Returns the integer under the key; 0 if there is none. */
    private long get(Value key) {
        return ask(DictQuery.newBuilder().setGet(DictGet.newBuilder().setKey(key)))
                .getFound()
                .getValue()
                .getInteger();
    }

    private int rows() {
        return script.view()
                .scan(DictTables.DICT_ENTRIES, DictTables.DICT_ENTRIES.key(), 100)
                .size();
    }

    @Test
    void values_areEqual_ifTheirContentsOrTheirFingerprintsAre() {
        record Pair(Value stored, Value searched, boolean isEqual) {}
        ObjectId list = script.object("L");
        for (Pair pair : List.of(
                new Pair(ONE, REORDERED, true),
                new Pair(ONE, value("[1,2]"), true),
                new Pair(value("[1,2]"), ONE, true),
                new Pair(ONE, marked("[1,2]", 'b'), true),
                new Pair(marked("{1:1,2:2}", 'a'), value("{2:2,1:1}"), true),
                new Pair(marked("c!ab", 'a'), marked("c!ba", 'a'), true),
                new Pair(marked("c!ab", 'a'), value("c!ab"), true),
                new Pair(value("c!ab"), marked("c!ab", 'a'), true),
                new Pair(marked("c!ab", 'a'), marked("c!ba", 'b'), false),
                new Pair(ONE, value("[2,1]"), false),
                new Pair(value("[1,2]"), value("[2,1]"), false))) {
            call(ListDsl.of(list, ListDsl.clear()));
            call(ListDsl.of(list, ListDsl.extend(List.of(pair.stored()))));
            Outcome removed = call(ListDsl.of(list, ListDsl.remove(pair.searched())));
            assertThat(removed.getDone().getList().getDone()).as("%s", pair).isEqualTo(pair.isEqual());
            assertThat(ValueRules.equal(pair.stored(), pair.searched()))
                    .as("%s", pair)
                    .isEqualTo(pair.isEqual());
        }
    }

    @Test
    void key_isFoundByItsFingerprint_andByItsContent() {
        call(DictDsl.put(dict, ONE, integer(1)));
        call(DictDsl.put(dict, REORDERED, integer(2)));

        assertThat(List.of(get(ONE), get(REORDERED), get(value("[1,2]")))).containsOnly(2L);
        assertThat(List.of(get(value("[2,1]")), get(marked("[2,1]", 'b')))).containsOnly(0L);
        assertThat(call(DictDsl.popItem(dict)).getDone().getDict().getKey()).isEqualTo(ONE);
        assertThat(rows()).isZero();
    }

    @Test
    void keyThatWasStoredWithoutAFingerprint_isFoundByItsContent() {
        call(DictDsl.put(dict, value("[1,2]"), integer(1)));
        call(DictDsl.put(dict, ONE, integer(2)));

        assertThat(get(value("[1,2]"))).isEqualTo(2);
        call(DictDsl.remove(dict, ONE));
        assertThat(rows()).isZero();
    }

    @Test
    void eachRemoval_removesTheAlias() {
        for (Command.Builder removal : List.of(
                DictDsl.remove(dict, REORDERED),
                DictDsl.remove(dict, value("[1,2]")),
                DictDsl.living(DictDsl.put(dict, REORDERED, integer(3)), 1),
                DictDsl.clear(dict))) {
            call(DictDsl.put(dict, ONE, integer(1)));
            call(DictDsl.put(dict, value("[1,2]"), integer(2)));
            assertThat(rows()).isEqualTo(2);

            call(removal);
            script.tick(Script.SECOND);
            script.finish();

            assertThat(rows()).as("%s", removal).isZero();
        }
    }

    @Test
    void aboveAQuota_keyWithAFingerprint_isOverwrittenAndRemoved() {
        long empty = usage(script, "D").getBytes();
        call(DictDsl.put(dict, value("[3]"), ONE));
        call(DictDsl.put(dict, ONE, ONE));
        setQuota(script, "prefix: 'D' bytes: 0");
        script.finish();

        assertThat(call(DictDsl.put(dict, marked("[4]", 'c'), ONE)).getRefused().getBound())
                .isEqualTo("quota");
        for (Command.Builder command : List.of(
                DictDsl.put(dict, ONE, REORDERED),
                DictDsl.put(dict, REORDERED, ONE),
                DictDsl.put(dict, marked("[3]", 'b'), REORDERED),
                DictDsl.remove(dict, REORDERED),
                DictDsl.remove(dict, marked("[3]", 'b')))) {
            assertThat(call(command).getDone().getDict().getDone())
                    .as("%s", command)
                    .isTrue();
        }
        assertThat(usage(script, "D").getBytes()).isEqualTo(empty);
    }

    @Test
    void expiry_removesItsOwnEntry_whenAClientWithoutFingerprintsHasAddedAnEqualKey() {
        call(DictDsl.put(dict, ONE, integer(1)));
        call(DictDsl.living(DictDsl.put(dict, REORDERED, integer(2)), Script.SECOND));
        call(DictDsl.put(dict, value("[2,1]"), integer(3)));

        script.tick(2 * Script.SECOND);

        assertThat(List.of(get(ONE), get(REORDERED))).containsExactly(0L, 3L);
        assertThat(rows()).isOne();
    }

    @Test
    void page_hasTheFingerprintsBesideItsValues() {
        call(DictDsl.put(dict, integer(1), integer(1)));
        call(DictDsl.put(dict, integer(2), ONE));

        DictEntries page = ask(DictQuery.newBuilder()
                        .setPage(DictPage.newBuilder().setLimit(9)))
                .getEntries();

        assertThat(page.getEntriesList()).map(MapEntry::getValue).containsExactly(integer(1), value("[1,2]"));
        assertThat(page.getFingerprintsMap()).isEqualTo(Map.of(1, ONE.getFingerprint()));
    }

    @Test
    void fingerprint_ofAnotherLength_orInAnotherPlace_isRefused() {
        for (Value wrong : List.of(
                ONE.toBuilder().setFingerprint(ByteString.copyFromUtf8("short")).build(),
                marked("1", 'a'),
                Value.newBuilder()
                        .setList(ListValue.newBuilder().addElements(ONE))
                        .build())) {
            assertThat(List.of(call(DictDsl.put(dict, integer(1), wrong)), call(DictDsl.put(dict, wrong, integer(1)))))
                    .allSatisfy(outcome -> {
                        assertThat(outcome.getRefused().getCode()).isEqualTo(RefusalCode.INVALID_ARGUMENT);
                        assertThat(outcome.getRefused().getDetail()).contains("fingerprint");
                    });
        }
    }
}
