// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.object;

import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.CreateObject;
import io.holdfast.protocol.v1.DropHandle;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RetainHandle;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens the object with a name, or creates an object without one.
 *
 * @param executor the executor of the client
 * @param name the name; null for a new object without a name
 * @param ttlNanos the time to live of a name that is created; 0 for none
 */
public record ObjectOpener(
        CommandExecutor executor, @Nullable String name, long ttlNanos) {
    /** Creates an opener for an object without a time to live. */
    public ObjectOpener(CommandExecutor executor, @Nullable String name) {
        this(executor, name, 0);
    }

    /** Opens or creates the object with these parameters. */
    public ObjectRef open(Parameters.Builder parameters) {
        return name == null ? create(parameters) : open(name, parameters);
    }

    private ObjectRef open(String objectName, Parameters.Builder parameters) {
        OpenObject.Builder open =
                OpenObject.newBuilder().setName(checked(objectName)).setParameters(parameters);
        if (ttlNanos != 0) {
            open.setTtlNanos(ttlNanos);
        }
        return new ObjectRef(id(() -> Command.newBuilder().setOpen(open)), objectName);
    }

    private ObjectRef create(Parameters.Builder parameters) {
        CreateObject.Builder create = CreateObject.newBuilder().setParameters(parameters);
        return new ObjectRef(id(() -> Command.newBuilder().setCreate(create)), "");
    }

    /**
     * Executes the command again if the session is lost. This has no side effects: an object with a name then exists,
     * and an object without a name was deleted with its session.
     */
    private long id(Supplier<Command.Builder> command) {
        return executor.executeInAnySession(() ->
                new TypedCommand<>(command.get(), reply -> reply.getOpened().getObject()));
    }

    /** Gives the session a handle to an object. Returns false if the object has a name. */
    public static boolean retain(CommandExecutor executor, long object) {
        RetainHandle.Builder retain = RetainHandle.newBuilder().setObject(object);
        return executor.execute(
                new TypedCommand<>(Command.newBuilder().setRetain(retain), reply -> reply.getDecided()));
    }

    /** Drops the session's handle to an object without a name. Returns false if there was none. */
    public static boolean drop(CommandExecutor executor, long object) {
        DropHandle.Builder drop = DropHandle.newBuilder().setObject(object);
        return executor.execute(new TypedCommand<>(Command.newBuilder().setDrop(drop), reply -> reply.getDecided()));
    }

    /**
     * Returns the name itself.
     *
     * @throws IllegalArgumentException if the name is too long or not well-formed Unicode. The cluster would refuse it,
     *     too, but a very long name would not fit into a frame
     */
    public static String checked(String name) {
        if (name.length() > Limits.NAME_BYTES) {
            throw new IllegalArgumentException(
                    "This name has " + name.length() + " characters. The limit is " + Limits.NAME_BYTES + " bytes.");
        }
        return WireValues.wellFormed(name);
    }
}
