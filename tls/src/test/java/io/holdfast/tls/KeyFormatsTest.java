// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaMiscPEMGenerator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OutputEncryptor;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads files that Bouncy Castle has written. */
@Timeout(120)
class KeyFormatsTest {
    private static final Map<String, Issued> IDENTITIES = new HashMap<>();
    private static final char[] PASSWORD = "a password".toCharArray();

    @TempDir
    Path folder;

    private record Issued(X509Certificate certificate, PrivateKey key) {}

    @BeforeAll
    static void issue() throws Exception {
        for (Map.Entry<String, String> type : Map.of(
                        "RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "Ed25519", "Ed25519")
                .entrySet()) {
            KeyPair keys = KeyPairGenerator.getInstance(type.getKey()).generateKeyPair();
            X500Name name = new X500Name("CN=" + type.getKey());
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    name,
                    BigInteger.ONE,
                    Date.from(Instant.EPOCH),
                    Date.from(Instant.now().plusSeconds(86_400)),
                    name,
                    keys.getPublic());
            ContentSigner signer = new JcaContentSignerBuilder(type.getValue()).build(keys.getPrivate());
            IDENTITIES.put(
                    type.getKey(),
                    new Issued(
                            new JcaX509CertificateConverter().getCertificate(builder.build(signer)),
                            keys.getPrivate()));
        }
    }

    private static String pem(Object... objects) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            for (Object object : objects) {
                writer.writeObject(object);
            }
        }
        return text.toString();
    }

    /** Returns a key in the format of its own algorithm. */
    private static Object traditional(PrivateKey key) throws IOException {
        if (!(key instanceof ECPrivateKey curved)) {
            return key;
        }
        ASN1Encodable curve = PrivateKeyInfo.getInstance(key.getEncoded())
                .getPrivateKeyAlgorithm()
                .getParameters();
        int bits = curved.getParams().getOrder().bitLength();
        return new PemObject(
                "EC PRIVATE KEY",
                new org.bouncycastle.asn1.sec.ECPrivateKey(bits, curved.getS(), null, curve).getEncoded());
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("both.pem"), text);
    }

    @ParameterizedTest
    @CsvSource({"RSA, RSA PRIVATE KEY", "EC, EC PRIVATE KEY", "Ed25519, PRIVATE KEY"})
    void combinedFile_servesBothEndsOfAHandshake(String type, String label) throws Exception {
        Issued own = IDENTITIES.get(type);
        Path file = file(pem(traditional(own.key()), own.certificate()));
        assertThat(file).content().contains("BEGIN " + label);
        TlsContext tls = new TlsContext(TlsSettings.SYSTEM.trusting(file).withCertificate(file, file));
        InetAddress here = InetAddress.getLoopbackAddress();

        try (ServerSocket port = tls.jdk().getServerSocketFactory().createServerSocket(0, 1, here);
                SSLSocket client = (SSLSocket) tls.jdk().getSocketFactory().createSocket(here, port.getLocalPort());
                SSLSocket server = (SSLSocket) port.accept()) {
            server.setNeedClientAuth(true);
            CompletableFuture<SSLSession> accepted = CompletableFuture.supplyAsync(server::getSession);
            client.startHandshake();
            assertThat(tls.verifyClient(accepted.get())).contains(own.certificate());
        }
    }

    @Test
    void encryptedKey_needsItsPassword() throws Exception {
        Issued own = IDENTITIES.get("EC");
        BouncyCastleProvider provider = new BouncyCastleProvider();
        for (ASN1ObjectIdentifier cipher :
                List.of(PKCS8Generator.AES_128_CBC, PKCS8Generator.AES_256_CBC, PKCS8Generator.DES3_CBC)) {
            for (AlgorithmIdentifier hash : List.of(PKCS8Generator.PRF_HMACSHA1, PKCS8Generator.PRF_HMACSHA256)) {
                OutputEncryptor encryptor = new JceOpenSSLPKCS8EncryptorBuilder(cipher)
                        .setProvider(provider)
                        .setPRF(hash)
                        .setIterationCount(10)
                        .setPassword(PASSWORD)
                        .build();
                requirePassword(file(pem(own.certificate(), new JcaPKCS8Generator(own.key(), encryptor))), own);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"DES-EDE3-CBC", "AES-128-CBC", "AES-192-CBC", "AES-256-CBC"})
    void keyWithDekInfo_needsItsPassword(String cipher) throws Exception {
        Issued own = IDENTITIES.get("RSA");
        String text = pem(
                own.certificate(),
                new JcaMiscPEMGenerator(
                        own.key(),
                        new JcePEMEncryptorBuilder(cipher)
                                .setProvider(new BouncyCastleProvider())
                                .build(PASSWORD)));

        assertThat(text).contains("DEK-Info: " + cipher);
        requirePassword(file(text.replace("\n", "\r\n")), own);
    }

    @Test
    void pkcs12_needsItsPassword() throws Exception {
        Issued own = IDENTITIES.get("RSA");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", own.key(), PASSWORD, new X509Certificate[] {own.certificate()});
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, PASSWORD);

        requirePassword(Files.write(folder.resolve("own.p12"), bytes.toByteArray()), own);
    }

    private void requirePassword(Path file, Issued own) throws IOException {
        Path ca = Files.writeString(folder.resolve("ca"), pem(own.certificate()));
        TlsSettings settings = TlsSettings.SYSTEM.trusting(ca).withCertificate(file, file, PASSWORD);

        assertThat(new TlsContext(settings).firstToExpire()).contains(own.certificate());
        for (String wrong : List.of("", "wrong")) {
            assertThatThrownBy(() -> new TlsContext(settings.withCertificate(file, file, wrong.toCharArray())))
                    .hasMessage(file + " is encrypted, and its password is missing or wrong");
        }
    }

    @Test
    void anyLayout_hasTheSameContent() throws IOException {
        Issued own = IDENTITIES.get("RSA");
        Random random = new Random(1);
        List<String> parts = new ArrayList<>(List.of(
                pem(own.key()),
                pem(own.certificate()),
                pem(new PemObject("EC PARAMETERS", new byte[3])),
                "subject=Zürich\n",
                "\n",
                pem(IDENTITIES.get("EC").certificate()).replaceAll("(?m)^", "# ")));
        for (int round = 0; round < 100; round++) {
            Collections.shuffle(parts, random);
            String text = String.join("", parts)
                    .replace("\n", List.of("\n", "\r\n", " \n", "\n    ").get(random.nextInt(4)));
            Charset charset = List.of(UTF_8, UTF_16LE, ISO_8859_1).get(random.nextInt(3));
            Path file = Files.writeString(
                    folder.resolve("any"), (charset.equals(ISO_8859_1) ? "" : "\uFEFF") + text.strip(), charset);

            assertThat(Pem.certificates(file)).as("round %d", round).containsExactly(own.certificate());
            assertThat(Pem.key(file)).as("round %d", round).isEqualTo(own.key());
        }
    }

    @Test
    void fileThatEndsEarly_isRefused() throws IOException {
        Issued own = IDENTITIES.get("EC");
        String block = pem(own.certificate());
        byte[] der = own.key().getEncoded();
        assertThat(Pem.key(Files.write(folder.resolve("der"), der))).isEqualTo(own.key());
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            Path chain = file(block + block.substring(0, random.nextInt(30, block.length() - 2)));
            Path key = Files.write(folder.resolve("der"), Arrays.copyOf(der, random.nextInt(der.length)));

            assertThatThrownBy(() -> Pem.certificates(chain)).hasMessageStartingWith(chain + " is damaged");
            assertThatThrownBy(() -> Pem.key(key))
                    .hasMessageStartingWith(key + " is damaged")
                    .hasNoCause();
        }
    }
}
