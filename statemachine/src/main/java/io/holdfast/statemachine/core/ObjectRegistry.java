// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ObjectCreated;
import io.holdfast.protocol.v1.ObjectDeleted;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Opened;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Creates objects, and binds and removes their names. An object exists while it has a name, another
 * object refers to it, or a session has a handle to it ({@link ReferenceCounts}).
 */
public final class ObjectRegistry {
    /** Parser that drops the fields that this version does not know. */
    private static final Parser<Parameters> KNOWN = DiscardUnknownFieldsParser.wrap(Parameters.parser());

    private final ApplyContext context;
    private final ObjectExpiry expiry;

    ObjectRegistry(ApplyContext context) {
        this.context = context;
        this.expiry = new ObjectExpiry(context);
    }

    /** Returns the times to live of names. */
    public ObjectExpiry expiry() {
        return expiry;
    }

    /** Returns the row of the object; null if there is no such object. */
    public static @Nullable ObjectRow find(View view, ObjectId object) {
        return view.get(Tables.OBJECTS, key(object));
    }

    /** Returns the row of an existing object. */
    public static ObjectRow require(View view, ObjectId object) {
        return view.require(Tables.OBJECTS, key(object));
    }

    /**
     * Returns the row of the object whose machine handles the waiters, the holdings and the timer under an id: the
     * object itself, or the table of a key. Returns null if that object was deleted.
     */
    public static @Nullable ObjectRow findHome(View view, ObjectId id) {
        ObjectRow row = find(view, id);
        LockRow key = row == null ? KeyLocks.find(view, id.value()) : null;
        return key == null ? row : find(view, new ObjectId(key.getTable()));
    }

    // Commands.

    /** Returns the object of that name, or creates it. */
    public CommandOutcome open(OpenObject command) {
        String name = command.getName();
        CommandOutcome invalid = invalidName(name);
        if (invalid != null) {
            return invalid;
        }
        Kind kind = context.kinds().kindOf(command.getParameters());
        if (kind == Kind.KIND_UNSPECIFIED || !areKnown(command.getParameters())) {
            return unsupportedParameters("'" + name + "'");
        }
        CommandOutcome noTtl = command.hasTtlNanos() ? expiry.refusal(name, kind, command.getTtlNanos()) : null;
        if (noTtl != null) {
            return noTtl;
        }
        NameRow bound = context.rows().get(Tables.NAMES, Tables.NAMES.key(name));
        return bound == null
                ? create(name, kind, command.getParameters(), command.getTtlNanos())
                : reopen(new ObjectId(bound.getObject()), name, kind, command.getParameters());
    }

    private static @Nullable CommandOutcome invalidName(String name) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT, "The name of the object is empty. It must have at least one byte.");
        }
        if (bytes > Limits.NAME_BYTES) {
            return CommandOutcome.tooLarge(
                    "name-bytes",
                    "The name of the object has " + bytes + " bytes. It can have at most " + Limits.NAME_BYTES + ".");
        }
        return name.startsWith("~")
                ? CommandOutcome.refused(
                        RefusalCode.INVALID_ARGUMENT,
                        "The name '" + name + "' begins with '~', which is reserved for anonymous objects."
                                + " Choose another name.")
                : null;
    }

    /** Creates an anonymous object, and a handle to it for the session. */
    public CommandOutcome create(CreateObject command) {
        Kind kind = context.kinds().kindOf(command.getParameters());
        if (kind == Kind.KIND_UNSPECIFIED || !areKnown(command.getParameters())) {
            return unsupportedParameters("the anonymous object");
        }
        CommandOutcome tooMany = context.sessions().handleRefusal();
        if (tooMany != null) {
            return tooMany;
        }
        CommandOutcome refusal =
                createRows(kind, command.getParameters(), ObjectRow.newBuilder().setReferences(1));
        if (refusal != null) {
            return refusal;
        }
        ObjectId object = new ObjectId(context.revision());
        context.handles().add(context.session(), object);
        return opened(object, true);
    }

    private static CommandOutcome unsupportedParameters(String object) {
        return CommandOutcome.refused(
                RefusalCode.UNSUPPORTED,
                "This version of the server does not support the kind, or one of the parameters, of " + object + ".");
    }

    /**
     * Returns whether this version knows all parameters. To ignore one would create another object than the client
     * wants.
     */
    private static boolean areKnown(Parameters parameters) {
        try {
            return KNOWN.parseFrom(parameters.toByteString()).equals(parameters);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("parameters that were parsed before cannot be parsed again", e);
        }
    }

    private @Nullable CommandOutcome createRows(Kind kind, Parameters parameters, ObjectRow.Builder row) {
        ObjectId object = new ObjectId(context.revision());
        CommandOutcome refusal =
                parameters.hasAttachment() ? SingleValue.ATTACHMENT.refusal(context, parameters.getAttachment()) : null;
        refusal = refusal != null ? refusal : context.machine(kind).create(context, object, parameters);
        if (refusal == null) {
            row.setKind(kind).setParameters(persistent(kind, parameters)).setAttached(parameters.hasAttachment());
            context.rows().insert(Tables.OBJECTS, key(object), row.build());
            if (parameters.hasAttachment()) {
                SingleValue.ATTACHMENT.store(context, object, parameters.getAttachment());
            }
        }
        return refusal;
    }

    private Parameters persistent(Kind kind, Parameters parameters) {
        return context.machine(kind)
                .persistentParameters(parameters.toBuilder().clearAttachment().build());
    }

    private CommandOutcome create(String name, Kind kind, Parameters parameters, long ttlNanos) {
        ObjectId object = new ObjectId(context.revision());
        CommandOutcome refusal =
                createRows(kind, parameters, ObjectRow.newBuilder().setName(name));
        if (refusal != null) {
            return refusal;
        }
        NameRow bound = NameRow.newBuilder().setObject(object.value()).build();
        context.rows().insert(Tables.NAMES, Tables.NAMES.key(name), bound);
        if (ttlNanos != 0) {
            ObjectRow.Builder row = require(context.rows(), object).toBuilder();
            expiry.arm(object, row, ttlNanos);
            context.rows().update(Tables.OBJECTS, key(object), row.build());
        }
        if (context.feeds().covers(name)) {
            context.events().record(object, event -> event.setCreated(ObjectCreated.getDefaultInstance()));
            context.machine(kind).recordInitialState(context, object);
        }
        return opened(object, true);
    }

    private CommandOutcome reopen(ObjectId object, String name, Kind kind, Parameters parameters) {
        ObjectRow row = require(context.rows(), object);
        if (row.getKind() != kind) {
            return CommandOutcome.refused(
                    RefusalCode.OBJECT_MISMATCH,
                    "'" + name + "' is " + withArticle(row.getKind()) + ", not " + withArticle(kind)
                            + ". Use another name, or delete the object first.");
        }
        Parameters requested = persistent(kind, parameters);
        if (!row.getParameters().equals(requested)
                && !context.machine(kind).opensWithOther(context, object, requested)) {
            return CommandOutcome.refused(
                    RefusalCode.OBJECT_MISMATCH,
                    "The " + text(kind) + " '" + name + "' has "
                            + ParameterText.of(context.kinds(), row.getParameters())
                            + ", but the request has " + ParameterText.of(context.kinds(), requested)
                            + ". Open the object with its own parameters, or use another name.");
        }
        return opened(object, false);
    }

    private static CommandOutcome opened(ObjectId object, boolean created) {
        return new CommandOutcome.Done(Reply.newBuilder()
                .setOpened(Opened.newBuilder().setObject(object.value()).setCreated(created)));
    }

    /** Unbinds a name. The object is removed too, unless another object refers to it. */
    public CommandOutcome delete(String name) {
        Key key = Tables.NAMES.key(name);
        NameRow bound = context.rows().get(Tables.NAMES, key);
        if (bound == null) {
            return CommandOutcome.decided(false);
        }
        context.rows().delete(Tables.NAMES, key);
        ObjectId object = new ObjectId(bound.getObject());
        ObjectRow row = require(context.rows(), object);
        context.machine(row.getKind()).nameDeleted(context, object);
        ObjectRow.Builder unnamed = expiry.disarm(object, row.toBuilder()).clearName();
        if (context.version() >= ClusterVersions.ACCESS_CONTROL) {
            unnamed.setFormerName(name);
        }
        context.references().update(object, unnamed.build());
        context.events()
                .record(object, name, row.getKind(), event -> event.setDeleted(ObjectDeleted.getDefaultInstance()));
        return CommandOutcome.decided(true);
    }

    // Refusals.

    /**
     * Returns the refusal of a command for an object that does not exist, or is of another kind than {@code expected}.
     */
    public CommandOutcome missing(ObjectId object, Kind expected) {
        return new CommandOutcome.Refused(missing(context.readContext(), object, expected));
    }

    /** Returns the refusal for an object that does not exist, or is of another kind than {@code expected}. */
    public static Refusal missing(ReadContext context, ObjectId object, @Nullable Kind expected) {
        ObjectRow row = find(context.view(), object);
        if (row != null && expected != null) {
            return refusal(
                    RefusalCode.OBJECT_MISMATCH,
                    "The " + object + " ('" + row.getName() + "') is " + withArticle(row.getKind()) + ", not "
                            + withArticle(expected) + ".");
        }
        if (object.value() > 0 && object.value() <= context.revision()) {
            return deleted(object);
        }
        return refusal(
                RefusalCode.NO_SUCH_OBJECT, "There is no " + object + ", and never was. Open the object by its name.");
    }

    /** Returns the refusal for a deleted object. */
    static Refusal deleted(ObjectId object) {
        return refusal(
                RefusalCode.OBJECT_DELETED,
                "The " + object + " was deleted. Open its name again to use the current object, or to create one.");
    }

    private static Refusal refusal(RefusalCode code, String detail) {
        return Refusal.newBuilder().setCode(code).setDetail(detail).build();
    }

    /** Returns the kind as people write it: {@code lock}, {@code dict}. */
    static String withArticle(Kind kind) {
        String text = text(kind);
        return ("aeiou".indexOf(text.charAt(0)) < 0 ? "a " : "an ") + text;
    }

    private static String text(Kind kind) {
        return kind.name().substring("KIND_".length()).toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static Key key(ObjectId object) {
        return Tables.OBJECTS.key(object.value());
    }
}
