package io.tocsin.replay;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.query.WhyNotService;
import io.tocsin.platform.call.Refusals;
import io.tocsin.record.ClusterScan;
import io.tocsin.record.RecordedSettings;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFolder;
import io.tocsin.replay.QuestionScope.Width;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Transition;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Replays one cluster up to an instant, under the rules of that time, and explains a rule there. It replays only the
 * {@link QuestionScope}, and begins again whenever that turns out to be too narrow. For one request. Blocks.
 */
final class PastWhyNot implements AutoCloseable {
    /**
     * An instant so soon after the beginning of its file is replayed from the file before. The state with which a file begins lacks
     * what is decided within seconds: timings that are not summed up yet, and late readings that wait.
     */
    private static final Duration RUN_UP = Duration.ofMinutes(2);

    /** A lane that has not ticked for so long was suspended. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    /** A series takes about 1.5 KB, so these take a tenth of the heap. */
    @Limit("series, trends and windows of a replay on a running member, for each MiB of its heap")
    private static final int MAX_SERIES_PER_MB = 64;

    @Limit("servers of a cluster whose alerts why-not --at replays all")
    private static final int MAX_SERVERS_OF_ALL_ALERTS = 500;

    private static final int ENTRIES_PER_STATE_BLOCK = 32;

    private final Question question;
    private final RuleSet inForce;
    private final ZoneId zone;
    private final Limits limits;
    private final Map<String, RuleSet> compiled = new HashMap<>();
    private final QuestionScope scope;

    /** Whether the scope has changed since the present pass began. */
    private boolean again;

    private ReplayEngine engine;
    private ClusterScan scan;

    /** The state that the present span is replayed from; null between spans. */
    private RecordingEntry.Opened begin;

    /** The time of the last entry. */
    private Instant reached;

    /** The end of the last span; null if none has ended. */
    private Instant gapSince;

    private String gapReason;

    /** @param node null for any */
    record Question(String rule, String node, String cluster, Instant at) {}

    /**
     * What a replay may take.
     *
     * @param checkTime throws once the time is over
     * @param memoryLow whether the heap is nearly full
     */
    record Limits(Runnable checkTime, long maxSeries, BooleanSupplier memoryLow) {
        static Limits ofHeap(Runnable checkTime, BooleanSupplier memoryLow) {
            return new Limits(checkTime, (Runtime.getRuntime().maxMemory() >> 20) * MAX_SERIES_PER_MB, memoryLow);
        }
    }

    private PastWhyNot(Question question, RuleSet inForce, ZoneId zone, Limits limits) {
        this.question = question;
        this.inForce = inForce;
        this.zone = zone;
        this.limits = limits;
        this.scope = new QuestionScope(question.rule, question.node);
    }

    /**
     * Answers a question from the recording of this member.
     *
     * @param histories gives the stored history of an alert by its id; empty if there is none
     * @param zone that of the times in its sentences
     * @return {@code {answer, epoch}}, or {@code {missing}} with the reason why the instant is not recorded
     * @throws ReplyException if there was no such rule, or a limit is exceeded
     */
    static JsonObject ask(
            Question question,
            LocalRecording recording,
            Function<String, List<Transition>> histories,
            RuleSet inForce,
            ZoneId zone,
            Limits limits)
            throws IOException {
        try (PastWhyNot replay = new PastWhyNot(question, inForce, zone, limits)) {
            return replay.answer(recording, histories);
        }
    }

    private JsonObject answer(LocalRecording recording, Function<String, List<Transition>> histories)
            throws IOException {
        List<Path> files = recording.filesUntil(question.at);
        int covering = RecordingFolder.covering(files, question.at);
        if (covering < 0) {
            Instant first = RecordingFolder.begin(files);
            String off = recording.whyNotRecording();
            return missing(
                    first != null
                            ? "the recording reaches back only to " + time(first)
                            : off != null ? off : "nothing is recorded yet");
        }
        int first = Math.min(covering, RecordingFolder.covering(files, question.at.minus(RUN_UP)));
        scope.add(inForce);
        ClusterMonitor monitor;
        do {
            replay(files.subList(Math.max(0, Math.max(first, covering - 1)), files.size()));
            if (begin == null) {
                return missing(gap(recording));
            }
            monitor = finish();
        } while (scope.widen(widthFor(monitor, histories)));
        if (monitor == null) {
            throw Refusals.of(
                    Failure.UNPROCESSABLE,
                    "the replay failed: " + String.join("; ", engine.outcome().failures()));
        }
        return JsonObject.of("answer", explain(monitor, files.get(covering)), "epoch", monitor.epoch());
    }

    private void replay(List<Path> files) {
        do {
            again = false;
            begin = null;
            gapSince = null;
            scan = new ClusterScan(question.cluster, question.at, this::take, this::checkLimits);
            scan.skipUnread(scope::reads);
            scan.onlyMetricsOf(scope::hasNode);
            scan.read(files);
        } while (again);
    }

    private void beginAgain() {
        again = true;
        scan.stop();
    }

    /** The monitor at the instant; null if it has failed. */
    private ClusterMonitor finish() {
        engine.finish();
        // missing readings would count as silence, although nothing could be received
        Instant until = question.at.isAfter(reached.plus(PAUSE)) ? reached : question.at;
        engine.replay(new EntryBatch(null, false, List.of(new RecordingEntry.Tick(begin.lane(), until))));
        ClusterMonitor monitor = engine.monitor(question.cluster);
        if (monitor != null) {
            monitor.advance(until);
        }
        return monitor;
    }

    /** Any alert of the cluster may be the cause of one that the answer tells of, and for an unknown node it lists the others. */
    private Width widthFor(ClusterMonitor monitor, Function<String, List<Transition>> histories) {
        if (monitor == null || !engine.outcome().failures().isEmpty()) {
            return Width.ALL_ALERTS;
        }
        if (scope.width() == Width.NODE && !monitor.session().hasReported(question.node)) {
            return Width.CLUSTER;
        }
        boolean mayHaveCause = monitor.registry().openLives().stream()
                .filter(life -> life.alert().state() != AlertState.PENDING && scope.isInAnswer(life))
                .anyMatch(life -> mayHaveHadCause(
                        life.alert(), histories.apply(life.alert().id())));
        return mayHaveCause ? Width.ALL_ALERTS : Width.NODE;
    }

    private boolean mayHaveHadCause(Alert alert, List<Transition> history) {
        // the numbers of alerts may jump with those of other nodes, so the history may be that of another alert
        boolean isKnown = history.stream()
                .anyMatch(one -> one.kind() == ChangeKind.FIRED
                        && one.at().toEpochMilli() == alert.firedAt().toEpochMilli());
        return !isKnown
                || alert.suppression() != null && alert.suppression().isByAlert()
                || history.stream().anyMatch(one -> !one.at().isAfter(question.at) && one.mayBeSuppressionByAlert());
    }

    private void take(RecordingEntry recorded) {
        RecordingEntry entry = scope.narrowed(recorded);
        if (entry instanceof RecordingEntry.Gap gap) {
            gapSince = begin == null && gapSince != null ? gapSince : gap.at();
            gapReason = gap.reason();
            begin = null;
            return;
        }
        reached = entry.at();
        if (begin == null) {
            begin = (RecordingEntry.Opened) entry;
            Topology topology = scan.header().topologies().get(question.cluster);
            if (topology != null
                    && question.node != null
                    && topology.nodes().contains(question.node)
                    && scope.widen(Width.CLUSTER)) {
                beginAgain();
                return;
            }
            checkSize(
                    0,
                    begin.readings().size()
                            + (long) ENTRIES_PER_STATE_BLOCK
                                    * begin.snapshot().state().size());
            if (again) {
                return;
            }
            closeEngine();
            engine = new ReplayEngine(inForce, "", this::rulesUnder);
            engine.replay(new EntryBatch(scope.narrowed(scan.header()), false, List.of()));
        }
        engine.replay(new EntryBatch(null, false, List.of(entry)));
        limits.checkTime.run();
        ClusterMonitor monitor = engine.monitor(question.cluster);
        if (monitor != null && !again) {
            checkSize(
                    monitor.session().sources().serverCount(List.of()),
                    (long) monitor.session().size() + monitor.saved().state().size());
        }
    }

    private RuleSet rulesUnder(RecordedSettings settings) {
        if (settings.ruleHash().equals(inForce.hash())) {
            return inForce;
        }
        RuleSet rules = compile(settings);
        if (scope.add(rules)) {
            beginAgain();
        }
        return rules;
    }

    private RuleSet compile(RecordedSettings settings) {
        return compiled.computeIfAbsent(settings.ruleHash(), hash -> {
            try {
                return RuleSet.of(settings.ruleFiles());
            } catch (RuleProblems problems) {
                throw Refusals.of(
                        Failure.UNPROCESSABLE,
                        "this version of Tocsin refuses the rules of that time: "
                                + Text.clean(problems.problems().get(0).toString()));
            }
        });
    }

    private void checkLimits() {
        limits.checkTime.run();
        if (limits.memoryLow.getAsBoolean()) {
            throw Refusals.of(Failure.BUSY, "the heap is too full for a replay; try again later, or raise -Xmx");
        }
    }

    private void checkSize(int servers, long series) {
        if (scope.width() == Width.ALL_ALERTS && (servers > MAX_SERVERS_OF_ALL_ALERTS || series > limits.maxSeries)) {
            scope.cap();
            beginAgain();
        } else if (series > limits.maxSeries) {
            throw Refusals.of(
                    Failure.UNPROCESSABLE,
                    "cluster " + Text.clean(question.cluster) + " had more than " + limits.maxSeries
                            + " series, trends and windows, which is the most that a replay may hold in this heap;"
                            + " raise -Xmx"
                            + (scope.readsAllMetrics()
                                    ? ". All series count, because a rule has a Metric or Trend without a literal name"
                                    : ""));
        }
    }

    private JsonObject explain(ClusterMonitor monitor, Path file) {
        JsonArray notes = new JsonArray();
        String hash = monitor.session().rules().hash();
        if (begin.detail() == null) {
            notes.add("an earlier version wrote this recording, so it lacks silences and overrides, and the rules"
                    + (begin.ruleHash().equals(hash) ? "" : " of that time: these are the rules that are active now"));
        } else if (!hash.equals(inForce.hash())) {
            notes.add("the rules have changed since; this is the rule as it was then");
        }
        if (begin.continued() && (begin.detail() == null || !begin.detail().whole())) {
            notes.add("readings, trends and windows from before " + time(begin.at()) + " may be missing");
        }
        if (scope.isCapped()) {
            notes.add("the cluster is too large to replay all its alerts, so those on the metrics of other nodes may be"
                    + " missing, also as causes");
        }
        if (monitor.now().isBefore(question.at)) {
            notes.add("Tocsin was suspended or overloaded then; this is what it knew at " + time(monitor.now()));
        }
        engine.outcome().failures().forEach(notes::add);
        JsonObject answer;
        try {
            answer = WhyNotService.explain(question.rule, question.node, monitor);
        } catch (ReplyException refused) {
            throw hash.equals(inForce.hash())
                    ? refused
                    : Refusals.of(refused.failureCode(), "under the rules of that time, " + refused.getMessage());
        }
        if (isAboutAlertsOfPrometheus(monitor, answer.getJsonObject("rule").getString("name"))) {
            notes.add("of an alert that Prometheus evaluated, only routing and escalation can be replayed; to have"
                    + " Tocsin evaluate and record its query, see collect.queries");
        }
        return answer.put("notes", notes)
                .put(
                        "recording",
                        JsonObject.of(
                                "time", time(question.at),
                                "file", file.getFileName().toString(),
                                "replayed_from", begin.at().toString()));
    }

    private static boolean isAboutAlertsOfPrometheus(ClusterMonitor monitor, String rule) {
        return monitor.session().rules().whyNot(rule).factTypes().contains(ExternalAlert.class)
                && monitor.session().readings().stream()
                        .anyMatch(one -> one instanceof ExternalAlert alert && alert.repeatedBy() != null);
    }

    private String gap(LocalRecording recording) {
        Instant end = scan.resumesAt();
        if (gapSince == null) {
            return end == null
                    ? "the recording has nothing of this cluster at that time"
                    : "the recording has this cluster only from " + time(end) + " on";
        }
        String off = end == null ? recording.whyNotRecording() : null;
        return "the recording has a gap from " + time(gapSince) + (end == null ? " on" : " to " + time(end)) + ": "
                + Text.clean(gapReason) + (off == null ? "" : "; " + off);
    }

    private static JsonObject missing(String reason) {
        return JsonObject.of("missing", reason);
    }

    private String time(Instant at) {
        return PastTime.text(at, zone);
    }

    private void closeEngine() {
        if (engine != null) {
            engine.close();
        }
    }

    @Override
    public void close() {
        closeEngine();
        compiled.values().forEach(RuleSet::close);
    }
}
