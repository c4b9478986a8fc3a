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
    /** Proof that cannot be tested again, so it serves for one call and for no session. */
    private record SingleUse() implements Predicate<Policy> {
        @Override
        public boolean test(Policy policy) {
            return false;
        }
    }

    /** Returns a caller whose credentials are valid only for the call that presented them. */
    static Login forOneCall(long user, String name, String address) {
        return new Login(user, name, address, new SingleUse());
    }

    /** Returns a caller without a user. */
    public static Login anonymous(String address) {
        return new Login(0, "", address, policy -> false);
    }

    /** Returns whether the credentials would still be accepted. */
    public boolean isValid(Policy policy) {
        return !policy.isEnabled() || proof.test(policy);
    }

    /** Returns whether the call that presented the credentials may still begin. */
    public boolean isValidForItsCall(Policy policy) {
        return proof instanceof SingleUse || isValid(policy);
    }

    /** Returns the origin of requests without a session. */
    public Caller caller() {
        return new Caller(user, 0);
    }
}
