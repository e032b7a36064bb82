package io.tocsin.notify.mail;

import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import io.tocsin.notify.mail.MailSettings.Address;
import io.tocsin.notify.mail.MailSettings.Encryption;
import io.tocsin.notify.mail.MailSettings.Login;
import io.tocsin.notify.mail.MailSettings.Server;
import io.tocsin.notify.mail.OAuthSettings.Client;
import io.tocsin.notify.mail.OAuthSettings.Grant;
import io.tocsin.notify.mail.OAuthSettings.ServiceAccount;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a receiver of type {@code mail}. The keys that are set in {@code oauth} decide on the grant and the provider. */
final class MailReader {
    private static final int TLS_PORT = 465;
    private static final Set<String> MICROSOFT_365 = Set.of("smtp.office365.com", "smtp-legacy.office365.com");
    private static final String MICROSOFT_URL = "https://login.microsoftonline.com/%s/oauth2/v2.0/token";
    private static final String MICROSOFT_SCOPE = "https://outlook.office365.com/.default";
    private static final String GOOGLE_URL = "https://oauth2.googleapis.com/token";
    private static final String GOOGLE_SCOPE = "https://mail.google.com/";

    private MailReader() {}

    /** @param keys has what all receivers have */
    static MailSettings read(ConfigSection entry, RecordBuilder keys) {
        entry.parsedBy("from", MailReader::address).parsedBy("to", MailReader::address);
        entry.byDefault("job_output", true);
        if (entry.<Boolean>value("allow_http") && !entry.has("oauth")) {
            entry.warning("allow_http", "has no effect without oauth; for a relay without TLS, write encryption: none");
        }
        MailSettings mail =
                keys.with("server", server(entry)).with("login", login(entry)).build(MailSettings.class);
        entry.checkDistinct("to", mail.to().stream().map(Address::mail).toList());
        if (entry.has("password")
                && !entry.has("oauth")
                && MICROSOFT_365.contains(mail.server().host())) {
            entry.warning(
                    "password",
                    "Microsoft 365 switches passwords for SMTP off by default at the end of December 2026; replace it by oauth, see ./tocsin help guides/mail#microsoft-365");
        }
        return mail;
    }

    private static Server server(ConfigSection entry) {
        Addresses.HostPort place = Optional.ofNullable(entry.text("server"))
                .flatMap(Addresses::hostPort)
                .orElse(new Addresses.HostPort("", 0));
        boolean here = Loopback.is(place.host());
        Server server = entry.byDefault("encryption", place.port() == TLS_PORT ? "tls" : here ? "none" : "starttls")
                .with("host", place.host())
                .with("port", place.port())
                .build(Server.class);
        if (server.encryption() == Encryption.NONE && entry.isValid("server") && !here && entry.has("user")) {
            entry.problem(
                    "encryption",
                    "none would send the log-in to another host unencrypted; write starttls or tls, or leave user out");
        }
        return server;
    }

    /** Null without a user. */
    private static Login login(ConfigSection entry) {
        boolean oauth = entry.has("oauth");
        Login login = entry.with("oauth", oauth ? oauth(entry) : null).build(Login.class);
        if (oauth && entry.has("password")) {
            entry.problem("oauth", "set either password or oauth, not both");
        } else if (login.user() == null && (oauth || entry.has("password"))) {
            entry.problem(
                    "user",
                    "is missing; " + (oauth ? "write the address of the mailbox that sends" : "a password needs one"));
        } else if (login.user() != null && !oauth && !entry.has("password")) {
            entry.problem("password", "is missing; write it, or name a file in password_file");
        }
        return login.user() == null ? null : login;
    }

    private static OAuthSettings oauth(ConfigSection entry) {
        ConfigSection section = entry.section("oauth");
        Grant grant = section.has("service_account") ? serviceAccount(section) : client(section);
        Addresses.checkEncrypted(entry, section, "token_url");
        return section.with("grant", grant)
                .with("allowHttp", entry.value("allow_http"))
                .build(OAuthSettings.class);
    }

    private static Grant serviceAccount(ConfigSection section) {
        Stream.of("tenant", "client_id", "client_secret", "refresh_token")
                .filter(section::has)
                .forEach(key -> section.problem(key, "does not belong to a service account; set one of the two"));
        Secret file = section.byDefault("token_url", GOOGLE_URL)
                .byDefault("scope", GOOGLE_SCOPE)
                .secret("service_account");
        try {
            return file == null ? null : ServiceAccount.parse(file);
        } catch (IllegalArgumentException wrong) {
            section.problem(
                    "service_account",
                    wrong.getMessage() + "; use the JSON key of the service account as Google delivers it");
            return null;
        }
    }

    private static Grant client(ConfigSection section) {
        String tenant = section.text("tenant");
        boolean google = section.has("refresh_token");
        if (tenant != null && google) {
            section.problem(
                    "tenant", "takes no refresh token, as those of Microsoft expire; the client secret is enough");
        } else if (tenant != null) {
            section.byDefault("token_url", MICROSOFT_URL.formatted(tenant)).byDefault("scope", MICROSOFT_SCOPE);
        } else if (google) {
            section.byDefault("token_url", GOOGLE_URL);
        } else if (!section.has("tenant") && !section.has("token_url")) {
            section.problem(
                    "names no provider; set tenant for Microsoft 365, service_account_file or refresh_token_file for Google, or token_url");
        }
        return section.build(Client.class);
    }

    private static Address address(String text) {
        return Address.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(Text.quoted(text, 80)
                        + " is not a mail address; write ann@example.org or Ann <ann@example.org>"));
    }
}
