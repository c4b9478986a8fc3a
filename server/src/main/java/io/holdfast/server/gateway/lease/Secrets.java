// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import com.google.protobuf.ByteString;
import java.security.MessageDigest;

/** Compares the secrets of sessions. */
public final class Secrets {
    private Secrets() {}

    /** Returns whether two secrets are equal. The time does not depend on their content. */
    public static boolean areEqual(ByteString a, ByteString b) {
        return MessageDigest.isEqual(a.toByteArray(), b.toByteArray());
    }
}
