package io.tocsin.night;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.night.Transcript.History;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plays a night to a monitor and delivers its notifications. */
final class NightRun {
    private final Night night;
    private final RuleSet rules;
    private final Duration lateness;
    private final Scrapes scrapes;
    private final ProductSettings settings;
    private final ClusterSimulator simulator;
    private final Responders responders;
    private final Transcript transcript = new Transcript();
    private final Map<String, StoredAlert> stored = new HashMap<>();
    private final Map<String, Dispatcher> dispatchers = new TreeMap<>();

    /** When something is sent or done. */
    private final TreeSet<Integer> agenda = new TreeSet<>();

    /** When all targets are scraped: after a restart, and when an alert waits for its next reading. */
    private final Set<Integer> fullScrapes = new HashSet<>();

    /** When what still fails is scraped again, as a probe pages only once it has failed twice more. */
    private final Set<Integer> afterRepairs = new HashSet<>();

    /** The counter of the running process. */
    private long guardReleases;

    private NightRun(Night night, RuleSet rules) {
        this.night = night;
        this.rules = rules;
        this.lateness = night.lateness();
        this.scrapes = new Scrapes(night);
        this.settings = new ProductSettings(night);
        this.simulator = new ClusterSimulator(withTable(night.installation().rows(), 0));
        this.responders = new Responders(night, simulator, transcript);
        transcript.escalatesToNextPerson =
                rules.texts().get("escalation/ladder_critical.drl").contains(Manual.NEXT);
        transcript.findsOutages = rules.texts().containsKey("quorum/nodes_down.drl");
    }

    /** @param rules the rules of a folder, whose tables of routes are replaced */
    static Transcript play(Night night, RuleSet rules) {
        Map<String, String> exceptions = SiteRules.exceptions(night);
        if (exceptions.isEmpty()) {
            return playUnder(night, rules);
        }
        try (RuleSet changed = rules.withExceptions(exceptions)) {
            return playUnder(night, changed);
        } catch (RuleProblems refused) {
            throw new IllegalStateException(exceptions.toString(), refused);
        }
    }

    private static Transcript playUnder(Night night, RuleSet rules) {
        NightRun run = new NightRun(night, rules);
        try {
            run.play();
            return run.transcript;
        } finally {
            run.simulator.close();
        }
    }

    private void play() {
        scrapes.times().forEach(agenda::add);
        night.events().forEach(event -> agenda.add(event.span().from()));
        agenda.add(night.end());
        simulator.open(settings.monitor(), Span.BEGIN);
        commit();
        while (!agenda.isEmpty()) {
            Instant due = nextDue();
            if (due != null && !due.plus(lateness).isAfter(Span.instant(agenda.first()))) {
                advance(due.plus(lateness));
            } else {
                act(agenda.pollFirst());
            }
        }
        if (!simulator.faults().isEmpty()) {
            throw new IllegalStateException("rules failed: " + simulator.faults());
        }
    }

    private Instant nextDue() {
        Instant next = simulator.monitor().nextDue();
        for (Dispatcher dispatcher : dispatchers.values()) {
            Instant due = dispatcher.nextDue();
            next = next == null || due != null && due.isBefore(next) ? due : next;
        }
        return next;
    }

    private void advance(Instant to) {
        simulator.monitor().advance(to);
        commit();
    }

    private void act(int at) {
        List<JsonObject> readings = fullScrapes.contains(at) ? scrapes.everything(at) : scrapes.changes(at);
        if (lateness.isZero() || readings.isEmpty()) {
            advance(Span.instant(at));
        }
        send(readings, at);
        if (afterRepairs.contains(at) && !fullScrapes.contains(at)) {
            send(scrapes.failing(at), at);
        }
        for (Event event : night.events()) {
            if (event.span().from() == at) {
                act(event, at);
            }
        }
    }

    private void act(Event event, int at) {
        Instant now = Span.instant(at);
        JsonObject lasting = new JsonObject().put("for", event.span().length() + "s");
        if (event instanceof Event.Silence silence) {
            silence(silence);
        } else if (event instanceof Event.OutageResponse response) {
            responders.respondToOutage(response, this::silence);
        } else if (event instanceof Event.Press press) {
            responders.press(press, this::silence);
        } else if (event instanceof Event.Takeover shift) {
            note(at, "takeover", lasting.put("rota", shift.rota()).put("person", shift.person()));
            settings.add(shift);
            useRecipients();
        } else if (event instanceof Event.Absence absence) {
            note(at, "away", lasting.put("person", absence.person()));
            settings.add(absence);
            useRecipients();
        } else if (event instanceof Event.Edit edit) {
            simulator.reload(withTable(edit.rows(), at), now);
        } else if (event instanceof Event.Reload reload) {
            reload(reload, at);
        } else if (event instanceof Event.Restart) {
            note(at, "restart", true);
            simulator.open(settings.monitor(), now);
            guardReleases = 0;
            scrapes.restart();
            scrapeAllSoon(at);
        } else if (event instanceof Event.Answer answer) {
            responders.answer(answer, at);
        } else if (event instanceof Event.LateAnswer answer) {
            responders.answerLate(answer, at);
        } else if (event instanceof Event.HandBack back) {
            responders.handBack(back, at);
        }
        commit();
    }

    private void silence(Event.Silence silence) {
        Span span = silence.span();
        note(
                span.from(),
                "silence",
                new JsonObject()
                        .put("for", span.length() + "s")
                        .put("matchers", ProductSettings.written(silence.matchers())));
        settings.add(silence);
        simulator.monitor().silence(settings.silences(), Span.instant(span.from()));
    }

    private void reload(Event.Reload reload, int at) {
        if (reload.renamed() == null) {
            simulator.reload(withTable(reload.rows(), at), Span.instant(at));
            return;
        }
        OutputSettings outputs = settings.rename(reload.renamed());
        if (reload.rows() == null) {
            simulator.monitor().reconfigure(settings.recipients(), outputs);
        } else {
            simulator.monitor().reload(withTable(reload.rows(), at), settings.recipients(), outputs);
        }
    }

    private RuleSet withTable(List<Row> rows, int at) {
        String text = DaysOff.withDays(Row.table(rows), night);
        note(at, "routes", text);
        RouteFiles table = new RouteFiles(Map.of("routing/scenario.csv", text));
        if (table.table().rows().size() != rows.size()) {
            throw new IllegalStateException(table.problems() + " in\n" + text);
        }
        return rules.withRouteTables(table);
    }

    private void send(List<JsonObject> messages, int at) {
        if (messages.isEmpty()) {
            return;
        }
        note(at, "send", messages);
        List<Telemetry> batch = new ArrayList<>();
        messages.forEach(message -> batch.add(asPosted(decoded(message, Span.instant(at)))));
        simulator.monitor().put(batch, Span.instant(at));
        commit();
    }

    /** Tocsin waits a minute longer for an alert that it knows to be repeated. A scenario file cannot say that. */
    private Telemetry asPosted(Telemetry message) {
        return message instanceof ExternalAlert alert && night.repeatsAlerts()
                ? alert.posted(alert.head(), alert.ended(), ModelFixtures.posting(null, true, List.of()))
                : message;
    }

    static Telemetry decoded(JsonObject written, Instant now) {
        JsonObject message = new JsonObject(new HashMap<>(written.getMap()));
        Set<String> infoLabels = new HashSet<>();
        if (message.remove("info_labels") instanceof JsonArray names) {
            names.forEach(name -> infoLabels.add((String) name));
        }
        Decoded decoded = TelemetryJson.decode(message, now, new Limits(1, Duration.ofSeconds(60), infoLabels));
        if (decoded.accepted().isEmpty()) {
            throw new IllegalStateException(decoded.rejected() + ": " + written);
        }
        return decoded.accepted().get(0);
    }

    private void scrapeAllSoon(int at) {
        int next = (at / Scrapes.INTERVAL + 1) * Scrapes.INTERVAL;
        if (next < night.end()) {
            fullScrapes.add(next);
            agenda.add(next);
        }
    }

    private void scrapeFailing(int at) {
        for (int round = 1; round <= 3; round++) {
            int next = (at / Scrapes.INTERVAL + round) * Scrapes.INTERVAL;
            if (next < night.end()) {
                afterRepairs.add(next);
                agenda.add(next);
            }
        }
    }

    private void note(int at, String action, Object value) {
        transcript.inputs.add(new Transcript.Input(at, action, value));
    }

    private void commit() {
        Step step = simulator.commit();
        long releases = simulator.monitor().counters().guardReleases();
        if (releases > guardReleases) {
            transcript.guardReleases.add(Span.second(simulator.monitor().now()));
        }
        guardReleases = releases;
        step.transaction()
                .changes()
                .forEach(one -> stored.put(one.life().alert().id(), one.life()));
        step.changes().forEach(this::observe);
        for (Notification planned : step.transaction().notifications()) {
            transcript.planned.add(planned);
            if (!planned.receiver().equals("log") && !Chains.isAboutALabel(planned.alert())) {
                dispatchers
                        .computeIfAbsent(planned.receiver(), name -> new Dispatcher(name, night, transcript, stored))
                        .add(planned);
            }
        }
        dispatchers.values().forEach(one -> one.sendDue(simulator.monitor().now()));
        Set<String> failing = new HashSet<>(dispatchers.keySet());
        failing.removeIf(name -> !dispatchers.get(name).isFailing());
        if (settings.useFailing(failing)) {
            useRecipients();
            commit();
        }
    }

    private void useRecipients() {
        simulator.monitor().useRecipients(settings.recipients());
        simulator.monitor().advance(simulator.monitor().now());
    }

    private void observe(Step.Changed change) {
        Alert alert = change.alert();
        if (alert.firedAt() == null) {
            return;
        }
        int at = Span.second(change.transition().at());
        History history = transcript.alerts.computeIfAbsent(alert.id(), id -> new History(alert));
        history.revisions.add(new History.Revision(at, change.transition().kind(), alert));
        if (change.transition().kind() == ChangeKind.RESOLVED) {
            history.endedAt = at;
            if (Chains.mayBeLink(history) && !night.all(Event.DependsOn.class).isEmpty()
                    || Chains.Layer.of(history.type()) != null) {
                scrapeFailing(at);
            }
        }
        if (change.transition().kind() == ChangeKind.STALE
                || alert.suppression() != null && alert.suppression().awaitsReading()) {
            scrapeAllSoon(at);
        }
    }
}
