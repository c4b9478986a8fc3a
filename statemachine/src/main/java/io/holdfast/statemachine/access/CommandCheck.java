// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.SemaphoreHolderRow;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a caller has the rights for a command. */
public record CommandCheck(ObjectRights rights) {
    /** Returns why the caller may not send the command; null if it may. */
    public @Nullable Refusal refusal(Command command, Call<?, ?> call) {
        Refusal byName = nameRefusal(rights.policy(), user(), command);
        if (byName != null) {
            return byName;
        }
        if (command.hasOpen()) {
            return openRefusal(command.getOpen(), call);
        }
        if (command.hasCreate()) {
            return partnerRefusal(call);
        }
        for (Call.Use use : call.uses()) {
            Refusal refusal = rights.refusal(use.right(), use.object());
            if (refusal != null && !(call.mayGiveBack() && givesBack(command, use.object()))) {
                return refusal;
            }
        }
        return null;
    }

    /** Returns why a user may not open, create, delete or subscribe, as far as the policy decides; else null. */
    public static @Nullable Refusal nameRefusal(Policy policy, long user, Command command) {
        if (command.hasOpen()) {
            return hiddenRefusal(policy, user, command.getOpen().getName());
        }
        if (command.hasSubscribe()) {
            return policy.watchRefusal(user, command.getSubscribe().getFeed());
        }
        if (command.hasCreate() && !policy.allowsSomewhere(user, Right.RIGHT_CREATE)) {
            return policy.denial(user, Right.RIGHT_CREATE, "any name, which an anonymous object needs");
        }
        if (command.hasDelete()
                && !policy.allows(user, Right.RIGHT_MANAGE, command.getDelete().getName())) {
            return policy.denial(
                    user, Right.RIGHT_MANAGE, quoted(command.getDelete().getName()));
        }
        if (command.hasExpire()
                && !policy.allows(user, Right.RIGHT_MANAGE, command.getExpire().getName())) {
            return policy.denial(
                    user, Right.RIGHT_MANAGE, quoted(command.getExpire().getName()));
        }
        return null;
    }

    /** Returns the refusal for a user without any right to a name; else null. */
    public static @Nullable Refusal hiddenRefusal(Policy policy, long user, String name) {
        boolean hasAny = !policy.isEnabled()
                || Stream.of(Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_CREATE, Right.RIGHT_MANAGE)
                        .anyMatch(right -> policy.allows(user, right, name));
        return hasAny ? null : policy.denial(user, Right.RIGHT_READ, quoted(name) + ", and all other rights to it");
    }

    private @Nullable Refusal openRefusal(OpenObject open, Call<?, ?> call) {
        if (rights.view().get(Tables.NAMES, Tables.NAMES.key(open.getName())) != null) {
            return null;
        }
        return rights.policy().allows(user(), Right.RIGHT_CREATE, open.getName())
                ? partnerRefusal(call)
                : rights.policy().denial(user(), Right.RIGHT_CREATE, quoted(open.getName()));
    }

    /** Checks the objects that a new object changes and refers to. */
    private @Nullable Refusal partnerRefusal(Call<?, ?> call) {
        Refusal refusal = null;
        for (Call.Use partner : call.uses()) {
            refusal = refusal != null ? refusal : rights.refusal(partner.right(), partner.object());
            refusal = refusal != null ? refusal : rights.referenceRefusal(partner.object());
        }
        return refusal;
    }

    /** Returns whether the session holds something of the object, and releases no more than that. */
    private boolean givesBack(Command command, long object) {
        long session = rights.caller().session();
        if (!command.hasSemaphore()) {
            String key = command.getLock().getKey();
            long id = key.isEmpty() ? object : KeyLocks.idOf(rights.view(), object, key);
            return rights.view().get(Tables.HOLDINGS, Tables.HOLDINGS.key(session, id)) != null;
        }
        SemaphoreHolderRow held =
                rights.view().get(Tables.SEMAPHORE_HOLDERS, Tables.SEMAPHORE_HOLDERS.key(object, session));
        return held != null
                && Long.compareUnsigned(command.getSemaphore().getRelease().getPermits(), held.getPermits()) <= 0;
    }

    private long user() {
        return rights.caller().user();
    }

    /** Returns a name for a refusal. The name is not checked yet, so it may have any length. */
    public static String quoted(String name) {
        return name.length() > Limits.NAME_BYTES ? "a name of " + name.length() + " characters" : "'" + name + "'";
    }
}
