// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.User;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.UserRequest;
import java.util.Locale;

/** Changes the access rules of a script as root. Each user has one role of the same name. */
final class Administrator {
    private final Script script;

    /** Adds root. Authentication is not enabled yet. */
    Administrator(Script script) {
        this.script = script;
        require(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder().setName("root").setPasswordHash("hash")));
    }

    long id(String user) {
        User found = script.kernel().policy().user(user);
        return found == null ? 0 : found.getId();
    }

    static LogItem item(long user, AccessChange.Builder change) {
        return LogItem.newBuilder()
                .setRequest(UserRequest.newBuilder().setUser(user).setAccess(change))
                .build();
    }

    Outcome send(long user, AccessChange.Builder change) {
        return script.apply(item(user, change)).requests().get(0).outcome();
    }

    void require(AccessChange.Builder change) {
        Outcome outcome = send(id("root"), change);
        assertThat(outcome.hasDone()).as("%s", outcome).isTrue();
    }

    void enable() {
        require(AccessChange.newBuilder().setEnable(true));
    }

    /** Adds a user with grants as for {@link #role}, and opens its session. */
    void add(String user, String... grants) {
        require(AccessChange.newBuilder().setAddRole(user));
        require(AccessChange.newBuilder().setGrant(role(user, grants)));
        require(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder().setName(user).addAddRoles(user)));
        script.open(user, id(user));
    }

    void revoke(String user, String... grants) {
        require(AccessChange.newBuilder().setRevoke(role(user, grants)));
    }

    /** Returns a role with grants such as {@code read,write jobs/*}. A star marks a prefix. */
    static Role.Builder role(String name, String... grants) {
        Role.Builder role = Role.newBuilder().setName(name);
        for (String grant : grants) {
            String[] parts = grant.split(" ", -1);
            for (String right : parts[0].split(",", -1)) {
                role.addGrants(Grant.newBuilder()
                        .setRight(Right.valueOf("RIGHT_" + right.toUpperCase(Locale.ROOT)))
                        .setName(parts[1].replace("*", ""))
                        .setPrefix(parts[1].endsWith("*")));
            }
        }
        return role;
    }
}
