// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.value.ValueInfo;
import io.holdfast.client.value.ValueSteps;
import io.holdfast.server.remote.CommandFailedException;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the conditions and steps of {@link TxnCommand}. The kind of an object decides how many words follow its name,
 * so a key or a value is never taken for a keyword.
 */
final class Clauses {
    private static final String[] COMPARISONS = {"eq", "ne", "lt", "le", "gt", "ge", "present", "absent"};

    private final HoldfastClient client;
    private final ValueOption values;
    private final Iterator<String> words;
    private final Function<String, RuntimeException> usage;

    Clauses(HoldfastClient client, ValueOption values, List<String> words, Function<String, RuntimeException> usage) {
        this.client = client;
        this.values = values;
        this.words = words.iterator();
        this.usage = usage;
    }

    boolean hasNext() {
        return words.hasNext();
    }

    /** Reads a keyword. */
    String oneOf(String... keywords) {
        String expected = "one of " + String.join(", ", keywords);
        String word = next(expected);
        if (!List.of(keywords).contains(word)) {
            throw usage.apply("'" + word + "' is not " + expected);
        }
        return word;
    }

    /** Reads the words after {@code if}. */
    Precondition condition() {
        String name = next("a NAME");
        ObjectInfo found = client.inspect(name);
        if (found instanceof ValueInfo value) {
            return valueCondition(name, Typecode.of(value.typecode()));
        }
        if (found instanceof QueueInfo) {
            return compare(queue(name, found).step().size(), word -> ValueOption.cell(Typecode.INT64, word));
        }
        return compare(dict(name, found).step().get(next("a KEY")), values::value);
    }

    private <T> Precondition valueCondition(String name, Typecode<T> typecode) {
        return compare(value(name, typecode).get(), word -> values.content(typecode, word));
    }

    private <T extends @Nullable Object> Precondition compare(Read<T> read, Function<String, T> parser) {
        return switch (oneOf(COMPARISONS)) {
            case "eq" -> read.isEqualTo(parser.apply(nextValue()));
            case "ne" -> read.isNotEqualTo(parser.apply(nextValue()));
            case "lt" -> read.isLessThan(parser.apply(nextValue()));
            case "le" -> read.isAtMost(parser.apply(nextValue()));
            case "gt" -> read.isGreaterThan(parser.apply(nextValue()));
            case "ge" -> read.isAtLeast(parser.apply(nextValue()));
            case "present" -> read.isPresent();
            default -> read.isAbsent();
        };
    }

    /** Reads the words after {@code then} or {@code else}. Only {@code get} returns a {@link Read}. */
    Step<?> step() {
        String verb = oneOf("get", "set", "delete", "add", "put");
        String name = next("a NAME");
        ObjectInfo found = client.inspect(name);
        if (found instanceof ValueInfo value && List.of("get", "set", "add").contains(verb)) {
            return valueStep(verb, name, Typecode.of(value.typecode()));
        }
        if (found instanceof QueueInfo && List.of("get", "put").contains(verb)) {
            SharedQueue<Object> queue = queue(name, found);
            return verb.equals("get") ? queue.step().size() : queue.step().put(values.value(nextValue()));
        }
        return switch (verb) {
            case "get" -> dict(name, found).step().get(next("a KEY"));
            case "set" ->
                dict(name, found)
                        .step()
                        .put(next("a KEY"), values.value(nextValue()))
                        .withoutResult();
            case "delete" -> dict(name, found).step().remove(next("a KEY")).withoutResult();
            default -> throw wrongKind(name, found);
        };
    }

    private <T> Step<?> valueStep(String verb, String name, Typecode<T> typecode) {
        ValueSteps<T> value = value(name, typecode);
        if (verb.equals("get")) {
            return value.get();
        }
        T operand = values.content(typecode, nextValue());
        return verb.equals("set") ? value.set(operand) : value.addAndGet(operand);
    }

    private <T> ValueSteps<T> value(String name, Typecode<T> typecode) {
        return client.value(name, typecode, ValueOption.cell(typecode, "0")).step();
    }

    private SharedQueue<Object> queue(String name, ObjectInfo found) {
        return client.queue(name, Object.class, ((QueueInfo) found).options());
    }

    private SharedDict<String, Object> dict(String name, ObjectInfo found) {
        if (found.object().kind() != ObjectKind.DICT) {
            throw wrongKind(name, found);
        }
        return ObjectSubcommand.dict(client, name);
    }

    private static CommandFailedException wrongKind(String name, ObjectInfo found) {
        return ObjectSubcommand.wrongKind(name, found, "another kind in this clause; see 'holdfast txn --help'");
    }

    private String nextValue() {
        return values.text(next("a VALUE"));
    }

    private String next(String expected) {
        if (!words.hasNext()) {
            throw usage.apply("the last clause is incomplete; add " + expected);
        }
        return words.next();
    }
}
