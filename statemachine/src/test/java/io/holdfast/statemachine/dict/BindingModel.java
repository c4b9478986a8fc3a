// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.DictBinding;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Model of the entries of a dict that end with a session. */
final class BindingModel {
    private record Binding(long session, long tag) {}

    private final long dict;
    /** Bindings by the texts of the keys. */
    private final Map<String, Binding> bindings = new TreeMap<>();
    /** Sessions that hold the dict: they have bound entries, or had some at a clear and none since. */
    private final Set<Long> holders = new TreeSet<>();

    BindingModel(long dict) {
        this.dict = dict;
    }

    /** Replaces the binding of a key by one to the current session; null for none. */
    void set(WorldModel world, String key, @Nullable DictBinding binding) {
        Binding before = bindings.remove(key);
        if (before != null && bindings.values().stream().noneMatch(each -> each.session() == before.session())) {
            holders.remove(before.session());
            world.drop(before.session(), dict);
        }
        if (binding != null) {
            bindings.put(key, new Binding(world.session(), binding.getTag()));
            holders.add(world.session());
            world.hold(world.session(), dict);
        }
    }

    boolean has(String key, long session, DictBinding binding) {
        return new Binding(session, binding.getTag()).equals(bindings.get(key));
    }

    /** Returns the tag of the key's binding; null if it has none. */
    @Nullable
    Long tagOf(String key) {
        return bindings.containsKey(key) ? (Long) bindings.get(key).tag() : null;
    }

    boolean endsWith(String key, long session) {
        return bindings.containsKey(key) && bindings.get(key).session() == session;
    }

    void ended(long session) {
        holders.remove(session);
    }

    void clear() {
        bindings.clear();
    }

    void destroy(WorldModel world) {
        holders.forEach(session -> world.drop(session, dict));
    }

    /** Compares the rows with the model. */
    void check(View view, DictRow row) {
        Map<String, Binding> stored = new TreeMap<>();
        Key index = DictBindings.DICT_BINDINGS.key(row.getContents());
        for (View.Row<DictOrderRow> each : view.scan(DictBindings.DICT_BINDINGS, index, Integer.MAX_VALUE)) {
            DictEntryRow entry = view.get(
                    DictTables.DICT_ENTRIES, DictKeys.entry(row, each.row().getKey()));
            unless(
                    entry != null && entry.getSession() == each.key().number(1),
                    Invariant.SEMANTICS,
                    "dict %s binds %s as %s",
                    dict,
                    entry,
                    each);
            stored.put(CanonicalText.text(each.row().getKey()), new Binding(entry.getSession(), entry.getTag()));
        }
        unless(stored.equals(bindings), Invariant.SEMANTICS, "dict %s binds %s, not %s", dict, stored, bindings);
        List<Long> sessions =
                view.scan(DictBindings.DICT_HOLDERS, DictBindings.DICT_HOLDERS.key(dict), Integer.MAX_VALUE).stream()
                        .map(each -> each.key().number(1))
                        .toList();
        unless(
                sessions.equals(List.copyOf(holders))
                        && row.getHolders() == holders.size()
                        && row.getBound() == bindings.size(),
                Invariant.CONSISTENT_ROWS,
                "dict %s: %s has the holders %s, not %s",
                dict,
                row,
                sessions,
                holders);
    }
}
