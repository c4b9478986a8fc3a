// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import java.util.function.Predicate;

/**
 * Authenticated caller.
 *
 * @param user the id of the user; 0 for a caller without a user, while authentication is not enabled
 * @param name the name of the user; empty without a user
 * @param proof tests whether its password, token or certificate is still valid
 */
public record Login(long user, String name, String address, Predicate<Policy> proof) {
    /** Returns a caller without a user. */
    public static Login anonymous(String address) {
        return new Login(0, "", address, policy -> false);
    }

    /** Returns whether the credentials would still be accepted. */
    public boolean isValid(Policy policy) {
        return !policy.isEnabled() || proof.test(policy);
    }

    /** Returns the origin of requests without a session. */
    public Caller caller() {
        return new Caller(user, 0);
    }
}
