// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Certificate authority for trials and tests. It issues certificates with P-256 keys. */
public final class CertificateAuthority {
    /** Time by which certificates are valid before their creation, because clocks differ. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    private static final Duration OWN_VALIDITY = Duration.ofDays(3_650);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final X500Name name;
    private final Issued own;

    /** Certificate with its private key. */
    public record Issued(X509Certificate certificate, PrivateKey key) {
        /** Writes {@code <name>.pem} and {@code <name>.key}. Only the owner may read the key. */
        public void write(Path folder, String name) throws IOException {
            replace(folder.resolve(name + ".key"), pem("PRIVATE KEY", key.getEncoded()), "rw-------");
            writeCertificates(folder.resolve(name + ".pem"), List.of(certificate));
        }

        @Override
        public String toString() {
            return certificate.getSubjectX500Principal().getName();
        }
    }

    /** Creates an authority with a new key. */
    public CertificateAuthority(String commonName) {
        this.name = subject(commonName);
        KeyPair keys = newKeys();
        Instant now = Instant.now();
        try {
            X509v3CertificateBuilder builder = builder(name, keys, now.minus(OWN_VALIDITY), now.plus(OWN_VALIDITY))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            this.own = new Issued(sign(builder, keys.getPrivate()), keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("the certificate cannot be created", e);
        }
    }

    /** Returns the certificate and the key of this authority. */
    public Issued own() {
        return own;
    }

    /** Issues a certificate that is valid from now on. Without hosts, it is valid only for a client. */
    public Issued issue(String commonName, Collection<String> hosts, Duration validity) {
        Instant now = Instant.now();
        return issue(commonName, hosts, now.minus(BACKDATED), now.plus(validity));
    }

    /** Issues a certificate. Without hosts, it is valid only for a client. */
    public Issued issue(String commonName, Collection<String> hosts, Instant from, Instant to) {
        KeyPair keys = newKeys();
        KeyPurposeId[] purposes = hosts.isEmpty()
                ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                : new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth};
        try {
            X509v3CertificateBuilder builder = builder(subject(commonName), keys, from, to)
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils()
                                    .createAuthorityKeyIdentifier(
                                            own.certificate().getPublicKey()));
            if (!hosts.isEmpty()) {
                GeneralName[] names =
                        hosts.stream().map(CertificateAuthority::host).toArray(GeneralName[]::new);
                builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
            }
            return new Issued(sign(builder, own.key()), keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("the certificate cannot be created", e);
        }
    }

    /** Writes a revocation list with these certificates. It expires with this authority. */
    public void writeRevocations(Path file, List<X509Certificate> revoked) throws IOException {
        writeRevocations(file, revoked, own.certificate().getNotAfter().toInstant());
    }

    /** Writes a revocation list with these certificates. */
    public void writeRevocations(Path file, List<X509Certificate> revoked, Instant expiry) throws IOException {
        Date now = Date.from(Instant.now());
        X509v2CRLBuilder list = new X509v2CRLBuilder(name, now).setNextUpdate(Date.from(expiry));
        revoked.forEach(each -> list.addCRLEntry(each.getSerialNumber(), now, CRLReason.keyCompromise));
        try {
            replace(file, pem("X509 CRL", list.build(signer(own.key())).getEncoded()), "rw-r--r--");
        } catch (OperatorCreationException e) {
            throw new IllegalStateException("the list cannot be signed", e);
        }
    }

    /** Replaces a PEM file atomically. */
    public static void writeCertificates(Path file, List<X509Certificate> certificates) throws IOException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate each : certificates) {
            try {
                text.append(pem("CERTIFICATE", each.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IOException(e);
            }
        }
        replace(file, text.toString(), "rw-r--r--");
    }

    private X509v3CertificateBuilder builder(X500Name subject, KeyPair keys, Instant from, Instant to)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        name, new BigInteger(127, RANDOM), Date.from(from), Date.from(to), subject, keys.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer(key)));
    }

    private static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
        return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
    }

    private static X500Name subject(String commonName) {
        return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
    }

    private static GeneralName host(String host) {
        return new GeneralName(InetAddresses.isInetAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support P-256", e);
        }
    }

    private static String pem(String type, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + type + "-----\n" + body + "\n-----END " + type + "-----\n";
    }

    private static void replace(Path file, String text, String permissions) throws IOException {
        Path next = Files.createTempFile(file.toAbsolutePath().getParent(), "next", ".tmp"); // readable by its owner
        Files.writeString(next, text);
        if (next.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(permissions));
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
