package io.tocsin.cli.rules.tune;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.platform.time.ZonedFormat;
import io.tocsin.record.Excerpt;
import io.tocsin.replay.ReplayEngine;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.scenario.ScenarioFile;
import io.tocsin.scenario.ScenarioReader;
import io.tocsin.scenario.ScenarioRunner;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Cuts the readings behind an alert into a guard. It plays ever larger and more exact cuts under the rules that raised the alert,
 * and takes the first in which the alert fires as it does in the recording. For one alert; blocks.
 */
public final class GuardCutter {
    @Limit("series in a rule guard that is cut from an alert")
    private static final int MAX_SERIES = 100;

    @Limit("readings in a rule guard that is cut from an alert")
    private static final int MAX_READINGS = 20_000;

    /** Shows the normal values before the problem began. */
    private static final Duration LEAD = Duration.ofMinutes(2);

    /** The guard of a long real alert lets it come so much later at most. */
    private static final Duration LATEST = Duration.ofHours(1);

    /** The API gives no earlier readings. */
    private static final Duration MAX_LOOK_BACK = Duration.ofHours(24);

    private static final Duration TOLERANCE = Duration.ofSeconds(15);
    private static final Duration JUST_BEFORE = Duration.ofSeconds(1);
    private static final ZonedFormat NIGHT = new ZonedFormat("EEE d MMM uuuu HH:mm z");

    private final RecordedAlerts recorded;
    private final Alert alert;
    private final boolean noise;
    private final boolean redact;
    private final List<String> notes = new ArrayList<>();
    private Excerpt excerpt;
    private RuleSet present;
    private RuleSet then;
    private ReplayOutcome outcome;
    private Firing firing;
    private Instant until;

    /**
     * A guard that is not written yet.
     *
     * @param file its name below the rules folder
     * @param name of its case: the alert and when it fired
     * @param passes whether it passes under the present rules
     * @param sensitive where it has, or had, what looks like a secret, a mail address or a phone number
     * @param notes what the user should know of it
     */
    public record Guard(
            String file,
            String name,
            String text,
            int series,
            int readings,
            boolean passes,
            List<String> sensitive,
            List<String> notes) {}

    /**
     * For one alert.
     *
     * @param noise whether the guard expects that it does not fire
     * @param redact whether to replace what looks like a secret, a mail address or a phone number
     */
    public GuardCutter(RecordedAlerts recorded, Alert alert, boolean noise, boolean redact) {
        this.recorded = recorded;
        this.alert = alert;
        this.noise = noise;
        this.redact = redact;
    }

    /**
     * Cuts the guard.
     *
     * @param rules the present rules, which may have been corrected since
     * @throws CannotReplay if the alert has not fired, another system has evaluated it, or its readings are gone, are too many, or
     *     do not raise it in a scenario
     */
    public Guard cut(RuleSet rules) {
        if (alert.firedAt() == null) {
            throw new CannotReplay("it has not fired yet");
        }
        recorded.requireEvaluatedHere(alert);
        present = rules;
        excerpt = recorded.readings(alert, null);
        MarkedAlert marked = new MarkedAlert(alert, true, noise);
        until = marked.endOr(excerpt.to());
        endAtGap();
        then = rulesOfThen();
        try {
            findFiring();
            Instant over = marked.endIn(outcome, excerpt.to());
            until = over == null ? excerpt.to() : over;
            endAtGap();
            if (!until.equals(over)) {
                notes.add("the guard covers only the first "
                        + Text.duration(Duration.between(alert.since(), until).withNanos(0)) + " of the alert, as "
                        + (alert.open() ? "that is still open" : "its later readings are not kept"));
            }
            return smallestCut();
        } finally {
            if (then != present) {
                then.close();
            }
        }
    }

    private Guard smallestCut() {
        if (!noise) {
            until = Collections.min(List.of(until, firing.worstAt().plus(LATEST)));
        }
        GuardReadings readings = new GuardReadings(firing.reasons(), excerpt.readings(), until);
        String tooLarge = null;
        for (List<Telemetry> selection : readings.selections()) {
            for (Instant begin : beginnings(selection, readings.looksBack())) {
                List<Telemetry> some = GuardReadings.from(selection, begin);
                long series = GuardReadings.countSeries(some);
                if (series > MAX_SERIES || some.size() > MAX_READINGS) {
                    tooLarge = tooLarge != null ? tooLarge : series + " series with " + some.size() + " readings";
                    continue;
                }
                for (boolean exact : some.isEmpty() ? List.<Boolean>of() : List.of(false, true)) {
                    Cut cut = new Cut(some, begin, exact, readings.needsTopology());
                    if (cut.playsTheSame()) {
                        return cut.guard((int) series, some.size());
                    }
                }
            }
        }
        throw new CannotReplay((tooLarge != null
                        ? "it rests on " + tooLarge + ", and a guard holds at most " + MAX_SERIES + " series and "
                                + MAX_READINGS + " readings"
                        : "its readings alone do not raise it in the same way, as when a rule looks further back than they reach")
                + "; ./tocsin replay --against tries a change on the whole recording");
    }

    /** A gap after the alert has fired only shortens the guard. */
    private void endAtGap() {
        for (Excerpt.Gap gap : excerpt.gapsBetween(alert.since(), until)) {
            if (!gap.from().isAfter(alert.firedAt())) {
                throw CannotReplay.missing(excerpt, gap);
            }
            until = Collections.min(List.of(until, gap.from()));
        }
    }

    /** The recorded rules, so that a guard can also be cut after the correction; the present ones if those cannot be used. */
    private RuleSet rulesOfThen() {
        Map<String, String> texts = RecordedAlerts.rulesAt(excerpt, alert.firedAt());
        try {
            return texts.isEmpty() || texts.equals(present.texts()) ? present : RuleSet.of(texts);
        } catch (RuleProblems ofAnotherVersion) {
            return present;
        }
    }

    /** Replays the recording, and fetches earlier readings if a rule has looked further back, as a scenario has no state. */
    private void findFiring() {
        outcome = ReplayEngine.replay(excerpt, then);
        firing = Firing.in(outcome, alert.key(), alert.since(), until);
        if (firing == null) {
            throw new CannotReplay("its recorded readings do not raise it as they did then");
        }
        Duration lookBack = GuardReadings.lookBack(firing.reasons());
        Duration needed = Collections.min(List.of(lookBack.plus(LEAD), MAX_LOOK_BACK));
        if (alert.since().minus(needed).isBefore(excerpt.from())) {
            excerpt = recorded.readings(alert, needed);
            outcome = ReplayEngine.replay(excerpt, then);
        }
    }

    /** Shortly before the problem, and with the first reading. */
    private List<Instant> beginnings(List<Telemetry> readings, boolean looksBack) {
        Instant earliest = Collections.max(
                        List.of(readings.get(0).receivedAt(), excerpt.from().minus(LATEST)))
                .truncatedTo(ChronoUnit.SECONDS);
        Instant shortly = alert.since().minus(LEAD).truncatedTo(ChronoUnit.SECONDS);
        return looksBack || !shortly.isAfter(earliest) ? List.of(earliest) : List.of(shortly, earliest);
    }

    /** Some readings as a scenario. */
    private final class Cut {
        private final CaseWriter writer;
        private final Instant begin;
        private final String subject;

        /** Whether the readings also raise an earlier alert of the same key, which the guard is not about. */
        private final boolean firesBefore;

        private final ZoneId zone = Firing.named(excerpt.header().zone());

        private Cut(List<Telemetry> some, Instant begin, boolean exact, boolean withTopology) {
            this.writer = new CaseWriter(excerpt.header(), some, begin, exact, redact);
            this.begin = begin;
            Topology topology = excerpt.header().topologies().get(alert.cluster());
            if (withTopology && topology != null) {
                writer.declare(alert.cluster(), topology);
            }
            this.firesBefore =
                    Firing.in(outcome, alert.key(), begin, alert.since().minus(JUST_BEFORE)) != null;
            this.subject = writer.redacted(alert.subject());
        }

        private boolean playsTheSame() {
            Instant early = firing.at().minus(TOLERANCE);
            Instant worst = firing.worstAt().plus(TOLERANCE);
            return passes(
                            then,
                            text(
                                    "",
                                    (early.isAfter(firesBefore ? alert.since() : begin)
                                                    ? expect(early, "does_not_fire", null)
                                                    : "")
                                            + expect(firing.at().plus(TOLERANCE), "fires", null)
                                            + expect(worst, "fires", firing.worst())
                                            + (until.isAfter(worst) ? writer.entry(until) : "")))
                    && passes(then, text("", expect(until, "fires", firing.worst())));
        }

        private Guard guard(int series, int count) {
            String timeline = noise ? expect(until, "does_not_fire", null) : expect(until, "fires", firing.worst());
            boolean passes = passes(present, text("", timeline));
            String type = Text.cut(alert.alertType(), 60).replaceAll("[^\\w-]", "_");
            return new Guard(
                    "guards/" + type + "-" + alert.firedAt().atZone(zone).toLocalDate() + "-"
                            + alert.id().replaceAll("[^\\w-]", "_") + ScenarioFile.ENDING,
                    name(),
                    text(passes ? "" : "known_failure: true  # delete this line once the guard passes\n", timeline),
                    series,
                    count,
                    passes,
                    writer.sensitive(),
                    notes);
        }

        private String name() {
            return Text.clean(alert.alertType() + " on " + Text.cut(subject, 60) + ", "
                    + NIGHT.format(alert.firedAt().atZone(zone)));
        }

        private String text(String mark, String timeline) {
            return "description: the readings behind alert " + alert.id() + ", which was " + (noise ? "noise" : "real")
                    + "\n"
                    + "guard: true\n" + mark
                    + "cases:\n" + writer.item(name(), timeline);
        }

        private String expect(Instant at, String list, Severity severity) {
            return writer.expect(firesBefore ? alert.since() : null, at, list, alert.alertType(), subject, severity);
        }

        private boolean passes(RuleSet rules, String text) {
            return text.getBytes(StandardCharsets.UTF_8).length <= ScenarioReader.MAX_FILE_BYTES - 100
                    && CaseWriter.passes(new ScenarioRunner(rules), text);
        }
    }
}
