package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.api.RuleReloads;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.notify.Eventually;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.tocsin.store.TestStores;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which rules reach the lanes, and which never do. */
@Slow
class ReloadVerticleTest {
    private static final String FILE = "threshold/memory.drl";
    private static final String RULE = """
            package rules;
            import io.tocsin.model.*;
            import java.util.List;
            import static io.tocsin.model.Rules.*;
            /** Memory. */
            rule "memory is high"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("high"));
            end
            """;

    private static final String NO_ROOM = "the rules would begin to read 201000 series";
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(400);

    @TempDir
    Path home;

    private Path rules;
    private Path configuration;
    private final Target target = new Target();
    private final Vertx vertx = Vertx.vertx();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private Store sqlite;
    private final AtomicBoolean storeAway = new AtomicBoolean();
    private final AtomicInteger storeAsked = new AtomicInteger();
    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final AtomicReference<RuleSetCheck.Result> scenarios = new AtomicReference<>(RuleSetCheck.Result.NONE);
    private final CountDownLatch finishCheck = new CountDownLatch(1);
    private final List<String> hashesAtLanes = new CopyOnWriteArrayList<>();
    private final TestPorts ports = TestPorts.create();
    private final RuleReloads reloads = ports.rules.caller();
    private final List<String> verdicts = new CopyOnWriteArrayList<>();
    private ActiveRuleSet activeRules;

    @BeforeEach
    void begin() throws Exception {
        rules = home.resolve("rules");
        sqlite = TestStores.sqlite(home.resolve("data"));
        write(FILE, RULE);
        // so that the configuration is the only file that is watched
        Files.createDirectory(home.resolve("exporters"));
        configuration = Files.writeString(home.resolve("tocsin.yaml"), "time_zone: UTC");

        ports.commands.serve(vertx.getOrCreateContext(), verdict -> {
            verdicts.add(verdict.json().getString("problem", "well"));
            return Future.succeededFuture();
        });
    }

    private Future<RuleChange> lanes(RuleSet next) {
        hashesAtLanes.add(next.hash());
        return Future.succeededFuture(new RuleChange(1, 0, 1.5));
    }

    private void deploy(RuleSetCheck check) throws Exception {
        vertx.deployVerticle(verticle(check, clock))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        await().until(() -> !verdicts.isEmpty());
    }

    private ReloadVerticle verticle(RuleSetCheck check, Clock time) throws Exception {
        FileWatcher watcher = FileWatcher.ofRules(rules, time::instant);
        activeRules = new ActiveRuleSet(RuleSet.load(rules));
        var lanes = new RuleReload.Lanes(
                next -> next.readMetrics().all() ? NO_ROOM : null, this::lanes, () -> Future.failedFuture("no lanes"));
        var services = new ReloadVerticle.Services(
                watcher, check, store(), time, registry, ports.rules, ports.commands.caller(), lanes);
        Settings atStart = ConfigLoader.load(
                        configuration, Map.of(), Map.of(), new Overrides(rules, home.resolve("data")))
                .settings();
        return new ReloadVerticle(
                new ReloadSettings(rules, true, "default", false), activeRules, atStart, target, services);
    }

    /** Waits, and has the verticle look at its files meanwhile. */
    private ConditionFactory await() {
        return Eventually.await()
                .pollInterval(Duration.ofMillis(20))
                .conditionEvaluationListener(evaluated -> clock.advanceIfAwaited(BETWEEN_LOOKS));
    }

    /** Has the verticle look at its files so often. */
    private void look(int times) {
        for (int i = 0; i < times; i++) {
            Eventually.await().until(() -> clock.next().isPresent());
            clock.advance(BETWEEN_LOOKS);
        }
        Eventually.await().until(() -> clock.next().isPresent());
    }

    private void deploy() throws Exception {
        deploy((checked, folder, files, giveWay) -> scenarios.get());
    }

    private Store store() {
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("reachable")) {
                        storeAsked.incrementAndGet();
                        return !storeAway.get();
                    }
                    if (storeAway.get()) {
                        throw new StoreException("the disk is full", null);
                    }
                    return method.invoke(sqlite, arguments);
                });
    }

    @AfterEach
    void end() throws Exception {
        finishCheck.countDown();
        vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        activeRules.close();
        sqlite.close();
    }

    private void write(String name, String text) throws IOException {
        write(name, text, StandardCharsets.UTF_8);
    }

    private void write(String name, String text, Charset charset) throws IOException {
        Files.createDirectories(rules.resolve(name).getParent());
        // in one step: half a file would be checked too if the write takes longer than a look at the folder
        Path whole = Files.writeString(Files.createTempFile(rules.getParent(), "rule", ""), text, charset);
        Files.move(whole, rules.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private JsonObject last() throws Exception {
        return reloads.last().await(60, TimeUnit.SECONDS);
    }

    private RuleReloads.Result ask(boolean force) throws Exception {
        return reloads.reload(force).await(120, TimeUnit.SECONDS);
    }

    @Test
    void timerThatOutlivesTheVerticleStartsNoLook() throws Exception {
        List<Handler<?>> timers = new CopyOnWriteArrayList<>();
        Vertx withManualTimers = (Vertx) Proxy.newProxyInstance(
                Vertx.class.getClassLoader(), new Class<?>[] {Vertx.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("setTimer")) {
                        timers.add((Handler<?>) arguments[1]);
                        return 0L;
                    }
                    return method.invoke(vertx, arguments);
                });
        ReloadVerticle reload = verticle(
                (checked, folder, files, giveWay) -> scenarios.get(), Clock.fixed(clock.instant(), ZoneOffset.UTC));
        Deployable deployable = context -> {
            reload.init(withManualTimers, context);
            return reload.start();
        };
        String deployment = vertx.deployVerticle(deployable).await(60, TimeUnit.SECONDS);

        reload.stop().await(60, TimeUnit.SECONDS);
        vertx.undeploy(deployment).await(60, TimeUnit.SECONDS);

        // one for the files, and one for the inputs of the rules
        assertThat(timers).hasSize(2);
        assertThatCode(() -> timers.forEach(timer -> timer.handle(null))).doesNotThrowAnyException();
    }

    @Test
    void filesAreSeldomLookedAtUntilOneChanges() throws Exception {
        deploy();
        Eventually.await().until(() -> clock.next().isPresent());
        clock.advance(ReloadSchedule.EDITING);
        // that look may have been planned while the time was still passing
        clock.advance(untilNextLook());
        assertThat(untilNextLook()).isEqualTo(ReloadSchedule.LOOK_SELDOM);

        write(FILE, RULE.replace("85", "86"));
        clock.advance(ReloadSchedule.LOOK_SELDOM);
        assertThat(untilNextLook()).isEqualTo(ReloadSchedule.LOOK_OFTEN);
        await().until(() -> !hashesAtLanes.isEmpty());
    }

    /** Until a look has ended and planned the next, the only timer is the much later one of {@link UnseenInputs}. */
    private Duration untilNextLook() {
        Instant latest = clock.instant().plus(ReloadSchedule.LOOK_SELDOM);
        return Duration.between(
                clock.instant(),
                Eventually.await()
                        .until(
                                clock::next,
                                next -> next.isPresent() && !next.get().isAfter(latest))
                        .orElseThrow());
    }

    @Test
    void saveIsAcknowledgedBeforeItsResultAndADraftIsNotTakenUp() throws Exception {
        deploy();
        String before = activeRules.current().hash();
        try (LogCapture log = LogCapture.open()) {
            write("threshold/new.drl", "// draft: set the numbers\n" + RULE.replace("rule \"", "rule \"another "));
            result("unchanged");
            assertThat(String.join("\n", log.lines()))
                    .containsSubsequence("rules changed, checking: threshold/new.drl", "threshold/new.drl: not active");
        }
        assertThat(activeRules.current().hash()).isEqualTo(before);
        assertThat(hashesAtLanes).isEmpty();
    }

    private JsonObject result(String result) {
        return await().until(
                        this::last,
                        last -> last != null && last.getString("result").equals(result));
    }

    /**
     * Errors are reported with their place and raise an alert, which ends when they are repaired. No lane gets the
     * rules.
     */
    private void isRejectedUntil(String place, String what, IoAction repaired) throws Exception {
        String before = activeRules.current().hash();
        JsonObject refused = result("refused");
        assertThat(refused.getString("rule_hash")).isEqualTo(before);
        assertThat(refused.getJsonArray("problems").encode()).contains(what).doesNotContain("Exception");
        JsonObject first = refused.getJsonArray("problems").getJsonObject(0);
        assertThat(first.getString("file"))
                .isEqualTo(rules.resolve(place).normalize().toString());
        assertThat(first.getInteger("line")).isPositive();
        assertThat(first.getInteger("column")).isPositive();
        assertThat(hashesAtLanes).isEmpty();
        await().untilAsserted(() -> assertThat(verdicts.get(verdicts.size() - 1))
                .contains("changed rules are not active")
                .contains(what));
        repaired.run();
        result("unchanged");
        await().untilAsserted(
                        () -> assertThat(verdicts.get(verdicts.size() - 1)).isEqualTo("well"));
        assertThat(activeRules.current().hash()).isEqualTo(before);
    }

    private interface IoAction {
        void run() throws IOException;
    }

    @Test
    void changedRulesReachTheLanes() throws Exception {
        deploy();
        String before = activeRules.current().hash();
        write(FILE, RULE.replace("> 85", "> 92"));
        JsonObject taken = result("taken");
        assertThat(taken.getString("trigger")).isEqualTo("change");
        assertThat(taken.getString("previous_hash")).isEqualTo(before);
        assertThat(taken.getInteger("rules_changed")).isEqualTo(1);
        assertThat(hashesAtLanes).containsExactly(taken.getString("rule_hash"));
        assertThat(sqlite.history()
                        .rule(taken.getString("rule_hash"), "memory is high")
                        .orElseThrow()
                        .text())
                .contains("> 92");
        assertThat(reloads("taken")).isEqualTo(1);
    }

    private double reloads(String result) {
        return registry.counter("tocsin_rules_reloads_total", "result", result).count();
    }

    @Test
    void requestedReloadReportsTheRulesInForce() throws Exception {
        deploy();
        assertThat(last()).isNull();
        RuleReloads.Result same = ask(false);
        assertThat(same.status()).isEqualTo(200);
        assertThat(same.document().getBoolean("changed")).isFalse();
        assertThat(same.document().getInteger("files")).isEqualTo(1);
        assertThat(hashesAtLanes).as("a reload enables quarantined rules again").hasSize(1);
        write(FILE, "rule");
        assertThat(ask(false).status()).isEqualTo(422);
    }

    @Test
    void rulesThatWouldExhaustTheHeapAreRejectedEvenIfForced() throws Exception {
        deploy();
        write(FILE, RULE.replaceFirst("ResourceUsage\\(.*", "Metric(value < 0)"));
        isRejectedUntil(".", NO_ROOM, () -> {
            RuleReloads.Result forced = reloads.reload(true).await();
            assertThat(forced.status()).isEqualTo(422);
            assertThat(forced.document().getBoolean("needs_force")).isFalse();
            assertThat(hashesAtLanes).isEmpty();
            write(FILE, RULE);
        });
    }

    @Test
    void syntaxErrorIsRejected() throws Exception {
        deploy();
        write(FILE, RULE.replace("> 85)", "> 85"));
        isRejectedUntil(FILE, "closed", () -> write(FILE, RULE));
    }

    @Test
    void fileThatIsNotUtf8IsRejected() throws Exception {
        deploy();
        write(FILE, RULE.replace("high", "hök"), StandardCharsets.ISO_8859_1);
        isRejectedUntil(FILE, "UTF-8", () -> write(FILE, RULE));
    }

    @Test
    void fileOfTenMegabytesIsRejected() throws Exception {
        deploy();
        write("threshold/large.drl", "/".repeat(10 << 20));
        isRejectedUntil("threshold/large.drl", "10485760", () -> Files.delete(rules.resolve("threshold/large.drl")));
    }

    @Test
    void loopOfLinksIsRejected() throws Exception {
        deploy();
        Files.createSymbolicLink(rules.resolve("threshold/again"), rules);
        isRejectedUntil(
                "threshold/again", "a folder that contains it", () -> Files.delete(rules.resolve("threshold/again")));
    }

    @Test
    void linkToItselfIsRejected() throws Exception {
        deploy();
        Files.createSymbolicLink(rules.resolve("self.drl"), Path.of("self.drl"));
        isRejectedUntil("self.drl", "symbolic link", () -> Files.delete(rules.resolve("self.drl")));
    }

    @Test
    void missingFolderIsRejectedUntilItReturns() throws Exception {
        deploy();
        Files.move(rules, home.resolve("away"));
        isRejectedUntil("", "no such folder", () -> Files.move(home.resolve("away"), rules));
    }

    @Test
    void folderThatVanishesDuringTheCheckChangesNoRules() throws Exception {
        CountDownLatch checking = new CountDownLatch(1);
        deploy((checked, folder, files, giveWay) -> {
            checking.countDown();
            Eventually.await().until(() -> finishCheck.getCount() == 0);
            boolean there = Files.exists(folder);
            return there
                    ? RuleSetCheck.Result.NONE
                    : new RuleSetCheck.Result(
                            List.of(new RuleProblem(".", 1, 1, "there is no such folder", "", false)), List.of(), 0);
        });
        write(FILE, RULE.replace("> 85", "> 92"));
        await().until(() -> checking.getCount() == 0);
        Files.move(rules, home.resolve("away"));
        finishCheck.countDown();
        result("refused");
        assertThat(hashesAtLanes).isEmpty();
        Files.move(home.resolve("away"), rules);
        // the result may be replaced at once by that of another look at the folder that has come back
        await().until(() -> reloads("taken") == 1);
        assertThat(hashesAtLanes).hasSize(1);
    }

    private static RuleProblem problem(String what) {
        return new RuleProblem("threshold/memory.scenario.yaml", 3, 1, what, "", false);
    }

    private static RuleSetCheck.Result failed() {
        RuleSetCheck.Case played = new RuleSetCheck.Case("threshold/memory.scenario.yaml", "fires", 3, false);
        return new RuleSetCheck.Result(List.of(problem("case \"fires\": at 31s")), List.of(played), 2);
    }

    @Test
    void failedScenarioRejectsTheRulesUnlessForced() throws Exception {
        deploy();
        scenarios.set(failed());
        write(FILE, RULE.replace("warning(", "critical("));
        JsonObject refused = result("refused");
        assertThat(refused.getJsonArray("problems").getJsonObject(0).getString("what"))
                .contains("fires");
        assertThat(refused.getInteger("scenarios_left_out")).isEqualTo(2);
        assertThat(hashesAtLanes).isEmpty();
        RuleReloads.Result forced = ask(true);
        assertThat(forced.document().getString("result")).isEqualTo("taken");
        assertThat(hashesAtLanes).hasSize(1);
    }

    @Test
    void changedNumberIsAcceptedThoughItsScenarioExpectsTheOldOne() throws Exception {
        deploy();
        scenarios.set(failed());
        write(FILE, RULE.replace("> 85", "> 92"));
        JsonObject taken = result("taken");
        assertThat(taken.getJsonArray("problems")).isEmpty();
        JsonObject warning = taken.getJsonArray("warnings").getJsonObject(0);
        assertThat(warning.getString("file"))
                .isEqualTo(rules.resolve("threshold/memory.scenario.yaml").toString());
        assertThat(warning.getString("what")).isEqualTo("expects the old number: case \"fires\": at 31s");
        assertThat(warning.getString("hint")).isEqualTo("change it too");
        assertThat(hashesAtLanes).containsExactly(taken.getString("rule_hash"));
        assertThat(verdicts).containsOnly("well");

        String hash = taken.getString("rule_hash");
        assertThat(reloads.scenarios(hash, "threshold/memory.scenario.yaml").await())
                .containsExactly(JsonObject.of("name", "fires", "line", 3, "passed", false));
        assertThat(reloads.scenarios(hash, "other.scenario.yaml").await()).isEmpty();
        assertThat(reloads.scenarios("other rules", "threshold/memory.scenario.yaml")
                        .await())
                .isNull();
    }

    @Test
    void changedNumberIsInForceBeforeItsScenariosRunAndTheyGiveWayToTheNextEdit() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        deploy((checked, folder, files, giveWay) -> {
            if (files.apply(List.of("threshold/memory.scenario.yaml")).isEmpty()) {
                return RuleSetCheck.Result.NONE;
            }
            runs.incrementAndGet();
            Eventually.await().until(() -> giveWay.getAsBoolean() || finishCheck.getCount() == 0);
            return failed();
        });
        write(FILE, RULE.replace("> 85", "> 92"));
        assertThat(ask(false).document().getBoolean("scenarios_pending")).isTrue();
        Eventually.await().until(() -> runs.get() == 1);

        write(FILE, "rule");
        assertThat(ask(false).status()).isEqualTo(422);
        Eventually.await().alias("they begin again after a refused edit").until(() -> runs.get() == 2);

        write(FILE, RULE.replace("> 85", "> 80"));
        assertThat(ask(false).document().encode()).doesNotContain("old number");
        assertThat(hashesAtLanes).hasSize(2);
        finishCheck.countDown();
        JsonObject tested = Eventually.await().until(this::last, last -> !last.getBoolean("scenarios_pending"));
        assertThat(tested.getString("result")).isEqualTo("taken");
        assertThat(tested.getInteger("cases")).isEqualTo(1);
        assertThat(tested.getJsonArray("warnings").encode()).contains("expects the old number");
    }

    @Test
    void forcedRulesAreNotReportedAsRejected() throws Exception {
        deploy();
        scenarios.set(failed());
        write(FILE, RULE.replace("warning(", "critical("));
        result("refused");
        ask(true);
        write("threshold/memory.scenario.yaml", "cases");
        JsonObject same = result("unchanged");
        assertThat(same.getJsonArray("warnings").getJsonObject(0).getString("what"))
                .startsWith("also fails under the active rules: case");
        assertThat(verdicts.get(verdicts.size() - 1)).isEqualTo("well");
    }

    @Test
    void ambiguousFindingIsRejectedAndMissingDocumentationIsAWarning() throws Exception {
        deploy();
        write("threshold/other.drl", RULE.replace("memory is high", "memory is high again"));
        JsonObject refused = result("refused");
        assertThat(refused.getJsonArray("problems")).hasSize(1);
        assertThat(refused.getJsonArray("problems").getJsonObject(0).getString("what"))
                .contains("memory_usage are concluded in threshold/memory.drl too");
        assertThat(refused.getJsonArray("warnings").encode()).contains("names no runbook");
        ask(true);
        write(FILE, RULE.replace("> 85", "> 92"));
        await().alias("the active rules have the same problem")
                .until(
                        this::last,
                        last -> last.getString("trigger").equals("change")
                                && last.getString("result").equals("taken"));
    }

    @Test
    void reloadIsRetriedWhenTheStoreIsAvailableAgain() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        deploy((checked, folder, files, giveWay) -> {
            checks.incrementAndGet();
            return RuleSetCheck.Result.NONE;
        });
        storeAway.set(true);
        write(FILE, RULE.replace("> 85", "> 92"));
        JsonObject failed = result("failed");
        assertThat(failed.getString("error")).contains("the disk is full");
        assertThat(hashesAtLanes).isEmpty();
        int before = checks.get();
        clock.advance(Duration.ofSeconds(11));
        await().until(() -> storeAsked.get() >= 2);
        assertThat(checks).hasValue(before);
        storeAway.set(false);
        result("taken");
        assertThat(hashesAtLanes).hasSize(1);
    }

    @Test
    void retryThatEndsUnexpectedlyIsNotRepeatedAtOnce() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        AtomicBoolean broken = new AtomicBoolean();
        deploy((checked, folder, files, giveWay) -> {
            checks.incrementAndGet();
            if (broken.get()) {
                throw new StackOverflowError();
            }
            return RuleSetCheck.Result.NONE;
        });
        storeAway.set(true);
        write(FILE, RULE.replace("> 85", "> 92"));
        result("failed");
        broken.set(true);
        storeAway.set(false);
        int before = checks.get();
        clock.advance(Duration.ofSeconds(11));
        await().until(() -> checks.get() > before);
        look(20);
        assertThat(checks).hasValue(before + 1);
        broken.set(false);
        clock.advance(Duration.ofSeconds(11));
        result("taken");
    }

    @Test
    void attemptsRunOneAfterAnother() throws Exception {
        CountDownLatch checking = new CountDownLatch(1);
        deploy((checked, folder, files, giveWay) -> {
            checking.countDown();
            Eventually.await().until(() -> finishCheck.getCount() == 0);
            return RuleSetCheck.Result.NONE;
        });
        var first = reloads.reload(false);
        assertThat(checking.await(60, TimeUnit.SECONDS)).isTrue();
        var second = reloads.reloadOnSignal();
        var third = reloads.reload(false);
        await().until(third::isComplete);
        assertThat(third.cause()).hasMessageContaining("reloaded");
        finishCheck.countDown();
        await().until(() -> first.isComplete() && second.isComplete());
        assertThat(first.succeeded() && second.succeeded()).isTrue();
    }

    @Test
    void requestIsAnsweredWhileSavedRulesAndASavedConfigurationAreReloaded() throws Exception {
        CompletableFuture<Void> checking = new CompletableFuture<>();
        CompletableFuture<RuleSetCheck.Result> checked = new CompletableFuture<>();
        deploy((next, folder, files, giveWay) -> {
            checking.complete(null);
            return checked.join();
        });
        Future<RuleReloads.Result> requested;
        try {
            write(FILE, RULE.replace("85", "80"));
            await().until(checking::isDone);
            Files.writeString(configuration, "time_zone: Europe/Vienna");
            look(8);
            requested = reloads.reload(false);
            assertThat(reloads.reload(false)
                            .map("taken")
                            .otherwise(Throwable::getMessage)
                            .await(120, TimeUnit.SECONDS))
                    .contains("another reload is queued");
        } finally {
            checked.complete(RuleSetCheck.Result.NONE);
        }
        assertThat(requested.await(120, TimeUnit.SECONDS).status()).isEqualTo(200);
    }

    private static String table(String receiver) {
        return "labels,receivers,escalate\nenv=test,nobody,never\nteam=db," + receiver + ",never\n";
    }

    private void configure(String receiver) throws IOException {
        Files.writeString(
                configuration,
                "receivers: {%s: {type: webhook, url: 'http://127.0.0.1:1/'}, chat: {type: webhook, url: 'http://127.0.0.1:1/'}}"
                        .formatted(receiver));
    }

    private void deployWithTable(RuleSetCheck check) throws Exception {
        write("routing/teams.csv", table("db-pd") + "team=web,chat,never\n");
        configure("db-pd");
        deploy(check);
    }

    private void deployWithTable() throws Exception {
        deployWithTable((checked, folder, files, giveWay) -> RuleSetCheck.Result.NONE);
    }

    @Test
    void editOfRoutesWaitsOnlyForTheSitesOwnScenarios() throws Exception {
        for (var shipped : RuleReload.shippedFiles().entrySet()) {
            write(shipped.getKey(), shipped.getValue());
        }
        List<String> all = List.of("routing/slack.scenario.yaml", "site/shop.scenario.yaml");
        List<List<String>> runs = new CopyOnWriteArrayList<>();
        deployWithTable((checked, folder, files, giveWay) -> {
            runs.add(files.apply(all));
            return RuleSetCheck.Result.NONE;
        });

        write("routing/teams.csv", table("chat"));

        assertThat(ask(false).document().getBoolean("scenarios_pending")).isTrue();
        Eventually.await().until(() -> runs.size() == 2);
        assertThat(runs).containsExactly(List.of("site/shop.scenario.yaml"), all);
    }

    @Test
    void halfATableThatIsCompletedDuringItsCheckNeverReachesTheLanes() throws Exception {
        List<Integer> checkedRows = new CopyOnWriteArrayList<>();
        deployWithTable((checked, folder, files, giveWay) -> {
            checkedRows.add(checked.routes().rows().size());
            Eventually.await().until(() -> finishCheck.getCount() == 0);
            return RuleSetCheck.Result.NONE;
        });
        write("routing/teams.csv", table("chat"));
        await().until(() -> !checkedRows.isEmpty());
        write("routing/teams.csv", table("chat") + "team=shop,nobody,never\n");
        finishCheck.countDown();

        JsonObject taken = result("taken");
        assertThat(checkedRows).containsExactly(2, 3);
        assertThat(hashesAtLanes).containsExactly(taken.getString("rule_hash"));
        assertThat(activeRules.current().routes().rows()).hasSize(3);
    }

    @Test
    void requestReadsATableAgainThatIsCompletedDuringItsCheck() throws Exception {
        CountDownLatch checking = new CountDownLatch(1);
        deployWithTable((checked, folder, files, giveWay) -> {
            checking.countDown();
            Eventually.await().until(() -> finishCheck.getCount() == 0);
            return RuleSetCheck.Result.NONE;
        });
        write("routing/teams.csv", table("chat"));
        Future<RuleReloads.Result> signalled = reloads.reloadOnSignal();
        assertThat(checking.await(60, TimeUnit.SECONDS)).isTrue();
        write("routing/teams.csv", table("chat") + "team=shop,nobody,never\n");
        finishCheck.countDown();

        assertThat(signalled.await(120, TimeUnit.SECONDS).status()).isEqualTo(200);
        assertThat(hashesAtLanes).hasSize(1);
        assertThat(activeRules.current().routes().rows()).hasSize(3);
    }

    @Test
    void tableThatWaitsRaisesAnAlertAfterAMinuteAndIsNotWhatAStartFallsBackOn() throws Exception {
        deployWithTable();
        write("routing/teams.csv", table("db-new"));
        JsonObject waiting = ask(false).document();
        assertThat(waiting.getBoolean("waiting")).isTrue();
        assertThat(sqlite.lastRules()).isEmpty();

        clock.advance(Duration.ofSeconds(59));
        look(1);
        assertThat(verdicts).containsOnly("well");
        await().until(() -> verdicts.get(verdicts.size() - 1).contains("routing/teams.csv:3 would have no receiver"));

        configure("db-new");
        result("taken");
        assertThat(target.events).containsExactly("apply", "hold", "apply", "release");
        await().until(() -> verdicts.get(verdicts.size() - 1).equals("well"));
    }

    @Test
    void tableWaitsWhileItsConfigurationFailsAndBothAreRetried() throws Exception {
        deployWithTable();
        target.failing = true;
        write("routing/teams.csv", table("db-new"));
        configure("db-new");
        RuleReloads.Result failed = ask(false);
        assertThat(failed.status()).isEqualTo(503);
        assertThat(failed.document().getBoolean("waiting")).isTrue();
        assertThat(hashesAtLanes).isEmpty();
        assertThat(target.events).endsWith("release");

        target.failing = false;
        result("taken");
    }

    @Test
    void configurationWaitsWhileItsTableCannotBeStored() throws Exception {
        deployWithTable();
        storeAway.set(true);
        write("routing/teams.csv", table("db-new"));
        configure("db-new");
        JsonObject failed = ask(false).document();
        assertThat(failed.getJsonObject("configuration").getBoolean("waiting")).isTrue();
        assertThat(target.events).isEmpty();

        storeAway.set(false);
        result("taken");
        assertThat(target.events).containsExactly("hold", "apply", "release");
    }

    private final class Target implements ConfigTarget {
        private final List<String> events = new CopyOnWriteArrayList<>();
        private volatile boolean failing;

        @Override
        public CriticalRouting.Receivers receivers(Settings settings) {
            Set<String> names =
                    settings.receivers().stream().map(ReceiverSettings::name).collect(Collectors.toSet());
            return new CriticalRouting.Receivers(new Recipients(names), Set.of("log"));
        }

        @Override
        public CriticalRouting criticalRouting() {
            return new CriticalRouting(ZoneOffset.UTC, clock.instant(), List.of());
        }

        @Override
        public List<String> warnings(Settings next) {
            return List.of();
        }

        @Override
        public Runnable holdReceivers(RuleSet former) {
            events.add("hold");
            return () -> events.add("release");
        }

        @Override
        public CompletionStage<Void> apply(Settings next) {
            events.add("apply");
            return failing
                    ? CompletableFuture.failedStage(new IllegalStateException("cannot be deployed"))
                    : CompletableFuture.completedStage(null);
        }

        @Override
        public void report(String problem) {
            // the answer to the request has the result
        }
    }
}
