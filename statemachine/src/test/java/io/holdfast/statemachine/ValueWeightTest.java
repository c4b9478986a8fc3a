// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.namespace.NamespaceDsl;
import io.holdfast.statemachine.queue.QueueDsl;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests small commands and queries that name many heavy values. */
class ValueWeightTest {
    private static final int VALUES = 12;

    private final Script script = new Script();

    /** Returns values that weigh a little more than half a page, for different reasons. */
    static Stream<Named<Value>> heavyValues() {
        Value.Builder parts = Value.newBuilder();
        parts.getListBuilder().addAllElements(Collections.nCopies(12_000, TestValues.integer(1)));
        return Stream.of(Named.of("bytes", TestValues.text("x".repeat(800_000))), Named.of("parts", parts.build()));
    }

    private Outcome call(Command.Builder command) {
        return script.call(script.session("a"), command);
    }

    private ObjectId open(String kind) {
        return script.play("a open X " + kind + " | a created").object("X");
    }

    private ObjectId dictOf(Value value) {
        ObjectId dict = open("dict");
        for (int i = 0; i < VALUES; i++) {
            call(DictDsl.living(DictDsl.put(dict, TestValues.integer(i), value), Script.SECOND));
        }
        return dict;
    }

    private ObjectId queueOf(Value value) {
        ObjectId queue = open("queue");
        for (int i = 0; i < VALUES; i++) {
            call(QueueDsl.put(queue, List.of(value), null));
        }
        return queue;
    }

    /** Returns an update with one new key, and then existing ones. */
    private static Command.Builder update(ObjectId dict, int existing) {
        return DictDsl.update(
                dict,
                IntStream.range(-1, existing)
                        .mapToObj(i -> MapEntry.newBuilder()
                                .setKey(TestValues.integer(i))
                                .setValue(TestValues.integer(0))
                                .build())
                        .toList());
    }

    private List<MapEntry> firstPage(ObjectId dict) {
        Query.Builder query = Query.newBuilder();
        query.getDictBuilder().setObject(dict.value()).getPageBuilder().setLimit(VALUES);
        return script.ask(query).getDict().getEntries().getEntriesList();
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void update_thatReplacesTooMuch_changesNothing(Value heavy) {
        ObjectId dict = dictOf(heavy);

        assertThat(call(update(dict, VALUES)).getRefused().getBound()).isEqualTo("weight-per-command");

        assertThat(script.inspect(dict).getDict().getSize()).isEqualTo(VALUES);
        assertThat(firstPage(dict))
                .extracting(entry -> entry.getValue().equals(heavy))
                .containsExactly(true, true);
        assertThat(call(update(dict, VALUES / 2)).hasDone()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void update_ofAnEarlierVersion_hasNoLimit(Value heavy) {
        script.version(ClusterVersions.VALUE_WEIGHTS - 1);

        assertThat(call(update(dictOf(heavy), VALUES)).hasDone()).isTrue();
    }

    @Test
    void refusedUpdate_keepsTheReferences() {
        ObjectId target = script.play("a open E event | a created").object("E");
        Value.Builder reference = Value.newBuilder();
        reference.getReferenceBuilder().setObject(target.value());
        Value.Builder references = Value.newBuilder();
        references.getListBuilder().addAllElements(Collections.nCopies(400, reference.build()));
        ObjectId dict = dictOf(references.build());
        Object before = ObjectRegistry.require(script.view(), target);

        assertThat(call(update(dict, VALUES)).getRefused().getBound()).isEqualTo("weight-per-command");

        assertThat(ObjectRegistry.require(script.view(), target)).isEqualTo(before);
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void entries_expireInPieces(Value heavy) {
        ObjectId dict = dictOf(heavy);

        for (int left = VALUES - 2; left >= 0; left -= 2) {
            script.tick(Script.SECOND);
            assertThat(script.inspect(dict).getDict().getSize()).isEqualTo(left);
        }
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void deliveries_areReceivedAndSettledInParts(Value heavy) {
        ObjectId queue = queueOf(heavy);
        for (int i = 0; i < VALUES / 2; i++) {
            assertThat(call(QueueDsl.receive(queue, VALUES, 0L))
                            .getDone()
                            .getQueue()
                            .getItems()
                            .getItemsCount())
                    .isEqualTo(2);
        }
        List<Long> all = LongStream.rangeClosed(1, VALUES).boxed().toList();

        assertThat(call(QueueDsl.acknowledge(queue, all)).getRefused().getBound())
                .isEqualTo("weight-per-command");
        assertThat(call(QueueDsl.giveBack(queue, all)).getRefused().getBound()).isEqualTo("weight-per-command");

        assertThat(call(QueueDsl.acknowledge(queue, all.subList(0, VALUES / 2))).hasDone())
                .isTrue();
        assertThat(call(QueueDsl.giveBack(queue, all.subList(VALUES / 2, VALUES)))
                        .hasDone())
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void pageOfAQueue_endsByWeight(Value heavy) {
        Query.Builder query = Query.newBuilder();
        query.getQueueBuilder()
                .setObject(queueOf(heavy).value())
                .getPageBuilder()
                .setLimit(VALUES);

        assertThat(script.ask(query).getQueue().getItems().getItemsCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void pageOfNames_endsByTheWeightOfTheirValues(Value heavy) {
        ObjectId namespace = open("namespace");
        for (int i = 0; i < VALUES; i++) {
            call(NamespaceDsl.set(namespace, "n" + i, heavy));
        }
        Query.Builder query = Query.newBuilder();
        query.getNamespaceBuilder()
                .setObject(namespace.value())
                .getPageBuilder()
                .setLimit(VALUES)
                .setNamesOnly(true);

        assertThat(script.ask(query).getNamespace().getAttributes().getAttributesCount())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("heavyValues")
    void pageOfAList_endsByWeight(Value heavy) {
        ObjectId list = open("list");
        for (int i = 0; i < VALUES; i++) {
            Command.Builder extend = Command.newBuilder();
            extend.getListBuilder().setObject(list.value()).getExtendBuilder().addValues(heavy);
            call(extend);
        }
        Query.Builder query = Query.newBuilder();
        query.getListBuilder().setObject(list.value()).getPageBuilder().setLimit(VALUES);

        assertThat(script.ask(query).getList().getElements().getElementsCount()).isEqualTo(2);
    }
}
