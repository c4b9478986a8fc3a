// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import io.grpc.util.CertificateUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;

/** Reads PEM files. Each method throws an {@link IllegalArgumentException} with the file and the problem. */
public final class Pem {
    private Pem() {}

    private interface Parser<T> {
        T parse(InputStream in) throws IOException, GeneralSecurityException;
    }

    /** Returns the certificates in a file, at least one. */
    public static List<X509Certificate> certificates(Path file) {
        return read(file, "certificates in PEM format", in -> {
            List<X509Certificate> all = List.of(CertificateUtils.getX509Certificates(in));
            if (all.isEmpty()) {
                throw new CertificateException("it is empty");
            }
            return all;
        });
    }

    /** Returns the RSA or EC key in a file. */
    public static PrivateKey key(Path file) {
        return read(
                file,
                "an RSA or EC key in unencrypted PKCS #8 format, as 'openssl pkcs8 -topk8 -nocrypt' writes it",
                CertificateUtils::getPrivateKey);
    }

    /** Returns the revocation lists in a file, at least one. */
    static List<X509CRL> revocations(Path file) {
        return read(file, "certificate revocation lists in PEM format", in -> {
            List<X509CRL> all = CertificateFactory.getInstance("X.509").generateCRLs(in).stream()
                    .map(X509CRL.class::cast)
                    .toList();
            if (all.isEmpty()) {
                throw new CRLException("it is empty");
            }
            return all;
        });
    }

    private static <T> T read(Path file, String expected, Parser<T> parser) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    file + " cannot be read (" + e.getClass().getSimpleName() + ")", e);
        }
        try {
            return parser.parse(new ByteArrayInputStream(bytes));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            // without the cause, whose message may quote a part of a key
            throw new IllegalArgumentException(file + " must contain " + expected);
        }
    }
}
