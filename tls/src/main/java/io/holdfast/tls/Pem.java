// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.protocol.text.TextInput;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads certificates and keys from files in PEM, DER or PKCS #12. Each method throws an {@link
 * IllegalArgumentException} with the file and the problem.
 */
public final class Pem {
    /** Maximum size of a file. Revocation lists can be large. */
    private static final int MAX_BYTES = 32 << 20;

    private static final Pattern BEGIN =
            Pattern.compile("(?m)(?:^|(?<=-----))[\\h\\uFEFF]{0,80}-----BEGIN ([A-Z0-9 #]{1,40})-----");

    /** Pattern of the start of PKCS #12 in hexadecimal digits: a sequence, its length, and the version 3. */
    private static final Pattern PKCS12 = Pattern.compile("30(80|81..|82....|83......)020103");

    /** Pattern of the header with the cipher and the initialization vector of a block (RFC 1421). */
    private static final Pattern DEK_INFO = Pattern.compile("DEK-Info:\\h*([\\w-]+),(\\p{XDigit}*)");

    private Pem() {}

    private interface Parser<T> {
        List<T> parse(byte[] bytes) throws IOException, GeneralSecurityException;
    }

    /** Returns the certificates in a file, at least one. */
    public static List<X509Certificate> certificates(Path file) {
        return certificates(file, new char[0]);
    }

    static List<X509Certificate> certificates(Path file, char[] password) {
        return read(
                file,
                "certificates in PEM or DER format, or with their key in PKCS #12",
                "(X509 )?CERTIFICATE|PKCS.*",
                password,
                bytes -> isStore(bytes)
                        ? stored(bytes, password).chain()
                        : CertificateFactory.getInstance("X.509")
                                .generateCertificates(new ByteArrayInputStream(bytes))
                                .stream()
                                .map(X509Certificate.class::cast)
                                .toList());
    }

    /** Returns the first key in a file without a password. */
    public static PrivateKey key(Path file) {
        return key(file, new char[0]);
    }

    static PrivateKey key(Path file, char[] password) {
        return read(
                        file,
                        "an RSA, EC or Ed25519 key in PKCS #1, SEC1, PKCS #8 or PKCS #12 format",
                        ".*PRIVATE KEY",
                        password,
                        bytes -> List.of(
                                isStore(bytes) ? stored(bytes, password).key() : PrivateKeys.parse(bytes, password)))
                .get(0);
    }

    /** Returns the revocation lists in a file, at least one. */
    static List<X509CRL> revocations(Path file) {
        return read(
                file,
                "certificate revocation lists in PEM or DER format",
                ".*CRL|PKCS.*",
                new char[0],
                bytes -> CertificateFactory.getInstance("X.509").generateCRLs(new ByteArrayInputStream(bytes)).stream()
                        .map(X509CRL.class::cast)
                        .toList());
    }

    /** Returns the password in a file. */
    static char[] password(Path file) {
        try {
            return TextInput.bare(TextInput.read(file, TextInput.SECRET_BYTES)).toCharArray();
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " " + TextInput.problem(e), e);
        }
    }

    private static boolean isStore(byte[] bytes) {
        return PKCS12.matcher(HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 8)))
                .lookingAt();
    }

    private static KeyChain stored(byte[] bytes, char[] password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(new ByteArrayInputStream(bytes), password);
        return KeyChain.of(store, password);
    }

    private static <T> List<T> read(Path file, String expected, String labels, char[] password, Parser<T> parser) {
        byte[] bytes;
        try {
            bytes = TextInput.bytes(file, MAX_BYTES);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " " + TextInput.problem(e), e);
        }
        List<T> all = new ArrayList<>();
        try {
            for (byte[] block : blocks(bytes, labels, password)) {
                all.addAll(parser.parse(block));
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            // without the cause, whose message may quote a part of a key
            throw new IllegalArgumentException(file + " " + problem(e, expected));
        }
        if (all.isEmpty()) {
            throw new IllegalArgumentException(file + " must contain " + expected);
        }
        return List.copyOf(all);
    }

    private static String problem(Exception failure, String expected) {
        if (failure instanceof UnrecoverableKeyException || failure.getCause() instanceof UnrecoverableKeyException) {
            return "is encrypted, and its password is missing or wrong";
        }
        return failure instanceof NoSuchAlgorithmException
                ? "has an encryption that is not supported; convert it with 'openssl pkcs8 -topk8 -v2 aes256'"
                : "is damaged or has another format; it must contain " + expected;
    }

    /** Returns the content of the blocks whose labels match, or the whole file if it has no block. */
    private static List<byte[]> blocks(byte[] bytes, String labels, char[] password)
            throws IOException, GeneralSecurityException {
        String text;
        try {
            text = TextInput.decode(bytes);
        } catch (CharacterCodingException e) {
            text = new String(bytes, UTF_8); // comments may have any encoding
        }
        List<byte[]> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        int end = 0;
        while (begin.find(end)) {
            end = text.indexOf("-----END " + begin.group(1) + "-----", begin.end());
            if (end < 0) { // a reload must not take the first half of a file
                throw new EOFException();
            }
            if (begin.group(1).matches(labels)) {
                blocks.add(content(text.substring(begin.end(), end), password));
            }
        }
        return end == 0 ? List.of(bytes) : blocks;
    }

    private static byte[] content(String body, char[] password) throws GeneralSecurityException {
        Matcher header = DEK_INFO.matcher(body);
        boolean isEncrypted = header.find();
        byte[] bytes = Base64.getDecoder()
                .decode(body.substring(isEncrypted ? header.end() : 0).replaceAll("\\s", ""));
        return isEncrypted
                ? PrivateKeys.decrypt(bytes, header.group(1), HexFormat.of().parseHex(header.group(2)), password)
                : bytes;
    }
}
