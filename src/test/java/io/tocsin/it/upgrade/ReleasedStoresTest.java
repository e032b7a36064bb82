package io.tocsin.it.upgrade;

import static io.tocsin.it.upgrade.ReleasedJson.assertContains;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The present version carries on from what each release has stored: its data folder after a kill, its backup, and its PostgreSQL
 * database. The releases wrote these themselves, driven by {@code upgrade/store.py}, which also saved what their API said last.
 */
class ReleasedStoresTest {
    private static final List<String> OLDER = Releases.olderSince("0.1.0");
    private static final List<String> WITH_BACKUPS = Releases.olderSince("9947d939");
    private static final List<String> WITH_SHARED_RULES = Releases.olderSince("a869089e");
    private static final String EDITED = "threshold/memory.drl";

    /** Fields of an open alert that a restart changes, as its readings are stale then. */
    private static final List<String> RESTARTED = List.of("revision", "stale", "timestamp", "updated_at");

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
    private JsonObject said;
    private RunningClock time;
    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        if (tocsin != null) {
            tocsin.close();
            time.close();
        }
        vertx.close().await();
    }

    @Test
    void onlyTheFirstStartNamesTheHoursThatHaveMovedToTheTimeZone() throws IOException {
        String notice =
                "the hours of maintenance.backup, oncall.rotas.oncall and routing/day.csv:2 are now in Asia/Tokyo";
        prepare(Releases.PREVIOUS, "sqlite");
        unpack(Releases.PREVIOUS, "");
        Files.writeString(folder.resolve("rules/routing/day.csv"), """
                labels,hours,zone,receivers,escalate
                team=db,09:00-17:00,,pagerduty,never
                team=web,09:00-17:00,Europe/Vienna,pagerduty,never
                """);
        tocsin.config(Files.readString(folder.resolve("tocsin.yaml")) + """
                time_zone: Asia/Tokyo
                maintenance:
                  backup: {from: "02:00", until: "03:00", matchers: [node=n1]}
                  patch: {from: "02:00", until: "03:00", zone: UTC, matchers: [node=n2]}
                """);

        tocsin.start().stop();
        tocsin.start();

        assertThat(tocsin.output()).containsOnlyOnce(notice);
    }

    @Test
    void dataFolderOfThePreviousReleaseOpens() throws IOException {
        dataFolderOpens(Releases.PREVIOUS);
    }

    @Test
    @Slow
    void backupOfThePreviousReleaseIsRestored() throws IOException {
        backupIsRestored(Releases.PREVIOUS);
    }

    @Test
    @Slow
    void newMemberTakesOverFromThePreviousRelease() throws IOException, SQLException {
        newMemberTakesOverAlertsAndSharedRules(Releases.PREVIOUS);
    }

    @ParameterizedTest
    @Release
    @FieldSource("OLDER")
    void dataFolderOpens(String release) throws IOException {
        prepare(release, "sqlite");
        unpack(release, "");

        assertCarriesOn();
        assertPasswordsWork();
    }

    @ParameterizedTest
    @Release
    @FieldSource("WITH_BACKUPS")
    void backupIsRestored(String release) throws IOException {
        prepare(release, "sqlite");
        PackagedJar.Result restored = LocalAppliance.command(
                Map.of(),
                "restore",
                stored(release, "backup.zip").toString(),
                "--config=" + folder.resolve("tocsin.yaml"),
                "--rules=" + folder.resolve("rules"),
                "--data=" + tocsin.data(),
                "--set=" + accounts("users"),
                "--set=" + accounts("tokens"),
                "--set=receivers.pagerduty.url=" + pagerDuty.url());
        assertThat(restored.code()).as(restored.all()).isZero();

        assertCarriesOn();
        assertPasswordsWork();
    }

    @ParameterizedTest
    @Release
    @ValueSource(strings = {"0.1.0", "9947d939", "ccae0988"})
    void postgresqlOpens(String release) throws IOException, SQLException {
        prepareOnPostgresql(release);

        assertCarriesOn();
    }

    @ParameterizedTest
    @Release
    @FieldSource("WITH_SHARED_RULES")
    void newMemberTakesOverAlertsAndSharedRules(String release) throws IOException, SQLException {
        prepareOnPostgresql(release);
        Path edited = folder.resolve("rules").resolve(EDITED);
        Files.writeString(edited, Files.readString(edited).replace("87", "85"));
        // a member that lists no other would follow its own files
        tocsin.clustered(FreePorts.free());

        assertCarriesOn();
    }

    private void prepare(String release, String store) throws IOException {
        said = new JsonObject(gunzip(stored(release, store + ".json.gz")));
        time = new RunningClock(Instant.parse(said.getString("at")).plusSeconds(1));
        tocsin = new LocalAppliance(folder, folder.resolve("rules"))
                .withClock(time.clock())
                .set(accounts("users"))
                .set(accounts("tokens"))
                .set("receivers.pagerduty.url=" + pagerDuty.url());
    }

    private void prepareOnPostgresql(String release) throws IOException, SQLException {
        PostgresSettings database = PostgresServer.emptyDatabase();
        try (Connection connection = PostgresServer.connect(database);
                Statement sql = connection.createStatement()) {
            sql.execute(gunzip(stored(release, "postgresql.sql.gz")));
        }
        prepare(release, "postgresql");
        unpack(release, "data/.*");
        tocsin.set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                + database.database());
    }

    private void assertCarriesOn() {
        // the hold of the pending alert has 23 seconds left, which a start on a busy machine can take
        HttpCaller admin = time.slowly(this::startAndCompare);
        assertSecretAddressesWork();
        assertAlertsContinue(admin);
    }

    /** Returns the caller with the administrator's token. */
    private HttpCaller startAndCompare() {
        tocsin.start();
        HttpCaller admin = caller("admin");
        await().untilAsserted(() -> assertThat(admin.get("/api/v1/rule-files")
                        .json()
                        .getJsonObject("files")
                        .getString(EDITED))
                .containsPattern("> (limit\\()?87"));
        // a silence counts its alerts only once the member has taken their cluster over
        await().untilAsserted(() -> said.getJsonObject("answers")
                .forEach(answer -> assertAnswerIsKept(admin, answer.getKey(), (JsonObject) answer.getValue())));
        assertAlertsAreTheSame(admin);
        return admin;
    }

    private void assertAlertsAreTheSame(HttpCaller admin) {
        List<JsonObject> alerts = objects(said.getJsonArray("alerts"));
        assertThat(alerts)
                .extracting(alert -> alert.getString("state"))
                .contains("pending", "firing", "acknowledged", "resolved");
        assertThat(admin.alerts("")).hasSameSizeAs(alerts);
        for (JsonObject alert : alerts) {
            if (!alert.getString("state").equals("resolved")) {
                RESTARTED.forEach(alert::remove);
            }
            if (flaps(alert)) {
                // its first step was overdue, as those releases did not escalate a critical alert that flaps
                alert.put("escalation_level", 1);
                List.of("level_since", "next_escalation_at").forEach(alert::remove);
                await().until(() -> admin.alert(alert.getString("id")).getInteger("escalation_level") == 1);
            }
            assertContains(alert, admin.alert(alert.getString("id")), alert.getString("key"));
        }
    }

    private static boolean flaps(JsonObject alert) {
        JsonObject suppression = alert.getJsonObject("suppression");
        return suppression != null && suppression.getString("kind").equals("flapping");
    }

    /** Histories, silences, overrides, contact methods, notes, check-ins and the audit log, as far as the release had them. */
    private void assertAnswerIsKept(HttpCaller admin, String path, JsonObject then) {
        JsonObject now = admin.get("/api/v1/" + path).json();
        if (path.equals("audit")) {
            // the newest entry comes first
            List<JsonObject> entries = objects(now.getJsonArray("entries"));
            int since = entries.size() - then.getJsonArray("entries").size();
            now.put("entries", new JsonArray(entries.subList(since, entries.size())));
        } else if (path.equals("alerts/" + id("queue-1") + "/history")) {
            // the one for PagerDuty was waiting, and is being sent
            then.remove("notifications");
        } else if (then.containsKey("default_quiet_hours")) {
            // these come from the configuration, which sets none
            then.put("default_quiet_hours", "22:00-07:00");
        }
        assertContains(then, now, path);
    }

    private void assertSecretAddressesWork() {
        HttpCaller anybody = tocsin.http();
        assertThat(anybody.get("/api/v1/alerts").status()).isEqualTo(401);
        if (said.containsKey("job_token")) {
            assertThat(anybody.get("/api/v1/checkin/backup?token=" + said.getString("job_token"))
                            .status())
                    .isBetween(200, 202);
        }
        if (said.containsKey("feed")) {
            assertThat(anybody.get(said.getJsonObject("feed").getString("path")).body())
                    .contains("BEGIN:VCALENDAR", "bob");
        }
    }

    private void assertAlertsContinue(HttpCaller admin) {
        // only the page that PagerDuty had refused is sent
        time.skipping(Duration.ofSeconds(40)).until(() -> keys("trigger").contains(id("queue-1")));
        assertThat(keys("trigger")).containsOnly(id("queue-1"));

        // the hold that had begun runs out, and the incident that the release has opened is closed
        caller("shop").telemetry(SampleMessages.memory("cache-1", 90).put("ttl", "1h"));
        caller("shop")
                .telemetry(JsonObject.of(
                        "type", "component_health", "node", "app-1", "component", "store", "status", "healthy"));
        time.skipping(Duration.ofSeconds(60)).untilAsserted(() -> {
            assertThat(admin.alert(id("cache-1")).getString("state")).isEqualTo("firing");
            assertThat(keys("resolve")).contains(said.getString("incident"));
        });

        PackagedJar.Result withdrawn = tocsin.run(Map.of("TOCSIN_TOKEN", token("admin")), "unack", id("db-1"));
        assertThat(withdrawn.code()).as(withdrawn.all()).isZero();
        assertThat(admin.alert(id("db-1")).getString("state")).isEqualTo("firing");
    }

    private void assertPasswordsWork() {
        JsonObject login = JsonObject.of("user", "ann", "password", said.getString("password"));
        JsonObject session = time.slowly(() -> await().until(
                                () -> tocsin.http().post("/api/v1/session", login), answer -> answer.status() != 503))
                .json();
        assertThat(session.getMap()).containsEntry("role", "responder").containsValue("ann");
    }

    /** The keys of the events of one kind that PagerDuty has got. */
    private List<String> keys(String action) {
        return pagerDuty.events().stream()
                .filter(event -> action.equals(event.getString("event_action")))
                .map(event -> event.getString("dedup_key"))
                .toList();
    }

    private String id(String node) {
        return objects(said.getJsonArray("alerts")).stream()
                .filter(alert -> node.equals(alert.getString("node")))
                .findFirst()
                .orElseThrow()
                .getString("id");
    }

    private HttpCaller caller(String name) {
        return new HttpCaller(tocsin.url(), token(name));
    }

    private String token(String name) {
        return said.getJsonObject("tokens").getString(name);
    }

    /** The release's configuration names these files from the working directory, which is the project here. */
    private String accounts(String kind) {
        return "accounts." + kind + "_file=" + folder.resolve("secrets").resolve(kind);
    }

    private void unpack(String release, String leftOut) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(stored(release, "installation.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.getName().matches(leftOut)) {
                    Path file = folder.resolve(entry.getName());
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
                }
            }
        }
    }

    private static Path stored(String release, String name) {
        return Releases.folder(release).resolve("stored").resolve(name);
    }

    private static String gunzip(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }
}
