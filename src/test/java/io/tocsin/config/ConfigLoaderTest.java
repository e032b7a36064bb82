package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.slack.SlackSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.ConfigReference;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.store.PostgresSettings;
import io.tocsin.store.StoreSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigLoaderTest {
    private static final Path SHIPPED = Path.of("config/tocsin.yaml");
    private static final String KEY = "SECRETMARKSECRETMARKSECRETMARK12";

    @TempDir
    Path folder;

    @Test
    void shippedFileChangesNoDefaultButThoseForNewInstallations() throws ConfigProblems {
        LoadedConfig shipped = load(SHIPPED, Map.of(), Map.of());
        LoadedConfig none = load(
                null,
                Map.of(
                        "defaults",
                        "4",
                        "oncall.calls_for",
                        "critical",
                        "oncall.quiet_hours",
                        "22:00-07:00",
                        "telemetry.record",
                        "true",
                        "oncall.shift_notices",
                        "true"),
                Map.of());
        assertThat(shipped.settings()).isEqualTo(none.settings());
        assertThat(shipped.warnings()).isEmpty();
    }

    @Test
    void zoneOfAReceiverIsItsOwnElseThatOfItsPersonItsRotaOrAll() throws Exception {
        Path file = Files.writeString(folder.resolve("zones.yaml"), """
                time_zone: America/Chicago
                receivers:
                  team: {type: slack, url: "https://h/x"}
                  ann-chat: {like: team}
                  ann-travel: {like: team, time_zone: Asia/Dubai}
                  bob: {like: team}
                oncall:
                  zone: Europe/Vienna
                  people: {ann: {receivers: [ann-chat, ann-travel], time_zone: Asia/Tokyo}}
                  rotas: {oncall: {people: [ann, bob]}}
                """);
        assertThat(load(file, Map.of(), Map.of()).settings().receivers())
                .filteredOn(receiver -> receiver.type().equals("slack"))
                .extracting(
                        receiver -> receiver.name() + " " + receiver.wording().zone())
                .containsExactlyInAnyOrder(
                        "ann-travel Asia/Dubai", "ann-chat Asia/Tokyo", "bob Europe/Vienna", "team America/Chicago");
    }

    @Test
    void defaultsAreAsDocumented() throws ConfigProblems {
        Settings settings = load(null, Map.of(), Map.of()).settings();
        assertThat(settings.http().host()).isEqualTo("127.0.0.1");
        assertThat(settings.http().port()).isEqualTo(8626);
        assertThat(settings.rules().staleAfter()).isEqualTo(Duration.ofHours(24));
        assertThat(settings.store().url()).isEqualTo("sqlite:data/tocsin.db");
        assertThat(settings.hazelcast().members()).containsExactly("127.0.0.1:5701");
        assertThat(settings.telemetry().defaultTtl()).isEqualTo(Duration.ofSeconds(60));
        assertThat(settings.telemetry().maxSeries()).isEqualTo(1_000_000);
        assertThat(settings.host().every()).isEqualTo(Duration.ofSeconds(5));
        assertThat(settings.host().node()).isNotBlank();
        assertThat(settings.httpIntake().maxBody()).isEqualTo(4 << 20);
        assertThat(settings.receivers()).extracting("name").containsExactly("log");
        assertThat(settings.clusters()).isEmpty();
    }

    @Test
    void everyKeyIsDocumentedInTheShippedFile() throws Exception {
        Path full = write("""
                http: {tls: {cert: pom.xml, key: pom.xml}}
                accounts: {oidc: {issuer: "https://h/x", client_id: t, client_secret: s, roles: {admin: [a]}}}
                store: {url: "postgresql://t@127.0.0.1/t", password: x, tls: verify-full, tls_root_cert: pom.xml}
                collect:
                  probes:
                    name: {node: n, component: c, tcp: "n:1"}
                  scrape:
                    name: {targets: ["n:1"], http_sd: {url: "http://h/x"}}
                receivers:
                  name: {type: slack, url: "https://h/x"}
                  pagerduty: {routing_key: %s}
                clusters:
                  name: {nodes: [a]}
                """.formatted(KEY));
        String text = ConfigReference.text(Kinds.KEYS);
        List<String> keys = load(full, Map.of(), Map.of()).values().stream()
                .map(LoadedConfig.Value::key)
                .map(key -> key.replace(".pagerduty.", ".name."))
                .toList();
        assertThat(keys).hasSizeGreaterThan(35);
        for (String key : keys) {
            String variable =
                    "TOCSIN__" + key.toUpperCase(java.util.Locale.ROOT).replace(".", "__");
            assertThat(text.lines())
                    .as("%s with its unit and default", variable)
                    .anyMatch(line -> line.endsWith(" " + variable));
        }
        assertThat(text).contains("url_file", "routing_key_file");
    }

    private LoadedConfig valid(String text) throws Exception {
        return ConfigLoader.loadValidParts(write(text), Map.of(), Map.of(), Overrides.NONE);
    }

    @Test
    void partsThatCanWaitAreLeftOutIfTheyHaveMistakes() throws Exception {
        Settings settings = valid("""
                http: {port: 1000, intake_limit: many}
                telemetry: {default_ttl: soon, max_clusters: 7}
                collect:
                  host: {evry: 7s, node: here}
                  probes:
                    late: {node: n, component: c, tcp: "n:1", timeout: 1h}
                    aimless: {node: n, component: c}
                    store: {node: n, component: c, http: "http://n/", status: 4O4}
                receivers:
                  slack: {url: "https://h/x", link: nowhere, title: "{{titel}}", text: "{{text}}"}
                  mail.ops: {type: mail}
                  pagerduty: {routing_key: %s, url: "events.example.org"}
                """.formatted(KEY)).settings();
        assertThat(settings.http().port()).isEqualTo(1000);
        assertThat(settings.telemetry().defaultTtl()).isEqualTo(Duration.ofSeconds(60));
        assertThat(settings.telemetry().maxClusters()).isEqualTo(7);
        assertThat(settings.host().node()).isEqualTo("here");
        assertThat(settings.probes()).extracting(ProbeSettings::name).containsExactly("late");
        assertThat(settings.receivers()).extracting("name").containsExactly("log", "slack");
        assertThat(settings.receivers().get(1).wording())
                .as("a typo costs the title, not the receiver")
                .isEqualTo(new WordingSettings(null, "{{text}}", ZoneId.of("UTC"), false, true));
        assertThat(settings.mistakes()).hasSize(14).anyMatch(line -> line.contains(":1:20: http.intake_limit: "));
        assertThat(settings.mistakes().subList(12, 14))
                .containsExactly(
                        "ignored until a start without these errors: collect.host.evry, http.intake_limit,"
                                + " telemetry.default_ttl",
                        "ignored until a reload without these errors: collect.probes.aimless,"
                                + " collect.probes.late.timeout, collect.probes.store, receivers.mail.ops,"
                                + " receivers.pagerduty, receivers.slack.link, receivers.slack.title");
    }

    @Test
    void valueInForceOfATooLongDurationIsItsDefault() {
        assertThat(problems(Map.of("telemetry.timing_window", "1h"), Map.of()).values())
                .filteredOn(value -> value.key().equals("telemetry.timing_window"))
                .extracting(LoadedConfig.Value::shown)
                .containsExactly(Text.duration(TelemetrySettings.TIMING_WINDOW));
    }

    @Test
    void heartbeatEndsWithTheLastReceiverThatReachesPeople() throws Exception {
        String watchdog = "watchdog: {url: \"https://h/x\"}\n";
        Settings silent =
                valid(watchdog + "receivers: {slack: {url: nowhere}}\n").settings();
        assertThat(silent.watchdog()).isNull();
        assertThat(silent.mistakes()).anyMatch(line -> line.startsWith("no heartbeat is sent"));
        assertThat(valid(watchdog + "receivers: {slack: {url: nowhere}, chat: {type: slack, url: \"https://h/x\"}}\n")
                        .settings()
                        .watchdog())
                .isNotNull();
        assertThat(valid(watchdog).settings().mistakes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http: {port: none}",
                "http: {tls: {cert: none.pem, key: none.pem}}",
                "accounts: {user_file: secrets/users}",
                "store: {url: \"mysql://h/x\"}",
                "hazelcast: {port: 0}",
                "hazelcast: {bus_port: 5701}",
                "recievers: {slack: {url: \"https://h/x\"}}",
                "receivers: [",
                "collect: {accounts: {users_file: secrets/users}}",
                "receivers: {accounts: {users_file: secrets/users}}",
                "accounts: {session: {idle: 1h, users_file: secrets/users}}",
                "telemetry: {store: {url: \"postgresql://h/x\"}}",
            })
    void mistakesThatCannotWaitAreRefused(String text) {
        ConfigProblems refused = catchThrowableOfType(ConfigProblems.class, () -> valid(text + "\nrehearse: maybe\n"));
        assertThat(refused.problems()).isNotEmpty();
    }

    @Test
    void commandLineOverridesEnvironmentOverridesFileOverridesDefault() throws Exception {
        Path file = write("http: {port: 1000}\ncollect: {host: {every: 7s}}\n");
        Map<String, String> env = Map.of("TOCSIN__HTTP__PORT", "2000", "tocsin__collect__host__node", "envnode");
        assertThat(load(file, Map.of(), Map.of()).settings().http().port()).isEqualTo(1000);
        assertThat(load(file, Map.of(), env).settings().http().port()).isEqualTo(2000);
        Settings all = load(file, Map.of("http.port", "3000"), env).settings();
        assertThat(all.http().port()).isEqualTo(3000);
        assertThat(all.host().every()).isEqualTo(Duration.ofSeconds(7));
        assertThat(all.host().node()).isEqualTo("envnode");
        assertThat(all.hazelcast().port()).isEqualTo(5701);
    }

    @Test
    void commandLineReachesNamesWithDots() throws Exception {
        Path file = write("receivers: {ntfy.ops: {type: webhook, preset: ntfy, url: \"https://ntfy.sh/a\"}}\n");
        Settings settings = load(file, Map.of("receivers.ntfy.ops.preset", "teams"), Map.of())
                .settings();
        assertThat(settings.receivers().get(1)).isInstanceOfSatisfying(WebhookSettings.class, ntfy -> {
            assertThat(ntfy.name()).isEqualTo("ntfy.ops");
            assertThat(ntfy.preset()).isEqualTo("teams");
        });
    }

    @Test
    void dedicatedOptionsOverrideEverything() throws ConfigProblems {
        Settings settings = ConfigLoader.load(
                        null,
                        Map.of("rules.path", "elsewhere"),
                        Map.of(),
                        new Overrides(Path.of("mine"), Path.of("/var/lib/t")))
                .settings();
        assertThat(settings.rules().path()).isEqualTo(Path.of("mine"));
        assertThat(settings.store().data()).isEqualTo(Path.of("/var/lib/t"));
        assertThat(settings.store().url()).isEqualTo("sqlite:/var/lib/t/tocsin.db");
    }

    @Test
    void postgresqlSettingsComeFromUrlAndKeys() throws Exception {
        Path file = write("""
                store:
                  url: postgresql://tocsin@db.example.org/alerts
                  password_file: %s
                  tls: verify-full
                  pool: 8
                  connect_timeout: 5s
                """.formatted(Files.writeString(folder.resolve("password"), "SECRETMARK\n")));
        LoadedConfig loaded = load(file, Map.of(), Map.of());
        StoreSettings store = loaded.settings().store();
        assertThat(store.shared()).isTrue();
        assertThat(store.url()).isEqualTo("postgresql://tocsin@db.example.org:5432/alerts");
        assertThat(store.server())
                .isEqualTo(new PostgresSettings(
                        "db.example.org",
                        5432,
                        "alerts",
                        "tocsin",
                        Secret.of("SECRETMARK"),
                        PostgresSettings.Tls.VERIFY_FULL,
                        null,
                        8,
                        Duration.ofSeconds(5)));
        assertThat(loaded.toString()).doesNotContain("SECRETMARK");
        assertThat(loaded.warnings()).isEmpty();
        assertThat(load(null, Map.of(), Map.of()).settings().store().shared()).isFalse();
    }

    @Test
    void passwordInTheUrlIsDecodedAndNeverShown() throws Exception {
        String url = "postgres://a%40b:SECRETMARK%2F+%25@[::1]:6000/t%20t?sslmode=require";
        LoadedConfig loaded = load(null, Map.of(), Map.of("TOCSIN__STORE__URL", url));
        PostgresSettings server = loaded.settings().store().server();
        assertThat(server.password().reveal()).isEqualTo("SECRETMARK/+%");
        assertThat(server.host()).isEqualTo("::1");
        assertThat(server.port()).isEqualTo(6000);
        assertThat(server.user()).isEqualTo("a@b");
        assertThat(server.database()).isEqualTo("t t");
        assertThat(server.tls()).isEqualTo(PostgresSettings.Tls.REQUIRE);
        assertThat(loaded.toString()).doesNotContain("SECRETMARK").contains("postgres://a%40b:***@[::1]:6000/t%20t");
        LoadedConfig variable = load(
                null,
                Map.of("store.url", "postgresql://t@localhost/t"),
                Map.of("TOCSIN__STORE__PASSWORD", "SECRETMARK"));
        assertThat(variable.settings().store().server().password()).isEqualTo(Secret.of("SECRETMARK"));
        assertThat(variable.toString()).doesNotContain("SECRETMARK");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://t:SECRETMARK/x@h/t",
                "postgresql://t:x?SECRETMARK@h/t",
                "postgresql://t:x#SECRETMARK@h/t",
                "postgresql://t:x%SECRETMARK@h/t",
                "postgresql://h/t?user=t&password=SECRETMARK",
                "postgresql:t:SECRETMARK",
                "postgresql://t:SECRETMARK@",
                "mysql://t:SECRETMARK@h/t"
            })
    void invalidUrlIsNotRepeatedInProblems(String url) {
        ConfigProblems problems = problems(Map.of("store.url", url, "store.tls", "none"), Map.of());
        assertThat(problems.toString() + problems.problems() + problems.warnings())
                .contains("store.url: ")
                .contains("store.tls: ")
                .doesNotContain("SECRETMARK");
    }

    @Test
    void unencryptedDatabaseConnectionCausesAWarning() throws ConfigProblems {
        LoadedConfig loaded = load(null, Map.of("store.url", "postgresql://t@db/t"), Map.of());
        assertThat(loaded.warnings())
                .singleElement()
                .asString()
                .contains("store.url: db may be reached without encryption; set store.tls to verify-full");
    }

    @Test
    void explicitStoreOverridesTheDataFolder() throws ConfigProblems {
        Settings settings = ConfigLoader.load(
                        null, Map.of("store.url", "sqlite:/tmp/a.db"), Map.of(), new Overrides(null, Path.of("other")))
                .settings();
        assertThat(settings.store().url()).isEqualTo("sqlite:/tmp/a.db");
        assertThat(settings.store().data()).isEqualTo(Path.of("other"));
    }

    @Test
    void listsOutsideTheFileAreSeparatedByCommas() throws ConfigProblems {
        Settings settings = load(
                        null,
                        Map.of("clusters.main.nodes", "n1,n2, n3"),
                        Map.of("TOCSIN__HAZELCAST__MEMBERS", "a:1,b:2"))
                .settings();
        assertThat(settings.clusters().get(0).nodes()).containsExactly("n1", "n2", "n3");
        assertThat(settings.clusters().get(0).quorum()).as("default quorum").isEqualTo(2);
        assertThat(settings.hazelcast().members()).containsExactly("a:1", "b:2");
    }

    @Test
    void severalMembersFormAMonitoredCluster() throws ConfigProblems {
        Map<String, String> two = Map.of("hazelcast.members", "a:1,b:2,c:3");
        assertThat(load(null, two, Map.of()).settings().clusters())
                .containsExactly(new Topology("tocsin", List.of("a:1", "b:2", "c:3"), 2));
        assertThat(load(null, Map.of("hazelcast.members", "a:1,b:2"), Map.of())
                        .settings()
                        .clusters())
                .as("one of two members is enough")
                .containsExactly(new Topology("tocsin", List.of("a:1", "b:2"), 1));
        assertThat(load(null, Map.of(), Map.of()).settings().clusters())
                .as("a single member needs no quorum")
                .isEmpty();
        assertThat(load(null, two, Map.of("TOCSIN__CLUSTERS__TOCSIN__NODES", "x,y"))
                        .settings()
                        .clusters())
                .as("configured nodes take precedence")
                .containsExactly(new Topology("tocsin", List.of("x", "y"), 2));
        assertThat(load(null, two, Map.of("TOCSIN__HAZELCAST__ENABLED", "false"))
                        .settings()
                        .clusters())
                .isEmpty();
    }

    @Test
    void kubernetesServiceReplacesTheDefaultMembers() throws ConfigProblems {
        Settings settings = load(
                        SHIPPED,
                        Map.of("hazelcast.host", "10.1.2.3", "hazelcast.kubernetes.service_dns", "tocsin.ops.svc"),
                        Map.of())
                .settings();
        assertThat(settings.hazelcast().serviceDns()).isEqualTo("tocsin.ops.svc");
        assertThat(settings.hazelcast().members()).isEmpty();
    }

    @Test
    void watchdogIsOffWithoutAUrl() throws ConfigProblems {
        assertThat(load(SHIPPED, Map.of(), Map.of()).settings().watchdog()).isNull();
        var watchdog = load(SHIPPED, Map.of("watchdog.url", "https://h/SECRETMARK"), Map.of());
        assertThat(watchdog.settings().watchdog().every()).isEqualTo(Duration.ofSeconds(60));
        assertThat(watchdog.settings().toString()).doesNotContain("SECRETMARK");
        assertThat(watchdog.values().toString()).doesNotContain("SECRETMARK");
    }

    @Test
    void variableMatchesAnEntryWithAHyphen() throws Exception {
        Path file = write("collect: {probes: {store-http: {node: n, component: c, http: 'http://n/', every: 10s}}}\n");
        Settings settings = load(file, Map.of(), Map.of("TOCSIN__COLLECT__PROBES__STORE_HTTP__EVERY", "1s"))
                .settings();
        ProbeSettings probe = settings.probes().get(0);
        assertThat(probe.name()).isEqualTo("store-http");
        assertThat(probe.every()).isEqualTo(Duration.ofSeconds(1));
        assertThat(probe.timeout()).as("never longer than every").isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void problemsNameTheirOptionOrVariable() {
        ConfigProblems problems =
                problems(Map.of("http.prot", "1", "telemetry.max_series", "0"), Map.of("TOCSIN__HTTP__HOSTT", "x"));
        assertThat(problems.problems())
                .extracting(ConfigProblem::toString)
                .containsExactlyInAnyOrder(
                        "--set http.prot: unknown key; did you mean port?",
                        "--set telemetry.max_series: 0 is out of range; allowed: 1 to 100000000",
                        "TOCSIN__HTTP__HOSTT: http.hostt: unknown key; did you mean host?");
    }

    @Test
    void allProblemsAreReportedInTheOrderOfTheFile() throws IOException {
        Path file = write("""
                receivers:
                  pagerduty: {routing_key: short}
                http:
                  port: -1
                  colour: red
                """);
        ConfigProblems problems = catchThrowableOfType(
                ConfigProblems.class,
                () -> load(file, Map.of("store.url", "x"), Map.of("TOCSIN__RULES__STALE_AFTER", "1")));
        assertThat(problems.problems()).hasSize(5);
        assertThat(problems.problems()).extracting(p -> p.place().line()).containsExactly(2, 4, 5, 0, 0);
    }

    @Test
    void missingFileIsAProblem() {
        ConfigProblems problems =
                catchThrowableOfType(ConfigProblems.class, () -> load(folder.resolve("none.yaml"), Map.of(), Map.of()));
        assertThat(problems).hasMessageEndingWith("none.yaml: no such file or folder");
    }

    @Test
    void emptyFileMeansDefaults() throws Exception {
        assertThat(load(write("# nothing\n"), Map.of(), Map.of()).settings())
                .isEqualTo(load(null, Map.of(), Map.of()).settings());
        assertThat(load(write(""), Map.of(), Map.of()).warnings())
                .singleElement()
                .asString()
                .endsWith("tocsin.yaml:1:1: is empty, so every setting has its default, and only the log is notified");
    }

    @Test
    void secretsComeFromFilesAndAreTrimmed() throws Exception {
        Path secret = Files.writeString(folder.resolve("key"), KEY + "\n");
        Settings settings = load(null, Map.of("receivers.pagerduty.routing_key_file", secret.toString()), Map.of())
                .settings();
        assertThat(settings.receivers()).hasSize(2);
        assertThat(((PagerDutySettings) settings.receivers().get(1))
                        .routingKey()
                        .reveal())
                .isEqualTo(KEY);
    }

    @Test
    void valuesMayHaveMarksBlanksAndLineEndsAroundThem() throws Exception {
        Path password = Files.writeString(folder.resolve("password"), "\ufeff geheim \r\n");
        Path key = Files.write(folder.resolve("key"), ("\ufeff" + KEY + "\r\n").getBytes(StandardCharsets.UTF_16LE));
        Path file = write("""
                \ufeffhttp:
                  host: |
                    127.0.0.1
                store:
                  url: >
                    postgresql://t@127.0.0.1/t
                  password_file: %s
                receivers:
                  pagerduty: {routing_key_file: %s}
                """.formatted(password, key).replace("\n", "\r\n"));
        Settings settings =
                load(file, Map.of(), Map.of("TOCSIN__HTTP__PORT", " 2000\n")).settings();
        assertThat(settings.http().host()).isEqualTo("127.0.0.1");
        assertThat(settings.http().port()).isEqualTo(2000);
        assertThat(settings.store().server().password().reveal()).isEqualTo("geheim");
        assertThat(((PagerDutySettings) settings.receivers().get(1))
                        .routingKey()
                        .reveal())
                .isEqualTo(KEY);
    }

    @Test
    void dollarSignsThatAreNoVariablesStay() throws Exception {
        Settings settings = load(write("""
                        collect: {probes: {disk: {node: n, component: c, command: [sh, -c, 'df "$DIR" ${MORE}']}}}
                        store: {url: 'postgresql://t@127.0.0.1/t', password: 'pa$SWORD'}
                        """), Map.of(), Map.of()).settings();
        assertThat(settings.store().server().password().reveal()).isEqualTo("pa$SWORD");
        assertThat(settings.probes()).singleElement().asString().contains("df \"$DIR\" ${MORE}");
        assertThat(problems(Map.of(), Map.of("TOCSIN__HTTP__HOST", "${HOSTNAME}"))
                        .problems())
                .singleElement()
                .asString()
                .isEqualTo(
                        "TOCSIN__HTTP__HOST: http.host: contains ${HOSTNAME}, and variables are not replaced; write the"
                                + " value");
    }

    @Test
    void secretsAreNeverShown() throws Exception {
        LoadedConfig loaded = load(
                null,
                Map.of("receivers.slack.url", "http://127.0.0.1:1/SECRETMARK", "receivers.pagerduty.routing_key", KEY),
                Map.of());
        assertThat(loaded.toString()).contains("***").doesNotContain("SECRETMARK");
        ConfigProblems problems = problems(
                Map.of("receivers.slack.url", "SECRETMARK", "receivers.pagerduty.routing_key", "SECRETMARK"), Map.of());
        assertThat(problems.problems()).hasSize(2);
        assertThat(problems.toString() + problems.problems()).doesNotContain("SECRETMARK");
    }

    @Test
    void notificationsLinkToTheApiByDefault() throws Exception {
        Map<String, String> slack = Map.of("receivers.slack.url", "https://h/x");
        assertThat(link(slack)).isEqualTo("http://127.0.0.1:8626");
        assertThat(link(with(slack, "http.port", "0")))
                .as("not known before the port is bound")
                .isNull();
        assertThat(link(with(slack, "receivers.slack.link", "https://t.example.org/")))
                .isEqualTo("https://t.example.org");
        assertThat(link(with(slack, "receivers.slack.link", "none"))).isNull();
    }

    @Test
    void reachableAddressWithoutAccountsCausesAWarning() throws ConfigProblems {
        LoadedConfig loaded = load(null, Map.of("http.host", "0.0.0.0", "http.allow_anonymous", "true"), Map.of());
        assertThat(loaded.warnings())
                .extracting(ConfigProblem::toString)
                .containsExactly(
                        "--set http.host: 0.0.0.0 can be reached from other hosts: anyone there can read, send and acknowledge without an account");
    }

    @Test
    void receiverWithMistakeInItsTemplateKeepsThatOfItsPreset() throws Exception {
        LoadedConfig loaded = valid("""
                receivers:
                  ntfy: {type: webhook, preset: ntfy, url: "https://ntfy.sh/topic", body: "{{mesage}}"}
                """);
        WebhookSettings ntfy = (WebhookSettings) loaded.settings().receivers().get(1);
        assertThat(ntfy.preset()).isEqualTo("ntfy");
        assertThat(ntfy.body()).isNull();
        assertThat(loaded.settings().mistakes().get(0)).contains("did you mean {{message}}?");
    }

    @Test
    void controlCharactersInProblemsAreEscaped() {
        assertThat(problems(Map.of("http.port\u001b[31m", "1"), Map.of()).getMessage())
                .doesNotContain("\u001b")
                .contains("\\u001b");
    }

    @Test
    void weeklyReportGoesOnlyToAReceiverThatExistsAndWakesNobody() throws Exception {
        Path file = write("""
                receivers:
                  chat: {type: log}
                  pagerduty: {routing_key: 0123456789abcdef0123456789abcdef}
                report: {to: [caht, pagerduty]}
                """);

        assertThatThrownBy(() -> load(file, Map.of(), Map.of()))
                .isInstanceOf(ConfigProblems.class)
                .hasMessageContainingAll(
                        "report.to",
                        "there is no receiver \"caht\"",
                        "did you mean",
                        "pagerduty would open an incident");
    }

    private static String link(Map<String, String> sets) throws ConfigProblems {
        return ((SlackSettings)
                        load(null, sets, Map.of()).settings().receivers().get(1))
                .link();
    }

    private static Map<String, String> with(Map<String, String> sets, String key, String value) {
        var more = new java.util.HashMap<>(sets);
        more.put(key, value);
        return more;
    }

    private static ConfigProblems problems(Map<String, String> sets, Map<String, String> env) {
        return catchThrowableOfType(ConfigProblems.class, () -> load(null, sets, env));
    }

    private static LoadedConfig load(Path file, Map<String, String> sets, Map<String, String> env)
            throws ConfigProblems {
        return ConfigLoader.load(file, sets, env, Overrides.NONE);
    }

    private Path write(String yaml) throws IOException {
        return Files.writeString(folder.resolve("tocsin.yaml"), yaml);
    }

    @Test
    void closedWordsAreReadInAnyLetterCase() throws Exception {
        String yaml = """
                http: {link: <none>}
                proxy: {https: <none>}
                watchdog: {url: 'https://hc.example.org/x', needs_delivery: <false>}
                collect:
                  checkins: {backup: {every: 1d, severity: <critical>, labels: {owner: None}}}
                  scrape: {node: {targets: [a], scheme: <https>}}
                receivers:
                  team: {type: <slack>, url: 'https://hooks.slack.com/services/x', alerts: <critical>}
                  Info: {type: <webhook>, preset: <ntfy>, url: 'https://ntfy.example.org/x'}
                oncall:
                  quiet_hours: <none>
                  people: {ann: {receivers: [Info <after> 5m <if> <critical>], ways: [<push>]}}
                """;
        Pattern word = Pattern.compile("<(\\w+)>");
        Settings clean = load(write(word.matcher(yaml).replaceAll("$1")), Map.of(), Map.of())
                .settings();
        String capitals = word.matcher(yaml).replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT));
        Settings typed = load(write(capitals), Map.of(), Map.of()).settings();

        assertThat(typed.proxies()).isEqualTo(clean.proxies());
        assertThat(typed.watchdog()).isEqualTo(clean.watchdog());
        assertThat(typed.receivers()).hasToString(clean.receivers().toString());
        assertThat(typed.onCall().people()).isEqualTo(clean.onCall().people());
        assertThat(typed.onCall().defaultRoutes()).isEqualTo(clean.onCall().defaultRoutes());
        assertThat(typed.sources().scrape()).isEqualTo(clean.sources().scrape());
        assertThat(typed.sources().checkIns()).isEqualTo(clean.sources().checkIns());
        assertThat(typed.sources().checkIns().get("backup").labels()).containsEntry("owner", "None");
    }

    @Test
    void maintenanceWindowNeedsNoQuotes() throws Exception {
        Path file = Files.writeString(
                folder.resolve("maintenance.yaml"),
                "maintenance:\n  backup: {days: [sat, Sunday], from: 22:00, to: 2:30, matchers: [alertname=~disk.*|latency]}\n");
        MaintenanceSettings window = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .maintenance()
                .get(0);
        assertThat(window.days()).containsExactlyInAnyOrder(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY);
        assertThat(window.from()).isEqualTo("22:00");
        assertThat(window.to()).isEqualTo("02:30");
        assertThat(window.matchers()).extracting(Object::toString).containsExactly("alertname=~\"disk.*|latency\"");
        assertThat(window.zone()).isEqualTo(ZoneId.of("UTC"));
    }

    @Test
    void argumentsOfACommandAreUsedAsWritten() throws Exception {
        Path file = write("""
                collect:
                  probes:
                    log:
                      node: n1
                      component: log
                      command:
                        - check-log
                        - " ready "
                        - ""
                        - |
                          $HOME
                """);
        assertThat(load(file, Map.of(), Map.of()).settings().probes().get(0).target())
                .isEqualTo(new ProbeSettings.Command(List.of("check-log", " ready ", "", "$HOME")));
    }

    @Test
    void misspeltZoneOfAMaintenanceWindowIsRecognized() throws Exception {
        Path file =
                write("maintenance:\n  backup: {zome: Europe/Vienna, from: 22:00, to: 2:30, matchers: [node=n1]}\n");
        assertThatThrownBy(() -> load(file, Map.of(), Map.of()))
                .hasMessageEndingWith("maintenance.backup.zome: unknown key; did you mean zone?");
    }
}
