package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.OwnThread;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.membership.Ownership;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.service.OnCallPart;
import io.tocsin.oncall.service.OnCallPorts;
import io.tocsin.oncall.service.RotaJson;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.RotaLookup;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.tocsin.store.TestStores;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A configuration is in force as a whole or not at all. */
class ReconfigurationTest {
    private static final String FORMER = """
            receivers:
              ann: {type: log}
              bob: {type: log}
              pagerduty: {routing_key: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
            oncall: {rotas: {oncall: {people: [ann, bob], every: 1w, handover: "mon 09:00"}}}
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final List<String> stopped = new ArrayList<>();
    private final List<Settings> given = new ArrayList<>();
    private volatile boolean reachable = true;
    private Store store;
    private Settings former;
    private OnCall onCall;
    private Reconfiguration reconfiguration;
    private Vertx vertx;
    private Settings atFirstPart;

    @BeforeEach
    void start() throws Exception {
        store = TestStores.sqlite(folder.resolve("data"));
        former = settings(FORMER);
        onCall = new OnCall(ReceiverNames.of(former.receivers()), former.onCall());
        vertx = Vertx.vertx();
        reconfiguration = new Reconfiguration(former);
    }

    /** @param reviewed the store in which former receivers are looked for */
    private void startParts(Store reviewed) throws StartFailure {
        add(next -> atFirstPart = next);
        FormerReceivers memory = new FormerReceivers(reviewed, Ownership.alone(null), null);
        var removed = new RemovedReceivers(
                reconfiguration, memory, (name, with, shared) -> {}, stopped::add, onCall, store, clock);
        removed.start(former);
        reconfiguration.add(removed, Function.identity());
        var people = new OnCallPart(
                vertx, onCall, unavailableOnDemand(), Ownership.alone(null), new OnCallPorts(clock), List::of, clock);
        Function<Settings, OnCallPart.Settings> section = all ->
                new OnCallPart.Settings(all.onCall(), ReceiverNames.of(all.receivers()), Set.of(), Set.of(), Set.of());
        people.load();
        people.start(section.apply(former));
        reconfiguration.add(people, section);
    }

    private Store unavailableOnDemand() {
        return (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Store.class},
                (self, method, arguments) ->
                        method.getName().equals("reachable") ? reachable : method.invoke(store, arguments));
    }

    private void add(Consumer<Settings> apply) {
        AppliancePart<Settings> part = new AppliancePart<>() {
            @Override
            public void start(Settings settings) {}

            @Override
            public void apply(Settings settings) {
                given.add(settings);
                apply.accept(settings);
            }

            @Override
            public void close() {}
        };
        reconfiguration.add(part, Function.identity());
    }

    @AfterEach
    void end() {
        reconfiguration.close();
        vertx.close().await();
        store.close();
    }

    private Settings settings(String yaml) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        return ConfigLoader.load(file, Map.of(), Map.of(), new Overrides(null, folder.resolve("data")))
                .settings();
    }

    /** Who is on call in each of the next weeks, by the rotas in the store. */
    private List<String> shifts() {
        JsonObject document =
                new JsonObject(store.documents(DocumentKind.ON_CALL).read(RotaLookup.ROTAS));
        onCall.replace(Map.of(
                "oncall",
                JsonBinder.fromJson(document.getJsonObject("rotas").getJsonObject("oncall"), RotaJson.class)
                        .rota()));
        return List.of(0, 7, 14, 21, 28).stream()
                .map(days -> onCall.get()
                        .schedules()
                        .get("oncall")
                        .at(clock.instant().plus(Duration.ofDays(days))))
                .toList();
    }

    @Test
    void partThatFailsLeavesAllPartsAndTheRotasAsTheyWere() throws Exception {
        startParts(store);
        List<String> shifts = shifts();
        Settings next = settings(FORMER.replace("  bob:", "  cat: {type: log}\n  bob:")
                .replace("[ann, bob]", shifts.get(0).equals("ann") ? "[ann, cat]" : "[bob, cat]"));
        add(settings -> {
            if (settings == next) {
                throw new IllegalStateException("cannot be deployed");
            }
        });
        reconfiguration.started();

        assertThatThrownBy(reconfiguration.apply(next).toCompletableFuture()::join)
                .hasMessageContaining("cannot be deployed");
        assertThat(atFirstPart).isSameAs(former);
        assertThat(reconfiguration.inForce()).isSameAs(former);
        assertThat(stopped).containsExactly("cat");
        assertThat(shifts()).isEqualTo(shifts);
    }

    @Test
    void rotaThatCannotBeStoredIsRefusedBeforeAnyPartGetsTheSettings() throws Exception {
        startParts(store);
        reconfiguration.started();
        reachable = false;

        assertThatThrownBy(reconfiguration
                        .apply(settings(FORMER.replace("[ann, bob]", "[bob]")))
                        .toCompletableFuture()::join)
                .hasMessageContaining("a changed rota has to be stored, and the store is unavailable");
        assertThat(given).containsExactly(former);
        assertThat(reconfiguration.inForce()).isSameAs(former);
    }

    @Test
    void databaseThatHangsDelaysNeitherAReloadNorAStop() throws Exception {
        AtomicBoolean hangs = new AtomicBoolean();
        CompletableFuture<Void> answers = new CompletableFuture<>();
        AtomicInteger waiting = new AtomicInteger();
        Store hanging = (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, (self, method, arguments) -> {
                    if (hangs.get()) {
                        waiting.incrementAndGet();
                        answers.join();
                        throw new StoreException("no answer", null);
                    }
                    return method.invoke(store, arguments);
                });
        startParts(hanging);
        reconfiguration.started();
        hangs.set(true);
        try {
            clock.advance(Duration.ofSeconds(30));
            await().until(() -> waiting.get() > 0);
            Settings next = settings(FORMER.replace("  bob:", "  cat: {type: log}\n  bob:"));
            await().until(reconfiguration.apply(next).toCompletableFuture()::isDone);
            assertThat(reconfiguration.inForce()).isSameAs(next);
            await().until(OwnThread.run(reconfiguration::close)::isDone);
            assertThat(waiting).as("reviews do not pile up").hasValue(1);
        } finally {
            answers.complete(null);
        }
    }

    @Test
    void anotherRoutingKeyUnderTheSameNameIsWarnedOf() throws Exception {
        ConfigTarget target = new RunningAppliance(reconfiguration, null, null, onCall, store, null, clock);
        assertThat(target.warnings(settings(FORMER.replace("aaaa", "bbbb"))))
                .singleElement()
                .asString()
                .startsWith("receivers.pagerduty: incidents that are open");
        assertThat(target.warnings(settings(FORMER.replace("aaaa}", "aaaa, link: none}"))))
                .isEmpty();
    }
}
