// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import java.util.Base64;

/** Creates tokens. A token has 256 random bits, so a fast hash protects it. */
final class Tokens {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Tokens() {}

    /** Returns a new token. Its prefix lets scanners for leaked secrets find it. */
    static String create(String prefix) {
        byte[] secret = new byte[32];
        RANDOM.nextBytes(secret);
        return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    static ByteString digest(String token) {
        return ByteString.copyFrom(Hashing.sha256().hashString(token, UTF_8).asBytes());
    }
}
