// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import io.holdfast.chaos.model.Pair.Cause;
import io.holdfast.chaos.model.Pair.Observer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** State of the dict, and the events of its changes. */
final class DictModel {
    /** @param isGuest whether the guest has written it */
    record Entry(long value, Effect.Lifetime lifetime, boolean isGuest) {}

    /** Entries in the order of insertion, in which even a sorted dict expires them. */
    final Map<String, Entry> entries = new LinkedHashMap<>();

    boolean exists;

    /** Entry of the open registration. Another write may have replaced it in the dict. */
    @Nullable
    Entry registered;

    private boolean isSorted;

    void apply(Effect effect, boolean isGuest, Cause cause, Prediction next) {
        Entry entry = new Entry(effect.id(), effect.lifetime(), isGuest);
        switch (effect.verb()) {
            case CREATE_DICT -> {
                exists = true;
                isSorted = effect.choice() == 1;
                next.add(View.DICT_WATCH, "CREATED");
            }
            case PUT -> put(effect.key(), entry, cause, next);
            case PUT_IF_ABSENT, REPLACE -> {
                if (entries.containsKey(effect.key()) == (effect.verb() == Effect.Verb.REPLACE)) {
                    put(effect.key(), entry, cause, next);
                }
            }
            case REGISTER -> {
                registered = entry;
                put(effect.key(), entry, cause, next);
            }
            case UNREGISTER -> {
                removeIf(each -> each.equals(registered), cause, next);
                registered = null;
            }
            case REMOVE -> removeIf(each -> each.equals(entries.get(effect.key())), cause, next);
            case CLEAR -> clear(cause, next);
            case DELETE_DICT, EXPIRE_DICT -> {
                exists = false;
                registered = null;
                entries.clear();
                event(Prediction.DELETED, true, Cause.DELETION, next);
                next.add(View.KEY_WATCH, "ObjectDeletedException");
                next.add(View.CACHE_LISTENER, "ObjectDeletedException");
            }
            case END_SESSION -> {
                removeIf(each -> each.isGuest && each.lifetime.isBound(), Cause.SESSION_END, next);
                registered = registered != null && registered.isGuest ? null : registered;
            }
            default -> {}
        }
    }

    /** Applies the changes that follow an action by themselves. */
    void settle(Prediction next) {
        if (entries.values().stream().anyMatch(each -> each.lifetime.isBrief())) {
            next.delay();
            removeIf(each -> each.lifetime.isBrief(), Cause.EXPIRY, next);
        }
        String key = Effect.KEYS.get(Effect.REGISTERED);
        if (registered != null && entries.putIfAbsent(key, registered) == null) {
            next.delay();
            next.add(View.DICT_WATCH, "PUT " + key + " " + registered.value + Prediction.LATER);
            next.add(View.KEY_WATCH, "PUT " + key + " " + registered.value);
            next.add(View.CACHE_LISTENER, key + " null>" + registered.value + " COMMAND");
        }
    }

    private void put(String key, Entry entry, Cause cause, Prediction next) {
        Entry old = entries.put(key, entry);
        event("PUT " + key + " " + entry.value, key.startsWith(Effect.WATCHED), cause, next);
        next.add(View.CACHE_LISTENER, key + " " + (old == null ? "null" : old.value) + ">" + entry.value + " COMMAND");
    }

    private void removeIf(Predicate<Entry> condition, Cause cause, Prediction next) {
        String reason = switch (cause) {
            case EXPIRY -> "EXPIRY";
            case SESSION_END -> "SESSION";
            default -> "COMMAND";
        };
        new LinkedHashMap<>(entries).forEach((key, entry) -> {
            if (condition.test(entry)) {
                entries.remove(key);
                event("REMOVED " + key + " " + reason, key.startsWith(Effect.WATCHED), cause, next);
                next.add(View.CACHE_LISTENER, key + " " + entry.value + ">null " + reason);
            }
        });
    }

    private void clear(Cause cause, Prediction next) {
        if (!entries.isEmpty()) {
            event("CLEARED", true, cause, next);
            entries.forEach((key, old) -> next.add(View.CACHE_LISTENER, key + " " + old.value + ">null COMMAND"));
            entries.clear();
        }
    }

    private static void event(String text, boolean passesKeyPrefix, Cause cause, Prediction next) {
        next.reach(cause, Observer.READ, Observer.WATCH, Observer.CACHE);
        next.add(View.DICT_WATCH, text);
        if (passesKeyPrefix) {
            next.add(View.KEY_WATCH, text);
        }
    }

    /** Returns the entries as text, in the order of the keys or in that of the dict. */
    String text(boolean byKey) {
        Map<String, Long> values = byKey || isSorted ? new TreeMap<>() : new LinkedHashMap<>();
        entries.forEach((key, entry) -> values.put(key, entry.value));
        return exists ? values.toString() : Prediction.DELETED;
    }
}
