package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Slow;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.model.Sha256;
import io.tocsin.notify.ReceiverSettings;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a reload finds changed, and what a start takes after a refused edit. */
@Slow
class ConfigOriginTest {
    private static final String ALL = """
            http: {port: 8700}
            proxy: {https: "http://me:SECRET1@proxy.example.org:3128", no_proxy: [example.net]}
            watchdog: {url: "https://hc.example.org/SECRET2", every: 60s}
            clusters: {shop: {nodes: [n1, n2, n3]}}
            receivers:
              slack: {url: "https://hooks.slack.com/services/SECRET3"}
              pagerduty: {routing_key: SECRET4SECRET4SECRET4SECRET40000}
              mail:
                server: smtp.example.org:587
                from: Tocsin <tocsin@example.org>
                to: [ann@example.org]
                user: tocsin
                password: 'SECRET5 #1'
                text: |
                  {{message}}
                  on {{node}}
              bob-mail: {like: mail, to: [bob@example.org]}
              hook: {type: webhook, preset: ntfy, url: "https://ntfy.sh/SECRET6", headers: {X-Key: SECRET7}}
            oncall:
              zone: Europe/Vienna
              people:
                ann: {receivers: [hook, mail after 5m], quiet_hours: "22:00-07:00"}
                bob: {receivers: [bob-mail]}
              rotas:
                oncall: {people: [ann, bob], every: 1w, handover: "mon 09:00"}
                nights:
                  layers:
                    - {people: [bob], every: 1d, handover: "18:00", restrict: ["mon-fri 18:00-08:00"]}
            maintenance:
              backup: {days: [sat], from: "22:00", until: "02:30", matchers: ["node=~n[12]"], message: backup}
            recovery:
              restart: {command: [/bin/true, now], timeout: 90s}
              call: {url: "https://hooks.example.org/SECRET8"}
            collect:
              probes:
                web: {node: n1, component: web, http: "https://me:SECRET9@example.org/?key=SECRET10"}
                db: {node: n1, component: db, tcp: "n1:5432"}
              scrape:
                node: {targets: ["n1:9100"], labels: {team: db}, token: SECRET11}
              checkins:
                backup: {cron: "0 3 * * *", grace: 60m}
            """;

    @TempDir
    Path folder;

    private Path file;
    private Settings inForce;

    @BeforeEach
    void start() throws Exception {
        file = Files.writeString(folder.resolve("tocsin.yaml"), ALL);
        Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("tocsin.lock"));
        inForce = forStart();
    }

    private Settings forStart() throws ConfigProblems {
        Overrides overrides = new Overrides(null, folder.resolve("data"));
        return ConfigLoader.loadForStart(new ConfigSource(file, true, Map.of(), Map.of(), overrides))
                .settings();
    }

    private List<String> reload(String text) throws Exception {
        Files.writeString(file, text);
        ConfigOrigin.Reloaded reloaded = inForce.origin().reload();
        inForce = reloaded.settings();
        return reloaded.differences().stream()
                .map(one -> one + (one.needsRestart() ? " (restart)" : ""))
                .toList();
    }

    private void refuse(String text, boolean valid) throws Exception {
        Files.writeString(file, text);
        inForce.origin().keepCopy(valid);
    }

    @Test
    void sameSettingsAreEqualSoThatNoPartIsTouched() throws Exception {
        Settings before = inForce;
        assertThat(reload("# a remark\n" + ALL + "rehearse: true\n")).isEmpty();
        assertThat(inForce).isEqualTo(before);
    }

    @Test
    void linkWaitsForTheRestartThatBringsTls() throws Exception {
        String http = "http: {port: 8700, link: 'https://tocsin.example.org:8700'";
        IssuedCertificate issued = IssuedCertificate.root("Root", -9, 9).server("tocsin.example.org", -1, 9);
        String tls = ", tls: {cert: '%s', key: '%s'}"
                .formatted(issued.write(folder.resolve("tls.crt")), issued.writeKey(folder.resolve("tls.key")));
        for (int i = 0; i < 2; i++) {
            assertThat(reload(ALL.replace("http: {port: 8700", http + tls)))
                    .anyMatch(one -> one.contains("http.link"))
                    .allMatch(one -> one.endsWith("(restart)"));
            assertThat(inForce.link()).isNull();
        }
        reload(ALL.replace("http: {port: 8700", http));
        assertThat(inForce.link()).isEqualTo("https://tocsin.example.org:8700");
    }

    @Test
    void differencesNameKeysAndValuesButNoSecretsOrArguments() throws Exception {
        assertThat(reload(ALL.replace("SECRET3", "SECRET0")
                        .replace("SECRET10", "SECRET0")
                        .replace("[ann, bob]", "[bob, ann]")
                        .replace("/bin/true, now", "/bin/true, SECRET0")
                        .replace("  backup: {days", "  nightly: {days")))
                .containsExactly(
                        "receivers.slack.url: changed",
                        "oncall.rotas.oncall.people: [ann, bob] → [bob, ann]",
                        "maintenance.nightly: added",
                        "recovery.restart.command: changed",
                        "collect.probes.web.http: changed",
                        "maintenance.backup: removed");
    }

    @Test
    void changedFileWithASecretIsADifference() throws Exception {
        Path secret = Files.writeString(folder.resolve("url"), "https://hc.example.org/one");
        String named = ALL.replace("url: \"https://hc.example.org/SECRET2\"", "url_file: " + secret);
        reload(named);
        assertThat(inForce.origin().namedFiles()).containsExactly(secret);
        Files.writeString(secret, "https://hc.example.org/two");
        assertThat(reload(named)).containsExactly("watchdog.url_file: changed");
        assertThat(inForce.watchdog().url().reveal()).endsWith("two");
    }

    @Test
    void keyThatNeedsARestartIsNamedUntilThenAndChangesNothing() throws Exception {
        Settings before = inForce;
        String edited = ALL.replace("8700", "8800");
        assertThat(reload(edited)).containsExactly("http.port: 8700 → 8800 (restart)");
        // not the links in messages either
        assertThat(inForce).isEqualTo(before);
        assertThat(reload(edited.replace("every: 60s", "every: 2m")))
                .containsExactly("http.port: 8700 → 8800 (restart)", "watchdog.every: 1m → 2m");
        assertThat(inForce.watchdog().every()).hasMinutes(2);
    }

    @Test
    void defaultFileMayAppearButNotDisappear() throws Exception {
        Files.delete(file);
        inForce = forStart();
        assertThat(reload(ALL)).contains("receivers.slack: added");
        Files.delete(file);
        assertThatThrownBy(inForce.origin()::reload).hasMessageContaining("no such file");
    }

    @Test
    void startAfterARefusedEditHasTheSettingsLastInForce() throws Exception {
        refuse(ALL.replace("receivers:\n", "receivers: [\n"), false);
        Settings restarted = forStart();
        assertThat(restarted).isEqualTo(inForce);
        assertThat(restarted.origin().isCopy()).isTrue();

        Files.writeString(file, ALL.replace("8700", "8800"));
        assertThat(forStart().http().port()).isEqualTo(8800);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'it''s-secret'",
                "\"back\\\\slash1\"",
                "\"gr\\u00fc\\\"n\"",
                ">-\n      two\n      lines",
                "0123",
                "yes"
            })
    void startAfterARefusedEditHasAPasswordHoweverItIsWritten(String password) throws Exception {
        String written = ALL.replace("'SECRET5 #1'", password);
        reload(written);
        refuse(written + "colect: {}\n", false);
        assertThat(forStart()).isEqualTo(inForce);
    }

    @Test
    void startAfterHalfAFileWasRefusedHasTheWholeFormerConfiguration() throws Exception {
        Settings before = inForce;
        for (int start = 0; start < 2; start++) {
            refuse(ALL.substring(0, ALL.indexOf("  hook:")), true);
            inForce = forStart();
            assertThat(inForce).isEqualTo(before);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanReadTheCopyWhoeverCouldReadTheFormerOne() throws Exception {
        Path copy = Files.writeString(inForce.origin().copyFile(), "{}");
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-r--r--"));
        refuse("colect: {}\n", false);
        assertThat(Files.getPosixFilePermissions(copy)).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        inForce.origin().deleteCopy();
        assertThat(copy).doesNotExist();
    }

    /** An editor leaves an empty file on a full disk. */
    @Test
    void copyIsKeptElsewhereIfTheDataFolderDoesNotTakeIt() throws Exception {
        // root may write to any folder, but not over this
        Files.createDirectories(inForce.origin().copyFile().resolve("x"));
        try {
            refuse("", true);
            assertThat(forStart()).isEqualTo(inForce);
        } finally {
            inForce.origin().deleteCopy();
        }
        assertThat(forStart().origin().isCopy()).isFalse();
    }

    @Test
    void copyOfAnEarlierReleaseGetsItsSecretsFromTheEditedFile() throws Exception {
        Files.writeString(inForce.origin().copyFile(), """
                {"file": "%s", "waiting": "", "keys": {"receivers": {
                  "slack": {"url": %s},
                  "mail": {"server": "smtp.example.org:587", "from": "t@example.org", "to": ["ann@example.org"],
                           "user": "tocsin", "password": %s},
                  "hook": {"type": "webhook", "preset": "ntfy", "url": %s}}}}
                """.formatted(
                        file,
                        hashed("https://hooks.slack.com/services/SECRET3"),
                        hashed("it's-secret"),
                        hashed("https://ntfy.sh/gone")));
        Files.writeString(file, ALL.replace("'SECRET5 #1'", "'it''s-secret'") + "colect: {}\n");

        inForce = forStart();
        assertThat(inForce.receiversWithoutWays()).map(ReceiverSettings::name).containsExactly("log", "slack", "mail");
        assertThat(inForce.mistakes().get(0))
                .endsWith("receivers.hook.url: is not copied, and the file no longer has it");
        assertThat(inForce.origin().leftOut())
                .containsExactly("ignored until a reload without these errors: receivers.hook");

        // the next copy has what was found
        refuse("receivers: [\n", false);
        assertThat(forStart()).isEqualTo(inForce);
    }

    private static String hashed(String secret) {
        return "{\"length\": %d, \"salt\": \"s\", \"sha256\": \"%s\"}"
                .formatted(secret.length(), Sha256.hex("s" + secret));
    }

    @Test
    void startAfterTheDefaultFileWasDeletedHasTheSettingsLastInForce() throws Exception {
        Files.delete(file);
        inForce.origin().keepCopy(false);
        Settings restarted = forStart();
        assertThat(restarted.origin().isCopy()).isTrue();
        assertThat(restarted.maintenance()).isEqualTo(inForce.maintenance());
        assertThat(restarted.origin().reload().emptied()).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void pipeIsReadOnceAndNotReloaded() throws Exception {
        assertThat(inForce.origin().canBeReloaded()).isTrue();
        assertThat(fromPipe(ALL).receivers()).isEqualTo(inForce.receivers());
        assertThatThrownBy(() -> fromPipe(ALL + "colect: {}\n")).hasMessageContaining("did you mean collect?");
    }

    /** As {@code --config <(…)} has it. */
    private Settings fromPipe(String text) throws Exception {
        Process holder = new ProcessBuilder("sleep", "3600").start();
        try {
            file = Path.of("/proc", String.valueOf(holder.pid()), "fd", "0");
            try (OutputStream pipe = holder.getOutputStream()) {
                pipe.write(text.getBytes(StandardCharsets.UTF_8));
            }
            Settings piped = forStart();
            assertThat(piped.origin().canBeReloaded()).isFalse();
            return piped;
        } finally {
            holder.destroy();
        }
    }
}
