// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.math.BigInteger;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Converts private keys to plain PKCS #8, which the JDK parses. Object identifiers are in hexadecimal DER. */
final class PrivateKeys {
    private static final byte[] VERSION_0 = {Der.INTEGER, 1, 0};
    private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
    private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";

    /** Bound on the time of a decryption. The JDK has the same for PKCS #12. */
    private static final int MAX_ITERATIONS = 5_000_000;

    private static final Map<String, String> HASHES = Map.of(
            "2a864886f70d0207",
            "SHA1",
            "2a864886f70d0209",
            "SHA256",
            "2a864886f70d020a",
            "SHA384",
            "2a864886f70d020b",
            "SHA512");
    private static final Map<String, Encryption> CIPHERS = Map.of(
            "2a864886f70d0307",
            new Encryption("DESede", 192),
            "608648016503040102",
            new Encryption("AES", 128),
            "608648016503040116",
            new Encryption("AES", 192),
            "60864801650304012a",
            new Encryption("AES", 256));

    private record Encryption(String algorithm, int bits) {
        @SuppressWarnings("InsecureCryptoUsage") // the file names its cipher
        Cipher decrypting(byte[] secret, byte[] vector) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(secret, 0, bits / 8, algorithm),
                    new IvParameterSpec(vector));
            return cipher;
        }
    }

    private PrivateKeys() {}

    /**
     * Returns a key in PKCS #1, SEC1 or PKCS #8.
     *
     * @throws UnrecoverableKeyException if the password is wrong
     * @throws NoSuchAlgorithmException if the encryption is not supported
     */
    static PrivateKey parse(byte[] bytes, char[] password) throws GeneralSecurityException {
        Der key = Der.of(bytes);
        if (key.at(0).tag == Der.SEQUENCE) {
            try {
                return plain(cipher(key.at(0), password).doFinal(key.at(1).content));
            } catch (BadPaddingException | InvalidKeySpecException e) {
                throw new UnrecoverableKeyException();
            }
        }
        return plain(
                switch (key.at(1).tag) {
                    case Der.INTEGER -> wrap(bytes, RSA);
                    case Der.OCTETS -> wrap(bytes, EC, key.at(2).content); // SEC1 has the curve after the key
                    default -> bytes;
                });
    }

    /** Returns the plain PKCS #8 of a key with the header {@code DEK-Info}. Fails as {@link #parse} does. */
    static byte[] decrypt(byte[] bytes, String name, byte[] vector, char[] password) throws GeneralSecurityException {
        Encryption encryption = switch (name) {
            case "DES-EDE3-CBC" -> new Encryption("DESede", 192);
            case "AES-128-CBC", "AES-192-CBC", "AES-256-CBC" ->
                new Encryption("AES", Integer.parseInt(name.substring(4, 7)));
            default -> throw new NoSuchAlgorithmException();
        };
        // This is OpenSSL's EVP_BytesToKey with one iteration. The salt is the start of the vector.
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] secret = new byte[32];
        for (int done = 0; done < secret.length; done += 16) {
            md5.update(secret, 0, done);
            md5.update(StandardCharsets.UTF_8.encode(CharBuffer.wrap(password)));
            md5.update(vector, 0, 8);
            md5.digest(secret, done, 16);
        }
        Cipher cipher = encryption.decrypting(secret, vector);
        try {
            return parse(cipher.doFinal(bytes), password).getEncoded();
        } catch (GeneralSecurityException | RuntimeException e) { // one of 256 wrong passwords gives a valid padding
            throw new UnrecoverableKeyException();
        }
    }

    private static byte[] wrap(byte[] key, byte[]... algorithm) {
        return Der.encode(Der.SEQUENCE, VERSION_0, Der.encode(Der.SEQUENCE, algorithm), Der.encode(Der.OCTETS, key));
    }

    private static PrivateKey plain(byte[] pkcs8) throws GeneralSecurityException {
        for (String algorithm : List.of("RSA", "EC", "EdDSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (InvalidKeySpecException e) {
                // The next algorithm may fit.
            }
        }
        throw new InvalidKeySpecException();
    }

    /** Returns the cipher of RFC 8018. The PBES2 of the JDK lacks Triple DES, which OpenSSL 3.0 uses for requests. */
    private static Cipher cipher(Der scheme, char[] password) throws GeneralSecurityException {
        if (!scheme.at(0).hex().equals(PBES2) || !scheme.at(1).at(0).at(0).hex().equals(PBKDF2)) {
            throw new NoSuchAlgorithmException();
        }
        Der derivation = scheme.at(1).at(0).at(1);
        Optional<Der> function =
                derivation.child(3).or(() -> derivation.child(2)).filter(last -> last.tag == Der.SEQUENCE);
        String hash =
                function.isEmpty() ? "SHA1" : HASHES.get(function.get().at(0).hex());
        int iterations = new BigInteger(derivation.at(1).content).intValue();
        Encryption encryption = CIPHERS.get(scheme.at(1).at(1).at(0).hex());
        if (hash == null || encryption == null || iterations > MAX_ITERATIONS) {
            throw new NoSuchAlgorithmException();
        }
        byte[] secret = SecretKeyFactory.getInstance("PBKDF2WithHmac" + hash)
                .generateSecret(new PBEKeySpec(password, derivation.at(0).content, iterations, encryption.bits()))
                .getEncoded();
        return encryption.decrypting(secret, scheme.at(1).at(1).at(1).content);
    }
}
