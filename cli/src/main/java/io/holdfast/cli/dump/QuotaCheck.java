// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Allowance;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.QuotaRoom;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.KindContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Shape;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.values.ValueRules;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

/**
 * Refuses a dump that cannot fit the quotas. It adds up a lower bound of the growth, so it refuses no dump that fits.
 * An object that the load creates has a negative id here.
 */
final class QuotaCheck {
    /** Number of slots for the keys of a dump. Keys that share a slot count as one. */
    private static final int SLOTS = 1 << 22;

    /** Data with a shorter TTL may end during the load, and does not count. */
    private static final long LASTING_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Most bytes by which a negative id makes a reference larger than it will be. */
    private static final int ID_BYTES = 16;

    private static final class Growth {
        final QuotaRoom room;
        long bytes;
        long objects;
        long lastLine;
        boolean isUnknown;

        /** True if the load refills a container that it has cleared. Above the quota, that fails without any growth. */
        boolean refills;

        Growth(QuotaRoom room) {
            this.room = room;
        }
    }

    private final Map<String, Growth> prefixes = new TreeMap<>();

    /** The declared anonymous objects that no container has stored yet. */
    private final Set<Long> unstored = new HashSet<>();

    /** The quotas of the other anonymous objects: those of their first containers. */
    private final Map<Long, List<Growth>> stored = new HashMap<>();

    /** The bytes of the last entry for each hash of a key, because a repeated key replaces its entry. */
    private int[] slots = {};

    private List<Growth> current = List.of();
    private boolean clears;

    /** Counts an object that the load creates. */
    void create(Target object, long ttlNanos) {
        if (Target.isAnonymous(object.label)) {
            unstored.add(object.id());
        } else if (lasts(ttlNanos)) {
            grow(quotas(object), ownBytes(object), 1, object.line);
        }
    }

    /** Leaves out the anonymous objects that these parameters are the first to store. */
    void exempt(Parameters parameters) {
        unstored.remove(KindContents.partnerId(parameters));
        exempt(parameters.getAttachment());
    }

    private void exempt(Value value) {
        if (!unstored.isEmpty()) {
            ValueRules.references(value).forEach(object -> unstored.remove(object.value()));
        }
    }

    /** Begins a container. Its present contents count as removed, unless the load appends to a list. */
    void begin(Target container, ContentAdapter contents, long ttlNanos, boolean merges) {
        List<Growth> quotas = quotas(container);
        // Consumers may take the old and the new items during the load.
        boolean mayDrain = merges && !container.isNew() && contents.isConsumed();
        current = lasts(ttlNanos) && !mayDrain ? quotas : List.of();
        clears = !merges && contents.shape != Shape.SINGLE && contents.shape != Shape.CELLS;
        grow(current, contents.emptyUsage(), 0, container.line);
        if (mayDrain || (!container.isNew() && !(merges && contents.shape == Shape.SEQUENCE))) {
            Allowance used = container.allowance();
            grow(
                    quotas,
                    Math.min(0, ownBytes(container) - used.getBytes()),
                    Math.min(0, 1 - used.getObjects()),
                    container.line);
        }
    }

    /** Stops checking the quotas of a container that may occur twice, because it would count twice. */
    void skip(Target container) {
        quotas(container).forEach(quota -> quota.isUnknown = true);
    }

    void add(Target container, ContentAdapter contents, Entry entry, long line) {
        if (current.isEmpty()) {
            exempt(entry.value());
            return;
        }
        long bytes = 0;
        if (!contents.options().contains("ttl") || lasts(entry.facts().getLeftNanos())) {
            bytes = contents.usage(entry);
            for (ObjectId object : ValueRules.references(entry.value())) {
                bytes = Math.max(0, bytes - (object.value() < 0 ? ID_BYTES : 0));
                if (unstored.remove(object.value())) {
                    stored.put(object.value(), current);
                    grow(current, RowUsage.OBJECT_BYTES, 1, line);
                }
            }
        } else {
            exempt(entry.value());
        }
        if (contents.shape.takesKeys() || contents.shape == Shape.SINGLE) {
            bytes -= replace(container, contents.shape == Shape.SET ? entry.value() : entry.key(), (int) bytes);
        }
        grow(current, bytes, 0, line);
        if (clears && bytes > 0) {
            current.forEach(quota -> quota.refills = true);
        }
    }

    /** Records the bytes of a key, and returns the former ones. */
    private int replace(Target container, Value key, int bytes) {
        if (slots.length == 0) {
            slots = new int[SLOTS];
        }
        CRC32 hash = new CRC32();
        hash.update(container.label.getBytes(StandardCharsets.UTF_8));
        hash.update(Fingerprints.isIn(key) ? key.getFingerprint().toByteArray() : ValueRules.keyBytes(key));
        int slot = (int) (hash.getValue() % SLOTS);
        int former = slots[slot];
        slots[slot] = bytes;
        return former;
    }

    /** Forgets the anonymous objects at the end of one dump of a file. */
    void end() {
        unstored.clear();
        stored.clear();
    }

    /** Throws a {@link LineException} if the whole file exceeds a quota. */
    void check() {
        for (Growth growth : prefixes.values()) {
            QuotaRoom room = growth.room;
            if (room.hasObjects() && growth.objects > 0) {
                check(growth, growth.objects, room.getObjects(), "objects");
            }
            if (room.hasBytes() && (growth.bytes > 0 || growth.refills)) {
                check(growth, growth.bytes, room.getBytes(), "bytes");
            }
        }
    }

    private static void check(Growth growth, long needed, long room, String unit) {
        if (needed > room && !growth.isUnknown) {
            String problem = "the prefix '" + growth.room.getPrefix() + "' would exceed its quota of " + unit
                    + " by at least " + (needed - room) + "; delete data, or raise it with 'holdfast quota set'";
            throw LineException.of(1, growth.lastLine, new IllegalArgumentException(problem));
        }
    }

    private List<Growth> quotas(Target object) {
        if (Target.isAnonymous(object.label)) {
            return stored.getOrDefault(object.id(), List.of());
        }
        return object.allowance().getQuotasList().stream()
                .map(room -> prefixes.computeIfAbsent(room.getPrefix(), prefix -> new Growth(room)))
                .toList();
    }

    private static void grow(List<Growth> quotas, long bytes, long objects, long line) {
        for (Growth quota : quotas) {
            quota.bytes += bytes;
            quota.objects += objects;
            quota.lastLine = Math.max(quota.lastLine, line);
        }
    }

    private static long ownBytes(Target object) {
        return RowUsage.OBJECT_BYTES + object.label.getBytes(StandardCharsets.UTF_8).length;
    }

    private static boolean lasts(long ttlNanos) {
        return ttlNanos == 0 || ttlNanos >= LASTING_NANOS;
    }
}
