// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks of the revocation lists of one file.
 *
 * @param signers the certificates that may have signed them
 */
record RevocationLists(List<X509CRL> lists, List<X509Certificate> signers) {
    /** Throws an {@link IllegalArgumentException} if a list has the name of a signer, but not its signature. */
    void requireSignatures() {
        for (X509CRL list : lists) {
            List<X509Certificate> named = signersOf(list);
            if (!named.isEmpty() && named.stream().noneMatch(signer -> isSigned(list, signer))) {
                throw new IllegalArgumentException(
                        describe(list) + " does not have the signature of that CA; get a new list from it");
            }
        }
    }

    /** Throws an {@link IllegalArgumentException} if these lists would end the revocations of a signer too early. */
    void requireSuccessorsOf(List<X509CRL> former, Instant now) {
        for (X509CRL old : former) {
            if (signersOf(old).stream().noneMatch(signer -> isSigned(old, signer))) {
                continue; // its CA is no longer trusted
            }
            List<X509CRL> next = lists.stream()
                    .filter(list -> list.getIssuerX500Principal().equals(old.getIssuerX500Principal()))
                    .toList();
            if (next.isEmpty()) {
                throw new IllegalArgumentException(describe(old) + " is missing in the new file");
            }
            if (!hasExpired(old, now) && next.stream().allMatch(list -> hasExpired(list, now))) {
                throw new IllegalArgumentException(expired(next.get(0)));
            }
        }
    }

    /** Returns the flaws with which a list still applies. Without the list, its certificates would be accepted. */
    List<String> flaws(Instant now) {
        List<String> flaws = new ArrayList<>();
        for (X509CRL list : lists) {
            if (hasExpired(list, now)) {
                flaws.add(expired(list));
            }
            if (signersOf(list).isEmpty()) {
                flaws.add(describe(list) + " cannot be verified, because its CA is not among the trusted ones");
            }
        }
        return flaws;
    }

    /** Returns the time at which the first list expires; empty if none does. */
    static Optional<Instant> firstExpiry(List<X509CRL> lists) {
        return lists.stream()
                .map(X509CRL::getNextUpdate)
                .filter(Objects::nonNull)
                .map(Date::toInstant)
                .min(Comparator.naturalOrder());
    }

    private List<X509Certificate> signersOf(X509CRL list) {
        return signers.stream()
                .filter(signer -> signer.getSubjectX500Principal().equals(list.getIssuerX500Principal()))
                .toList();
    }

    private static boolean isSigned(X509CRL list, X509Certificate signer) {
        try {
            list.verify(signer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static boolean hasExpired(X509CRL list, Instant now) {
        return list.getNextUpdate() != null && now.isAfter(list.getNextUpdate().toInstant());
    }

    private static String expired(X509CRL list) {
        return describe(list) + " expired at " + list.getNextUpdate().toInstant() + "; get a new list from that CA";
    }

    private static String describe(X509CRL list) {
        return "the revocation list of '" + list.getIssuerX500Principal().getName() + "'";
    }
}
