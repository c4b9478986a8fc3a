// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.Message;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles of sessions to objects without a name. A handle is one reference, and counts how often its session has got
 * it. So a client that drops one use of an object cannot undo a retention whose outcome it has not received yet.
 */
public final class Handles {
    private final ApplyContext context;

    /** True while a command or a step is applied that retains the objects in its result. */
    private boolean retainsResults;

    Handles(ApplyContext context) {
        this.context = context;
    }

    /** Gives the current session a handle to an existing object, and returns whether the object needs one. */
    public CommandOutcome retain(ObjectId object) {
        SessionId session = context.session();
        Refusal refusal = refusal(session, object);
        if (refusal != null) {
            return new CommandOutcome.Refused(refusal);
        }
        CommandOutcome tooMany = context.sessions().handleRefusal();
        return tooMany != null ? tooMany : CommandOutcome.decided(retainUnlessNamed(session, object));
    }

    /** Undoes one retention or the creation of the current session's handle, and returns whether it had one. */
    public CommandOutcome drop(ObjectId object) {
        Key key = key(context.session(), object);
        HandleRow handle = context.rows().get(Tables.HANDLES, key);
        if (handle == null) {
            return CommandOutcome.decided(false);
        }
        if (handle.getFurther() > 0) {
            count(key, handle, -1);
        } else {
            context.rows().delete(Tables.HANDLES, key);
            context.sessions().count(context.session(), key, -1);
            context.references().release(object);
        }
        return CommandOutcome.decided(true);
    }

    /** Creates a handle for a reference that is counted already. */
    void add(SessionId session, ObjectId object) {
        insert(session, object, context.access().newHandle(session, object));
    }

    boolean retainsResults() {
        return retainsResults;
    }

    void setRetainsResults(boolean retains) {
        retainsResults = retains;
    }

    /**
     * Retains the objects in the outcome of the current command, if it asks for that. A machine whose replies contain
     * stored values calls this before it releases their references.
     */
    public void retainResults(CommandOutcome outcome) {
        if (retainsResults && outcome instanceof CommandOutcome.Done done) {
            retainAll(context.session(), done.reply().build());
        }
    }

    /** Retains the objects in the values of a result, unless the session is ending. */
    void retainAll(SessionId session, Message result) {
        if (result instanceof Value value) {
            for (ObjectId object : ValueRules.references(value)) {
                if (!Sessions.isEnding(context.rows(), session) && refusal(session, object) == null) {
                    retainUnlessNamed(session, object);
                }
            }
            return;
        }
        for (Object field : result.getAllFields().values()) { // in the order of their numbers
            for (Object part : field instanceof List<?> all ? all : List.of(field)) {
                if (part instanceof Message nested) {
                    retainAll(session, nested);
                }
            }
        }
    }

    private @Nullable Refusal refusal(SessionId session, ObjectId object) {
        Refusal missing = context.references().refusal(object);
        return missing != null ? missing : context.access().retainRefusal(session, object);
    }

    /** Skips an object with a name, because a handle would keep it after a user has deleted it. */
    private boolean retainUnlessNamed(SessionId session, ObjectId object) {
        ObjectRow row = ObjectRegistry.require(context.rows(), object);
        if (!row.getName().isEmpty()) {
            return false;
        }
        HandleRow handle = context.rows().get(Tables.HANDLES, key(session, object));
        if (handle != null) {
            count(key(session, object), handle, +1);
        } else {
            insert(session, object, context.access().retainedHandle(session, object));
            context.references()
                    .update(
                            object,
                            row.toBuilder()
                                    .setReferences(row.getReferences() + 1)
                                    .build());
            context.garbage().reach(object);
        }
        return true;
    }

    private void insert(SessionId session, ObjectId object, HandleRow handle) {
        context.rows().insert(Tables.HANDLES, key(session, object), handle);
        context.sessions().count(session, key(session, object), +1);
    }

    private void count(Key key, HandleRow handle, int change) {
        HandleRow counted =
                handle.toBuilder().setFurther(handle.getFurther() + change).build();
        context.rows().upsert(Tables.HANDLES, key, counted);
    }

    private static Key key(SessionId session, ObjectId object) {
        return Tables.HANDLES.key(session.value(), object.value());
    }
}
