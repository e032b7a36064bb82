package io.tocsin.monitor.coverage;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.FailedNode;
import io.tocsin.model.Incident;
import io.tocsin.model.Outage;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.MentionedAlerts;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which critical alerts a cause may hold back that stands for several nodes, such as a silent rack. Such a cause may stay open for
 * days, and its message was about the nodes that it had then. So it holds back only what began in its wave, and only what each response to
 * it covers. The servers of an outage are judged before they join it, and {@code outage.OutageResponses} records the responses there.
 */
public final class SeveralNodes implements AlertFollower {
    private static final String UNREACHABLE = "nodes_unreachable";
    private static final Set<String> PLACES = Set.of("nodes_silent", UNREACHABLE);

    private final AlertRegistry alerts;
    private final SessionView session;
    private final Supplier<SilenceIndex> silences;
    private final Function<Alert, OutageResponse.Routing> routing;
    private final BiFunction<StoredAlert, StoredAlert, Set<Ack>> teamAcks;
    private final EndedPlaces ended;

    /**
     * By id, when an alert was let go because a response does not cover it. It may escalate at once, and its next level may then reach only
     * people whom the response covers. It must not be held back again for that.
     */
    private final Map<String, Instant> releasedAt = BoundedMap.lastUsed(10_000);

    /**
     * For one cluster.
     *
     * @param silences gives the silences in force
     * @param routing gives whom an open alert would reach by itself
     * @param teamAcks gives those acknowledgements of a cause's teams that would hold for a further consequence
     */
    public SeveralNodes(
            AlertRegistry alerts,
            SessionView session,
            Supplier<SilenceIndex> silences,
            Function<Alert, OutageResponse.Routing> routing,
            BiFunction<StoredAlert, StoredAlert, Set<Ack>> teamAcks,
            EndedPlaces ended) {
        this.ended = ended;
        this.alerts = alerts;
        this.session = session;
        this.silences = silences;
        this.routing = routing;
        this.teamAcks = teamAcks;
    }

    /** Whether an alert is about the nodes of one rack, switch, proxy or observer. */
    public static boolean isPlace(Alert alert) {
        return PLACES.contains(alert.alertType());
    }

    /** Whether an alert is about a place or an outage. */
    public static boolean isAboutSeveral(Alert alert) {
        return isPlace(alert) || Outage.isAbout(alert);
    }

    /** Whether an alert is about several nodes, and nobody could know of it at an instant. */
    public static boolean firedAfter(Alert alert, Instant at) {
        return isAboutSeveral(alert)
                && alert.firedAt().truncatedTo(ChronoUnit.MICROS).isAfter(at);
    }

    /** Whether a cause may hold back an alert that the rules name as its certain consequence. */
    public boolean mayHide(StoredAlert cause, StoredAlert life, Instant now) {
        Alert alert = life.alert();
        if (Outage.isAbout(alert) && isPlace(cause.alert())) {
            return severalAbove(cause).allMatch(one -> mayHideOutage(one, life, now));
        }
        boolean isLoss = isLoss(alert);
        boolean isJudgedHere = Outage.isAbout(cause.alert())
                ? !isLoss && !isPlace(alert)
                : isPlace(cause.alert()) && cause.alert().node() == null;
        if (!isJudgedHere
                || alert.severity() != Severity.CRITICAL
                || cause.alert().state() == AlertState.PENDING
                || session.concluded().inhibits(cause.alert().id(), alert.id())) {
            return true;
        }
        boolean isAnswered =
                !responseIds(cause, teamAcks.apply(cause, life).stream(), now).isEmpty();
        return (isAnswered
                        || isInEachWave(alert, cause)
                        || isSilenced(cause.alert())
                        || isHeldBy(alert, cause) && wasCounted(life, cause))
                && severalAbove(cause).allMatch(one -> isCoveredByAllResponses(life, one, cause, now));
    }

    /** A second wave is a second outage, also where its switch has explained it and is itself held back by the first one. */
    private boolean mayHideOutage(StoredAlert above, StoredAlert outage, Instant now) {
        if (!above.tracking().responses().isEmpty()) {
            return criticalLosses(outage.alert()).allMatch(loss -> isCoveredByAllResponses(loss, above, outage, now));
        }
        return isPlace(above.alert()) || isInWave(outage.alert(), above);
    }

    /** A cause and the alerts about several nodes above it. A rack may itself be held back by an outage to which somebody has responded. */
    private Stream<StoredAlert> severalAbove(StoredAlert cause) {
        return CauseChain.from(cause, alerts::life).members().stream().filter(one -> isAboutSeveral(one.alert()));
    }

    private Stream<StoredAlert> criticalLosses(Alert outage) {
        return outage.namedNodes().stream()
                .flatMap(node -> session.alertsAbout(node).stream())
                .map(alerts::life)
                .filter(life -> life != null
                        && isLoss(life.alert())
                        && life.alert().severity() == Severity.CRITICAL
                        && life.alert().state() != AlertState.PENDING);
    }

    /** Whether an alert says that one node is dead or silent. */
    public static boolean isLoss(Alert alert) {
        return alert.alertType().equals(ResponseCoverage.DEAD)
                || alert.alertType().equals(ResponseCoverage.SILENT);
    }

    /** A switch that an outage takes in has no page of its own, so its five minutes must not be added to those of the outage. */
    private boolean isInEachWave(Alert alert, StoredAlert cause) {
        return isInWave(alert, cause)
                && severalAbove(cause)
                        .filter(one -> Outage.isAbout(one.alert()))
                        .allMatch(one -> isInWave(alert, one));
    }

    private static boolean isInWave(Alert alert, StoredAlert cause) {
        return cause.alert().firedAt() == null || !alert.since().isAfter(waveEnd(cause));
    }

    /** @param direct the alert that would hold it back, which is the answered one or lies below that */
    private boolean isCoveredByAllResponses(StoredAlert life, StoredAlert answered, StoredAlert direct, Instant now) {
        Alert alert = life.alert();
        Set<String> holding = responseIds(answered, teamAcks.apply(answered, life).stream(), now);
        if (holding.isEmpty()) {
            return true;
        }
        // what has paged by itself goes on doing so, unless it was shown
        boolean pages = life.phase().mayNotify()
                && (now.equals(releasedAt.get(alert.id()))
                        || life.tracking().heard().stream().anyMatch(name -> !name.equals(RowRouting.LOG)));
        ResponseCoverage.Candidate candidate = new ResponseCoverage.Candidate(
                ShownAlert.of(alert),
                alert.node(),
                isInWave(alert, answered) && !pages ? waveOf(answered) : null,
                () -> routing.apply(alert),
                () -> alert.perLabelSet().stream()
                        .<Map<String, String>>map(MatcherSet::labels)
                        .toList());
        // a response without a record is from 0.2.0, and covers what it has held back so far
        boolean isCovered = holding.stream()
                .allMatch(id -> Optional.ofNullable(ended.response(answered, id))
                        .map(one -> ResponseCoverage.covers(one, candidate) || summarizesWhatWasShown(alert, one))
                        .orElse(isHeldBy(alert, direct) || Outage.isAbout(answered.alert())));
        if (!isCovered && isHeldBy(alert, direct)) {
            releasedAt.put(alert.id(), now);
        }
        return isCovered;
    }

    /** The silence of a rack turns critical only minutes after its page, and adds nothing for somebody who was shown all its servers as dead. */
    private boolean summarizesWhatWasShown(Alert alert, OutageResponse response) {
        Collection<String> nodes = isPlace(alert) && response.shown() != null ? session.nodesOf(alert) : List.of();
        return !nodes.isEmpty()
                && nodes.stream()
                        .map(node -> ResponseCoverage.server(ResponseCoverage.DEAD, node, alert.severity()))
                        .allMatch(response.shown()::contains);
    }

    /** When the present wave began, in whole seconds. An alert that flaps has a new one with each return. */
    private static Instant waveOf(StoredAlert cause) {
        Instant began = Outage.isAbout(cause.alert())
                ? Outage.beganOf(cause.alert())
                : cause.tracking().holds().stream()
                        .map(LifecycleState.Hold::since)
                        .min(Comparator.naturalOrder())
                        .orElse(cause.alert().since());
        return began.truncatedTo(ChronoUnit.SECONDS);
    }

    private static Instant waveEnd(StoredAlert cause) {
        Instant fired = cause.alert().firedAt();
        return (waveOf(cause).isAfter(fired) ? waveOf(cause) : fired).plus(Incident.ONE_OUTAGE);
    }

    private static boolean wasCounted(StoredAlert consequence, StoredAlert cause) {
        return cause.tracking().group().mentions().messages().values().stream()
                .anyMatch(at -> !at.isBefore(consequence.alert().firedAt().truncatedTo(ChronoUnit.MICROS)));
    }

    private static boolean isHeldBy(Alert alert, StoredAlert cause) {
        return Suppression.isConsequence(alert)
                && alert.suppression().id().equals(cause.alert().id());
    }

    private static boolean isSilenced(Alert alert) {
        return alert.suppression() != null
                && (alert.suppression().kind() == Suppression.Kind.SILENCE
                        || alert.suppression().kind() == Suppression.Kind.MAINTENANCE);
    }

    /** Those of its own acknowledgement, of some of its teams, and of the silence that holds it back if that was made from it. */
    private Set<String> responseIds(StoredAlert cause, Stream<Ack> ofTeams, Instant now) {
        Set<String> ids = new TreeSet<>();
        Stream.concat(Stream.ofNullable(cause.alert().ack()), ofTeams)
                .forEach(ack -> ids.add(OutageResponse.idOfAck(ack.by())));
        Stream.ofNullable(silenceMadeFrom(cause, now)).forEach(one -> ids.add(OutageResponse.idOfSilence(one.id())));
        return ids;
    }

    /**
     * The silence that holds a cause back, if that was made from it or from an earlier alert of its key; otherwise null. One that names
     * a rack before it is lost announces work there, and covers all of it.
     */
    private Silence silenceMadeFrom(StoredAlert life, Instant now) {
        Alert cause = life.alert();
        return !isSilenced(cause)
                ? null
                : silences.get().naming(cause.key(), cause.id(), now).stream()
                        .filter(one -> one.id().equals(cause.suppression().id())
                                && (!one.createdAt().isBefore(cause.since())
                                        || ended.response(life, OutageResponse.idOfSilence(one.id())) != null))
                        .findFirst()
                        .orElse(null);
    }

    /** Has the resolution of a place name what still fails there and may not page again: its lost nodes, and acknowledged consequences. */
    @Override
    public StoredAlert ending(StoredAlert life, Instant now) {
        Alert place = life.alert();
        if (!isPlace(place) || place.firedAt() == null) {
            return life;
        }
        Set<String> consequences = session.concluded().consequences(place.id());
        Set<String> ids = new TreeSet<>(consequences);
        session.nodesOf(place).forEach(node -> ids.addAll(session.alertsAbout(node)));
        List<Alert> failing = ids.stream()
                .map(alerts::life)
                .filter(one -> one != null && !one.tracking().isNormal())
                .map(StoredAlert::alert)
                .filter(one -> one.severity() == Severity.CRITICAL && one.state() != AlertState.PENDING)
                .filter(one -> isLoss(one)
                        ? !FailedNode.hasReportedAgain(one) && !pagesAfter(one, life)
                        : one.acknowledged()
                                && (consequences.contains(one.id())
                                        || Suppression.isConsequence(one)
                                                && Rules.beganTogether(one.since(), place.since())))
                .toList();
        return failing.isEmpty() ? life : life.with(life.link().endingWith(EffectsText.notBack(failing, place)));
    }

    /** Whether only a place holds an alert back. Many servers are merely not due to report yet when it ends, and the others page then. */
    private boolean pagesAfter(Alert alert, StoredAlert place) {
        return !alert.acknowledged()
                && isHeldBy(alert, place)
                // those whose hours have ended would not get that page
                && !hasChangedItsRoute(alerts.life(alert.id()))
                && place.tracking().schedule().left().isEmpty()
                && Set.of(place.alert().id()).containsAll(session.concluded().causes(alert.id()));
    }

    /** Whether a row has stopped applying to an alert, or hours have brought one, which may have replaced the default routing. */
    private boolean hasChangedItsRoute(StoredAlert life) {
        EscalationSchedule schedule = life.tracking().schedule();
        return !schedule.left().isEmpty()
                || session.concluded().targets(life.alert().id()).stream()
                        .filter(target -> target.delay().isZero())
                        .map(target -> schedule.row(target.key()))
                        .anyMatch(row ->
                                row != null && row.since().isAfter(life.alert().levelSince()));
    }

    /** Records the responses to a place that are new, and forgets those that have ended. */
    @Override
    public void changed(Decision.Changed changed, StoredAlert stored, TransitionCause trigger, Instant now) {
        if (isPlace(stored.alert()) && !stored.alert().open() && stored.alert().firedAt() != null) {
            ended.add(stored);
        }
        StoredAlert cause = isPlace(stored.alert()) ? alerts.life(stored.alert().id()) : null;
        if (cause == null || cause.alert().state() == AlertState.PENDING) {
            return;
        }
        Set<String> standing = responseIds(
                cause,
                cause.tracking().affected().stream()
                        .filter(AffectedTeam::hasOwnAck)
                        .map(AffectedTeam::ack),
                now);
        List<OutageResponse> responses = new ArrayList<>(cause.tracking().responses());
        responses.removeIf(one -> !standing.remove(one.id()));
        Silence silence = silenceMadeFrom(cause, now);
        for (String id : standing) {
            boolean isLimited = silence != null
                    && id.equals(OutageResponse.idOfSilence(silence.id()))
                    && !silence.accountMatchers().isEmpty();
            responses.add(Objects.requireNonNullElseGet(
                    ended.response(cause, id),
                    () -> given(id, cause, isLimited ? List.of(silence.accountMatchers()) : List.of(), null, null)));
        }
        store(cause, responses);
    }

    /**
     * Records for what an acknowledgement was given that a place has just got. Nothing happens for any other alert.
     *
     * @param via the receiver in whose message it was given; null for none
     * @param shownAt the time of the message to which the person has responded; null for the latest one
     */
    public void acknowledged(String alertId, String by, AccountScope scope, String via, Instant shownAt) {
        StoredAlert cause = alerts.life(alertId);
        if (cause == null || !isPlace(cause.alert())) {
            return;
        }
        List<OutageResponse> responses = new ArrayList<>(cause.tracking().responses());
        responses.replaceAll(one -> one.id().equals(OutageResponse.idOfAck(by))
                ? given(one.id(), cause, scope.alternatives(), via, shownAt)
                : one);
        store(cause, responses);
    }

    private void store(StoredAlert cause, List<OutageResponse> responses) {
        if (!responses.equals(cause.tracking().responses())) {
            alerts.replaceAndStore(
                    new StoredAlert(cause.alert(), cause.tracking().withResponses(responses), cause.because()));
        }
    }

    /**
     * The servers and critical alerts that a message about an alert names or counts at present, if that is about several nodes.
     *
     * @param until only what had begun by then
     */
    public List<ShownAlert> named(StoredAlert cause, Instant until) {
        Alert alert = cause.alert();
        if (!isAboutSeveral(alert)) {
            return List.of();
        }
        List<ShownAlert> named = new ArrayList<>(List.of(ShownAlert.of(alert)));
        // a place lists nodes whose own alerts may fire only later; an outage knows itself when each server has joined
        if (isPlace(alert)) {
            String type = alert.alertType().equals(UNREACHABLE) ? ResponseCoverage.DEAD : ResponseCoverage.SILENT;
            session.nodesOf(alert).stream()
                    .filter(node -> until.equals(Instant.MAX) || hadAlertBy(node, until))
                    .forEach(node -> named.add(ResponseCoverage.server(type, node, alert.severity())));
        }
        heldBelow(alert.id()).stream()
                .filter(one ->
                        one.severity() == Severity.CRITICAL && (isPlace(alert) || !isLoss(one)) && beganBy(one, until))
                .forEach(one -> named.add(ShownAlert.of(one)));
        return named;
    }

    /**
     * What the messages about an alert of several nodes have shown the author of a response. A message without a record, as one of 0.3.0 or
     * one that the alert has reused, counts for what had begun by its time.
     *
     * @param via the receiver in whose message the response was given; null for none
     * @param shownAt the time of the last message that counts; null for the latest one
     */
    public Set<ShownAlert> shown(StoredAlert cause, String via, Instant shownAt) {
        MentionedAlerts mentions = cause.tracking().group().mentions();
        Instant until = Objects.requireNonNullElse(shownAt, Instant.MAX);
        Set<ShownAlert> shown =
                mentions.shown(via != null && mentions.messages().containsKey(via) ? via : null, until);
        boolean isRecorded =
                shown.stream().anyMatch(one -> one.type().equals(cause.alert().alertType()));
        Set<ShownAlert> answered = new HashSet<>(isRecorded ? shown : named(cause, until));
        // a response to a warning is not given for what its messages named while it was still critical
        answered.removeIf(one -> one.severity().compareTo(cause.alert().severity()) > 0);
        return answered;
    }

    private OutageResponse given(
            String id, StoredAlert cause, List<List<LabelMatcher>> matchers, String via, Instant shownAt) {
        Set<ShownAlert> shown = shown(cause, via, shownAt);
        Set<OutageResponse.Routing> routings = new HashSet<>(Set.of(routing.apply(cause.alert())));
        heldBelow(cause.alert().id()).stream()
                .filter(one ->
                        shown.contains(ShownAlert.of(one)) || isLoss(one) && ResponseCoverage.lists(shown, one.node()))
                .forEach(one -> routings.add(routing.apply(one)));
        shown.addAll(stillAnswering(shownAt));
        return new OutageResponse(id, shownAt, Set.of(), waveOf(cause), routings, matchers, shown);
    }

    /**
     * The servers that send no data but still answer. They are recorded with a response, so that their death does not pass for the rest of its
     * wave.
     *
     * @param shownAt the time of the message to which somebody responds, as those count too that have died since; null for now
     */
    public List<ShownAlert> stillAnswering(Instant shownAt) {
        return alerts.openLives().stream()
                .map(StoredAlert::alert)
                .filter(alert -> alert.alertType().equals(ResponseCoverage.SILENT) && alert.node() != null)
                .filter(alert -> {
                    Source source = session.sources().node(alert.node());
                    return source != null && !source.heard() && !source.silent()
                            || shownAt != null && hasDiedSince(shownAt, alert);
                })
                .map(alert -> ResponseCoverage.server(ResponseCoverage.SILENT, alert.node(), Severity.INFO))
                .toList();
    }

    private boolean hasDiedSince(Instant at, Alert silence) {
        return session.alertsAbout(silence.node()).stream()
                .map(alerts::life)
                .anyMatch(life -> life != null && ResponseCoverage.hasDiedSince(at, silence, life.alert()));
    }

    private boolean hadAlertBy(String node, Instant at) {
        return session.alertsAbout(node).stream()
                .map(alerts::life)
                .anyMatch(life -> life != null && beganBy(life.alert(), at));
    }

    private static boolean beganBy(Alert alert, Instant at) {
        return !alert.since().truncatedTo(ChronoUnit.MICROS).isAfter(at);
    }

    /** The alerts that a cause holds back, also through others. */
    private List<Alert> heldBelow(String causeId) {
        // by their suppressions, as after a restart the rules name some causes again only when readings are back
        Map<String, List<Alert>> byCause = alerts.openLives().stream()
                .map(StoredAlert::alert)
                .filter(Suppression::isConsequence)
                .collect(Collectors.groupingBy(one -> one.suppression().id()));
        List<Alert> held = new ArrayList<>();
        Deque<String> next = new ArrayDeque<>(List.of(causeId));
        while (!next.isEmpty()) {
            for (Alert one : Objects.requireNonNullElse(byCause.remove(next.poll()), List.<Alert>of())) {
                held.add(one);
                next.add(one.id());
            }
        }

        return held;
    }
}
