package io.tocsin.monitor.guard;

import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Outage;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says whether there is a reason why nobody is paged for a critical alert. These are all that count:
 *
 * <ul>
 *   <li>one of the {@link PromiseExceptions};
 *   <li>a response whose author was shown the alert, or the wave that it belongs to;
 *   <li>the documented wait for a pending cause, or after the end of a cause;
 *   <li>a planned message to its own route that names or counts it, and whose alert is open and unanswered.
 * </ul>
 *
 * It repeats on purpose what other classes decide, as it is there to find their mistakes.
 */
public final class Justifications {
    /** A server may have been last heard this long before it died. */
    private static final Duration LAST_HEARD = Duration.ofSeconds(90);

    private static final int LONGEST_CHAIN = 16;
    private static final String DEAD = "node_failure";

    private final SessionView session;
    private final Function<String, StoredAlert> open;
    private final PromiseExceptions exceptions;
    private final RowDelays delays;
    private final Supplier<Recipients> recipients;

    /**
     * For one cluster.
     *
     * @param open an open alert by its id; null if there is none
     */
    public Justifications(
            SessionView session,
            Function<String, StoredAlert> open,
            PromiseExceptions exceptions,
            RowDelays delays,
            Supplier<Recipients> recipients) {
        this.session = session;
        this.open = open;
        this.exceptions = exceptions;
        this.delays = delays;
        this.recipients = recipients;
    }

    /** Whether the route of an alert has anybody but the log, once the delays of its rows are over. */
    boolean isRouted(StoredAlert life) {
        return !resolve(life, session.concluded().routes(life.alert().id())).isEmpty();
    }

    /** Whether an alert that is held back has a justification at present. */
    boolean hasOne(StoredAlert life, Instant now) {
        Alert alert = life.alert();
        Suppression held = alert.suppression();
        GroupState state = life.tracking().group();
        if (state.repair() != null && state.repair().until().isAfter(now) || exceptions.isSilenced(alert, now)) {
            return true;
        }
        if (alert.acknowledged()) {
            return state.cover() == null
                    || !state.cover().untilRepair()
                    || open.apply(state.cover().alertId()) != null
                    || held != null;
        }
        if (life.phase().mayNotify()) {
            return isToldOrLed(life, now);
        }
        if (!held.isByAlert()) {
            return route(life, now).isEmpty();
        }
        if (held.until() != null && (held.until().isAfter(now) || held.awaitsReading() && alert.stale())) {
            return true;
        }
        return held.kind() == Suppression.Kind.CONSEQUENCE && isStoodFor(life, now)
                || route(life, now).isEmpty();
    }

    private boolean isToldOrLed(StoredAlert life, Instant now) {
        if (!life.link().follows()) {
            return hasReached(life, life, now);
        }
        StoredAlert leader = open.apply(life.link().leaderId());
        return leader != null
                && leader.phase().mayNotify()
                && !leader.alert().acknowledged()
                && route(life, now).stream()
                        .allMatch(name -> knows(life, name, now)
                                || knows(leader, name, now)
                                        && (life.tracking().group().unnamedSince() != null
                                                || isNamedInGroup(life, leader)));
    }

    private boolean isNamedInGroup(StoredAlert life, StoredAlert leader) {
        return Stream.of(leader, open.apply(life.link().causeId()))
                .filter(Objects::nonNull)
                .anyMatch(
                        other -> other.tracking().group().mentions().named().containsKey(ShownAlert.of(life.alert())));
    }

    /** Follows the certain causes of an alert up to the one for which people are paged. */
    private boolean isStoodFor(StoredAlert life, Instant now) {
        StoredAlert direct = open.apply(life.alert().suppression().id());
        if (direct == null) {
            return false;
        }
        // the alert about a rack or a switch adds nothing to the losses of its nodes, each of which needs a
        // justification of its own
        boolean sumsUp = life.alert().alertType().equals("nodes_silent")
                ? isAboutSeveral(direct.alert())
                : life.alert().alertType().equals("nodes_unreachable") && Outage.isAbout(direct.alert());
        if (sumsUp || exceptions.standsFor(direct.alert(), life.alert())) {
            return true;
        }
        StoredAlert cause = direct;
        for (int links = 0; cause != null && links < LONGEST_CHAIN && isAboutSeveral(cause.alert()); links++) {
            Suppression held = cause.alert().suppression();
            if (!cause.phase().mayNotify() && !held.isByAlert()) {
                return !exceptions.isSilencedAsShown(cause.alert(), now)
                        || covers(cause, OutageResponse.idOfSilence(held.id()), life);
            }
            Ack ack = ackFor(cause, life);
            boolean isCovered = ack != null && covers(cause, OutageResponse.idOfAck(ack.by()), life);
            // what an acknowledgement leaves out may still be paged by a cause further up
            if (isCovered || ack != null && cause.phase().mayNotify()) {
                return isCovered;
            }
            if (cause.phase().mayNotify()) {
                return (isInWave(life, direct) || isCounted(life, cause)) && hasReached(cause, life, now);
            }
            StoredAlert above = open.apply(held.id());
            if (held.until() != null && held.until().isAfter(now)
                    || above != null && exceptions.standsFor(above.alert(), cause.alert())) {
                return true;
            }
            cause = above;
        }
        return false;
    }

    private static boolean isAboutSeveral(Alert alert) {
        return alert.node() == null && alert.alertType().startsWith("nodes_");
    }

    /** That of the whole cause, or that of the team whose route an alert has; null if there is neither. */
    private Ack ackFor(StoredAlert cause, StoredAlert life) {
        if (cause.alert().acknowledged()) {
            return cause.alert().ack();
        }
        Set<String> names = resolve(life, delays.routes(life));
        List<AffectedTeam> own = cause.tracking().affected().stream()
                .filter(team -> team.running()
                        && team.route().severity() == Severity.CRITICAL
                        && withoutLog(team.route().receivers()).equals(names))
                .toList();
        return own.isEmpty() || !own.stream().allMatch(AffectedTeam::hasOwnAck)
                ? null
                : own.get(0).ack();
    }

    private boolean covers(StoredAlert cause, String responseId, StoredAlert life) {
        OutageResponse response = cause.tracking().responses().stream()
                .filter(one -> one.id().equals(responseId))
                .findFirst()
                .orElse(null);
        if (response == null || response.shown() == null) {
            // of one from 0.2.0 it is unknown what was shown
            return true;
        }
        Alert alert = life.alert();
        String node = alert.node() == null ? "" : Source.name(alert.node(), null);
        Set<ShownAlert> shown = response.shown();
        if (shown.contains(ShownAlert.of(alert)) || shown.contains(new ShownAlert(DEAD, node, Severity.CRITICAL))) {
            return true;
        }
        boolean dead = alert.alertType().equals(DEAD);
        boolean isNews = dead
                        && shown.stream()
                                .anyMatch(one ->
                                        one.subject().equals(node) && one.type().equals("node_silent"))
                || shown.stream()
                        .noneMatch(one -> one.severity() == Severity.CRITICAL
                                && (!dead || one.type().equals(DEAD)));
        boolean isSameWave = response.wave() != null
                && !began(life)
                        .isAfter(latest(response.wave(), cause.alert().firedAt())
                                .plus(Incident.ONE_OUTAGE)
                                .plus(LAST_HEARD))
                && (!Outage.isAbout(cause.alert()) || response.wave().equals(waveOf(cause)));
        // hours or an edit bring an acknowledged server to nobody
        boolean isTakenOn = alert.node() != null && response.nodes().contains(alert.node());
        Set<String> names = resolve(life, session.concluded().routes(alert.id()));
        return !isNews
                && (isTakenOn
                        || isSameWave
                                && response.routings().stream()
                                        .anyMatch(known -> known.receivers().containsAll(names)));
    }

    private boolean isInWave(StoredAlert life, StoredAlert cause) {
        return !began(life)
                .isAfter(latest(waveOf(cause), cause.alert().firedAt())
                        .plus(Incident.ONE_OUTAGE)
                        .plus(LAST_HEARD));
    }

    private static boolean isCounted(StoredAlert life, StoredAlert cause) {
        Instant since = life.alert().firedAt().truncatedTo(ChronoUnit.MICROS);
        return cause.tracking().group().mentions().messages().values().stream().anyMatch(at -> !at.isBefore(since));
    }

    private static Instant waveOf(StoredAlert cause) {
        Instant began = Outage.isAbout(cause.alert())
                ? Outage.beganOf(cause.alert())
                : cause.tracking().holds().stream()
                        .map(LifecycleState.Hold::since)
                        .min(Comparator.naturalOrder())
                        .orElse(cause.alert().since());
        return began.truncatedTo(ChronoUnit.SECONDS);
    }

    /** The alert about a server that reports seldom begins long after its loss. */
    private Instant began(StoredAlert life) {
        Alert alert = life.alert();
        Source source = alert.node() != null && alert.alertType().startsWith("node_")
                ? session.sources().node(alert.node())
                : null;
        return source != null && source.lastSeen() != null && source.lastSeen().isBefore(alert.since())
                ? source.lastSeen()
                : alert.since();
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** Whether the messages about one alert were planned for the whole route of another, which may be the same. */
    private boolean hasReached(StoredAlert speaker, StoredAlert life, Instant now) {
        return route(life, now).stream()
                .allMatch(name -> knows(speaker, name, now) && !isOutOfDate(speaker, life, name, now));
    }

    /**
     * Whether no receiver of a name has a critical page as its last word. This can only take a justification away. The teams of a cause may
     * have responded for it, and their consequences are judged one by one.
     */
    private boolean isOutOfDate(StoredAlert speaker, StoredAlert life, String name, Instant now) {
        List<String> names = List.of(name, speaker.tracking().paging().people().getOrDefault(name, name));
        List<LastNotification> words =
                recipients.get().of(speaker.alert(), Severity.CRITICAL, names, now).keySet().stream()
                        .map(receiver -> LastNotification.of(speaker, receiver))
                        .filter(Objects::nonNull)
                        .toList();
        boolean hasTeams = speaker == life && !life.tracking().affected().isEmpty();
        return !words.isEmpty()
                && !speaker.tracking().isNormal()
                && words.stream().noneMatch(word -> word.rings(Severity.CRITICAL) || hasTeams && word.isTaken());
    }

    private boolean knows(StoredAlert speaker, String name, Instant now) {
        Set<String> heard = speaker.tracking().heard();
        return heard.contains(name)
                || speaker.tracking().passedOver().contains(name)
                || recipients.get().of(speaker.alert(), Severity.CRITICAL, List.of(name), now).keySet().stream()
                        .anyMatch(heard::contains);
    }

    /** The names on the route of an alert that lead to a receiver now, without those that wait for the delay of their row. */
    private Set<String> route(StoredAlert life, Instant now) {
        Set<String> names = resolve(life, delays.routes(life));
        names.removeIf(
                name -> recipients.get().of(life.alert(), List.of(name), now).isEmpty());
        return names;
    }

    /** Names as they apply to an alert, whose labels may choose the target of a receiver. */
    private Set<String> resolve(StoredAlert life, Set<String> names) {
        Set<String> resolved = new HashSet<>(recipients.get().withoutPeople(life.alert(), names));
        names.stream().filter(recipients.get()::isOnCall).forEach(resolved::add);
        return withoutLog(resolved);
    }

    private static Set<String> withoutLog(Set<String> names) {
        return names.stream()
                .filter(name -> !name.equals(RowRouting.LOG))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
