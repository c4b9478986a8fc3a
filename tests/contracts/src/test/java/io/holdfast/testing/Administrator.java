// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.client.HoldfastClient;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.NewToken;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.UserChange;
import java.time.Duration;
import java.util.stream.Stream;

/** Changes the access rules of a secure test cluster as root. Each user has one role of the same name. */
record Administrator(HoldfastTestCluster cluster) {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    AccessChanged change(AccessChange.Builder change) {
        return cluster.admin().changeAccess(change, PATIENCE);
    }

    static String password(String user) {
        return "password of " + user;
    }

    /** Adds a user with a password, and with rights to a prefix. */
    void add(String user, String prefix, Right... rights) {
        change(AccessChange.newBuilder().setAddRole(user));
        change(AccessChange.newBuilder().setGrant(role(user, prefix, rights)));
        change(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder()
                        .setName(user)
                        .setPassword(password(user))
                        .addAddRoles(user)));
    }

    static Role.Builder role(String name, String prefix, Right... rights) {
        Role.Builder role = Role.newBuilder().setName(name);
        Stream.of(rights)
                .forEach(right -> role.addGrants(
                        Grant.newBuilder().setRight(right).setName(prefix).setPrefix(true)));
        return role;
    }

    AccessChanged token(String user) {
        return change(AccessChange.newBuilder()
                .setAddToken(NewToken.newBuilder().setUser(user).setTtlMillis(3_600_000)));
    }

    HoldfastClient connect(String user) {
        return cluster.connect(builder -> builder.clientName(user).password(user, password(user)));
    }
}
