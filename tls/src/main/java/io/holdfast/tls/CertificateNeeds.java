// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Demands of the peers on the certificate of this end, besides its dates and the revocation lists.
 *
 * @param host the host at which peers reach this end; empty if it is not known
 * @param node the name that the certificate must have as its common name or as a DNS name; empty for any
 * @param isServer whether it needs the usage for servers
 * @param isClient whether it needs the usage for clients
 * @param hasOwnTrust whether peers verify this server by the authorities that it trusts itself
 */
public record CertificateNeeds(String host, String node, boolean isServer, boolean isClient, boolean hasOwnTrust) {
    /** No demands. */
    static final CertificateNeeds NONE = new CertificateNeeds("", "", false, false, false);

    /** Numbers of the extended key usages in RFC 5280, 4.2.1.12. */
    private static final String ANY_USAGE = "2.5.29.37.0";

    private static final String SERVER_USAGE = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_USAGE = "1.3.6.1.5.5.7.3.2";

    /** Kind of reason for which a peer refuses a certificate. */
    enum Flaw {
        /** Certificate that has expired, is not valid yet, or is revoked. */
        INVALID,
        HOST,
        NODE,
        NO_SERVER,
        NO_CLIENT,
        UNTRUSTED
    }

    /** Returns the reasons for which peers would refuse a chain; none for an empty chain. */
    Map<Flaw, String> flaws(List<X509Certificate> chain, PeerVerifier.Trust trust, Instant now) {
        Map<Flaw, String> flaws = new EnumMap<>(Flaw.class);
        if (chain.isEmpty()) {
            return flaws;
        }
        X509Certificate own = chain.get(0);
        String subject = Certificates.describe(own);
        Certificates.problem(chain, trust.revocations(), now).ifPresent(reason -> flaws.put(Flaw.INVALID, reason));
        if (!host.isEmpty() && !Certificates.namesHost(own, host)) {
            flaws.put(Flaw.HOST, Certificates.otherHost(own, host));
        }
        if (!node.isEmpty() && !Certificates.nodesOf(own).test(node)) {
            flaws.put(
                    Flaw.NODE,
                    subject + " must have the name of the node, '" + node
                            + "', as its common name or as a DNS name; it has the names " + Certificates.names(own));
        }
        if (isServer && !allows(own, SERVER_USAGE)) {
            flaws.put(Flaw.NO_SERVER, subject + " lacks the extended key usage serverAuth");
        }
        if (isClient && !allows(own, CLIENT_USAGE)) {
            flaws.put(Flaw.NO_CLIENT, subject + " lacks the extended key usage clientAuth");
        }
        // The JDK would report these two flaws again.
        if (hasOwnTrust && !flaws.containsKey(Flaw.INVALID) && !flaws.containsKey(Flaw.NO_SERVER)) {
            try {
                // The JDK passes this type of key exchange for TLS 1.3.
                trust.pkix().checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
            } catch (CertificateException e) {
                flaws.put(Flaw.UNTRUSTED, PeerVerifier.reason(chain, null, String.valueOf(e.getMessage())));
            }
        }
        return flaws;
    }

    private static boolean allows(X509Certificate certificate, String usage) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException e) {
            return false;
        }
    }
}
