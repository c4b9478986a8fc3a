// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.values;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Hints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Rules of the value model, as {@code values.proto} defines them: validity, equality and references of values. */
public final class ValueRules {
    /** Maximum number of bits, without the sign, of a number that is sent as {@code integer}. */
    private static final int INTEGER_BITS = 63;

    private static final String REFERENCE_IN_KEY = "a key cannot be or contain a reference to an object";

    private static final Comparator<SortedEntry> BY_KEY_BYTES =
            Comparator.comparing(SortedEntry::keyBytes, ByteString.unsignedLexicographicalComparator());

    /**
     * Entry of a map with the bytes of its key, which are computed once. Keys are ordered and never hashed, because a
     * caller can choose keys with one hash code.
     */
    private record SortedEntry(Value key, Value value, ByteString keyBytes) {
        SortedEntry(Value key, Value value) {
            this(key, value, key.toByteString());
        }
    }

    /** Finds the first problem of a value. It reads each part once, however deep keys are nested in keys. */
    private static final class Check {
        private @Nullable String problem;

        /** Checks a value. Returns its canonical form if it is valid and in a key; otherwise any value. */
        Value value(Value value, int depthLeft, boolean isInKey) {
            if (depthLeft == 0) {
                problem = "its lists and maps are nested deeper than " + Limits.VALUE_DEPTH + " levels";
                return value;
            }
            if (Fingerprints.isIn(value) && !mayHaveFingerprint(value, depthLeft)) {
                problem = "a fingerprint must have " + Fingerprints.BYTES
                        + " bytes, and belong to the outermost list, map or opaque value";
                return value;
            }
            if (!value.getOriginal().isEmpty()) {
                problem = "only a whole key of a dict, or a whole element of a set, can have an original";
                return value;
            }
            if (isContainer(value)) {
                return value.hasList() ? list(value, depthLeft - 1, isInKey) : map(value, depthLeft - 1, isInKey);
            }
            problem = scalarProblem(value);
            return value;
        }

        private static boolean mayHaveFingerprint(Value value, int depthLeft) {
            return depthLeft == Limits.VALUE_DEPTH
                    && value.getFingerprint().size() == Fingerprints.BYTES
                    && (isContainer(value) || value.hasOpaque());
        }

        Value key(Value key, int depthLeft) {
            Value canonical = value(key, depthLeft, true);
            problem = problem != null ? problem : unfitForKey(key);
            return canonical;
        }

        private Value list(Value list, int depthLeft, boolean isInKey) {
            if (list.getList().getFlavor() == ListValue.Flavor.UNRECOGNIZED) {
                problem = "a list has a flavor that this version of the server does not know";
                return list;
            }
            ListValue.Builder canonical = ListValue.newBuilder().setFlavor(Hints.flavorInKey(list.getList()));
            for (Value element : list.getList().getElementsList()) {
                Value checked = value(element, depthLeft, isInKey);
                if (problem != null) {
                    return list;
                }
                if (isInKey) {
                    canonical.addElements(checked);
                }
            }
            return isInKey ? list.toBuilder().setList(canonical).build() : list;
        }

        private Value map(Value map, int depthLeft, boolean isInKey) {
            Set<SortedEntry> entries = new TreeSet<>(BY_KEY_BYTES);
            for (MapEntry entry : map.getMap().getEntriesList()) {
                Value key = key(entry.getKey(), depthLeft);
                Value value = problem == null ? value(entry.getValue(), depthLeft, isInKey) : entry.getValue();
                if (problem == null && !entries.add(new SortedEntry(key, value))) {
                    problem = "a map has two entries with equal keys";
                }
                if (problem != null) {
                    return map;
                }
            }
            return isInKey ? withEntries(map, entries) : map;
        }
    }

    private ValueRules() {}

    /** Returns whether both values have the same type and the same content, or the same fingerprint. */
    public static boolean equal(Value a, Value b) {
        return equalWithoutHints(Hints.without(a), Hints.without(b));
    }

    /** Returns whether the values are equal. If {@code exact}, the order of maps and the hints must be the same too. */
    public static boolean matches(Value a, Value b, boolean exact) {
        return exact ? Fingerprints.without(a).equals(Fingerprints.without(b)) : equal(a, b);
    }

    /** Returns the test of {@link #equal} for a search. It reads a large target once, and not for each element. */
    public static Predicate<Value> equalTo(Value target) {
        Value plain = Hints.without(target);
        return value -> equalWithoutHints(Hints.without(value), plain);
    }

    private static boolean equalWithoutHints(Value a, Value b) {
        if (Fingerprints.match(a, b) || a.equals(b)) {
            return true;
        }
        return a.getKindCase() == b.getKindCase()
                && Fingerprints.sizeWithout(a) == Fingerprints.sizeWithout(b) // equal contents have equal sizes
                && canonical(a).equals(canonical(b));
    }

    /**
     * Returns the canonical form of the value, in which the entries of maps are sorted. It has no fingerprint. Values
     * with equal contents and without {@link Hints} have the same one.
     */
    public static Value canonical(Value given) {
        Value value = Fingerprints.without(given);
        return switch (value.getKindCase()) {
            case LIST -> {
                ListValue.Builder list =
                        ListValue.newBuilder().setFlavorValue(value.getList().getFlavorValue());
                value.getList().getElementsList().forEach(element -> list.addElements(canonical(element)));
                yield value.toBuilder().setList(list).build();
            }
            case MAP -> {
                List<SortedEntry> entries = new ArrayList<>();
                for (MapEntry entry : value.getMap().getEntriesList()) {
                    entries.add(new SortedEntry(canonical(entry.getKey()), canonical(entry.getValue())));
                }
                entries.sort(BY_KEY_BYTES);
                yield withEntries(value, entries);
            }
            case NULL, BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, REFERENCE, OPAQUE, KIND_NOT_SET -> value;
        };
    }

    private static Value withEntries(Value map, Collection<SortedEntry> entries) {
        MapValue.Builder sorted = MapValue.newBuilder();
        entries.forEach(entry ->
                sorted.addEntries(MapEntry.newBuilder().setKey(entry.key()).setValue(entry.value())));
        return map.toBuilder().setMap(sorted).build();
    }

    /** Returns the bytes of a key. They are equal for keys with equal contents only. */
    public static byte[] keyBytes(Value key) {
        return canonical(Hints.withoutInKey(key)).toByteArray();
    }

    /** Returns why the value is not valid; null if it is. */
    public static @Nullable String problem(Value value) {
        Check check = new Check();
        check.value(value, Limits.VALUE_DEPTH, false);
        return check.problem;
    }

    private static @Nullable String scalarProblem(Value value) {
        return switch (value.getKindCase()) {
            case KIND_NOT_SET -> "a value is missing, or has a type that this version of the server does not know";
            case BIG_INTEGER -> bigIntegerProblem(value.getBigInteger());
            case OPAQUE -> value.getOpaque().getCodec().isEmpty() ? "an opaque value names no codec" : null;
            case NULL, BOOLEAN, INTEGER, REAL, TEXT, BINARY, REFERENCE, LIST, MAP -> null;
        };
    }

    private static @Nullable String bigIntegerProblem(ByteString bytes) {
        if (bytes.isEmpty()) {
            return "a big integer has no bytes";
        }
        BigInteger number = new BigInteger(bytes.toByteArray());
        if (number.bitLength() <= INTEGER_BITS) {
            return "the big integer " + number + " fits 64 bits, and must be sent as an integer";
        }
        return number.toByteArray().length == bytes.size() ? null : "a big integer has more bytes than it needs";
    }

    /** Returns the refusal of a key that is too large; null if it is not. */
    public static @Nullable Refusal tooLarge(Value key) {
        return key.getSerializedSize() <= Limits.KEY_BYTES
                ? null
                : Refusal.newBuilder()
                        .setCode(RefusalCode.TOO_LARGE)
                        .setBound("key-bytes")
                        .setDetail("The key has " + key.getSerializedSize() + " bytes. It can have at most "
                                + Limits.KEY_BYTES + ".")
                        .build();
    }

    /** Returns why the value is not valid as a key; null if it is. */
    public static @Nullable String keyProblem(Value key) {
        String problem = problem(
                key.getOriginal().isEmpty()
                        ? key
                        : key.toBuilder().clearOriginal().build());
        return problem != null ? problem : unfitForKey(key);
    }

    private static @Nullable String unfitForKey(Value key) {
        return switch (key.getKindCase()) {
            case REFERENCE -> REFERENCE_IN_KEY;
            case OPAQUE -> {
                if (key.getOpaque().getReferencesCount() > 0) {
                    yield REFERENCE_IN_KEY;
                }
                yield key.getOpaque().getCanonical() ? null : "a key cannot be or contain an opaque value";
            }
            case REAL -> Double.isNaN(key.getReal()) ? "a key cannot be or contain NaN" : null;
            case LIST -> first(key.getList().getElementsList());
            case MAP ->
                first(key.getMap().getEntriesList().stream()
                        .map(MapEntry::getValue)
                        .toList());
            case NULL, BOOLEAN, INTEGER, BIG_INTEGER, TEXT, BINARY, KIND_NOT_SET -> null;
        };
    }

    private static @Nullable String first(List<Value> parts) {
        for (Value part : parts) {
            String problem = unfitForKey(part);
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    /** Returns the references of the value, in order. An object that it refers to twice is in the list twice. */
    public static List<ObjectId> references(Value value) {
        if (!isContainer(value) && !value.hasReference() && value.getOpaque().getReferencesCount() == 0) {
            return List.of();
        }
        List<ObjectId> references = new ArrayList<>();
        collect(value, references);
        return List.copyOf(references);
    }

    private static void collect(Value value, List<ObjectId> references) {
        switch (value.getKindCase()) {
            case REFERENCE -> references.add(new ObjectId(value.getReference().getObject()));
            case LIST -> value.getList().getElementsList().forEach(element -> collect(element, references));
            case MAP -> value.getMap().getEntriesList().forEach(entry -> collect(entry.getValue(), references));
            case OPAQUE ->
                value.getOpaque().getReferencesList().forEach(each -> references.add(new ObjectId(each.getObject())));
            case NULL, BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, KIND_NOT_SET -> {}
        }
    }

    private static boolean isContainer(Value value) {
        return value.hasList() || value.hasMap();
    }
}
