package io.tocsin.connect;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The certificates that lead from a server to a trusted authority. Servers often send more than these, such as an expired
 * cross-signed root, and they need not send the authority's own.
 *
 * @param certificates the server's first, the trusted one last
 */
public record CertificatePath(List<X509Certificate> certificates) {
    public CertificatePath {
        certificates = List.copyOf(certificates);
    }

    /**
     * Finds the path that is valid for longest, as clients go on with that one when another expires. It may have expired.
     *
     * @param sent what the server has sent, its own certificate first
     * @return empty if no path leads to a trusted certificate at any time
     */
    static Optional<CertificatePath> find(List<X509Certificate> sent, List<X509Certificate> trusted) {
        X509Certificate server = sent.get(0);
        if (trusted.stream().anyMatch(one -> haveSameOwner(one, server))) {
            return Optional.of(new CertificatePath(List.of(server)));
        }
        List<X509Certificate> authorities = trusted.stream()
                .filter(one -> sent.stream()
                        .anyMatch(issued -> issued.getIssuerX500Principal().equals(one.getSubjectX500Principal())))
                .toList();
        // a path ends when one of its certificates does
        return Stream.concat(sent.stream(), authorities.stream())
                .map(X509Certificate::getNotAfter)
                .filter(end -> !end.after(server.getNotAfter()))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .map(end -> validAt(end, sent, authorities))
                .filter(Optional::isPresent)
                .findFirst()
                .flatMap(path -> path);
    }

    private static boolean haveSameOwner(X509Certificate one, X509Certificate other) {
        return one.getSubjectX500Principal().equals(other.getSubjectX500Principal())
                && one.getPublicKey().equals(other.getPublicKey());
    }

    private static Optional<CertificatePath> validAt(
            Date date, List<X509Certificate> sent, List<X509Certificate> authorities) {
        // Java ignores the end of an authority, but other clients do not
        Set<TrustAnchor> anchors = authorities.stream()
                .filter(one -> !one.getNotAfter().before(date))
                .map(one -> new TrustAnchor(one, null))
                .collect(Collectors.toSet());
        X509CertSelector server = new X509CertSelector();
        server.setCertificate(sent.get(0));
        try {
            PKIXBuilderParameters wanted = new PKIXBuilderParameters(anchors, server);
            wanted.setDate(date);
            wanted.setRevocationEnabled(false);
            wanted.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(sent)));
            var built = (PKIXCertPathBuilderResult)
                    CertPathBuilder.getInstance("PKIX").build(wanted);
            List<X509Certificate> path = new ArrayList<>();
            built.getCertPath().getCertificates().forEach(one -> path.add((X509Certificate) one));
            path.add(built.getTrustAnchor().getTrustedCert());
            return Optional.of(new CertificatePath(path));
        } catch (GeneralSecurityException noPathAtThatDate) {
            return Optional.empty();
        }
    }

    /** The certificate that expires first; the server's own if others expire with it. */
    public CertificateValidity firstToExpire() {
        return certificates.stream()
                .map(CertificatePath::validity)
                .min(Comparator.comparing(CertificateValidity::end))
                .orElseThrow();
    }

    /** The subject and the dates of a certificate. */
    public static CertificateValidity validity(X509Certificate certificate) {
        return new CertificateValidity(
                certificate.getSubjectX500Principal().getName(),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }
}
