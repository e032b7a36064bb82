package io.tocsin.monitor.paging;

import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One alert as the rules see it now. It is all that paging knows of the rest of the monitor.
 *
 * @param severity its severity, or the one with which it would fire
 * @param coming the severity that it gets when its running holds are over
 * @param state whether it is open, and whether it still fails
 * @param muted whether it is silenced, in maintenance or inhibited
 * @param rows whom it notifies; an outage has none, as its servers notify their own people
 * @param people whom the names in its rows stand for; any other name is a receiver
 * @param links its possible causes, the preferred one first
 * @param drain for how long its windows still show a fault after any repair
 * @param group the alert group in which it shares an incident with others; null for none
 */
public record AlertFacts(
        Severity severity,
        Severity coming,
        State state,
        boolean muted,
        List<Row> rows,
        Map<String, Addressee> people,
        List<Link> links,
        Duration drain,
        Group group) {
    public AlertFacts {
        rows = List.copyOf(rows);
        people = Map.copyOf(people);
        links = List.copyOf(links);
    }

    Addressee addressee(String name) {
        Addressee known = people.get(name);
        return known == null ? Addressee.of(name) : known;
    }

    /** How far an alert has come. */
    public enum State {
        /** Its hold is not over. A page can name it already, and its consequences may wait for it. */
        PENDING,
        /** It is open, and its readings are bad. */
        FAILING,
        /** Its last readings were bad, but are from before the repair of its cause. It is not known to be back, and pages nobody. */
        UNCONFIRMED,
        /** It is open, but its readings are normal: it flaps, drains or waits for its resolve delay. */
        CALM
    }

    /**
     * A row of a table of routes, the step of a rule or the default escalation.
     *
     * @param names those whom it notifies at first
     * @param steps those whom it notifies while nobody responds
     * @param delay for how long after the firing it notifies nobody
     * @param opened when its present hours have begun: {@link #ALWAYS} if it has none, and null outside them
     * @param fallback whether it applies only because the alert has no owner
     */
    public record Row(
            List<String> names, List<EscalationStep> steps, Duration delay, Instant opened, boolean fallback) {
        /** The beginning of the hours of a row that applies at any time. */
        public static final Instant ALWAYS = Instant.MIN;

        public Row {
            names = List.copyOf(names);
            steps = List.copyOf(steps);
        }

        /** All whom it notifies sooner or later; nobody outside its hours. */
        Stream<String> everybody() {
            return opened == null
                    ? Stream.empty()
                    : Stream.concat(names.stream(), steps.stream().flatMap(step -> step.to().stream()));
        }
    }

    /**
     * The conclusion of a rule that another alert causes this one.
     *
     * @param cause the key of that alert
     * @param certainty how sure that is
     * @param recovery for how long this alert may outlast the cause before it is a fault of its own
     * @param awaited whether its first page waits while the cause is pending
     */
    public record Link(String cause, Certainty certainty, Duration recovery, boolean awaited) {}

    /** How sure a link is, in falling order. */
    public enum Certainty {
        /** The alert is on the same node or service as its cause, behind it, or part of a lost quorum. */
        CERTAIN,
        /** The alert is one of many in an outage or at a place. */
        WAVE,
        /** A rule with {@code @likely} guesses it. */
        LIKELY
    }

    /**
     * An alert group.
     *
     * @param name the same for all its alerts
     * @param waits by receiver, how long after a page about the group this alert waits for others; no entry for not at all
     */
    public record Group(String name, Map<String, Duration> waits) {
        public Group {
            waits = Map.copyOf(waits);
        }
    }
}
