// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.dump.ExactValues;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.array.ArrayInfo;
import io.holdfast.client.array.SharedArray;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.value.ValueInfo;
import io.holdfast.server.json.Fields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes shared data. */
@Command(
        name = "set",
        description = {
            "Sets a value or an event, or with a KEY an element of a dict, namespace, list or array.",
            "A new name becomes a dict with a KEY, an event for true or false, and otherwise a value: a counter for a whole number, or else one of any type."
        })
public final class SetCommand extends ObjectSubcommand {
    private static final List<String> FLAGS = List.of("true", "false");

    @Mixin
    private ValueOption values = new ValueOption();

    @Parameters(
            index = "1..2",
            arity = "1..2",
            paramLabel = "[KEY] VALUE",
            hideParamSyntax = true,
            description = "The key, attribute or index, and the new value.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--sorted", description = "Creates a sorted dict, and fails if the name has another object.")
    private boolean isSorted;

    @Option(
            names = "--exact",
            description = "Reads VALUE in the JSON of 'dump', which keeps each type. KEY may be such JSON too.")
    private boolean isExact;

    @Override
    int run(HoldfastClient client) {
        if (isSorted && arguments.size() == 1) {
            throw usage("--sorted is for a dict; add a KEY");
        }
        String value = values.text(arguments.get(arguments.size() - 1));
        Optional<ObjectInfo> found = find(client);
        if (isExact) {
            String key = arguments.size() == 1 ? null : arguments.get(0);
            new ExactValues(client, name).set(key, value, found.isEmpty() || isSorted, isSorted);
        } else if (arguments.size() == 1) {
            setWhole(client, found, value);
        } else {
            setElement(client, found, arguments.get(0), value);
        }
        if (found.isEmpty()) {
            reportCreated(arguments.size() > 1 ? "dict" : !isExact && FLAGS.contains(value) ? "event" : "value");
        }
        return print("", Map.of("name", name));
    }

    private void setWhole(HoldfastClient client, Optional<ObjectInfo> found, String value) {
        ObjectKind kind = found.map(info -> info.object().kind())
                .orElse(FLAGS.contains(value) ? ObjectKind.EVENT : ObjectKind.VALUE);
        if (kind == ObjectKind.EVENT) {
            setEvent(client.event(name), value);
        } else if (kind == ObjectKind.VALUE) {
            setValue(
                    client,
                    Typecode.of(found.map(info -> ((ValueInfo) info).typecode())
                            .orElse(newTypecode(value).letter())),
                    value);
        } else {
            throw wrongKind(found.orElseThrow(), "a value or an event; add a KEY to set an element");
        }
    }

    private static Typecode<?> newTypecode(String value) {
        return value.strip().matches("[-+]?\\p{Nd}+") ? Typecode.INT64 : Typecode.ANY;
    }

    private <T> void setValue(HoldfastClient client, Typecode<T> typecode, String argument) {
        T value = values.content(typecode, argument);
        client.value(name, typecode, value).set(value);
    }

    private void setEvent(SharedEvent event, String value) {
        switch (value) {
            case "true" -> event.set();
            case "false" -> event.clear();
            default -> throw usage("'" + name + "' is an event; write true or false, not " + Fields.excerpt(value));
        }
    }

    private void setElement(HoldfastClient client, Optional<ObjectInfo> found, String key, String argument) {
        Object value = values.value(argument); // first, so that a wrong value creates no dict
        if (isSorted) {
            client.sortedDict(name);
        }
        switch (found.map(info -> KeyedKind.of(info.object().kind())).orElse(KeyedKind.DICT)) {
            case DICT -> dict(client).putAll(Map.of(key, value)); // put would have to decode the old value
            case NAMESPACE -> client.namespace(name).set(key, value);
            case LIST -> client.list(name).set(ValueOption.index(key), value);
            case ARRAY -> {
                ArrayInfo array = (ArrayInfo) found.orElseThrow();
                setCell(
                        client.array(name, Typecode.of(array.typecode()), array.length()),
                        ValueOption.index(key),
                        argument);
            }
            case NONE -> throw wrongKind(found.orElseThrow(), "a dict, namespace, list or array for a KEY");
        }
    }

    private static <T> void setCell(SharedArray<T> array, int index, String argument) {
        array.set(index, ValueOption.cell(array.typecode(), argument));
    }
}
