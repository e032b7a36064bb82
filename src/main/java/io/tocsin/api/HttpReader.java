package io.tocsin.api;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.model.Loopback;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.store.StoreSettings;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads {@code http} and {@code accounts}: the address of the API and who can use it. */
public final class HttpReader {

    private HttpReader() {}

    /** @param data the folder for all files that Tocsin writes */
    public static HttpSettings read(ConfigSection root, Path data) {
        ConfigSection section = root.section("http").parsedBy("trusted_proxies", HttpSettings::checkedProxy);
        String host = section.text("host");
        boolean open = !Loopback.is(host);
        HttpSettings http = section.byDefault("intake_limit", open ? HttpSettings.INTAKE_LIMIT : 0)
                .with("tls", tls(section.section("tls")))
                .with("accounts", accounts(root.section("accounts"), data))
                .build(HttpSettings.class);
        String reachable = host + " can be reached from other hosts";
        if (http.accounts().required()) {
            if (http.allowAnonymous()) {
                section.warning("allow_anonymous", "has no effect: there are accounts, so every request needs one");
            }
            if (open && !section.section("tls").has("cert")) {
                section.warning(
                        "host",
                        reachable + " without encryption: passwords and tokens can be intercepted;"
                                + " set http.tls.cert and http.tls.key");
            }
        } else if (open && !http.allowAnonymous()) {
            section.problem(
                    "host",
                    reachable + " and there are no accounts; set accounts.users_file, use"
                            + " 127.0.0.1, or set http.allow_anonymous to true to allow access without an account");
        } else if (open) {
            section.warning("host", reachable + ": anyone there can read, send and acknowledge without an account");
        }
        return http;
    }

    /**
     * Reads {@code http.link}, the default of each receiver's {@code link}: a base URL, or {@code none}.
     *
     * @param bound the URL of the bound address, which is returned if the key is not set or wrong; may be null
     */
    public static String link(ConfigSection root, String bound) {
        ConfigSection section = root.section("http").byDefault("link", bound);
        String link = section.text("link");
        if (link == null || link.equals(bound) || link.equals("none")) {
            return link;
        }
        if (Addresses.web(link)
                .filter(url ->
                        url.getRawUserInfo() == null && url.getRawQuery() == null && url.getRawFragment() == null)
                .isEmpty()) {
            section.problem(
                    "link", "is not a web address without a user name and a query; write https://host:port, or none");
            return bound;
        }
        return link;
    }

    /**
     * Warns if members share a store but cannot verify each other's signatures.
     *
     * @param links whether messages have links to answer them
     */
    public static void checkSharedKey(ConfigSection root, HttpSettings http, StoreSettings store, boolean links) {
        boolean sessions = http.accounts().hasSessions();
        if (store.shared() && (sessions || links) && http.accounts().sessionKey() == null) {
            String signed = sessions && links
                    ? "a session of one member, or a link in its messages,"
                    : sessions ? "a session of one member" : "a link in the messages of one member";
            root.warning("accounts", "session_key_file is not set: " + signed + " is not valid at the others");
        }
    }

    /** Null for plain HTTP. */
    private static TlsSettings tls(ConfigSection section) {
        TlsSettings tls = section.build(TlsSettings.class);
        boolean cert = section.has("cert");
        if (cert != section.has("key")) {
            section.problem(
                    cert ? "key" : "cert", "is missing, and " + (cert ? "cert" : "key") + " is set; TLS needs both");
        }
        return tls.cert() == null || tls.key() == null ? null : tls;
    }

    private static AccountsSettings accounts(ConfigSection section, Path data) {
        AccountsSettings accounts = section.with("keyFile", data.resolve("session.key"))
                .with("oidc", section.has("oidc") ? OidcReader.read(section.section("oidc")) : null)
                .build(AccountsSettings.class);
        if (accounts.users() != null && !Files.exists(accounts.users())) {
            section.warning(
                    "users_file",
                    "names a file that does not exist yet; create the first account with ./tocsin user add NAME --role admin");
        }
        return accounts;
    }
}
