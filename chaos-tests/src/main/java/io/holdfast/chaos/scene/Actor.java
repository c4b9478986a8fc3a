// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.ResourceKind;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Client in a scene, with the session in which it began. It opens each object at its first use. */
final class Actor {
    static final Duration BRIEF = Duration.ofMillis(30);
    static final String DICT = "dict";
    static final String RESOURCE = "resource";

    private static final Duration LONG = Duration.ofDays(30);

    final HoldfastClient client;
    final String prefix;
    private final long session;
    private final Map<String, Object> opened = new HashMap<>();

    Actor(HoldfastClient client, String prefix) {
        this.client = client;
        this.prefix = prefix;
        this.session = client.sessionId();
    }

    /** Returns the TTL or the lease of an effect. */
    static Optional<Duration> time(Effect effect) {
        return effect.lifetime().isBrief()
                ? Optional.of(BRIEF)
                : Optional.of(LONG).filter(time -> effect.lifetime().isLong());
    }

    /** Returns one of two maps that differ only in their order. */
    static Map<String, Long> map(boolean isReversed) {
        Map<String, Long> map = new LinkedHashMap<>();
        (isReversed ? List.of("y", "x") : List.of("x", "y")).forEach(key -> map.put(key, 0L));
        return map;
    }

    SharedDict<String, Long> dict(boolean isSorted) {
        return open(
                DICT,
                name -> isSorted ? client.sortedDict(name, Long.class) : client.dict(name, String.class, Long.class));
    }

    Resource resource(int slot, ResourceKind kind) {
        return open(RESOURCE + slot, name -> Resource.open(kind, client, name));
    }

    SharedList<Long> list() {
        return open("list", name -> client.list(name, Long.class));
    }

    SharedValue<Object> value() {
        return open("value", name -> client.value(name, Typecode.ANY, map(false)));
    }

    /** Returns a counter whose events separate those of two actions. */
    SharedValue<Long> mark() {
        return open("mark", name -> client.value(name, Typecode.INT64, 0L));
    }

    /** Returns a semaphore without permits. */
    SharedSemaphore empty() {
        return open("empty", name -> client.semaphore(name, 0));
    }

    @SuppressWarnings("unchecked") // each name has one factory
    private <T> T open(String name, Function<String, T> factory) {
        return (T) opened.computeIfAbsent(name, absent -> factory.apply(prefix + name));
    }

    /** Lets the next use open the name again. */
    void forget(String name) {
        opened.remove(name);
    }

    boolean hasLostSession() {
        return session == 0 || client.sessionId() != session;
    }

    void requireSession() {
        if (hasLostSession()) {
            throw new SessionLostException("A session of the scene has ended.");
        }
    }

    /** Proves with a command that the cluster had not ended the session before this call. */
    void proveSession() {
        client.delete(prefix + "absent");
        requireSession();
    }
}
