package io.tocsin.monitor.likely;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Incident;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.coverage.ResponseCoverage;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the last message about a fault a true one. When Redis is back before its site, the resolution of Redis says "Not back yet: shop
 * fails", or without a reading since the repair, "Not known to be back yet". Whoever has read that is told when the last of those alerts is back, although it has had no message of its own.
 */
public final class GroupEndings implements AlertFollower {
    /** A rate that is read within this time of a repair may still count failures from before it. */
    private static final Duration ONE_SCRAPE = Duration.ofMinutes(1);

    private final AlertRegistry alerts;
    private final SessionView session;
    private final LikelyLinks links;
    private final GroupAgenda agenda;
    private final AlertEvidence evidence;

    /** For the alerts of one cluster. */
    public GroupEndings(
            AlertRegistry alerts, SessionView session, LikelyLinks links, GroupAgenda agenda, AlertEvidence evidence) {
        this.alerts = alerts;
        this.session = session;
        this.links = links;
        this.agenda = agenda;
        this.evidence = evidence;
    }

    @Override
    public StoredAlert ending(StoredAlert life, Instant now) {
        if (isEndTold(life)) {
            uncover(life);
        }
        return namingWhatFails(tellingOnlyIfLast(life), now);
    }

    /** A follower that has only been named in the messages of others ends without a word. */
    private static boolean isEndTold(StoredAlert life) {
        return life.link().follows()
                ? GroupResponses.hadOwnMessage(life)
                : life.tracking().heard().stream().anyMatch(one -> !one.equals(RowRouting.LOG));
    }

    /**
     * Whoever reads that the shop is back is no longer working on it. If a response to Redis still covered its return, that resolution would
     * stay their last word about it, so the return counts as something that they were not shown.
     */
    private void uncover(StoredAlert ended) {
        Predicate<ShownAlert> isIt = one -> one.type().equals(ended.alert().alertType())
                && one.subject().equals(ended.alert().subject());
        List<StoredAlert> related = Stream.of(
                        Stream.of(ended.link().causeId(), ended.link().leaderId())
                                .map(alerts::life)
                                .filter(Objects::nonNull),
                        links.causes(ended).stream()
                                .map(cause ->
                                        CauseChain.from(cause, alerts::life).top()),
                        agenda.dependents(ended.alert().id()).stream())
                .flatMap(some -> some)
                .distinct()
                .toList();
        for (StoredAlert other : related) {
            GroupState before = other.tracking().group();
            GroupState after = before.with(before.mentions().without((one, at) -> isIt.test(one)))
                    .answered(
                            before.response() == null ? null : before.response().without(isIt), before.cover());
            if (!after.equals(before)) {
                alerts.replaceAndStore(other.with(after));
            }
        }
    }

    /** Of 300 sites that come back, one tells the end: the first that resolves while no other still fails. */
    private StoredAlert tellingOnlyIfLast(StoredAlert life) {
        Set<String> waiting = life.tracking().group().awaitedBy();
        if (waiting.isEmpty()) {
            return life;
        }
        List<StoredAlert> others = agenda.siblings(life).toList();
        Set<String> told = new HashSet<>(waiting);
        others.stream()
                .filter(one -> !one.tracking().isNormal())
                .forEach(one -> told.removeAll(one.tracking().group().awaitedBy()));
        for (StoredAlert other : others) {
            Set<String> left = new HashSet<>(other.tracking().group().awaitedBy());
            if (left.removeAll(told)) {
                alerts.replaceAndStore(awaited(other, left));
            }
        }
        return awaited(life, told);
    }

    /** Has the end of an alert told to those who read with the end of another that it still fails. */
    private void await(StoredAlert failing, StoredAlert ended) {
        // people get no end of an alert whose message a cause has reused
        boolean isTold = Incident.of(ended.alert()).continuedBy() == null;
        Set<String> receivers = new HashSet<>(isTold ? ended.tracking().heard() : Set.of());
        receivers.addAll(ended.tracking().group().awaitedBy());
        receivers.removeAll(failing.tracking().heard());
        Set<String> before = failing.tracking().group().awaitedBy();
        if (!before.containsAll(receivers)) {
            receivers.addAll(before);
            alerts.replaceAndStore(awaited(failing, receivers));
        }
    }

    private static StoredAlert awaited(StoredAlert life, Set<String> receivers) {
        return life.with(life.tracking().group().withAwaitedBy(receivers));
    }

    /** Has the resolution of an alert name the critical alerts of its fault that still fail, so that it does not read as the end of all. */
    private StoredAlert namingWhatFails(StoredAlert life, Instant now) {
        List<StoredAlert> unheard = releasedUnheard(life.alert());
        if (life.alert().firedAt() == null
                || unheard.isEmpty()
                        && !session.concluded().hasGuessed()
                        && life.link().equals(GroupLink.NONE)
                        && life.tracking().group().mentions().named().isEmpty()) {
            return life;
        }
        Stream<StoredAlert> above = Stream.of(life.link().causeId(), life.link().leaderId())
                .map(alerts::life)
                .filter(Objects::nonNull);
        Stream<StoredAlert> below = Stream.concat(
                session.concluded().likelyConsequences(life.alert().id()).stream()
                        .sorted()
                        .map(alerts::life)
                        .filter(one -> one != null && one.link().causeId() != null),
                agenda.dependents(life.alert().id()).stream());
        // their links may have ended before the alert, but whoever has read its messages does not know that
        Stream<StoredAlert> named = life.tracking().group().mentions().named().keySet().stream()
                .map(one -> alerts.life(new AlertKey(life.alert().cluster(), one.type(), one.subject())))
                .filter(one -> one != null && one.alert().state() != AlertState.PENDING)
                .sorted(StoredAlert.OLDEST_FIRST);
        List<StoredAlert> failing = Stream.of(above, below, named, unheard.stream())
                .flatMap(some -> some)
                .filter(one -> one.alert().severity() == Severity.CRITICAL
                        && (one.phase().mayNotify()
                                || unheard.contains(one)
                                || staysQuietWhenReleased(one.alert(), life.alert())
                                || failsByItself(one.alert(), life.alert()))
                        && !one.tracking().isNormal())
                .distinct()
                .sorted(Comparator.comparing(links::placeInChain).reversed())
                .toList();
        if (failing.isEmpty()) {
            return life;
        }
        if (life.link().afterword() == null) {
            // of the alerts that other people are paged for, only the one that is named
            Stream.concat(
                            Stream.of(failing.get(0)),
                            agenda.dependents(life.alert().id()).stream().filter(Set.copyOf(failing)::contains))
                    .distinct()
                    .toList()
                    .forEach(one -> await(one, life));
        }
        boolean waits = agenda.dependents(life.alert().id()).stream()
                .anyMatch(one -> pagesAfter(one, life) && failing.contains(one));
        // the servers that an outage has named already say more than the sites on them
        String text = Objects.requireNonNullElseGet(life.link().afterword(), () -> afterword(failing, life, now));
        return life.with(life.link().endingWith(waits ? text + ". You are notified again if that lasts" : text));
    }

    private String afterword(List<StoredAlert> failing, StoredAlert ended, Instant now) {
        StoredAlert first = failing.get(0);
        Instant repaired = Objects.requireNonNullElse(ended.tracking().normalSince(), now);
        Instant proof = EffectsText.isAboutAProbe(first.alert()) ? repaired : repaired.plus(ONE_SCRAPE);
        List<Alert> named = failing.stream().map(StoredAlert::alert).toList();
        return ended.alert().hasEndedUnconfirmed() || evidence.confirmedSince(first, proof, Duration.ZERO)
                ? EffectsText.notBack(named, ended.alert())
                : EffectsText.notKnownToBeBack(named, ended.alert());
    }

    /** The consequences whose release will not reach the readers of their cause, as they are acknowledged or the hours of their row have ended. */
    private List<StoredAlert> releasedUnheard(Alert cause) {
        Set<String> ids = session.concluded().consequences(cause.id());
        // a server that a lost quorum has kept may go on to an outage, which does not notify again
        boolean handsOverLosses = !ids.isEmpty()
                && cause.alertType().equals(SilenceIndex.QUORUM_LOST)
                && alerts.openLives().stream().anyMatch(one -> SeveralNodes.isAboutSeveral(one.alert()));
        return ids.isEmpty() || SeveralNodes.isAboutSeveral(cause)
                ? List.of()
                : ids.stream()
                        .sorted()
                        .map(alerts::life)
                        .filter(one -> one != null && Suppression.isConsequence(one.alert()))
                        .filter(one ->
                                handsOverLosses && one.alert().alertType().equals(ResponseCoverage.DEAD)
                                        || isReleasedElsewhere(one))
                        .toList();
    }

    private static boolean isReleasedElsewhere(StoredAlert consequence) {
        return !consequence.alert().stale()
                && !SeveralNodes.isLoss(consequence.alert())
                && (consequence.alert().acknowledged()
                        || !consequence.tracking().schedule().left().isEmpty());
    }

    /** An acknowledged alert gets no new message after its silence, or after a cause that holds back the ended one too. */
    private static boolean staysQuietWhenReleased(Alert held, Alert ended) {
        return held.acknowledged()
                && (!held.suppression().isByAlert() || Suppression.isConsequence(ended) && !held.stale());
    }

    /** What failed before its servers were lost, and does so after their return, pages again, but hours may send that to other people. */
    private static boolean failsByItself(Alert held, Alert ended) {
        return SeveralNodes.isAboutSeveral(ended)
                && Suppression.isConsequence(held)
                && held.since().isBefore(ended.since())
                && held.node() != null
                && !SeveralNodes.isLoss(held)
                && !held.stale()
                && !Rules.wasSent(held);
    }

    private static boolean pagesAfter(StoredAlert dependent, StoredAlert ended) {
        return !dependent.alert().acknowledged()
                || new GroupState.Cover(ended.alert().id(), true)
                        .equals(dependent.tracking().group().cover());
    }
}
