package io.tocsin.connect;

import io.tocsin.model.Text;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Java has rejected the certificate of a server. The message says why in plain words. */
final class RejectedCertificateException extends CertificateException {
    private static final long serialVersionUID = 1;

    /** Java has no exception of its own for this. */
    private static final Pattern WRONG_NAME = Pattern.compile("No name matching|No subject alternative");

    /** Java refuses such a name before it compares it with those of the certificate. */
    private static final String ILLEGAL_NAME = "Illegal given domain name";

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final int LONGEST_NAME = 80;

    private final transient CertificatePath expired;
    private final String remedy;

    private RejectedCertificateException(String reason, String remedy, CertificatePath expired, Throwable cause) {
        super(reason, cause);
        this.remedy = remedy;
        this.expired = expired;
    }

    /**
     * Explains a rejection.
     *
     * @param sent what the server has sent, its own certificate first
     * @param host the name that was asked for
     */
    static RejectedCertificateException of(
            CertificateException cause, List<X509Certificate> sent, List<X509Certificate> trusted, String host) {
        X509Certificate server = sent.get(0);
        if (String.valueOf(cause.getMessage()).startsWith(ILLEGAL_NAME)) {
            String reason = "no certificate is valid for " + host
                    + ", as a name in TLS may only have letters, digits, hyphens and dots";
            return new RejectedCertificateException(
                    reason, "give the certificate such a name, and put that in tls.server_name", null, cause);
        }
        if (WRONG_NAME.matcher(String.valueOf(cause.getMessage())).lookingAt()) {
            String reason = "the certificate has the wrong name: it is for " + names(server) + ", not for " + host;
            String remedy = new ServerCertificate(sent).hosts().isEmpty()
                    ? "it lists no hosts, so name this very certificate in tls.ca"
                    : "use one of its names in the address or in tls.server_name";
            return new RejectedCertificateException(reason, remedy, null, cause);
        }
        CertificatePath path = CertificatePath.find(sent, trusted).orElse(null);
        for (X509Certificate one : path == null ? List.of(server) : path.certificates()) {
            String which = one.equals(server)
                    ? "the certificate"
                    : "the CA certificate " + name(one.getSubjectX500Principal());
            try {
                one.checkValidity();
            } catch (CertificateExpiredException over) {
                String reason =
                        which + " expired at " + CertificatePath.validity(one).end();
                return new RejectedCertificateException(
                        path == null ? reason + ", and " + untrusted(sent) : reason, null, path, cause);
            } catch (CertificateNotYetValidException early) {
                String reason = which + " is not valid before "
                        + CertificatePath.validity(one).start();
                return new RejectedCertificateException(reason, "check the clock of this host", null, cause);
            }
        }
        if (path == null && !isSignedByOneOf(trusted, sent)) {
            String remedy = sent.size() == 1 && !isSelfSigned(server)
                    ? "the server sent no certificate chain: add the intermediate there, or name the CA in tls.ca"
                    : "name it in tls.ca";
            return new RejectedCertificateException("the certificate " + untrusted(sent), remedy, null, cause);
        }
        String why = Text.cut(String.valueOf(TlsError.innermost(cause).getMessage()), 200);
        return new RejectedCertificateException("the certificate is not accepted: " + why, null, null, cause);
    }

    /** Whether the authority is known, so that something else is wrong, such as a weak algorithm. */
    private static boolean isSignedByOneOf(List<X509Certificate> trusted, List<X509Certificate> sent) {
        X509Certificate last = sent.get(sent.size() - 1);
        return trusted.stream().anyMatch(authority -> isSignedBy(authority, last));
    }

    private static boolean isSignedBy(X509Certificate authority, X509Certificate one) {
        if (!authority.getSubjectX500Principal().equals(one.getIssuerX500Principal())) {
            return false;
        }
        try {
            one.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    private static String untrusted(List<X509Certificate> sent) {
        return isSelfSigned(sent.get(0))
                ? "is self-signed (unknown CA)"
                : "is from an unknown CA, " + name(sent.get(sent.size() - 1).getIssuerX500Principal());
    }

    private static boolean isSelfSigned(X509Certificate one) {
        return one.getSubjectX500Principal().equals(one.getIssuerX500Principal());
    }

    private static String names(X509Certificate server) {
        List<String> names;
        try {
            names = Optional.ofNullable(server.getSubjectAlternativeNames()).orElse(List.of()).stream()
                    .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                    .map(name -> name.get(1).toString())
                    .toList();
        } catch (CertificateParsingException unreadable) {
            names = List.of();
        }
        return names.isEmpty()
                ? name(server.getSubjectX500Principal())
                : Text.clean(Text.cut(String.join(", ", names), LONGEST_NAME));
    }

    private static String name(X500Principal owner) {
        return Text.quoted(owner.getName(), LONGEST_NAME);
    }

    /** What to change in a probe or scrape job; empty if the reason says it all. */
    Optional<String> remedy() {
        return Optional.ofNullable(remedy);
    }

    /** The path to a trusted authority, if the reason is that it has expired. */
    Optional<CertificatePath> expired() {
        return Optional.ofNullable(expired);
    }
}
