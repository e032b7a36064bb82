package io.tocsin.cli.admin.expose;

import io.tocsin.api.HttpSettings;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.cli.admin.expose.CertificateChoice.Origin;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.LocalAccess;
import io.tocsin.cli.command.UserFolders;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.cli.sources.add.ConfigEdit;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Settings;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.model.Loopback;
import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that opens a Tocsin to other machines. The constructor checks and plans, and writes nothing. {@link #write} writes the
 * configuration last, because until then nothing names the other files, and takes these back if anything fails. Bad input ends the
 * command with {@link Exit}.
 */
public final class Exposure {
    private static final String LINK = "http.link";
    private static final String NONE = "none";
    private static final String DEFAULT = "default";
    private static final List<String> EVERY_ADDRESS = List.of("0.0.0.0", "::");

    private final ConfigEdit edit;
    private final HttpSettings http;
    private final String name;
    private final Installation here;
    private final Path localFile;
    private final Path jobToken;

    /** What {@link #localFile} has; null if it is missing. */
    private final LocalAccess former;

    private final CertificateChoice certificate;
    private final FirstAccounts accounts;
    private final String link;
    private final Callers callers;
    private final boolean needsRestart;

    /**
     * What the user has typed. All but the name are null without their option.
     *
     * @param name under which others reach the server
     * @param admin the name of the administrator
     * @param cert the file of a certificate with its chain
     * @param key the file of its key
     * @param ca the file of its authority, which people's devices trust
     * @param renew whether to replace a self-signed certificate that still fits
     */
    public record Wishes(String name, String admin, Path cert, Path key, Path ca, boolean renew) {}

    /**
     * What {@link #write} has done.
     *
     * @param files those that were changed
     * @param warnings what the new configuration warns of, and the former one did not
     */
    public record Written(List<String> files, List<String> warnings) {}

    /** @param server reaches the running Tocsin, which is asked for its jobs and senders */
    public Exposure(Wishes wishes, ConfigEdit edit, ApiOption server, Terminal terminal) {
        Instant now = terminal.clock().instant();
        this.edit = edit;
        this.http = edit.loaded().settings().http();
        this.name = ServerName.checked(wishes.name());
        checkServer();
        this.here = Installation.of(terminal, edit.secretsFolder());
        this.localFile = localFile(terminal, http.port());
        this.jobToken = localFile.resolveSibling("jobs-" + http.port() + ".token");
        this.former = Files.exists(localFile) ? LocalAccess.read(localFile) : null;
        this.certificate = CertificateChoice.of(wishes, name, configuredFiles(), edit.file(), here, now);
        Path users = Objects.requireNonNullElse(
                http.accounts().users(), here.secrets().resolve("users"));
        Path tokens = Objects.requireNonNullElse(
                http.accounts().tokens(), here.secrets().resolve("tokens"));
        String login = terminal.env("SUDO_USER", terminal.env("USER", "admin"));
        this.accounts =
                new FirstAccounts(users, tokens, wishes.admin(), login, former == null ? null : former.token(), now);
        boolean isPublic = certificate.isPublic();
        this.link = keptLink(wishes).orElse(isPublic || wishes.ca() != null ? url() : NONE);
        editConfiguration(users, tokens);

        Path trusted = isPublic
                ? null
                : Objects.requireNonNullElse(wishes.ca(), certificate.files().cert());
        String listensAt = EVERY_ADDRESS.contains(http.host()) ? "127.0.0.1" : http.host();
        ApiClient running = server.connect(
                terminal, LocalAccess.url(http.tls() == null ? "http" : "https", listensAt, http.port()));
        this.callers = new Callers(
                edit.loaded(),
                new Callers.Target(
                        name, url(), localHost(), trusted == null ? null : trusted.toAbsolutePath(), jobToken),
                here,
                running);
        this.needsRestart = edit.isChanged() || running.url().startsWith("http:") || !callers.reachedTocsin();
    }

    private void checkServer() {
        if (http.port() == 0) {
            throw Exit.failure("http.port is 0, so the port changes at each start; set a fixed one");
        }
        // TLS on the port would cut the proxy off, and with it the buttons in messages
        if (http.tls() == null
                && (!http.trustedProxies().isEmpty()
                        || written(LINK).filter(one -> one.startsWith("https:")).isPresent())) {
            throw Exit.failure((http.trustedProxies().isEmpty() ? LINK : "http.trusted_proxies")
                    + " shows that a reverse proxy serves this Tocsin, which then needs only accounts; see"
                    + " ./tocsin help operations/reverse-proxy. If there is no proxy, remove that key first");
        }
    }

    /** Null without TLS. */
    private CertificateChoice.Places configuredFiles() {
        return http.tls() == null
                ? null
                : new CertificateChoice.Places(
                        Path.of(written("http.tls.cert").orElseThrow()),
                        Path.of(written("http.tls.key").orElseThrow()));
    }

    /** In the first of the user's folders that can be written. */
    private static Path localFile(Terminal terminal, int port) {
        for (Path folder : UserFolders.of(terminal)) {
            Path existing = folder.toAbsolutePath();
            while (!Files.exists(existing)) {
                existing = existing.getParent();
            }
            if (Files.isWritable(existing)) {
                return LocalAccess.file(folder.toAbsolutePath(), port);
            }
        }
        throw Exit.failure("~/.config/tocsin cannot be written, and the token of your commands belongs there;"
                + " name a folder in the place of ~/.config with XDG_CONFIG_HOME");
    }

    /** A link that the user has chosen for the present certificate outlasts a second run. */
    private Optional<String> keptLink(Wishes wishes) {
        if (http.tls() == null || wishes.cert() != null || wishes.ca() != null) {
            return Optional.empty();
        }
        return written(LINK)
                .filter(one -> one.equals(NONE)
                        || !http.trustedProxies().isEmpty()
                        || certificate.origin() != Origin.MADE
                                && URI.create(url())
                                        .getHost()
                                        .equalsIgnoreCase(URI.create(one).getHost()));
    }

    private void editConfiguration(Path users, Path tokens) {
        if (Loopback.is(http.host())) {
            set("http.host", name.contains(":") ? "::" : "0.0.0.0");
        }
        set(LINK, link);
        set("http.tls.cert", certificate.files().cert().toString());
        set("http.tls.key", certificate.files().key().toString());
        if (http.allowAnonymous()
                && value("http.allow_anonymous").filter(this::isInFile).isPresent()) {
            edit.set("http.allow_anonymous", false);
        }
        set("accounts.users_file", users.toString());
        set("accounts.tokens_file", tokens.toString());
    }

    private void set(String key, String wanted) {
        Optional<LoadedConfig.Value> present = value(key);
        if (present.filter(one -> one.shown().equals(wanted)).isPresent()) {
            return;
        }
        if (present.isPresent() && !isInFile(present.get())) {
            throw Exit.failure(key + " has to be " + wanted + ", but "
                    + present.get().from() + " overrides the file; remove that, also where Tocsin is started");
        }
        edit.set(key, wanted);
    }

    /** Empty if the key has its default. */
    private Optional<LoadedConfig.Value> value(String key) {
        return edit.loaded().values().stream()
                .filter(value -> value.key().equals(key) && !value.from().equals(DEFAULT))
                .findFirst();
    }

    private Optional<String> written(String key) {
        return value(key).map(LoadedConfig.Value::shown);
    }

    private boolean isInFile(LoadedConfig.Value value) {
        return value.from().startsWith(edit.file() + ":");
    }

    /** Where this machine reaches the server after the restart. */
    private String localHost() {
        return Loopback.is(http.host()) || EVERY_ADDRESS.contains(http.host()) ? "127.0.0.1" : http.host();
    }

    /** At which others reach the server. */
    public String url() {
        return LocalAccess.url("https", name, http.port());
    }

    /** The name of the administrator. */
    public String admin() {
        return accounts.admin();
    }

    /** Whether the administrator is a new user. */
    public boolean needsPassword() {
        return !accounts.hasUser(admin());
    }

    /** What will change and what has to follow, as lines for people. */
    public List<String> plan() {
        List<String> lines = new ArrayList<>(List.of(
                "Others reach Tocsin at " + url() + ", and everybody needs an account, also on this machine.",
                "",
                "  Certificate     " + certificate.text() + "; Tocsin warns before it expires",
                "  Messages        " + linkText(),
                "  Administrator   " + admin() + (needsPassword() ? ", a new user" : ", whose password stays"),
                "  Your commands   need no options, as they get " + admin() + "'s token in " + localFile));
        HazelcastSettings bus = edit.loaded().settings().hazelcast();
        if (bus.enabled() && bus.keyFile() == null) {
            lines.add("  Event bus       applications need a key to join it, see " + here.command()
                    + " help operations/member-key");
        }
        if (edit.isChanged()) {
            lines.addAll(List.of("", edit.file() + " gets these keys:", ""));
            edit.insertedLines().stream().filter(line -> !line.isEmpty()).forEach(line -> lines.add("  " + line));
        }
        lines.add("");
        lines.add(
                http.tls() == null
                        ? "After the restart, nothing answers at http:// any more. These need a new line:"
                        : "These need the following lines, unless they have them already:");
        lines.addAll(callers.lines());
        return lines;
    }

    private String linkText() {
        if (!link.equals(NONE)) {
            return "link to " + link;
        }
        if (certificate.isPublic()) {
            return "have no links, as http.link is none";
        }
        return "get no links, as phones would not trust this certificate; ntfy's Acknowledge stays"
                + (certificate.certificate().isSelfSigned()
                        ? ""
                        : ". If they would, give its whole chain with --cert, or its authority with --ca");
    }

    /**
     * Writes all, or nothing.
     *
     * @param password that of a new administrator; null unless {@link #needsPassword}
     */
    public Written write(String password) {
        UndoableFiles disk = new UndoableFiles();
        try {
            if (needsPassword()) {
                accounts.addAdmin(disk, password);
            }
            certificate.write(disk);
            Path certFile = certificate.files().cert().toAbsolutePath();
            LocalAccess local =
                    new LocalAccess(name, localHost(), http.port(), accounts.adminToken(disk), certFile, trusted());
            disk.write(localFile, local.text(), UndoableFiles.PRIVATE);
            if (callers.needJobToken()) {
                accounts.writeJobToken(disk, jobToken);
            }
            List<String> warnings = edit.newWarnings(edit.checked());
            List<String> files = new ArrayList<>(disk.written());
            if (edit.isChanged()) {
                edit.write();
                files.add(0, edit.file().toString());
            }
            return new Written(files, warnings);
        } catch (IOException fault) {
            throw undone(disk, FileErrors.text(fault) + "; nothing was changed");
        } catch (IllegalArgumentException invalid) {
            throw undone(disk, invalid.getMessage() + "; nothing was changed");
        } catch (Exit refusal) {
            throw undone(disk, refusal.getMessage());
        }
    }

    private static Exit undone(UndoableFiles disk, String reason) {
        return Exit.failure(Stream.concat(reason.lines(), disk.undo().stream()).toList());
    }

    /** A kept certificate keeps its authorities. A replaced one is trusted until the next run, as it is shown until the restart. */
    private List<X509Certificate> trusted() {
        Stream<X509Certificate> before =
                former == null || http.tls() == null ? Stream.empty() : former.trusted().stream();
        return Stream.of(
                        certificate.certificate().chain().stream(),
                        certificate.authorities().stream(),
                        certificate.origin() == Origin.KEPT
                                ? before.filter(one -> one.getBasicConstraints() >= 0)
                                : before.limit(1))
                .flatMap(certificates -> certificates)
                .distinct()
                .toList();
    }

    /** What the user does after {@link #write}, as lines for people. */
    public List<String> nextSteps() {
        List<String> lines = new ArrayList<>();
        if (certificate.origin() == Origin.RENEWED) {
            lines.add("Browsers ask about the certificate again, and other machines need a new copy of "
                    + certificate.files().cert() + ".");
        }
        Settings settings = edit.loaded().settings();
        if (settings.hazelcast().members().size() > 1 || settings.hazelcast().serviceDns() != null) {
            lines.add("Each member reads its own files, so give the others the same keys, accounts and certificate.");
        }
        if (certificate.certificate().isSelfSigned()) {
            lines.add("A browser warns of a self-signed certificate. Accept it if it has this SHA-256 fingerprint:");
            lines.add("    " + certificate.fingerprint());
            lines.add("");
        }
        lines.add(needsRestart ? "Now restart Tocsin: " + here.restart() + "." : "Tocsin needs no restart.");
        lines.add((needsRestart ? "Then log" : "Log") + " in at " + url() + " as " + admin() + ".");
        List<String> people = settings.onCall().rotas().values().stream()
                .flatMap(rota -> rota.layers().stream())
                .flatMap(layer -> layer.people().stream())
                .distinct()
                .filter(person -> !person.equals(admin()) && !accounts.hasUser(person))
                .toList();
        lines.add("");
        lines.add(people.isEmpty() ? "Give a colleague a login with:" : "Give the people of the rota a login:");
        (people.isEmpty() ? List.of("NAME") : people).forEach(person -> lines.add("    " + loginLine(person)));
        return lines;
    }

    /** Rotas allow names in any script, and accounts do not. */
    private String loginLine(String person) {
        try {
            AccountChanges.check(person, "responder", List.of());
            return here.command() + " user add " + person + " --role responder";
        } catch (IllegalArgumentException invalid) {
            return "# first rename " + person
                    + " below oncall, as the name of an account has only the letters A to Z, digits and _-.+@";
        }
    }
}
