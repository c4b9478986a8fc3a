// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Claims of a caller, which are not checked yet.
 *
 * @param authorization the header {@code authorization}; empty if there is none
 * @param certificate the certificate that TLS has verified; null if there is none
 * @param address the IP address of the caller
 */
public record Credentials(String authorization, @Nullable X509Certificate certificate, String address) {
    /** Header of gRPC calls. */
    public static final Metadata.Key<String> HEADER =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** Returns the header for a password. */
    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** Returns the header for a token. */
    public static String bearer(String token) {
        return "Bearer " + token;
    }

    /** Returns an interceptor that sends a header with each call, unless it is empty. */
    public static ClientInterceptor sending(String authorization) {
        Metadata headers = new Metadata();
        if (!authorization.isEmpty()) {
            headers.put(HEADER, authorization);
        }
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Returns the text after a scheme, whose case does not matter; empty if the header has another scheme. */
    Optional<String> after(String scheme) {
        return authorization.regionMatches(true, 0, scheme + " ", 0, scheme.length() + 1)
                ? Optional.of(authorization.substring(scheme.length()).strip())
                : Optional.empty();
    }

    @Override
    public String toString() {
        return "credentials from " + address;
    }
}
