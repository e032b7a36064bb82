package io.tocsin.cli.command;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.connect.ServerCertificate;
import io.tocsin.model.Loopback;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;

/**
 * How commands reach the Tocsin of this machine once it has TLS and accounts. {@code tocsin expose} writes it to
 * {@code ~/.config/tocsin/local-PORT}. The token is sent only to that port, and only after the server has shown a trusted
 * certificate for the name. The name is never looked up, so commands also work while DNS is down.
 *
 * @param name under which others reach the server; an IPv6 address has no brackets
 * @param host the address of this machine at which it listens
 * @param port the port of the API
 * @param token that of the administrator
 * @param certFile the file of {@code http.tls.cert}. What it has now is trusted, if this user can read it
 * @param trusted the certificates that were known when this was written
 */
public record LocalAccess(
        String name, String host, int port, Secret token, Path certFile, List<X509Certificate> trusted) {
    private static final String FILE = "local-";
    private static final String FIRST_CERTIFICATE = "-----BEGIN";

    public LocalAccess {
        trusted = List.copyOf(trusted);
    }

    /** The place of the file for a port, in one of the {@link UserFolders}. */
    public static Path file(Path folder, int port) {
        return folder.resolve(FILE + port);
    }

    /**
     * That for an address; empty if the address is that of another server.
     *
     * @param alsoByName asked if the address has the server's name, which may lead to other members too
     * @throws Exit if its file cannot be read or is damaged
     */
    static Optional<LocalAccess> find(Terminal terminal, URI address, BooleanSupplier alsoByName) {
        int port = address.getPort() >= 0 ? address.getPort() : "https".equals(address.getScheme()) ? 443 : 80;
        String host = address.getHost().replace("[", "").replace("]", "");
        if (!List.of("", "/").contains(address.getRawPath())) {
            return Optional.empty();
        }
        return UserFolders.of(terminal).stream()
                .map(folder -> file(folder, port))
                .filter(Files::exists)
                .findFirst()
                .map(LocalAccess::read)
                .filter(local -> host.equalsIgnoreCase(local.name) && alsoByName.getAsBoolean()
                        || host.equalsIgnoreCase(local.host)
                        || Loopback.is(host) && Loopback.is(local.host));
    }

    /** That for a command without an address: the one of the usual port, or else the only one. */
    static Optional<LocalAccess> usual(Terminal terminal, int usualPort) {
        for (Path folder : UserFolders.of(terminal)) {
            if (Files.exists(file(folder, usualPort))) {
                return Optional.of(read(file(folder, usualPort)));
            }
            String[] names = folder.toFile().list((any, name) -> name.matches(FILE + "\\d{1,5}"));
            if (names != null && names.length == 1) {
                return Optional.of(read(folder.resolve(names[0])));
            }
        }
        return Optional.empty();
    }

    /**
     * Reads a file.
     *
     * @throws Exit if it cannot be read or is damaged
     */
    public static LocalAccess read(Path file) {
        String text;
        try {
            text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException fault) {
            throw Exit.failure(file + ": " + FileErrors.reason(fault));
        }
        int certificates = Math.max(0, text.indexOf(FIRST_CERTIFICATE));
        Map<String, String> values = new HashMap<>();
        text.substring(0, certificates)
                .lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1].strip()));
        List<X509Certificate> trusted =
                ServerCertificate.parse(text.substring(certificates).getBytes(StandardCharsets.UTF_8));
        boolean whole = !trusted.isEmpty()
                && values.containsKey("certificate")
                && Stream.of("name", "host")
                        .allMatch(key -> values.getOrDefault(key, "").matches("[\\w.:-]+"))
                && values.getOrDefault("port", "").matches("\\d{1,5}")
                && values.getOrDefault("token", "").matches("[!-~]+");
        if (!whole) {
            throw Exit.failure(file + " is damaged; delete it, and run ./tocsin expose NAME again");
        }
        return new LocalAccess(
                values.get("name"),
                values.get("host"),
                Integer.parseInt(values.get("port")),
                Secret.of(values.get("token")),
                Path.of(values.get("certificate")),
                trusted);
    }

    /** The content of its file, with the token. */
    public String text() {
        return """
                # How commands reach the Tocsin of this machine; ./tocsin expose writes this file. Keep it secret.
                name=%s
                host=%s
                port=%s
                token=%s
                certificate=%s
                """.formatted(name, host, port, token.reveal(), certFile) + ServerCertificate.pem(trusted);
    }

    /** Such as {@code https://tocsin.example.org:8626}; an IPv6 address gets its brackets. */
    public static String url(String scheme, String host, int port) {
        return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * Accepts a certificate for the name, and no other.
     *
     * @param further certificates to trust beside those that this knows, and beside Java's authorities
     */
    X509TrustManager trust(List<X509Certificate> further) {
        return new NameCheck(further);
    }

    /**
     * A renewal is accepted in three ways: it has the former key, an authority that is known has issued it, or it is in the file of
     * the server.
     */
    private final class NameCheck implements X509TrustManager {
        private final List<X509Certificate> further;

        NameCheck(List<X509Certificate> further) {
            this.further = further;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            ServerCertificate shown = new ServerCertificate(List.of(chain));
            if (!shown.isFor(name)) {
                throw new CertificateException("it is for " + String.join(", ", shown.hosts()));
            }
            List<X509Certificate> known = new ArrayList<>(trusted);
            known.addAll(further);
            known.addAll(inFile());
            if (known.stream().anyMatch(one -> one.getPublicKey().equals(chain[0].getPublicKey()))) {
                // the handshake proves that the server has this key; an expiry must not keep anybody from acknowledging
                return;
            }
            try {
                ServerCertificate.trusting(known).checkServerTrusted(chain, type);
            } catch (CertificateException unknown) {
                // only now, as reading Java's authorities delays a short command
                ServerCertificate.trusting(null).checkServerTrusted(chain, type);
            }
        }

        private List<X509Certificate> inFile() {
            try {
                return ServerCertificate.parse(Files.readAllBytes(certFile));
            } catch (IOException onlyForTheService) {
                return List.of();
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw new CertificateException("a command has no clients");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
