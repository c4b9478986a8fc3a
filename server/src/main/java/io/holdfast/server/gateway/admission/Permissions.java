// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Result;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.Leadership;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.access.CommandCheck;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.core.NameLookup;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rights for a command before it enters the log, so that the log gets only its refusal. It decides by names
 * alone. The state machine checks each command again, and decides about anonymous objects. Safe for any thread.
 */
public final class Permissions {
    /** Maximum characters of all cached names, with an allowance for each entry. */
    private static final int CACHED_CHARACTERS = 4 << 20;

    private final Leadership leadership;
    private final GatewaySecurity security;
    private final RemovalAudit removals;

    /** Names by the ids of objects. The name that decides the rights to an object never changes. */
    private final Cache<Long, String> names = CacheBuilder.newBuilder()
            .maximumWeight(CACHED_CHARACTERS)
            .<Long, String>weigher((id, name) -> 64 + name.length())
            .build();

    public Permissions(Leadership leadership, GatewaySecurity security) {
        this.leadership = leadership;
        this.security = security;
        this.removals = new RemovalAudit(security.audit());
    }

    /** Returns the access rules of the leader; open ones if this node does not lead. */
    public Policy policy() {
        LeaderTerm term = leadership.current();
        return term == null ? Policy.OPEN : term.kernel().policy();
    }

    /** Returns whether this node leads a cluster with authentication. */
    public boolean areEnforced() {
        return policy().isEnabled();
    }

    /** Returns why the user may not send the command; null if it may, or if that is not known yet. */
    public @Nullable Refusal refusal(long user, Command command, Call<?, ?> call) {
        Policy policy = policy();
        if (!policy.isEnabled()) {
            return null;
        }
        if (!command.getName().isEmpty() && !call.mayGiveBack()) {
            List<Call.Use> uses =
                    Kinds.ALL.describe(NameLookup.withObject(command, 1)).uses();
            if (!uses.isEmpty() && !policy.allows(user, uses.get(0).right(), command.getName())) {
                return policy.denial(user, uses.get(0).right(), CommandCheck.quoted(command.getName()));
            }
        }
        // Only the state machine knows whether an open creates its object, and whether a session holds something.
        return call.uses().isEmpty() || command.hasOpen() || command.hasCreate() || call.mayGiveBack()
                ? CommandCheck.nameRefusal(policy, user, command)
                : refusal(policy, user, call.uses());
    }

    /** Notes an admitted command for the audit log; returns null if the log does not record such a command. */
    public RemovalAudit.@Nullable Removal beginRemoval(Login login, Command command) {
        if (command.getExpire().hasTtlNanos() && policy().isEnabled()) { // it is a deletion with a delay
            return removals.begin(login, "Expire", command.getExpire().getName());
        }
        OptionalLong forced = RemovalAudit.forcedLock(command);
        if (!(command.hasDelete() || forced.isPresent()) || !policy().isEnabled()) {
            return null;
        }
        long lock = forced.orElse(0);
        String key = RemovalAudit.keySuffix(command);
        String target = command.getName().isEmpty() ? "object " + lock + " " + name(lock) : command.getName();
        return command.hasDelete()
                ? removals.begin(login, "Delete", command.getDelete().getName())
                : removals.begin(login, "ForceRelease", target + key);
    }

    /** Records the removals whose outcomes this node may never read. */
    public void abandonRemovals() {
        removals.abandon();
    }

    private @Nullable Refusal refusal(Policy policy, long user, List<Call.Use> uses) {
        for (Call.Use use : uses) {
            String name = name(use.object());
            if (!name.isEmpty() && !policy.allows(user, use.right(), name)) {
                return policy.denial(user, use.right(), "the object " + use.object());
            }
        }
        return null;
    }

    /** Returns the name of an object; empty if it is anonymous or not known. The first call reads one row. */
    private String name(long object) {
        String name = names.getIfPresent(object);
        if (name == null) {
            name = security.objectNames().apply(object);
            if (name != null) {
                names.put(object, name);
            }
        }
        return Objects.requireNonNullElse(name, "");
    }

    /** Records a result in the audit log, if it is a refusal for the lack of a right. */
    public void audit(Login login, Result result) {
        Refusal refusal = result.hasOutcome()
                ? result.getOutcome().getRefused()
                : result.getAnswer().getRefused();
        if (refusal.getCode() == RefusalCode.PERMISSION_DENIED) {
            refused(login, result.hasOutcome() ? "Command" : "Query", refusal.getDetail());
        }
    }

    public void refused(Login login, String action, String detail) {
        security.audit().record(login.name(), login.address(), action, AuditEvent.Outcome.REFUSED, detail);
    }
}
