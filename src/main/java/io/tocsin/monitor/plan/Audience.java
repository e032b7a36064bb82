package io.tocsin.monitor.plan;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.UnknownImpact;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names for which an alert has one severity, with the receivers behind them and the preferences of their people at an instant. They
 * are the names of the alert's own route or of a team that it affects, or some of these.
 */
public final class Audience {
    private final Alert alert;
    private final Set<String> names;
    private final Severity severity;
    private final AffectedTeam team;
    private final Recipients recipients;
    private final Instant now;

    // looked up on first use, as most steps notify no one
    private Map<String, Duration> delays;
    private Map<String, Duration> intervals;

    Audience(
            Alert alert,
            Collection<String> names,
            Severity severity,
            AffectedTeam team,
            Recipients recipients,
            Instant now) {
        this.alert = alert;
        this.names = new TreeSet<>(names);
        this.severity = severity;
        this.team = team;
        this.recipients = recipients;
        this.now = now;
    }

    /**
     * From when quiet hours let the present level of a team through to one of its people, which may be in the past.
     *
     * @return empty if the team has no person who takes alerts of its severity
     */
    public static Optional<Instant> peopleReachedFrom(
            Alert cause, AffectedTeam team, Recipients recipients, Instant now) {
        Audience routed =
                new Audience(cause, team.route().receivers(), team.route().severity(), team, recipients, now);
        Instant since = team.levelSince();
        return routed.people().receivers().stream()
                .map(receiver -> Objects.requireNonNullElse(routed.morning(receiver, since), since))
                .min(Instant::compareTo);
    }

    /** The same route and severity with other names, such as those of one step. */
    Audience named(Collection<String> others) {
        boolean isSame = others.size() == names.size() && others.containsAll(names);
        return isSame ? this : new Audience(alert, others, severity, team, recipients, now);
    }

    /** The same for one name. */
    Audience named(String name) {
        return named(List.of(name));
    }

    /** Its rotas and people, without the receivers that it names directly. */
    public Audience people() {
        return named(names.stream().filter(recipients::isOnCall).toList());
    }

    /** The same names as they would be notified of a warning. */
    Audience ofWarning() {
        return new Audience(alert, names, Severity.WARNING, team, recipients, now);
    }

    /** Its receivers, rotas and people, in alphabetical order. */
    public Set<String> names() {
        return Collections.unmodifiableSet(names);
    }

    /** How severe the alert is for these names. For a team, it is the severity of its consequences. */
    public Severity severity() {
        return severity;
    }

    /** Null for the own route. */
    AffectedTeam team() {
        return team;
    }

    /** The receivers behind the names that take alerts of its severity, in alphabetical order. */
    public Set<String> receivers() {
        return Collections.unmodifiableSet(delays().keySet());
    }

    /** How long a receiver waits for an acknowledgement. */
    Duration delay(String receiver) {
        return delays().getOrDefault(receiver, Duration.ZERO);
    }

    private Map<String, Duration> delays() {
        if (delays == null) {
            delays = recipients.of(alert, severity, names, now);
        }
        return delays;
    }

    /** The receivers that their people want repeated, each with its interval. */
    public Map<String, Duration> intervals() {
        if (intervals == null) {
            intervals = Collections.unmodifiableMap(recipients.intervals(alert, severity, names, now));
        }
        return intervals;
    }

    /** Whether quiet hours hold a receiver back now. */
    boolean isQuiet(String receiver) {
        return quietUntil(receiver, now) != null;
    }

    /** The end of the quiet hours that hold a receiver back at an instant or after its delay from then; null if none do. */
    Instant morning(String receiver, Instant from) {
        Instant morning = quietUntil(receiver, from);
        return morning == null ? quietUntil(receiver, from.plus(delay(receiver))) : morning;
    }

    /** The end of the quiet hours that hold a receiver back at an instant; null if none do. */
    Instant quietUntil(String receiver, Instant at) {
        PersonSettings.QuietHours hours =
                severity == Severity.CRITICAL ? null : recipients.quietHours(receiver, names.contains(receiver));
        return hours == null || hours.passUnknownImpact() && severity == Severity.WARNING && UnknownImpact.of(alert)
                ? null
                : hours.endAfter(at);
    }
}
