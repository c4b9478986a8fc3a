// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.TransactionDsl;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Generates transactions from the commands that the generators of the kinds return. */
record TransactionGenerator(SeededRandom random, WorldModel world, Supplier<Command.Builder> commands) {
    /** Query with the name that {@link TransactionDsl} has for it. */
    private record Read(String name, Query query, @Nullable ObjectModel object) {
        boolean isOfRevision() {
            return name.endsWith(".revision") || name.endsWith(".version");
        }
    }

    Command.Builder next() {
        Transaction.Builder transaction = Transaction.newBuilder();
        for (int i = random.below(3); i > 0; i--) {
            Guard held = random.oneIn(6) ? world.anyToken(random) : null;
            transaction.addConditions(
                    held != null
                            ? TransactionCondition.newBuilder().setHeld(held)
                            : TransactionCondition.newBuilder().setComparison(comparison()));
        }
        return Command.newBuilder()
                .setTransaction(transaction.addAllThen(steps(4)).addAllOtherwise(steps(2)));
    }

    private List<TransactionStep> steps(int most) {
        List<TransactionStep> steps = new ArrayList<>();
        for (int wanted = random.between(0, most); steps.size() < wanted; ) {
            if (random.oneIn(5)) {
                steps.add(TransactionStep.newBuilder().setQuery(read().query()).build());
                continue;
            }
            for (Command.Builder command : random.oneIn(4) ? stirring() : List.of(commands.get())) {
                // A repetition would make lists longer than World expects of an entry.
                boolean isWanted = TransactionModel.isStep(command) || random.oneIn(30);
                if (isWanted && !command.getList().hasRepeat() && steps.size() < most) {
                    steps.add(TransactionStep.newBuilder()
                            .setCommand(command)
                            .setDiscardResult(!command.hasLock() && random.oneIn(6))
                            .build());
                }
            }
        }
        return steps;
    }

    /** Returns commands that probably complete waiters. */
    private List<Command.Builder> stirring() {
        List<ObjectModel> awaited =
                world.objects().stream().filter(each -> !each.queue.isEmpty()).toList();
        if (awaited.isEmpty()) {
            return List.of();
        }
        ObjectModel object = random.pick(awaited);
        return KindGenerators.of(object.kind).stir(random, object.id, world);
    }

    private Read read() {
        List<ObjectModel> readable = world.objects().stream()
                .filter(each -> !KindGenerators.of(each.kind).reads().isEmpty())
                .toList();
        if (readable.isEmpty() || random.oneIn(40)) { // probably missing, or of another kind
            return new Read("queue.size", TransactionDsl.query("queue.size", world.liveObject(random), ""), null);
        }
        ObjectModel object = random.pick(readable);
        String name = random.pick(KindGenerators.of(object.kind).reads());
        String argument = switch (object.kind) {
            case KIND_DICT -> random.pick(List.of("integer: 1", "integer: 2", "integer: 3", "text: '1'"));
            case KIND_NAMESPACE -> random.pick(List.of("a", "b"));
            default -> String.valueOf(random.between(-1, 1));
        };
        return new Read(name, TransactionDsl.query(name, object.id, argument), object);
    }

    private Comparison.Builder comparison() {
        Read read = read();
        Comparison.Builder comparison = Comparison.newBuilder()
                .setQuery(read.query())
                .setOfRevision(read.isOfRevision())
                .setOperand(TestValues.integer(random.below(3)));
        if (random.oneIn(3)) {
            return comparison.setOperatorValue(random.below(Comparison.Operator.AT_LEAST_VALUE + 1));
        }
        Value current = read.object() == null
                ? null
                : read.object().observe(read.query(), read.isOfRevision()).value();
        return current == null ? comparison.clearOperand() : comparison.setOperand(current);
    }

    /** Appends a transaction with each field to a recording. Other kinds append their queries themselves. */
    static void appendRare(RareOperations rare) {
        long lock = rare.open("rare/tx/lock", "lock {}");
        String guard = "{ lock: " + lock + " token: "
                + rare.done("lock { object: " + lock + " acquire {} }").getRevision() + " }";
        long dict = rare.open("rare/tx/dict", "dict {}");
        long list = rare.open("rare/tx/list", "list {}");
        rare.done("list { object: " + list + " extend { values { integer: 1 } } }");
        Map<Kind, Long> objects = new EnumMap<>(Map.of(
                Kind.KIND_DICT, dict,
                Kind.KIND_VALUE, rare.open("rare/tx/value", "value { typecode: 'q' initial { integer: 0 } }"),
                Kind.KIND_NAMESPACE, rare.open("rare/tx/namespace", "namespace {}"),
                Kind.KIND_ARRAY, rare.open("rare/tx/array", "array { typecode: 'q' length: 1 }"),
                Kind.KIND_LIST, list,
                Kind.KIND_QUEUE, rare.open("rare/tx/queue", "queue {}"),
                Kind.KIND_EVENT, rare.open("rare/tx/event", "event {}")));
        StringBuilder parts = new StringBuilder("conditions { held " + guard + " }");
        String version = "query { list { object: " + list + " size {} } } of_revision: true operand { integer: 1 }";
        for (String operator : List.of("NOT_EQUAL", "GREATER", "AT_LEAST", "AT_MOST", "LESS")) {
            parts.append(" conditions { comparison { " + version + " operator: " + operator + " } }");
        }
        String put = "{ discard_result: true command { guards " + guard + " dict { object: " + dict
                + " put { key { integer: 1 } value { integer: 2 } } } } }";
        parts.append(" then " + put + " otherwise " + put);
        objects.forEach((kind, object) -> KindGenerators.of(kind).reads().forEach(name -> {
            String argument = kind == Kind.KIND_DICT ? "integer: 1" : kind == Kind.KIND_NAMESPACE ? "a" : "0";
            Query query = TransactionDsl.query(name, object, argument);
            parts.append(" otherwise { query { " + TextFormat.printer().printToString(query) + " } }");
        }));
        rare.done("transaction { " + parts + " }");
    }
}
