package io.tocsin.store;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.store.PostgresSettings.Tls;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code store}: an SQLite file or a PostgreSQL database. */
public final class StoreReader {
    private static final String WRITE_URL =
            "write sqlite:FILE, such as sqlite:data/tocsin.db, or postgresql://user@host:5432/database";
    private static final List<String> POSTGRES_KEYS =
            List.of("password", "tls", "tls_root_cert", "pool", "connect_timeout");

    private StoreReader() {}

    /** What is wrong with a database on another host while nobody has chosen {@code store.tls}; else empty. */
    public static String unverified(ConfigSection section, StoreSettings store) {
        if (!store.shared()
                || Loopback.is(store.server().host())
                || section.has("tls")
                || StoreUrl.of(section.text("url")).tls() != null) {
            return "";
        }
        return "the database at " + store.server().host()
                + " is not verified, so whoever can take its place can run code as"
                + " Tocsin; set store.tls to verify-full, or to prefer if nobody else can get into that network";
    }

    /**
     * The store.
     *
     * @param data the folder for all files that Tocsin writes
     * @param session how long a log-in lasts
     */
    public static StoreSettings read(ConfigSection section, Path data, Duration session) {
        String url =
                section.byDefault("url", "sqlite:" + data.resolve("tocsin.db")).text("url");
        section.show("url", StoreUrl.shown(url));
        PostgresSettings server = null;
        if (url.matches("(?i)postgres(ql)?:.*")) {
            server = server(section, StoreUrl.of(url));
            url = server == null ? null : server.url();
        } else {
            checkSqlite(section, url);
        }
        StoreSettings store = section.with("url", url)
                .with("data", data)
                .with("server", server)
                .build(StoreSettings.class);
        // a log-out is found in the audit log for as long as its session would last
        if (store.keep().audit().compareTo(session) < 0) {
            section.section("keep")
                    .problem(
                            "audit",
                            Text.duration(store.keep().audit()) + " is shorter than accounts.session ("
                                    + Text.duration(session) + "), so log-outs would be forgotten");
        }
        return store;
    }

    private static void checkSqlite(ConfigSection section, String url) {
        if (!url.matches("sqlite:[^:?][^?]*")) {
            section.problem("url", "is not a store address; " + WRITE_URL);
        }
        POSTGRES_KEYS.stream()
                .filter(section::has)
                .forEach(key -> section.problem(
                        key,
                        "is for PostgreSQL, and store.url names " + (url.matches("(?i)sqlite:.*") ? "a file" : "none")
                                + "; remove it, or write postgresql://user@host:5432/database in store.url"));
    }

    /** Null, after reporting why, if the URL is invalid. */
    private static PostgresSettings server(ConfigSection section, StoreUrl url) {
        url.problems().forEach(problem -> section.problem("url", problem));
        Secret password = section.secret("password");
        if (password != null && url.password() != null) {
            section.problem("url", "contains a password, and store.password is set; use one of them");
        }
        List<String> modes = section.declared("tls").choices();
        if (url.tls() != null && section.has("tls")) {
            section.problem("url", "contains sslmode, and store.tls is set; use one of them");
        } else if (url.tls() != null && !modes.contains(url.tls())) {
            section.problem("url", "sslmode \"" + url.tls() + "\" is not allowed" + DidYouMean.hint(url.tls(), modes));
        } else {
            section.byDefault("tls", url.tls());
        }
        PostgresSettings server = section.with("host", url.host())
                .with("port", url.port())
                .with("database", url.database())
                .with("user", url.user())
                .with("password", password == null ? url.password() : password)
                .build(PostgresSettings.class);
        Duration connect = server.connectTimeout();
        if (connect.compareTo(Duration.ofMinutes(1)) > 0 || connect.toMillis() % 1000 != 0) {
            section.problem("connect_timeout", "allowed: whole seconds from 1s to 1m");
        }
        if (section.has("tls_root_cert") && section.isValid("tls") && server.tls() != Tls.VERIFY_FULL) {
            section.problem(
                    "tls_root_cert",
                    "is used with store.tls verify-full only, found "
                            + server.tls().wire());
        }
        if (url.problems().isEmpty() && !Loopback.is(url.host()) && server.tls().compareTo(Tls.REQUIRE) < 0) {
            section.warning(
                    section.has("tls") ? "tls" : "url",
                    url.host() + " may be reached without encryption; set store.tls to verify-full, or to require");
        }
        return url.problems().isEmpty() ? server : null;
    }

    /**
     * The parts of {@code postgresql://user:password@host:port/database?sslmode=…}. User, password and database can
     * contain any character as {@code %xx}.
     *
     * @param host without brackets; null if there is none
     * @param password null if there is none
     * @param tls the value of sslmode; null if there is none
     * @param problems in words that do not repeat a possible password
     */
    private record StoreUrl(
            String host, int port, String database, String user, Secret password, String tls, List<String> problems) {
        private static final String WRITE_POSTGRES_URL = "write postgresql://user@host:5432/database";
        /** A password can contain an @: the last one ends it. */
        private static final Pattern PARTS = Pattern.compile(
                "postgres(?:ql)?://(?:(?<user>[^:/?#@]*)(?::(?<password>[^/?#]*))?@)?(?<host>\\[[^\\]/?#@]*]|[^:/?#@\\[\\]]*)"
                        + "(?::(?<port>[^/?#@]*))?(?:/(?<database>[^/?#]*))?(?:\\?(?<query>[^#@]*))?",
                Pattern.CASE_INSENSITIVE);

        static StoreUrl of(String text) {
            List<String> problems = new ArrayList<>();
            Matcher parts = PARTS.matcher(text);
            if (!parts.matches()) {
                problems.add("cannot be read; " + WRITE_POSTGRES_URL
                        + ", with %xx for special characters in a name or a password");
                return new StoreUrl(null, 0, null, null, null, null, problems);
            }
            String host = parts.group("host").replace("[", "").replace("]", "");
            if (host.isEmpty() || host.contains(",")) {
                problems.add(host.isEmpty() ? "has no host; " + WRITE_POSTGRES_URL : "has several hosts; write one");
            }
            String user = decoded(parts.group("user"), "user", problems);
            if (user == null || user.isEmpty()) {
                problems.add("has no user name; " + WRITE_POSTGRES_URL);
            }
            String database = decoded(parts.group("database"), "database", problems);
            if (database == null || database.isEmpty()) {
                problems.add("has no database name; " + WRITE_POSTGRES_URL);
            }
            String password = decoded(parts.group("password"), "password", problems);
            int port = port(parts.group("port"), problems);
            String tls = query(parts.group("query"), problems);
            return new StoreUrl(
                    host,
                    port,
                    database,
                    user,
                    password == null ? null : Secret.of(password),
                    tls,
                    List.copyOf(problems));
        }

        /** A URL as it may be shown: without a possible password, even if it is invalid. */
        static String shown(String url) {
            int begin = url.indexOf("//") + 2;
            if (url.startsWith("sqlite:")) {
                return url;
            }
            if (begin < 2) {
                return "***";
            }
            int end = url.lastIndexOf('@');
            String place = end < begin ? url.substring(begin) : url.substring(end);
            int query = place.indexOf('?');
            String user = end < begin ? "" : url.substring(begin, end);
            int colon = user.indexOf(':');
            return url.substring(0, begin)
                    + (colon < 0 ? user : user.substring(0, colon) + ":***")
                    + (query < 0 ? place : place.substring(0, query));
        }

        private static int port(String port, List<String> problems) {
            if (port == null) {
                return PostgresSettings.PORT;
            }
            int number = port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0;
            if (number < 1 || number > 65_535) {
                problems.add("has an invalid port; allowed: 1 to 65535");
            }
            return number;
        }

        private static String query(String query, List<String> problems) {
            String tls = null;
            for (String parameter : query == null ? new String[0] : query.split("&")) {
                int equals = parameter.indexOf('=');
                String name = equals < 0 ? parameter : parameter.substring(0, equals);
                if (name.equals("sslmode") && equals > 0) {
                    tls = parameter.substring(equals + 1);
                } else {
                    problems.add("has the parameter " + Text.quoted(name, 40)
                            + "; allowed: sslmode only, as all others are keys of store");
                }
            }
            return tls;
        }

        private static String decoded(String text, String what, List<String> problems) {
            try {
                // a plus sign is not a space here
                String plain =
                        text == null ? null : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
                if (plain != null && !Text.isClean(plain)) {
                    problems.add("has a control character in its " + what);
                }
                return plain;
            } catch (IllegalArgumentException wrong) {
                problems.add("has an invalid % escape in its " + what + "; write %25 for a percent sign");
                return null;
            }
        }
    }
}
