// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.Json;
import io.holdfast.cli.dump.ExactValues;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.array.ArrayInfo;
import io.holdfast.client.array.SharedArray;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.dict.KeyRange;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.WaiterList;
import io.holdfast.client.latch.LatchInfo;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.value.ValueInfo;
import io.holdfast.server.remote.CommandFailedException;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads shared data. */
@Command(
        name = "get",
        description =
                "Prints a value, an event, a latch, the value of a leader, or the content of a dict, set, namespace, list or array.")
public final class GetCommand extends ObjectSubcommand {
    @Parameters(
            index = "1",
            paramLabel = "KEY",
            arity = "0..1",
            description = "A key, an attribute or an index. Default: the whole content.")
    private @Nullable String key;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Prints the entries of a sorted dict whose keys begin with this text.")
    private @Nullable String prefix;

    @Option(
            names = "--stream",
            description =
                    "Prints a dict, set or list of any size in constant memory. The pages are from different instants.")
    private boolean streams;

    @Option(
            names = "--exact",
            description = "Prints values in the JSON of 'dump', which keeps each type. KEY may be such JSON too.")
    private boolean isExact;

    @Override
    int run(HoldfastClient client) {
        if (prefix != null && key != null) {
            throw usage("KEY and --prefix both select entries; use one of them");
        }
        if (isExact) {
            return printExact(client);
        }
        ObjectInfo found = client.inspect(name);
        if (prefix != null) {
            KeyRange<Object> range = client.sortedDict(name).withPrefix(prefix);
            return printValue(streams ? new Json.Entries(range) : range.copy());
        }
        try {
            return printValue(key == null ? whole(client, found) : element(client, found, key));
        } catch (OutOfMemoryError e) {
            throw new CommandFailedException("'" + name + "' does not fit in memory; add --stream", e);
        }
    }

    private int printExact(HoldfastClient client) {
        if (prefix != null || streams) {
            throw usage("--exact excludes --prefix and --stream; use 'dump'");
        }
        try {
            return printValue(new ExactValues(client, name).get(key));
        } catch (OutOfMemoryError e) {
            throw new CommandFailedException("'" + name + "' does not fit in memory; use 'dump'", e);
        }
    }

    private @Nullable Object whole(HoldfastClient client, ObjectInfo found) {
        return switch (found.object().kind()) {
            case VALUE -> {
                Object value = ((ValueInfo) found).value();
                yield value instanceof EncodedValue encoded ? client.codec().decode(encoded) : value;
            }
            case LATCH -> ((LatchInfo) found).count();
            case ELECTION ->
                Optional.ofNullable(election(client, found).leader())
                        .orElseThrow(() -> new CommandFailedException("'" + name + "' has no leader"))
                        .value();
            case EVENT -> client.event(name).isSet();
            case DICT ->
                streams
                        ? new Json.Entries(dict(client).entrySet())
                        : dict(client).copy();
            case SET -> streams ? client.set(name).iterator() : client.set(name).copy();
            case NAMESPACE -> client.namespace(name).asMap();
            case LIST ->
                streams ? client.list(name).iterator() : client.list(name).copy();
            case ARRAY -> List.copyOf(array(client, (ArrayInfo) found).asList());
            case LOCK, RLOCK, READ_WRITE_LOCK, RATE_LIMITER, LOCK_TABLE, CONDITION, SEMAPHORE, BARRIER, QUEUE ->
                throw wrongKind(found, "shared data; use 'inspect'");
            case UNKNOWN -> fields(found);
        };
    }

    /** Returns the components of the record, except the identity and the waiters, which {@code inspect} shows. */
    static Map<String, Object> fields(ObjectInfo info) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent field : info.getClass().getRecordComponents()) {
            try {
                if (field.getType() != ObjectIdentity.class && field.getType() != WaiterList.class) {
                    fields.put(field.getName(), field.getAccessor().invoke(info));
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
        return fields;
    }

    private @Nullable Object element(HoldfastClient client, ObjectInfo found, String at) {
        return switch (KeyedKind.of(found.object().kind())) {
            case DICT ->
                Optional.ofNullable(dict(client).get(at))
                        .orElseThrow(() -> new CommandFailedException("'" + name + "' has no key '" + at + "'"));
            case NAMESPACE -> client.namespace(name).get(at);
            case LIST -> client.list(name).get(ValueOption.index(at));
            case ARRAY -> array(client, (ArrayInfo) found).get(ValueOption.index(at));
            case NONE -> throw wrongKind(found, "a dict, namespace, list or array for a KEY");
        };
    }

    private SharedArray<?> array(HoldfastClient client, ArrayInfo found) {
        return client.array(name, Typecode.of(found.typecode()), found.length());
    }
}
