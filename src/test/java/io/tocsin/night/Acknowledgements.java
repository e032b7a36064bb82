package io.tocsin.night;

import io.tocsin.model.ChangeKind;
import io.tocsin.model.Incident;
import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.Acknowledgement;
import io.tocsin.night.Transcript.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What the acknowledgements of a night cover, by the table "who acknowledges the cause" of the manual. */
final class Acknowledgements {
    private final Manual manual;

    Acknowledgements(Manual manual) {
        this.manual = manual;
    }

    /** Whether somebody may have stopped the calls for an alert, by answering it or its cause. */
    boolean mayCover(History alert, int at) {
        return mayBeAnswered(alert, at) || mayBePaused(alert, at);
    }

    /** A cause with the default routing pauses while the teams of all its critical consequences have acknowledged. */
    private boolean mayBePaused(History cause, int at) {
        return manual.transcript.acknowledgements.stream()
                        .anyMatch(
                                ack -> ack.span().contains(at) && answered(ack).contains(cause))
                && manual.standing(cause, at).routes().stream()
                        .allMatch(route -> route.receivers().contains("slack"))
                && manual.withConsequences(cause, at).stream()
                        .filter(other -> other != cause && other.isCritical(at) && isConsequence(other, at))
                        .filter(other -> manual.standing(other, at).routes().stream()
                                .anyMatch(route -> !route.names().isEmpty()))
                        .allMatch(other -> mayBeAnswered(other, at));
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
        return answered == alert && mayBeForAll(ack, answered)
                || answered.isOpen(at)
                        && manual.mayCause(answered, alert)
                        && (mayBeForAll(ack, answered) || isOnRouteSince(ack, alert, at));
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
                all.add(new Acknowledgement(new Span(pass.at(), ack.span().until()), ack.alert(), pass.by()));
            }
        }
        return all;
    }

    /** Whether somebody has certainly stopped the calls that an alert makes for itself, or for a consequence. */
    boolean covers(History called, History concerned, int at) {
        for (Acknowledgement ack : manual.transcript.acknowledgements) {
            int given = ack.span().from();
            if (ack.alert() == called
                    && given < at
                    && at < ack.sureUntil()
                    && !isOutdated(ack, concerned, at)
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
                                route.hours(), route.receivers(), route.steps().subList(0, 1), true, 0)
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

    /** False only for someone who is on the route of an affected team, and not on the alert's own. */
    private boolean mayBeForAll(Acknowledgement ack, History answered) {
        int given = ack.span().from();
        return mayBeOnRoute(ack, answered, given)
                || manual.withConsequences(answered, given).stream()
                        .filter(other -> other.isCritical(given) && isConsequence(other, given))
                        .noneMatch(other -> manual.isOn(teamRoutes(answered, other, given), ack.receiver()));
    }

    /** The second of the shipped levels does not count before a team can have reached the first. */
    private Set<Route> teamRoutes(History cause, History consequence, int at) {
        return at < Math.max(cause.firedAt, consequence.firedAt) + 5 * Span.MINUTE
                ? knownRoutes(consequence, at)
                : manual.standing(consequence, at).routes();
    }

    private static boolean isConsequence(History alert, int at) {
        return alert.at(at).suppression() != null && alert.at(at).suppression().isByAlert();
    }

    private boolean isOnRouteSince(Acknowledgement ack, History alert, int at) {
        return manual.moments(ack.span().from(), at).stream().anyMatch(moment -> mayBeOnRoute(ack, alert, moment));
    }

    /** Somebody who covers a shift is on the routes of that rota meanwhile. */
    private boolean mayBeOnRoute(Acknowledgement ack, History alert, int at) {
        Set<Route> routes = manual.standing(alert, at).possibleRoutes();
        return manual.isOn(routes, ack.receiver())
                || routes.stream()
                        .flatMap(route -> route.names().stream())
                        .anyMatch(name -> manual.leadsTo(name, ack.receiver(), at));
    }
}
