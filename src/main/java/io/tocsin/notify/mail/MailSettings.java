package io.tocsin.notify.mail;

import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A receiver of type {@code mail}.
 *
 * @param name the name that rules route to
 * @param server the mail server
 * @param login the account at the server; null for none
 * @param from the sender
 * @param to the recipients, at least one
 * @param link base address of Tocsin's page, for links to alerts; null for none
 * @param wording the title is the subject and the first line, the text follows
 */
public record MailSettings(
        String name, Server server, Login login, Address from, List<Address> to, String link, WordingSettings wording)
        implements ReceiverSettings {
    public MailSettings {
        to = List.copyOf(to);
    }

    /** How the connection to the server is protected. */
    public enum Encryption {
        /** Begins unencrypted and must be encrypted before anything is sent; port 587 or 25. */
        STARTTLS,
        /** Encrypted from the start; port 465. */
        TLS,
        /** Not at all; for a server on this host, or a relay without a log-in. */
        NONE
    }

    /**
     * A mail server.
     *
     * @param host a name or an address
     * @param port 1 to 65535
     * @param encryption how the connection is protected
     * @param ca certificates that sign that of the server, PEM; null for those that Java trusts
     */
    public record Server(String host, int port, Encryption encryption, Path ca) {}

    /**
     * An account at the server.
     *
     * @param user its name
     * @param password its password; null with OAuth
     * @param oauth how tokens are got that replace the password; null with a password
     */
    public record Login(String user, Secret password, OAuthSettings oauth) {}

    /**
     * A mail address.
     *
     * @param name the name of a person or program; empty for none
     * @param mail the address itself, {@code ann@example.org}
     */
    public record Address(String name, String mail) {
        private static final Pattern MAIL =
                Pattern.compile("[A-Za-z0-9!#$%&'*+/=?^_`{|}~.-]{1,64}@[A-Za-z0-9]([A-Za-z0-9.-]{0,252}[A-Za-z0-9])?");
        private static final Pattern NAMED = Pattern.compile("(.{0,100}?)\\s*<([^<>]+)>");

        /** Parses {@code ann@example.org} or {@code Ann Example <ann@example.org>}; empty for anything else. */
        public static Optional<Address> parse(String text) {
            Matcher named = NAMED.matcher(text.strip());
            String name = named.matches() ? named.group(1).replaceAll("^\"(.*)\"$", "$1") : "";
            String mail = named.matches() ? named.group(2).strip() : text.strip();
            return MAIL.matcher(mail).matches() ? Optional.of(new Address(name, mail)) : Optional.empty();
        }

        /** The part behind the @. */
        public String domain() {
            return mail.substring(mail.indexOf('@') + 1);
        }
    }

    @Override
    public boolean confirmsTests(boolean signing) {
        return signing && MessageLinks.of(link).reachPhones();
    }

    @Override
    public String type() {
        return MailKind.NAME;
    }

    @Override
    public String serviceName() {
        return type();
    }

    @Override
    public String serverIdentity() {
        return server.host().toLowerCase(Locale.ROOT) + ":" + server.port();
    }

    /**
     * Exchange Online accepts 30 messages a minute from a mailbox:
     * https://learn.microsoft.com/office365/servicedescriptions/exchange-online-service-description/exchange-online-limits.
     */
    @Override
    public Rate rate() {
        return new Rate(20, Duration.ofMinutes(1));
    }
}
