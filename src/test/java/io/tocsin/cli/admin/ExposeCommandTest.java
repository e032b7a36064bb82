package io.tocsin.cli.admin;

import static io.tocsin.cli.admin.ExposedSite.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.FakeApi;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.connect.ServerCertificate;
import io.tocsin.fake.IssuedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What {@code expose} prints, writes and refuses. {@link ExposedApplianceTest} has a running Tocsin. */
@Slow
class ExposeCommandTest {
    private static final IssuedCertificate CA = IssuedCertificate.root("Root", -1000, 1000);

    @TempDir
    Path root;

    private final int port = FreePorts.free();
    private ExposedSite site;

    @BeforeEach
    void install() throws IOException {
        site = new ExposedSite(root);
        configure("");
    }

    private void configure(String more) throws IOException {
        Files.writeString(site.config, "http:\n  port: " + port + "\n" + more);
    }

    private Path localFile(Path home) {
        return home.resolve(".config/tocsin/local-" + port);
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private ServerCertificate selfMade() throws IOException {
        return new ServerCertificate(ServerCertificate.parse(Files.readAllBytes(site.folder.resolve("tocsin.crt"))));
    }

    private void assertRefused(String reason, Object... words) throws IOException {
        Map<Path, String> before = site.files();
        Result result = site.expose(words);
        assertThat(result.err()).contains(reason);
        assertThat(result.code()).isEqualTo(2);
        assertThat(site.files()).isEqualTo(before);
    }

    @Test
    void writesEverythingKeepsCommentsAndCanBeRepeated() throws IOException {
        configure("""
                  host: 127.0.0.1   # for now
                  # link: later

                # who is on call
                oncall:
                  people: {ann: {receivers: [log]}, bob: {receivers: [log]}}
                  rotas: {oncall: {people: [ann, bob]}}
                """);
        site.answer = "y\n";

        Result first = site.expose(NAME);

        assertThat(first.code()).as(first.err()).isZero();
        assertThat(site.config).hasContent("""
                http:
                  port: %s
                  host: "0.0.0.0"   # for now
                  link: none
                  tls:
                    cert: %2$s/tocsin.crt
                    key: %2$s/secrets/tocsin.key
                  # link: later

                # who is on call
                oncall:
                  people: {ann: {receivers: [log]}, bob: {receivers: [log]}}
                  rotas: {oncall: {people: [ann, bob]}}

                accounts:
                  users_file: %2$s/secrets/users
                  tokens_file: %2$s/secrets/tokens
                """.formatted(port, site.folder));
        assertThat(first.out())
                .containsSubsequence("No Tocsin runs at", "/api/v1/checkin/NAME", "/-/ready", "Now restart Tocsin")
                .endsWith("login:\n    ./tocsin user add bob --role responder\n")
                .doesNotContain("tocsin_ann.", "tocsin_jobs.");
        assertThat(selfMade().hosts()).containsExactly(NAME);
        assertThat(mode(localFile(site.home))).isEqualTo("rw-------");
        assertThat(mode(site.folder.resolve("secrets/tocsin.key"))).isEqualTo("rw-------");
        assertThat(mode(site.folder.resolve("tocsin.crt"))).isEqualTo("rw-r--r--");

        Map<Path, String> written = site.files();
        Result second = site.expose(NAME);
        assertThat(second.out()).contains("whose password stays", "Nothing had to be changed.");
        assertThat(site.files()).isEqualTo(written);
    }

    @Test
    void namesTheIncomingWebhooksWhoseAddressChanges() throws IOException {
        configure("collect: {webhooks: {aws: {preset: cloudwatch}}}\n");

        assertThat(site.expose(NAME, "--dry-run").out())
                .containsSubsequence(
                        "incoming webhooks need no token", "./tocsin webhook address aws", "refuses a certificate");
    }

    @Test
    void linesForJobsAndPeopleSayWhereTheyDoNotFit() throws IOException {
        configure("""
                collect: {checkins: {backup-db: {every: 1d}}}
                oncall: {people: {zoë: {receivers: [log]}}, rotas: {oncall: {people: [zoë]}}}
                """);

        assertThat(site.expose(NAME, "--yes").out())
                .containsSubsequence(
                        "/checkin/backup-db", "/start, /fail or /$code", "--data-binary", "first rename zoë")
                .doesNotContain("user add zoë");
    }

    /** A client connects only with its first request, and that of the local access has TLS whatever the address says. */
    @Test
    void addressWithTheNameLeavesThisMachineIfTheUserBringsAToken() {
        site.expose(NAME, "--yes");
        String named = "://" + NAME + ":" + port;
        assertThat(site.run("alerts").err()).contains("cannot reach https" + named + " on this machine (127.0.0.1)");
        assertThat(addressCalledFor("http" + named)).isEqualTo("https" + named);

        site.env.put("TOCSIN_TOKEN", "tocsin_bob.abc");
        assertThat(addressCalledFor("http" + named)).isEqualTo("http" + named);
        assertThat(addressCalledFor("http://127.0.0.1:" + port)).isEqualTo("https" + named);
    }

    private String addressCalledFor(String url) {
        return CommandLine.populateCommand(new ApiOption(), "--url", url)
                .connect(new CapturedTerminal().terminal(site.env, false, 120, Clock.systemUTC(), null))
                .url();
    }

    @Test
    void nothingIsWrittenWithoutAYes() throws IOException {
        assertRefused("no terminal to ask; add --yes", NAME);

        Map<Path, String> before = site.files();
        assertThat(site.expose(NAME, "--dry-run").out()).contains("link: none", "Nothing was changed.");
        site.answer = "\n";
        Result declined = site.expose(NAME);
        assertThat(declined.code()).isEqualTo(1);
        assertThat(declined.out()).contains("/-/ready");
        assertThat(site.files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.7, 192.0.2.7", "[2001:DB8::7], [2001:db8::7]", "Büro.example.org., xn--bro-hoa.example.org"})
    void addressOrUnusualNameGetsACertificateOfItsOwn(String typed, String host) throws IOException {
        assertThat(site.expose(typed, "--yes", "-q").out()).isEqualTo("https://" + host + ":" + port + "\n");
        assertThat(selfMade().isFor(host.replaceAll("[\\[\\]]", ""))).isTrue();
        assertThat(selfMade().isFor("192.0.2.8")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            localhost                   | other machines cannot reach this one as localhost
            127.0.0.2                   | other machines cannot reach
            0.0.0.0                     | other machines cannot reach
            https://tocsin.example.org/ | give only the name
            tocsin.example.org:443      | the port is that of http.port
            192.0.2.256                 | is neither a host name nor an IP address
            *.example.org               | is neither a host name nor an IP address
            a..b                        | is neither a host name nor an IP address
            """)
    void nameThatOthersCannotUseIsRefused(String typed, String reason) throws IOException {
        assertRefused(reason, typed, "--yes");
    }

    @Test
    void certificateThatClientsWouldRefuseIsRefused() throws IOException {
        IssuedCertificate good = CA.server("*.example.org", -1, 90);
        IssuedCertificate expired = CA.server(NAME, -90, -1);
        Path cert = good.write(root.resolve("good.crt"));
        Path key = good.writeKey(root.resolve("good.key"));
        Path oldCert = expired.write(root.resolve("old.crt"));
        Path oldKey = expired.writeKey(root.resolve("old.key"));
        Path otherCa = IssuedCertificate.root("Other", -1, 9).write(root.resolve("other.crt"));

        assertRefused(
                "is for *.example.org, and not for a.b.example.org", "a.b.example.org", "--cert", cert, "--key", key);
        assertRefused("and not for 192.0.2.7", "192.0.2.7", "--cert", cert, "--key", key);
        assertRefused("is not the key of the certificate in --cert", NAME, "--cert", cert, "--key", oldKey);
        assertRefused("expired at", NAME, "--cert", oldCert, "--key", oldKey);
        assertRefused("contains no certificate", NAME, "--cert", key, "--key", key);
        assertRefused("--cert needs --key", NAME, "--cert", cert);
        assertRefused("has not issued", NAME, "--cert", cert, "--key", key, "--ca", otherCa);
    }

    @Test
    void messagesGetLinksOnlyWithAnAuthorityThatPhonesTrust() throws IOException {
        IssuedCertificate issued = CA.server(NAME, -1, 90);
        Path cert = issued.write(root.resolve("tls.crt"));
        Path key = issued.writeKey(root.resolve("tls.key"));
        String link = "link: \"https://" + NAME + ":" + port + "\"";

        site.expose(NAME, "--cert", cert, "--key", key, "--yes");
        assertThat(site.config).content().contains("link: none");
        site.expose(NAME, "--ca", CA.write(root.resolve("ca.crt")), "--yes");
        assertThat(site.config).content().contains(link);
        site.expose(NAME, "--yes");
        assertThat(site.config).content().contains(link);

        assertRefused("--renew cannot renew it", NAME, "--renew", "--yes");
        assertRefused("and not for other.example.org", "other.example.org", "--yes");
    }

    @Test
    void failureHalfWayPutsEverythingBack() throws IOException {
        Files.createDirectory(site.folder.resolve("secrets"));
        Files.writeString(site.folder.resolve("secrets/users"), "# mine\n");
        Files.writeString(site.folder.resolve("tocsin.yaml.new"), "");
        assertRefused("another command is changing the file", NAME, "--yes");

        Files.writeString(site.password, "short\n");
        assertRefused("at least 8 are needed; nothing was changed", NAME, "--yes");
    }

    @Test
    void settingsThatItCannotChangeOrWouldBreakAreNamed() throws IOException {
        assertRefused("http.host has to be 0.0.0.0, but --set", NAME, "--set", "http.host=127.0.0.1");
        configure("  link: https://proxy.example.org\n");
        assertRefused("http.link shows that a reverse proxy serves this Tocsin", NAME, "--yes");
        configure("");
        site.env.remove("HOME");
        assertRefused("XDG_CONFIG_HOME", NAME, "--yes");
    }

    @Test
    void accountsThatExistAreNeverReplaced() throws IOException {
        String users = site.folder.resolve("secrets/users").toString();
        String tokens = site.folder.resolve("secrets/tokens").toString();
        site.run("user", "add", "eve", "--role", "admin", "--file", users, "--password-file", "" + site.password);
        site.run("user", "add", "bob", "--role", "viewer", "--file", users, "--password-file", "" + site.password);
        site.run("token", "create", "eve", "--role", "admin", "--file", tokens);

        assertRefused("say with --admin who you are", NAME, "--yes");
        assertRefused("bob is no administrator", NAME, "--yes", "--admin", "bob");
        assertRefused("there is a token eve already", NAME, "--yes", "--admin", "eve");
    }

    @Test
    void listsWhatWillNeedANewLine() throws IOException {
        configure("""
                collect:
                  probes: {own: {node: n, component: c, http: "http://127.0.0.1:%s/-/ready"}}
                receivers:
                  pagerduty: {routing_key: 0123456789abcdef0123456789abcdef, webhook_secret: 0123456789abcdef}
                """.formatted(port));
        site.env.put("TOCSIN_IMAGE", "true");
        try (FakeApi running =
                new FakeApi().answer("/api/v1/checkins", 200, """
                        {"checkins": [{"name": "invoices", "parameters": {"cron": "0 3,15 * * *", "zone": "Etc/GMT+1"}}]}""").answer("/metrics", 200, """
                        tocsin_collected_total{source="otlp"} 0.0
                        tocsin_collected_total{source="remote_write"} 10.0
                        """)) {
            String url = "https://" + NAME + ":" + port;
            assertThat(site.expose(NAME, "--dry-run", "--url", running.url()).out())
                    .contains("'" + url + "/api/v1/checkin/invoices?cron=0+3,15+*+*+*'", url + "/api/v1/write")
                    .contains("collect.probes.own.http", "receivers.pagerduty.accounts", "--health-cmd")
                    .doesNotContain("OpenTelemetry", "0123456789abcdef");
        }
    }

    @Test
    void behindSudoTheFilesBelongToTheCallerAndTheService() throws IOException {
        assumeTrue(Files.getAttribute(root, "unix:uid").equals(0), "only root can give files away");
        Path caller = Files.createDirectory(root.resolve("caller"));
        Path secrets = Files.createDirectory(site.folder.resolve("secrets"));
        Files.setAttribute(caller, "unix:uid", 1234);
        Files.setOwner(
                secrets, root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        site.env.putAll(Map.of("USER", "root", "SUDO_USER", "eve", "SUDO_HOME", caller.toString()));
        IssuedCertificate issued = CA.server(NAME, -1, 90);
        Path cert = issued.write(root.resolve("tls.crt"));
        Path key = issued.writeKey(root.resolve("tls.key"));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));

        assertRefused("Tocsin runs as nobody and cannot read it", NAME, "--yes", "--cert", cert, "--key", key);

        assertThat(site.expose(NAME, "--yes").out()).contains("eve, a new user");
        assertThat(Files.getAttribute(localFile(caller), "unix:uid")).isEqualTo(1234);
        assertThat(Files.getAttribute(caller.resolve(".config"), "unix:uid")).isEqualTo(1234);
        assertThat(site.home).isEmptyDirectory();
        for (String name : new String[] {"users", "tokens", "tocsin.key"}) {
            assertThat(Files.getOwner(secrets.resolve(name)).getName()).isEqualTo("nobody");
        }
    }
}
