// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.EntryRemoved;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.rows.NamespaceAttributeRow;
import io.holdfast.statemachine.rows.NamespaceRow;
import io.holdfast.statemachine.store.Key;
import org.jspecify.annotations.Nullable;

/** Changes one namespace while a command is applied. It keeps the rows, the size and the references consistent. */
final class NamespaceEditor {
    private final ApplyContext context;
    private final ObjectId object;
    private final NamespaceRow namespace;

    NamespaceEditor(ApplyContext context, ObjectId object, NamespaceRow namespace) {
        this.context = context;
        this.object = object;
        this.namespace = namespace;
    }

    /** Sets an attribute. */
    void set(String name, Value value) {
        context.references().retainAll(value);
        if (context.events().areWanted()) {
            context.events().put(object, text(name), value);
        }
        NamespaceAttributeRow previous = find(name);
        NamespaceAttributeRow row =
                NamespaceAttributeRow.newBuilder().setValue(value).build();
        if (previous == null) {
            context.rows().insertUnread(NamespaceTables.NAMESPACE_ATTRIBUTES, key(name), row);
            resize(1);
        } else {
            context.rows().upsert(NamespaceTables.NAMESPACE_ATTRIBUTES, key(name), row);
            release(context, previous);
        }
    }

    /** Removes an attribute, and returns whether it existed. */
    boolean delete(String name) {
        NamespaceAttributeRow previous = find(name);
        if (previous == null) {
            return false;
        }
        context.rows().delete(NamespaceTables.NAMESPACE_ATTRIBUTES, key(name));
        resize(-1);
        if (context.events().areWanted()) {
            context.events().removed(object, text(name), EntryRemoved.Cause.COMMAND);
        }
        release(context, previous); // the last step, because it may delete the namespace itself
        return true;
    }

    /** Removes all attributes. Later entries of the log remove their rows. */
    void clear() {
        if (namespace.getSize() == 0) {
            return;
        }
        abandon();
        write(NamespaceRow.newBuilder().setContents(context.revision()).build());
    }

    /** Leaves the rows of all attributes to later entries of the log. The caller writes the namespace's row. */
    void abandon() {
        context.sweeps().add(Contents.NAMESPACE, namespace.getContents());
    }

    /** Removes rows of contents that no namespace has any more. */
    static SweepProgress sweep(ApplyContext context, long contents, @Nullable Key from, int limit) {
        return context.sweeps()
                .remove(
                        NamespaceTables.NAMESPACE_ATTRIBUTES,
                        contents,
                        from,
                        limit,
                        attribute -> release(context, attribute));
    }

    private @Nullable NamespaceAttributeRow find(String name) {
        return context.rows().get(NamespaceTables.NAMESPACE_ATTRIBUTES, key(name));
    }

    private static Value text(String name) {
        return Value.newBuilder().setText(name).build();
    }

    private void resize(int by) {
        write(namespace.toBuilder().setSize(namespace.getSize() + by).build());
    }

    private void write(NamespaceRow row) {
        context.write(NamespaceTables.NAMESPACES, object, row);
    }

    private static void release(ApplyContext context, NamespaceAttributeRow attribute) {
        context.references().releaseAll(attribute.getValue());
    }

    private Key key(String name) {
        return NamespaceTables.NAMESPACE_ATTRIBUTES.key(namespace.getContents(), name);
    }
}
