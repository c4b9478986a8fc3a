// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Content of the files of one end that is in use. Immutable.
 *
 * @param waiting the chain of the files if it is not in use because of a flaw; else empty
 */
record TlsFiles(
        Optional<KeyChain> own,
        List<X509Certificate> authorities,
        PeerVerifier.Trust trust,
        List<X509Certificate> waiting) {
    /**
     * Reads the files for the first time.
     *
     * @throws IllegalArgumentException if a file is not usable
     */
    static TlsFiles read(TlsSettings settings) {
        Optional<KeyChain> own = settings.own.reader().get();
        List<X509Certificate> authorities = settings.authorities.reader().get();
        PeerVerifier.Trust trust =
                PeerVerifier.Trust.of(authorities, settings.revocations.reader().get());
        TlsFiles files = new TlsFiles(own, authorities, trust, List.of());
        files.revocations().requireSignatures();
        return files;
    }

    /**
     * Reads the files again. It keeps the certificate, the authorities or the lists if the new ones are not usable, and
     * takes the other two. So a bad certificate delays no revocation, and a bad list no renewal.
     *
     * @param unusable receives the reason for each file that cannot be used
     * @param refused receives the reason if a readable certificate does not replace the former one
     */
    TlsFiles reread(
            TlsSettings settings,
            CertificateNeeds needs,
            Instant now,
            Consumer<String> unusable,
            Consumer<String> refused) {
        Optional<KeyChain> offered = orFormer(settings.own.reader(), own, unusable);
        List<X509Certificate> trusted = orFormer(settings.authorities.reader(), authorities, unusable);
        PeerVerifier.Trust withFormerLists = PeerVerifier.Trust.of(trusted, trust.revocations());
        List<X509Certificate> signers = new TlsFiles(offered, trusted, withFormerLists, List.of()).signers();
        List<X509CRL> lists = orFormer(
                () -> {
                    RevocationLists next =
                            new RevocationLists(settings.revocations.reader().get(), signers);
                    next.requireSignatures();
                    next.requireSuccessorsOf(trust.revocations(), now);
                    return next.lists();
                },
                trust.revocations(),
                unusable);
        TlsFiles next =
                new TlsFiles(offered, trusted, new PeerVerifier.Trust(withFormerLists.pkix(), lists), List.of());

        // A flaw of both certificates evidently does no harm, and must not prevent a renewal.
        Map<CertificateNeeds.Flaw, String> former = needs.flaws(chain(), next.trust, now);
        Map<CertificateNeeds.Flaw, String> added = needs.flaws(next.chain(), next.trust, now);
        added.keySet().removeAll(former.keySet());
        if (added.isEmpty() || former.containsKey(CertificateNeeds.Flaw.INVALID)) {
            return next;
        }
        added.values().forEach(refused);
        return new TlsFiles(own, trusted, next.trust, next.chain());
    }

    private static <T> T orFormer(Supplier<T> reader, T former, Consumer<String> unusable) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            unusable.accept(String.valueOf(e.getMessage()));
            return former;
        }
    }

    /** Returns the own certificate, followed by intermediate ones; empty if there is none. */
    List<X509Certificate> chain() {
        return own.map(KeyChain::chain).orElse(List.of());
    }

    /** Returns the flaws of the certificate and of the revocation lists. */
    List<String> flaws(CertificateNeeds needs, Instant now) {
        List<String> flaws = new ArrayList<>(needs.flaws(chain(), trust, now).values());
        flaws.addAll(revocations().flaws(now));
        return flaws;
    }

    /** Returns the next time after which the same files have other flaws; {@link Instant#MAX} if there is none. */
    Instant nextChange(Instant now) {
        Stream<Instant> ofCertificates = Stream.concat(chain().stream(), waiting.stream())
                .flatMap(each -> Stream.of(each.getNotBefore(), each.getNotAfter()))
                .map(Date::toInstant);
        return Stream.concat(ofCertificates, RevocationLists.firstExpiry(trust.revocations()).stream())
                .filter(time -> !time.isBefore(now))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private RevocationLists revocations() {
        return new RevocationLists(trust.revocations(), signers());
    }

    private List<X509Certificate> signers() {
        return Stream.concat(
                        Stream.of(trust.pkix().getAcceptedIssuers()),
                        chain().stream().skip(1))
                .toList();
    }
}
