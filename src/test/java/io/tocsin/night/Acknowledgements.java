package io.tocsin.night;

import io.tocsin.model.Incident;
import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.Acknowledgement;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Sight;
import io.tocsin.tracking.ChangeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What the acknowledgements of a night cover, by the table "who acknowledges the cause" of the manual. */
final class Acknowledgements {
    private final Manual manual;

    private final Shown shown;
    private final Map<List<Object>, Boolean> covered = new HashMap<>();

    Acknowledgements(Manual manual) {
        this.manual = manual;
        this.shown = manual.shown;
    }

    /** Whether somebody may have stopped the calls for an alert, by a response to it, to its cause, or to a message that has shown it. */
    boolean mayCover(History alert, int at) {
        return covered.computeIfAbsent(
                List.of(alert, at),
                any -> mayBeAnswered(alert, at)
                        || mayBePaused(alert, at)
                        || mayBeSilencedWithServers(alert, at)
                        || mayBeAnsweredInItsGroup(alert, at));
    }

    /** The button on a message about several servers also covers their return. */
    boolean mayBeSilencedWithServers(History alert, int at) {
        return manual.transcript.pressedSilences.stream()
                .filter(pressed -> Manual.standsForServers(pressed.alert()))
                .anyMatch(pressed -> manual.causes(alert, at).stream().anyMatch(cause -> pressed.matches(cause, at))
                        && isTakenOn(
                                Sight.ofApi(pressed.silence().span().from()),
                                List.of(pressed.alert()),
                                pressed.alert(),
                                alert,
                                at));
    }

    /** Whether a response to an alert about several servers includes one of its consequences. */
    private boolean isTakenOn(Sight sight, List<History> answered, History cause, History alert, int at) {
        return !alert.isCritical(at)
                || Exemptions.withStandIns(manual, alert, at).stream()
                        .anyMatch(one -> shown.wasShown(sight, answered, one)
                                || mayRespondFor(sight, one) && shown.isRestOfWave(sight, answered, cause, one, at));
    }

    private boolean mayRespondFor(Sight sight, History alert) {
        return sight.team() == null || alert.node() == null || isOfItsTeam(sight, alert.node(), alert.firedAt);
    }

    private boolean isOfItsTeam(Sight sight, String node, int at) {
        return manual.night.targets(node, at).stream()
                .anyMatch(labels -> sight.team().equals(labels.get("team")));
    }

    /** An acknowledgement covers the other alerts of a chain that were shown and go to the same people, a consequence only until the repair. */
    private boolean mayBeAnsweredInItsGroup(History alert, int at) {
        for (Acknowledgement ack : manual.transcript.acknowledgements) {

            if (!ack.span().contains(at) && ack.span().from() != at) {
                continue;
            }
            for (History one : Exemptions.withStandIns(manual, alert, at)) {
                if (answered(ack).stream()
                        .anyMatch(answered -> standsForALink(answered, one, ack)
                                && !manual.mayCause(answered, one)
                                && (!outlasts(one, answered, at) || awaitsAnotherRepair(one, ack, at))
                                && shown.wasShown(ack.sight(), answered(ack), one)
                                && goesToTheSamePeople(one, answered, ack, at))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** An alert of Prometheus is no link of a chain, but its messages stand for the links that it holds back. */
    private boolean standsForALink(History answered, History other, Acknowledgement ack) {
        return Chains.mayBeLink(answered)
                ? manual.mayShareAFault(answered, other)
                : manual.withConsequences(answered, ack.span().from()).stream()
                        .anyMatch(link -> manual.mayShareAFault(link, other));
    }

    private boolean outlasts(History alert, History cause, int at) {
        return cause.endedAt <= at
                && !Exemptions.waitsAfter(manual, cause, alert, at)
                && Chains.liesBelow(manual.night, cause, alert)
                && !Chains.liesBelow(manual.night, alert, cause);
    }

    /** Whoever takes a database together with its full disk has repaired the fault only when both are back. */
    private boolean awaitsAnotherRepair(History alert, Acknowledgement ack, int at) {
        return manual.transcript.alerts.values().stream()
                .anyMatch(cause -> cause.isOpen(ack.span().from())
                        && cause.at(ack.span().from()).acknowledged()
                        && Chains.liesBelow(manual.night, cause, alert)
                        && (cause.isOpen(at) || Exemptions.waitsAfter(manual, cause, alert, at))
                        && shown.wasShown(ack.sight(), answered(ack), cause));
    }

    private boolean goesToTheSamePeople(History alert, History answered, Acknowledgement ack, int at) {
        return manual.moments(ack.span().from(), at).stream().anyMatch(then -> {
            Set<String> people = manual.withConsequences(answered, then).stream()
                    .flatMap(one -> manual.standing(one, then).possibleRoutes().stream())
                    .flatMap(route -> route.names().stream())
                    .collect(Collectors.toSet());
            return manual.standing(alert, then).routes().stream()
                    .allMatch(route -> StepRules.haveAdded(route) || people.containsAll(route.names()));
        });
    }

    /** A cause with the default routing pauses while the teams of all its critical consequences have acknowledged, or wait for a delay. */
    boolean mayBePaused(History cause, int at) {
        return manual.transcript.acknowledgements.stream()
                        .anyMatch(ack -> (ack.span().contains(at) || ack.span().from() == at)
                                && answered(ack).contains(cause))
                && manual.standing(cause, at).routes().stream()
                        .allMatch(route -> route.receivers().contains("slack") || StepRules.haveAdded(route))
                && manual.withConsequences(cause, at).stream()
                        .filter(other -> other != cause && other.isCritical(at) && wasNamed(other, cause, at))
                        // a server that pages by itself, or under another cause, is no consequence
                        .filter(other -> other.at(at).suppression() != null && !hasAnotherSpeaker(other, cause, at))
                        .filter(other -> manual.standing(other, at).routes().stream()
                                .anyMatch(route -> !route.names().isEmpty() && at >= other.firedAt + route.delay()))
                        .allMatch(other -> mayBeAnswered(other, at)
                                // one team may hand back in the second in which the last one has acknowledged
                                || mayBeAnswered(other, at - 1)
                                || mayBeSilencedWithServers(other, at)
                                || Exemptions.apply(manual, other, at));
    }

    private boolean hasAnotherSpeaker(History alert, History cause, int at) {
        History speaker = manual.transcript.speaker(alert, at);
        return speaker != cause
                && (Manual.standsForServers(speaker)
                        || speaker != alert && speaker.type().equals("node_failure"))
                && speaker.isOpen(at)
                && speaker.at(at).suppression() == null;
    }

    private boolean mayBeAnswered(History alert, int at) {
        for (Acknowledgement ack : manual.transcript.acknowledgements) {
            // one that is withdrawn in the same second still has the steps count anew
            if (!ack.span().contains(at) && ack.span().from() != at) {
                continue;
            }
            for (History answered : answered(ack)) {
                if (inWhoseName(ack, answered).stream().anyMatch(one -> mayCover(one, answered, alert, at))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean mayCover(Acknowledgement ack, History answered, History alert, int at) {
        if (alert.isCritical(at) && !answered.isCritical(ack.sight().given())) {
            return false;
        }
        return answered == alert && mayBeForAll(ack, answered)
                || answered.isOpen(at)
                        && manual.mayCause(answered, alert)
                        && (mayBeForAll(ack, answered) || isOnRouteSince(ack, alert, at))
                        && (!Manual.standsForServers(answered)
                                || isTakenOn(ack.sight(), answered(ack), answered, alert, at));
    }

    /** An acknowledgement, and the same by each colleague from whom the alert has been passed to its person. */
    private List<Acknowledgement> inWhoseName(Acknowledgement ack, History answered) {
        List<Acknowledgement> all = new ArrayList<>(List.of(ack));
        List<Transcript.PassedOn> passes = manual.transcript.passedOn;
        for (int i = passes.size() - 1; i >= 0; i--) {
            Transcript.PassedOn pass = passes.get(i);
            if (pass.at() <= ack.span().from()
                    && (pass.alert() == answered || manual.mayCause(answered, pass.alert()))
                    && all.stream()
                            .anyMatch(one -> Installation.person(one.receiver()).equals(pass.to()))) {
                Span span = new Span(pass.at(), ack.span().until());
                all.add(new Acknowledgement(span, ack.alert(), pass.by(), span.until(), ack.sight()));
            }
        }
        return all;
    }

    /** Whether somebody has certainly stopped the calls that an alert makes for itself, or for a consequence. */
    boolean covers(History called, History concerned, int at) {
        for (Acknowledgement ack : manual.transcript.acknowledgements) {
            int given = ack.span().from();
            if (ack.alert() == called
                    && ack.sight().team() == null
                    && given < at
                    && at < ack.sureUntil()
                    && !isOutdated(ack, concerned, at)
                    && !hasOutlastedACause(ack, at)
                    && isFirst(ack)) {
                if (manual.isOn(knownRoutes(called, given), ack.receiver())
                        || concerned != called
                                && concerned.isOpen(given)
                                && keepsItsRoutes(concerned, given, at)
                                && keepsItsRoutes(called, given, at)
                                && manual.isOn(manual.standing(concerned, given).routes(), ack.receiver())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Of the levels that rules give an alert, only those up to the next one count towards its route. */
    private Set<Route> knownRoutes(History alert, int at) {
        return manual.standing(alert, at).routes().stream()
                .map(route -> route.shippedSteps() && alert.at(at).level() == 0
                        ? new Route(
                                route.hours(), route.receivers(), route.steps().subList(0, 1), true, 0, 0)
                        : route)
                .collect(Collectors.toSet());
    }

    /** The acknowledgement of a team does not cover those to whom hours or an edit route its alerts afterwards. */
    private boolean keepsItsRoutes(History alert, int first, int last) {
        Set<Route> routes = manual.standing(alert, first).possibleRoutes();
        return manual.moments(first - 1, last).stream()
                .allMatch(at -> manual.standing(alert, at).possibleRoutes().equals(routes));
    }

    /** A further acknowledgement changes nothing, so the first one says when it expires. */
    private boolean isFirst(Acknowledgement ack) {
        return manual.transcript.acknowledgements.stream()
                .noneMatch(other -> other != ack
                        && other.alert() == ack.alert()
                        && other.span().until() < Span.NEVER
                        && other.span().contains(ack.span().from()));
    }

    /** An alert pages again if it parts from a cause that has taken over its message or its incident, as those end with the cause. */
    private boolean hasOutlastedACause(Acknowledgement ack, int at) {
        return ack.alert().revisions.stream()
                        .anyMatch(one -> one.at() <= at
                                && (Incident.of(one.alert()).continuedBy() != null
                                        || one.alert().incidentId() == null))
                || manual.transcript.messages.stream()
                        .filter(end -> end.change() == ChangeKind.RESOLVED
                                && ack.span().from() <= end.decidedAt()
                                && end.decidedAt() <= at)
                        .anyMatch(end ->
                                manual.mayCause(end.alert(), ack.alert()) && Installation.isPager(end.receiver()));
    }

    /** An acknowledgement does not count for what has got worse since, or flaps and has returned after a long calm. */
    private static boolean isOutdated(Acknowledgement ack, History concerned, int at) {
        return List.of(ack.alert(), concerned).stream()
                .flatMap(alert -> alert.revisions.stream()
                        .filter(one -> one.change() == ChangeKind.RAISED
                                || one.change() == ChangeKind.ACK_EXPIRED
                                        && alert.revisions.stream()
                                                .anyMatch(any -> any.at() < one.at() && alert.flaps(any.at()))))
                .anyMatch(one -> ack.span().from() <= one.at() && one.at() <= at);
    }

    /** The alert of an answered message, and the cause that has taken over that message. */
    private List<History> answered(Acknowledgement ack) {
        List<History> alerts = new ArrayList<>(List.of(ack.alert()));
        for (int i = 0; i < alerts.size(); i++) {
            String cause = Incident.of(alerts.get(i).at(ack.span().from())).continuedBy();
            History history = manual.transcript.alerts.get(cause);
            if (history != null && !alerts.contains(history)) {
                alerts.add(history);
            }
        }
        return alerts;
    }

    /** False only for someone who is on the route of an affected team, and not on the alert's own, or whose account lacks one of its servers. */
    private boolean mayBeForAll(Acknowledgement ack, History answered) {
        int given = ack.span().from();
        if (ack.sight().team() != null) {
            return answered.at(given).namedNodes().stream().allMatch(node -> isOfItsTeam(ack.sight(), node, given));
        }
        return manual.mayBeOnRoute(ack.receiver(), answered, given)
                || wasCalledByItsDefaultEscalation(ack, answered)
                || wasCalledWhileCoveringAShift(ack, answered)
                || wasCalledAsAStandIn(ack, answered)
                || manual.withConsequences(answered, given).stream()
                        .filter(other -> other.isCritical(given) && wasNamed(other, answered, given))
                        // one that is silenced, or was acknowledged by itself, affects no team
                        .filter(other -> !manual.standing(other, given).silenced())
                        .filter(other ->
                                !other.isOpen(given - 1) || !other.at(given - 1).acknowledged())
                        .noneMatch(other -> manual.isOn(teamRoutes(answered, other, given), ack.receiver()));
    }

    /** The default route is called for an alert itself once a page for it has been refused. */
    private boolean wasCalledAsAStandIn(Acknowledgement ack, History alert) {
        boolean isOfDefaultRoute = Set.of("slack", "pagerduty").contains(ack.receiver())
                || Set.of("oncall", "manager")
                        .contains(manual.rotaOf(Installation.person(ack.receiver()))
                                .orElse(Installation.person(ack.receiver())));
        return isOfDefaultRoute
                && manual.transcript.messages.stream()
                        .filter(one -> one.alert() == alert
                                && one.calls()
                                && one.receiver().equals(ack.receiver()))
                        .filter(one -> one.at() <= ack.span().from())
                        .anyMatch(one -> manual.transcript.refusals.stream()
                                .anyMatch(refused -> refused.calls()
                                        && refused.at() <= one.at()
                                        && manual.withConsequences(alert, one.at())
                                                .contains(refused.alert())
                                        && manual.mayBeOnRoute(refused.receiver(), alert, one.at())));
    }

    /** Such a person stays on the own route of an alert when that gets a row. */
    private boolean wasCalledByItsDefaultEscalation(Acknowledgement ack, History alert) {
        return manual.transcript.messages.stream()
                .filter(one -> one.alert() == alert && one.change() == ChangeKind.ESCALATED)
                .filter(one -> one.receiver().equals(ack.receiver())
                        && one.at() <= ack.span().from())
                .anyMatch(one -> manual.standing(alert, one.decidedAt()).routes().stream()
                        .anyMatch(route -> route.shippedSteps()
                                && !route.receivers().contains(one.receiver())
                                && manual.isOn(Set.of(route), one.receiver())));
    }

    /** Such a person was paged for the alert itself, although the shift on its own route may be over by now. */
    private boolean wasCalledWhileCoveringAShift(Acknowledgement ack, History alert) {
        return manual.transcript.messages.stream()
                .filter(one -> one.alert() == alert && one.calls())
                .filter(one -> one.receiver().equals(ack.receiver())
                        && one.at() <= ack.span().from())
                .anyMatch(one -> manual.mayBeOnRoute(one.receiver(), alert, one.decidedAt())
                        && !manual.isOn(manual.standing(alert, one.decidedAt()).possibleRoutes(), one.receiver()));
    }

    /** The second of the shipped levels does not count before a team can have reached the first. */
    private Set<Route> teamRoutes(History cause, History consequence, int at) {
        return at < Math.max(cause.firedAt, consequence.firedAt) + 5 * Span.MINUTE
                ? knownRoutes(consequence, at)
                : manual.standing(consequence, at).routes();
    }

    /** Whether the latest message about a cause names one of its consequences. */
    private boolean wasNamed(History alert, History cause, int at) {
        return alert != cause
                && manual.transcript.messages.stream()
                        .filter(one -> one.alert() == cause && one.at() <= at)
                        .reduce((earlier, later) -> later)
                        .filter(message -> shown.names(message, alert))
                        .isPresent();
    }

    private boolean isOnRouteSince(Acknowledgement ack, History alert, int at) {
        if (ack.sight().team() != null) {
            return mayRespondFor(ack.sight(), alert);
        }
        return manual.moments(ack.span().from(), at).stream()
                .anyMatch(moment -> manual.mayBeOnRoute(ack.receiver(), alert, moment));
    }
}
