// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Reads the names and the validity of certificates. */
public final class Certificates {
    /** Prefixes of alternative names, by their numbers in RFC 5280, 4.2.1.6. */
    private static final Map<Integer, String> PREFIXES = Map.of(1, "EMAIL=", 2, "DNS=", 6, "URI=", 7, "IP=");

    private Certificates() {}

    /** Returns the alternative names, such as {@code DNS=a.example.org}, and then the common names as {@code CN=a}. */
    public static List<String> names(X509Certificate certificate) {
        List<String> names = new ArrayList<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives) {
                String prefix = PREFIXES.get((Integer) name.get(0));
                if (prefix != null) {
                    names.add(prefix + name.get(1));
                }
            }
            for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
                if (part.getType().equalsIgnoreCase("CN")) {
                    names.add("CN=" + part.getValue());
                }
            }
            return List.copyOf(names);
        } catch (CertificateParsingException | InvalidNameException e) {
            return List.of();
        }
    }

    /** Returns a test for the nodes whose name a certificate has as its common name or as a DNS name. */
    public static Predicate<String> nodesOf(X509Certificate certificate) {
        List<String> names = names(certificate);
        return node -> names.contains("CN=" + node) || names.contains("DNS=" + node);
    }

    static String describe(X509Certificate certificate) {
        return "the certificate '" + certificate.getSubjectX500Principal().getName() + "'";
    }

    /** Returns why a chain is not valid at a time, by its dates and by revocation lists; empty if it is valid. */
    static Optional<String> problem(List<X509Certificate> chain, List<X509CRL> revocations, Instant now) {
        for (X509Certificate each : chain) {
            Instant from = each.getNotBefore().toInstant();
            Instant to = each.getNotAfter().toInstant();
            if (now.isAfter(to)) {
                return Optional.of(describe(each) + " expired at " + to + "; renew it");
            }
            if (now.isBefore(from)) {
                return Optional.of(describe(each) + " is not valid before " + from + "; check the clocks");
            }
            if (revocations.stream().anyMatch(list -> list.isRevoked(each))) {
                return Optional.of(describe(each) + " is revoked; issue a new one");
            }
        }
        return Optional.empty();
    }

    /** Returns the reason for a chain that leads to no trusted authority. */
    static String untrusted(List<X509Certificate> chain) {
        return describe(chain.get(0)) + " is from the CA '"
                + chain.get(chain.size() - 1).getIssuerX500Principal().getName() + "', which is not trusted";
    }

    /** Returns the reason for a certificate that does not name a host. */
    static String otherHost(X509Certificate certificate, String host) {
        return describe(certificate) + " is not for the host " + host + "; it has the names " + names(certificate);
    }

    /** Returns whether a certificate names a host. It only predicts failures; the JDK decides about handshakes. */
    static boolean namesHost(X509Certificate certificate, String host) {
        List<String> names = names(certificate);
        String wildcard = host.replaceFirst("^[^.]*", "*");
        // For a host name, the JDK uses the common name of a certificate without DNS names.
        boolean usesCommonName = !host.matches("[\\d.]+") && names.stream().noneMatch(name -> name.startsWith("DNS="));
        String kind = usesCommonName ? "CN=" : "DNS=";
        return host.contains(":") // IPv6 addresses have several forms
                || Stream.of("IP=" + host, kind + host, kind + wildcard)
                        .anyMatch(name -> names.stream().anyMatch(name::equalsIgnoreCase));
    }
}
