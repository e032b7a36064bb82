package io.tocsin.it.sources;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.bench.process.MemberClient.Answer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.StoreLock;
import io.tocsin.store.FullDisk;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services post to the webhooks of an appliance whose rules folder has nothing but the route to the log. */
@Slow
class IncomingWebhooksTest {
    private static final Path SAMPLES = Path.of("src/test/resources/io/tocsin/collect/webhook");
    private static final List<String> PRESETS = List.of("cloudwatch", "azure", "google", "sentry");
    private static final String ADMIN_CALLS = "/api/v1/incoming-webhooks/";

    private static final String CONFIG = """
            rehearse: false
            rules: {watch: false}
            collect:
              webhooks:
                cloudwatch: {preset: cloudwatch}
                azure: {preset: azure}
                google: {preset: google}
                sentry: {preset: sentry}
                own: {key: /id, message: /title, ended_if: {/state: closed}}
            """;

    @TempDir
    Path folder;

    private final List<LocalAppliance> members = new ArrayList<>();

    @AfterEach
    void stop() {
        members.forEach(LocalAppliance::close);
    }

    private LocalAppliance member(String name) throws Exception {
        Path rules = EditedRules.only(folder.resolve(name).resolve("rules"), "routing/log")
                .folder();
        members.add(new LocalAppliance(folder.resolve(name), rules).config(CONFIG));
        return members.get(members.size() - 1);
    }

    private static String pathOf(LocalAppliance tocsin, String webhook) {
        PackagedJar.Result printed = tocsin.run("webhook", "address", webhook);
        assertThat(printed.out()).as(printed.all()).startsWith(tocsin.url() + "/hook/" + webhook + "/");
        return URI.create(printed.out().strip()).getPath();
    }

    private static Answer post(LocalAppliance tocsin, String path, String body) {
        return tocsin.http().post(path, "text/plain; charset=UTF-8", body);
    }

    private static String outcome(LocalAppliance tocsin, String path, String body) {
        Answer answer = post(tocsin, path, body);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getString("outcome");
    }

    private static String sample(String name) throws IOException {
        return Files.readString(SAMPLES.resolve(name + ".json"));
    }

    private static List<String> firing(HttpCaller http) {
        return http.alerts("&state=firing").stream()
                .map(alert -> alert.getString("alert_type"))
                .toList();
    }

    @Test
    void eachPresetGoesFromItsStartThroughACrashToItsEnd() throws Exception {
        LocalAppliance tocsin = member("one").start();
        List<String> paths = PRESETS.stream().map(name -> pathOf(tocsin, name)).toList();
        for (int i = 0; i < paths.size(); i++) {
            assertThat(outcome(tocsin, paths.get(i), sample(PRESETS.get(i) + "-start")))
                    .isEqualTo("started");
        }
        tocsin.restartAsAfterACrash();

        assertThat(outcome(tocsin, paths.get(0), sample("cloudwatch-neither"))).isEqualTo("ignored");
        assertThat(firing(tocsin.http()))
                .containsExactlyInAnyOrder("webhook_cloudwatch", "webhook_azure", "webhook_google", "webhook_sentry");
        for (int i = 0; i < paths.size(); i++) {
            assertThat(outcome(tocsin, paths.get(i), sample(PRESETS.get(i) + "-end")))
                    .isEqualTo("ended");
            assertThat(outcome(tocsin, paths.get(i), sample(PRESETS.get(i) + "-start")))
                    .isEqualTo("outdated");
        }
        assertThat(firing(tocsin.http())).isEmpty();
        assertThat(tocsin.http().metric("tocsin_webhook_bodies_total{outcome=\"ended\""))
                .isEqualTo(4);
    }

    @Test
    void goodNewsEndsOnlyItsOwnAlert() throws Exception {
        LocalAppliance tocsin = member("one").start();
        String aws = pathOf(tocsin, "cloudwatch");
        String sentry = pathOf(tocsin, "sentry");
        String resolution = """
                {"action": "triggered", "data": {"issue": {"id": "31"}, "activity": {"type": "status_resolved"}}}""";

        assertThat(outcome(tocsin, sentry, resolution)).isEqualTo("not_open");
        assertThat(outcome(tocsin, sentry, sample("sentry-issue-start"))).isEqualTo("started");
        assertThat(outcome(tocsin, sentry, resolution)).isEqualTo("ended");
        assertThat(outcome(tocsin, aws, sample("cloudwatch-start"))).isEqualTo("started");
        assertThat(outcome(tocsin, aws, ofContributor("cloudwatch-start", "1"))).isEqualTo("started");
        assertThat(outcome(tocsin, aws, ofContributor("cloudwatch-start", "2"))).isEqualTo("started");
        assertThat(outcome(tocsin, aws, ofContributor("cloudwatch-end", "1"))).isEqualTo("ended");
        assertThat(tocsin.http().alerts("&state=firing"))
                .extracting(alert -> alert.getString("subject").replaceFirst(".*:", ""))
                .containsExactlyInAnyOrder("Checkout returns errors", "Checkout returns errors 2");
    }

    private static String ofContributor(String sample, String id) throws IOException {
        JsonObject body = new JsonObject(sample(sample));
        return body.put(
                        "Message",
                        new JsonObject(body.getString("Message"))
                                .put("AlarmContributorId", id)
                                .encode())
                .encode();
    }

    @Test
    void secretOpensOneAddressIsForAdministratorsAndGoesNowhere() throws Exception {
        Path tokens = folder.resolve("tokens");
        String admin = AccountChanges.createToken(tokens, "root", "admin", null);
        String responder = AccountChanges.createToken(tokens, "ann", "responder", null);
        LocalAppliance tocsin = member("one")
                .set("accounts.tokens_file=" + tokens)
                .set("telemetry.record=true")
                .set("http.link=https://tocsin.example.org/")
                .start();
        HttpCaller root = new HttpCaller(tocsin.url(), admin);
        for (String call : List.of("own/address", "own/secret")) {
            assertThat(new HttpCaller(tocsin.url(), responder)
                            .post(ADMIN_CALLS + call, new JsonObject())
                            .status())
                    .isEqualTo(403);
        }
        Answer shown = root.post(ADMIN_CALLS + "own/address", new JsonObject());
        String path = shown.json().getString("path");
        String secret = path.substring(path.lastIndexOf('/') + 1);
        assertThat(shown.json().getString("url")).isEqualTo("https://tocsin.example.org" + path);
        root.post(ADMIN_CALLS + "azure/address", new JsonObject());

        for (String wrong : List.of(path + "x", "/hook/azure/" + secret, "/hook/none/" + secret)) {
            assertThat(post(tocsin, wrong, "no JSON").status()).isEqualTo(404);
        }
        assertThat(firing(root)).isEmpty();
        assertThat(new HttpCaller(tocsin.url(), secret).get("/api/v1/alerts").status())
                .isEqualTo(401);

        outcome(tocsin, path, "{\"id\": 1, \"title\": \"posted to " + path + "\"}");
        assertThat(post(tocsin, path, secret).status()).isEqualTo(400);
        assertThat(outcome(tocsin, path, sample("sns-subscription"))).isEqualTo("subscription");
        Map<String, String> asRoot = Map.of("TOCSIN_TOKEN", admin);
        assertThat(tocsin.run(asRoot, "webhook", "address", "own").all())
                .contains(path, "https://sns.eu-central-1.amazonaws.com/?Action=ConfirmSubscription");

        String next = URI.create(tocsin.run(asRoot, "webhook", "replace-secret", "own")
                        .out()
                        .strip())
                .getPath();
        assertThat(post(tocsin, path, "{\"id\": 2}").status()).isEqualTo(404);
        assertThat(outcome(tocsin, next, "{\"id\": 1, \"state\": \"closed\"}")).isEqualTo("ended");

        await().until(() -> root.get("/api/v1/audit").body().contains("replace_webhook_secret"));
        for (String page : List.of("/api/v1/audit", "/metrics", "/api/v1/alerts?state=firing,resolved")) {
            assertThat(root.get(page).body()).as(page).doesNotContain(secret, "0123abcd");
        }
        tocsin.stop();
        assertThat(tocsin.output()).contains("posted to /hook/own/***").doesNotContain(secret, "0123abcd");
        try (Stream<Path> files = Files.walk(tocsin.data())) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file -> !file.getFileName().toString().startsWith("tocsin.db")))
                    .allSatisfy(file ->
                            assertThat(Files.readString(file, ISO_8859_1)).doesNotContain(secret));
        }
    }

    @Test
    void bodiesThatDoNotFitAreRefusedAndRaiseOneWarning() throws Exception {
        LocalAppliance tocsin = member("one").start();
        String path = pathOf(tocsin, "own");

        assertThat(post(tocsin, path, "{\"name\": 1}"))
                .isEqualTo(
                        new Answer(400, "{\"error\":\"its key is missing: nothing is at /id, as the body has name\"}"));
        assertThat(post(tocsin, path, "[".repeat(1000)).status()).isEqualTo(400);
        assertThat(post(tocsin, path, " ".repeat(1024 * 1024 + 1)).status()).isEqualTo(413);
        assertThat(outcome(tocsin, path, "{\"id\": 1, \"state\": \"closed\"}")).isEqualTo("not_open");
        assertThat(tocsin.http().alerts("&state=firing"))
                .singleElement()
                .satisfies(
                        warning -> assertThat(warning.getString("message"))
                                .isEqualTo(
                                        "webhook own has refused 3 bodies that may have been alerts: the body is larger than 1 MiB"));
    }

    @Test
    void removedWebhookKeepsItsAlertsAndWarnsOfPostsUntilItIsForgotten() throws Exception {
        LocalAppliance tocsin = member("one").start();
        String path = pathOf(tocsin, "own");
        outcome(tocsin, path, "{\"id\": 1}");
        assertThat(tocsin.run("webhook", "forget", "own").err()).contains("remove it there first");

        tocsin.config(CONFIG.replace("own:", "renamed:")).run("reload");
        assertThat(post(tocsin, path, "{\"id\": 2}").status()).isEqualTo(503);
        assertThat(outcome(tocsin, pathOf(tocsin, "renamed"), "{\"id\": 1, \"state\": \"closed\"}"))
                .isEqualTo("not_open");
        assertThat(firing(tocsin.http())).containsExactlyInAnyOrder("webhook_own", "refused_webhook_body");

        assertThat(tocsin.run("webhook", "forget", "own").code()).isZero();
        assertThat(post(tocsin, path, "{\"id\": 2}").status()).isEqualTo(404);
    }

    @Test
    void alertIsNotifiedWhileTheStoreIsUnavailableButItsSenderHasToRepeatIt() throws Exception {
        LocalAppliance tocsin = member("one").set("store.degraded_after=1s").start();
        String path = pathOf(tocsin, "cloudwatch");
        try (StoreLock lock = StoreLock.on(tocsin.data().resolve("tocsin.db"))) {
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(post(tocsin, path, sample("cloudwatch-start")).status())
                        .isEqualTo(503);
            }
            await().until(() -> tocsin.output().contains("Checkout returns errors: Threshold"));
            lock.release();
        }

        await().until(() -> post(tocsin, path, sample("cloudwatch-start")).status() == 200);
        assertThat(tocsin.http().alerts("&alert_type=webhook_cloudwatch&state=firing,resolved"))
                .hasSize(1);
    }

    /** Nothing else is in the cluster of the webhooks, so its monitor starts with the body, and has to wait for the store. */
    @Test
    void bodyThatComesBeforeItsMonitorHasStartedPagesWithoutBeingRepeated() throws Exception {
        LocalAppliance tocsin =
                member("one").set("collect.host.cluster=ops").withSkips().start();
        String path = pathOf(tocsin, "sentry");
        String body = sample("sentry-start");
        try (StoreLock lock = StoreLock.on(tocsin.data().resolve("tocsin.db"))) {
            CompletableFuture<Answer> answer = OwnThread.supply(() -> post(tocsin, path, body));
            await().until(() -> tocsin.output().contains("cannot be written"));
            tocsin.skipping(120).until(answer::isDone);
            assertThat(answer.get().status()).isEqualTo(503);
            lock.release();
        }

        await().until(() -> tocsin.output().contains("Payment errors: 250 events"));
    }

    @Test
    void alertIsNotifiedOnATemporaryCopyOfTheStoreButItsSenderHasToRepeatIt() throws Exception {
        LocalAppliance tocsin = member("one").start();
        String path = pathOf(tocsin, "cloudwatch");
        tocsin.stop();
        FullDisk.fill(tocsin.data());
        tocsin.start();

        assertThat(post(tocsin, path, sample("cloudwatch-start")).status()).isEqualTo(503);
        await().until(() -> tocsin.output().contains("Checkout returns errors: Threshold"));
        assertThat(post(tocsin, path, sample("cloudwatch-start")).status()).isEqualTo(503);

        // a stop puts the copy back
        FullDisk.free(tocsin.data());
        tocsin.stop();
        tocsin.start();
        assertThat(await().until(() -> post(tocsin, path, sample("cloudwatch-start")), answer -> answer.status() == 200)
                        .body())
                .contains("repeated");
    }

    @Test
    void silenceHoldsAnAlertBackUntilItEnds() throws Exception {
        LocalAppliance tocsin = member("one").start();
        String path = pathOf(tocsin, "own");
        assertThat(tocsin.run("silence", "add", "webhook=own", "--for", "1h", "-m", "known", "--by", "ann")
                        .code())
                .isZero();

        String id = post(tocsin, path, "{\"id\": 1, \"title\": \"Card payments fail\"}")
                .json()
                .getString("alert_id");
        String silence = tocsin.http().alert(id).getJsonObject("suppression").getString("id");
        tocsin.restartAsAfterACrash();
        outcome(tocsin, pathOf(tocsin, "cloudwatch"), sample("cloudwatch-start"));
        await().until(() -> tocsin.output().contains("Checkout returns errors: Threshold"));
        assertThat(tocsin.output()).doesNotContain("Card payments fail");

        assertThat(tocsin.http()
                        .delete("/api/v1/silences/" + silence + "?expired_by=ann")
                        .status())
                .isLessThan(300);
        await().until(() -> tocsin.output().contains("Card payments fail"));
        assertThat(outcome(tocsin, path, "{\"id\": 1, \"state\": \"closed\"}")).isEqualTo("ended");
    }

    @Test
    void restoredBackupHasTheAddressAndTheOpenAlert() throws Exception {
        LocalAppliance lost = member("lost").start();
        String path = pathOf(lost, "cloudwatch");
        String id = post(lost, path, sample("cloudwatch-start")).json().getString("alert_id");
        onFiles("backup", "lost");
        lost.stop();

        LocalAppliance restored = member("restored");
        Files.writeString(folder.resolve("restored/tocsin.yaml"), CONFIG.replace("own:", "added.later:"));
        assertThat(onFiles("restore", "restored").err())
                .contains("since the backup: added.later, azure, cloudwatch, google, own, sentry;");
        restored.start();
        assertThat(restored.http().alerts("&state=firing"))
                .extracting(alert -> alert.getString("id"))
                .containsExactly(id);
        assertThat(outcome(restored, path, sample("cloudwatch-start"))).isEqualTo("repeated");
        assertThat(outcome(restored, path, sample("cloudwatch-end"))).isEqualTo("ended");
        assertThat(firing(restored.http())).isEmpty();
    }

    private PackagedJar.Result onFiles(String command, String member) {
        Path home = folder.resolve(member);
        PackagedJar.Result result = LocalAppliance.command(
                Map.of(),
                command,
                folder.resolve("backup.zip").toString(),
                "--config=" + home.resolve("tocsin.yaml"),
                "--rules=" + home.resolve("rules"),
                "--data=" + home.resolve("data"));
        assertThat(result.code()).as(result.all()).isZero();
        return result;
    }

    @Test
    void reloadAppliesADurationToTheOpenAlerts() throws Exception {
        LocalAppliance tocsin = member("one").withSkips().start();
        outcome(tocsin, pathOf(tocsin, "own"), "{\"id\": 1}");

        tocsin.config(CONFIG.replace("own: {", "own: {ends_after: 1m, ")).run("reload");
        tocsin.skipping(120).until(() -> tocsin.output().contains("nothing has confirmed a repair"));
        assertThat(firing(tocsin.http())).doesNotContain("webhook_own");
    }

    @Test
    void webhookWithAMistakeStillPagesAfterAStartWithoutAFormerConfiguration() throws Exception {
        Path data = Files.createDirectories(folder.resolve("one/data"));
        Files.createFile(data.resolve("tocsin.lock"));
        LocalAppliance tocsin =
                member("one").config(CONFIG.replace("ended_if", "end_if")).start();

        assertThat(outcome(tocsin, pathOf(tocsin, "own"), "{\"id\": 1}")).isEqualTo("started");
        assertThat(tocsin.output()).contains("collect.webhooks.own.end_if");
    }

    @Test
    void previewShowsWhatABodyBecomesWithoutAMember() throws Exception {
        String config = Files.writeString(folder.resolve("tocsin.yaml"), CONFIG).toString();
        String start = SAMPLES.resolve("google-start.json").toString();

        assertThat(LocalAppliance.command(Map.of(), "webhook", "preview", "google", start, "--config", config)
                        .out())
                .contains("It starts this alert", "severity    critical", "node        search-1");
        PackagedJar.Result unfit =
                LocalAppliance.command(Map.of(), "webhook", "preview", "own", start, "--config", config);
        assertThat(unfit.code()).isOne();
        assertThat(unfit.err()).contains("would be refused", "as the body has version, incident");
    }

    @Test
    void anyMemberTakesBodiesAndAlertsOutliveTheirOwner() throws Exception {
        PostgresSettings database = PostgresServer.emptyDatabase();
        List<LocalAppliance> both = List.of(member("first"), member("last"));
        for (int i = 0; i < 2; i++) {
            both.get(i)
                    .clustered(both.get(1 - i).busPort())
                    .set("hazelcast.cluster_name=webhooks-" + both.get(0).busPort())
                    .set("collect.host.node=m" + i)
                    .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                            + database.database())
                    .start();
        }
        await().until(() ->
                both.stream().allMatch(one -> one.run("status").out().contains("2 ready")));
        String path = pathOf(both.get(0), "cloudwatch");
        String start = sample("cloudwatch-start");
        String end = sample("cloudwatch-end");
        for (LocalAppliance one : both) {
            await().until(() -> post(one, path, start).status() == 200);
        }
        String owner = both.get(0).http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .filter(cluster -> cluster.getString("cluster").equals("default"))
                .findFirst()
                .orElseThrow()
                .getString("owner");
        int gone = owner.endsWith(":" + both.get(0).busPort()) ? 0 : 1;
        both.get(gone).stop();

        LocalAppliance left = both.get(1 - gone);
        assertThat(await().until(() -> post(left, path, start), answer -> answer.status() == 200)
                        .body())
                .contains("repeated");
        assertThat(outcome(left, path, end)).isEqualTo("ended");
        assertThat(left.http().alerts("&alert_type=webhook_cloudwatch&state=firing,resolved"))
                .hasSize(1);
    }
}
