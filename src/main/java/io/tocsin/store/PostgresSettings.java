package io.tocsin.store;

import io.tocsin.model.Wire;
import io.tocsin.platform.secret.Secret;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A database of a PostgreSQL server.
 *
 * @param host name or address, {@code db.example.org}, {@code ::1}
 * @param port 1 to 65535
 * @param database its name
 * @param user the role
 * @param password the role's password; null for none, or for that in {@code ~/.pgpass}
 * @param tls how connections are encrypted
 * @param rootCert the trusted certificates, PEM, for {@link Tls#VERIFY_FULL}; null for those that Java trusts
 * @param pool the most connections for reading, 1 to 100; one more writes
 * @param connectTimeout the time limit of an attempt to connect, in whole seconds
 */
public record PostgresSettings(
        String host,
        int port,
        String database,
        String user,
        Secret password,
        Tls tls,
        Path rootCert,
        int pool,
        Duration connectTimeout) {
    /** The default of {@link #port}. */
    public static final int PORT = 5432;

    /** The default of {@link #pool}. */
    public static final int POOL = 4;

    /** The default of {@link #connectTimeout}. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** Encryption of connections. */
    public enum Tls implements Wire {
        /** Never encrypted. */
        DISABLE,
        /** Encrypted if the server offers it. */
        PREFER,
        /** Always encrypted; the server's certificate is not checked. */
        REQUIRE,
        /** Always encrypted; the server's certificate must be trusted and bear its host's name. */
        VERIFY_FULL;

        @Override
        public String wire() {
            return Wire.super.wire().replace('_', '-');
        }
    }

    /** The address without a password. */
    public String url() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return "postgresql://" + user + "@" + name + ":" + port + "/" + database;
    }

    /** The address for PostgreSQL's own programs such as {@code pg_dump}: with the same encryption, without a password. */
    String libpqUrl() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        String url = "postgresql://" + encoded(user) + "@" + name + ":" + port + "/" + encoded(database);
        if (tls == Tls.PREFER) {
            return url;
        }
        return url + "?sslmode=" + tls.wire()
                + (rootCert == null
                        ? ""
                        : "&sslrootcert=" + encoded(rootCert.toString()).replace("%2F", "/"));
    }

    private static String encoded(String part) {
        return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
