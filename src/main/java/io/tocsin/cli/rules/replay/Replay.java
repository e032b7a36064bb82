package io.tocsin.cli.rules.replay;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.record.RecordingException;
import io.tocsin.replay.ReplayEngine;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.replay.ReplayedAlert;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.json.HistoryJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** The command {@code replay}: replays telemetry under one or two rule sets and reports their alerts. */
public final class Replay {
    private static final int SUCCEEDED = 0;
    private static final int FAILED = 2;
    private static final Set<String> SHIPPED_RECEIVERS = Set.of("log", "slack", "pagerduty");
    private static final int MAX_FAULT_LENGTH = 200;

    private final ProductServices.ReplayOptions input;
    private final Terminal terminal;
    private final ProductServices.OutputOptions output;
    private final ProgressBar progress;

    private Replay(ProductServices.ReplayOptions input, Terminal terminal, ProductServices.OutputOptions output) {
        this.input = input;
        this.terminal = terminal;
        this.output = output;
        this.progress = new ProgressBar(terminal, output.quiet());
    }

    /**
     * Replays and prints a report.
     *
     * @return the exit code: 2 if the input or the rules are invalid
     */
    public static int run(ProductServices.ReplayOptions input, Terminal terminal, ProductServices.OutputOptions output)
            throws InterruptedException {
        Replay replay = new Replay(input, terminal, output);
        try {
            return replay.run();
        } catch (ReplayFault | RecordingException fault) {
            return replay.fail(fault.getMessage());
        } catch (IOException fault) {
            return replay.fail(Text.clean(FileErrors.text(fault)));
        }
    }

    private int fail(String reason) {
        progress.clear();
        terminal.err().println("tocsin: " + reason);
        return FAILED;
    }

    private int run() throws IOException, InterruptedException {
        progress.show("compiling rules");
        CompletableFuture<RuleSet> second = input.against() == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.supplyAsync(() -> load(input.against()));
        try (RuleSet after = load(input.rules());
                RuleSet before = second.join()) {
            return run(after, before);
        } catch (CompletionException fault) {
            if (fault.getCause() instanceof ReplayFault problems) {
                progress.clear();
                terminal.err().println(problems.getMessage());
                return FAILED;
            }
            throw fault;
        }
    }

    /** Problems name their file relative to the working directory. */
    private static RuleSet load(Path folder) {
        try {
            return RuleSet.load(folder);
        } catch (RuleProblems problems) {
            throw new CompletionException(new ReplayFault(problems.problems().stream()
                    .map(problem -> Text.clean(folder + "/" + problem))
                    .collect(Collectors.joining("\n"))));
        }
    }

    private int run(RuleSet after, RuleSet before) throws IOException, InterruptedException {
        progress.show("reading");
        Set<String> receivers = new TreeSet<>(SHIPPED_RECEIVERS);
        receivers.addAll(after.routedReceivers());
        long began = System.nanoTime();
        List<ReplayEngine> engines = new ArrayList<>();
        try (EntrySource source = InputFiles.open(input.files(), receivers)) {
            engines.add(new ReplayEngine(after, Text.clean(input.rules().toString())));
            if (before != null) {
                engines.add(new ReplayEngine(before, Text.clean(input.against().toString())));
            }
            ReplayRunner.run(source, engines, progress, input.stuckAfter());
            if (engines.get(0).outcome().begin() == null) {
                throw new ReplayFault("the recording is empty: " + String.join("; ", source.notes()));
            }
            List<String> notes = new ArrayList<>(source.notes());
            engines.forEach(engine -> notes.addAll(notes(engine)));
            ReplayResult result = new ReplayResult(
                    new ReplayResult.Side(
                            engines.get(0).folder(), after, engines.get(0).outcome()),
                    before == null
                            ? null
                            : new ReplayResult.Side(
                                    engines.get(1).folder(),
                                    before,
                                    engines.get(1).outcome()),
                    notes,
                    (System.nanoTime() - began) / 1e9);
            progress.clear();
            print(result);
        } finally {
            engines.forEach(ReplayEngine::close);
        }
        return SUCCEEDED;
    }

    private static List<String> notes(ReplayEngine engine) {
        List<String> notes = new ArrayList<>();
        String with = "with " + engine.folder() + ": ";
        ReplayOutcome outcome = engine.outcome();
        if (outcome.unmonitoredReadings() > 0) {
            notes.add(with + "skipped " + Text.counted(outcome.unmonitoredReadings(), "reading")
                    + " from before the recorded state of a cluster");
        }
        if (outcome.rejectedCommands() > 0) {
            notes.add(with + outcome.rejectedCommands() + " of " + outcome.commands()
                    + " acknowledgements and resolutions had no matching alert or were refused");
        }
        outcome.failures().forEach(failure -> notes.add(with + failure));
        engine.faults()
                .forEach((rule, reason) -> notes.add(with + "rule \"" + Text.clean(rule) + "\" failed: "
                        + Text.clean(Text.cut(reason, MAX_FAULT_LENGTH))));
        return notes;
    }

    private void print(ReplayResult result) throws IOException {
        if (input.html() != null) {
            Files.writeString(input.html(), HtmlReport.of(result), StandardCharsets.UTF_8);
        }
        if (output.json()) {
            terminal.out().println(JsonReport.of(result).encodePrettily());
        } else if (output.quiet()) {
            result.difference().pairs().stream()
                    .filter(pair -> !result.compares() || !pair.same())
                    .forEach(pair -> terminal.out().println(pair.newest().id()));
        } else {
            new TextReport(result, terminal, output.colour()).print();
        }
        result.notes().forEach(note -> terminal.err().println("note: " + note));
        if (input.html() != null && !output.quiet()) {
            terminal.err().println("wrote " + Text.clean(input.html().toString()));
        }
    }

    /** The report as JSON. */
    private static final class JsonReport {
        private JsonReport() {}

        static JsonObject of(ReplayResult result) {
            ReplayOutcome outcome = result.after().outcome();
            ReplayDifference difference = result.difference();
            JsonObject json = new JsonObject()
                    .put(
                            "past",
                            new JsonObject()
                                    .put("begin", result.begin().toString())
                                    .put("end", result.end().toString())
                                    .put("readings", outcome.readings())
                                    .put("answers", outcome.commands()))
                    .put("rules", side(result.after()))
                    .put("against", result.compares() ? side(result.before()) : null);
            if (result.compares()) {
                JsonObject changes = new JsonObject();
                for (ReplayDifference.Change change : ReplayDifference.Change.values()) {
                    changes.put(change.wire(), difference.counts().getOrDefault(change, 0L));
                }
                json.put("changes", changes.put("same", difference.same()));
            }
            JsonArray alerts = new JsonArray();
            difference.pairs().forEach(pair -> alerts.add(pair(result, pair)));
            return json.put("alerts", alerts)
                    .put("notes", new JsonArray(result.notes()))
                    .put("seconds", Math.round(result.seconds() * 1000) / 1000.0);
        }

        private static JsonObject side(ReplayResult.Side side) {
            ReplayStatistics statistics = side.statistics();
            JsonObject severities = new JsonObject();
            for (Severity severity : Severity.values()) {
                severities.put(severity.wire(), statistics.of(severity));
            }
            JsonObject receivers = new JsonObject();
            statistics.receivers().forEach(receivers::put);
            JsonObject deliveredTo = new JsonObject();
            statistics.deliveredTo().forEach(deliveredTo::put);
            JsonObject suppressed = new JsonObject();
            statistics.suppressed().forEach(suppressed::put);
            return new JsonObject()
                    .put("path", side.name())
                    .put("rule_hash", side.rules().hash())
                    .put("alerts", statistics.alerts())
                    .put("severities", severities)
                    .put("escalations", statistics.escalations())
                    .put("notifications", statistics.notifications())
                    .put("receivers", receivers)
                    .put("delivered", statistics.delivered())
                    .put("delivered_to", deliveredTo)
                    .put("spared", suppressed)
                    .put("alert_minutes", statistics.alertMinutes())
                    .put("open_at_end", statistics.open())
                    .put("lapsed", statistics.lapsed());
        }

        private static JsonObject pair(ReplayResult result, ReplayDifference.Pair pair) {
            JsonObject json = new JsonObject();
            if (result.compares()) {
                JsonArray changes = new JsonArray();
                pair.changes().forEach(change -> changes.add(change.wire()));
                json.put("changes", changes);
            }
            json.put("cluster", pair.key().cluster())
                    .put("alert_type", pair.key().alertType())
                    .put("subject", pair.key().subject())
                    .put("rules", alert(pair.after()));
            return result.compares() ? json.put("against", alert(pair.before())) : json;
        }

        private static JsonObject notification(Notification one) {
            return new JsonObject()
                    .put("receiver", one.receiver())
                    .put("change", one.change().wire())
                    .put("revision", one.revision())
                    .put("created_at", one.createdAt().toString());
        }

        private static JsonObject alert(ReplayedAlert alert) {
            if (alert == null) {
                return null;
            }
            JsonArray transitions = new JsonArray();
            JsonArray escalations = new JsonArray();
            for (ReplayedAlert.Change change : alert.changes()) {
                transitions.add(HistoryJson.encode(change.transition())
                        .put("severity", change.severity().wire()));
                if (change.transition().kind() == ChangeKind.ESCALATED) {
                    escalations.add(new JsonObject()
                            .put("level", change.level())
                            .put("at", change.transition().at().toString())
                            .put("to", new JsonArray(change.transition().to())));
                }
            }
            JsonArray notifications = new JsonArray();
            alert.notifications().forEach(one -> notifications.add(notification(one)));
            JsonArray delivered = new JsonArray();
            alert.delivered()
                    .forEach(one -> delivered.add(notification(one.notification())
                            .put("delivered_at", one.at().toString())));
            return new JsonObject()
                    .put("id", alert.id())
                    .put("severity", alert.worst().wire())
                    .put("message", alert.last().message())
                    .put("since", alert.since().toString())
                    .put("fired_at", alert.firedAt().toString())
                    .put("resolved_at", alert.resolved() ? alert.end(null).toString() : null)
                    .put(
                            "resolved_because",
                            alert.resolved() ? alert.last().resolution().because() : null)
                    .put("escalations", escalations)
                    .put("notifications", notifications)
                    .put("delivered", delivered)
                    .put("transitions", transitions);
        }
    }
}
