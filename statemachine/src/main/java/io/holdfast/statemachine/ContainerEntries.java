// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static io.holdfast.statemachine.contents.ContentAdapter.build;
import static io.holdfast.statemachine.contents.ContentAdapter.require;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Page;
import io.holdfast.statemachine.contents.ContentAdapter.Shape;
import io.holdfast.statemachine.contents.ContentAdapter.Source;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.queue.QueueContents;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the contents of any container for the console, and builds commands that change one entry unless another command
 * has changed it first. It throws as its {@link OperatorView} does.
 */
public final class ContainerEntries {
    private final ContentAdapter contents;

    /** Opens an object that the caller may read, and to which it has a further right. */
    public ContainerEntries(OperatorView state, long object, Right right) {
        state.require(Right.RIGHT_READ, object);
        state.require(right, object);
        ContentAdapter adapter = KindContents.of(new Source(state.inspect(object, ""), state::answer, state.context));
        require(adapter != null, "The object " + object + " is not a container.");
        contents = Objects.requireNonNull(adapter);
    }

    /** Returns whether the keys have a meaning apart from the values. */
    public boolean hasKeys() {
        return contents.shape != Shape.SET && contents.shape != Shape.SINGLE;
    }

    /** Returns up to {@code limit} entries; the first ones if {@code after} is empty. */
    public Page page(String after, int limit) {
        Page page = contents.page(after, limit);
        return new Page(page.entries().stream().map(this::withActions).toList(), page.next());
    }

    /** Returns a page of the delayed items of a queue. */
    public Page delayed(String after) {
        require(contents instanceof QueueContents, "Only a queue has delayed items.");
        return ((QueueContents) contents).delayed(after, OperatorView.PAGE);
    }

    /** Returns the entry with a key. */
    public Optional<Entry> find(Value key) {
        return contents.find(key).map(this::withActions);
    }

    private Entry withActions(Entry entry) {
        boolean hasPut =
                build(it -> contents.put(it, entry.key(), entry.value(), 0)).isPresent();
        // A write of another session would remove a binding, and the entry would outlive its owner.
        var facts = entry.facts().toBuilder()
                .setEditable(
                        hasPut && contents.shape != Shape.SET && entry.facts().getSession() == 0)
                .setRemovable(build(it -> contents.remove(it, entry.key())).isPresent());
        return new Entry(entry.key(), entry.value(), facts.build(), entry.revision());
    }

    /** Returns the command that adds a key. For a set, the value is the key. */
    public Command add(Value key, Value value) {
        require(contents.shape.takesKeys(), "This kind of object takes no new keys.");
        return ifUnchanged(key, null, command -> contents.put(command, key, value, 0));
    }

    /** Returns the command that replaces a value. The entry keeps its remaining time to live. */
    public Command replace(Entry entry, Value value) {
        var facts = entry.facts();
        long session = facts.getSession();
        require(session == 0, "The entry ends with the session " + session + ". Change it there.");
        require(facts.getEditable(), "The entries of this kind of object cannot be replaced.");
        return ifUnchanged(entry.key(), entry, it -> contents.put(it, entry.key(), value, facts.getLeftNanos()));
    }

    /** Returns the command that removes an entry. */
    public Command remove(Entry entry) {
        require(entry.facts().getRemovable(), "The entries of this kind of object cannot be removed.");
        return ifUnchanged(entry.key(), entry, command -> contents.remove(command, entry.key()));
    }

    private Command ifUnchanged(Value key, @Nullable Entry seen, Consumer<Command.Builder> filler) {
        Command change = build(filler).orElseThrow();
        Command.Builder command = Command.newBuilder();
        command.getTransactionBuilder().addThenBuilder().setCommand(change).setDiscardResult(true);
        var same = command.getTransactionBuilder().addConditionsBuilder().getComparisonBuilder();
        contents.get(same.getQueryBuilder(), key);
        if (contents.shape == Shape.SET) {
            same.setOperand(Conditions.of(seen != null));
        } else if (seen != null && seen.revision() != 0) { // also detects a new time to live or binding
            same.setOfRevision(true).setOperand(Conditions.of(seen.revision()));
        } else if (seen != null) {
            same.setOperand(seen.value());
        }
        return same.getQuery().getSerializedSize() == 0 ? change : command.build();
    }
}
