package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Transcript.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Something critical that is really wrong in a night, whatever the product makes of it.
 *
 * @param lasts whether it exists and can be seen at a time within its span
 * @param detection the seconds that the shipped rules may take to raise a critical alert
 * @param alerts tells the alerts that are about it
 */
record Problem(String name, Span span, IntPredicate lasts, int detection, Predicate<History> alerts) {
    static List<Problem> of(Night night) {
        List<Problem> problems = new ArrayList<>();
        for (Event.Outage outage : night.all(Event.Outage.class)) {
            for (String node : outage.nodes()) {
                int detection = 70 + night.hold("node_failure", 0);
                problems.add(new Problem(
                        node + " is dead", outage.span(), at -> true, detection, about("node_failure", node)));
            }
            problems.add(new Problem(
                    "the quorum is lost",
                    outage.span(),
                    at -> lacksQuorum(night, at),
                    70,
                    alert -> alert.type().equals("quorum_lost")));
        }
        for (Event.LostExporter lost : night.all(Event.LostExporter.class)) {
            String name = "the exporter of " + lost.node() + " is gone";
            problems.add(new Problem(
                    name,
                    lost.span(),
                    at -> !night.isDead(lost.node(), at),
                    6 * MINUTE + 10,
                    about("node_silent", lost.node())));
        }
        for (Event.FullDisk disk : night.all(Event.FullDisk.class)) {
            problems.add(new Problem(
                    "the disk of " + disk.node() + " is full",
                    new Span(
                            Math.min(disk.criticalFrom(), disk.span().until()),
                            disk.span().until()),
                    at -> night.reports(disk.node(), at),
                    10 + night.hold("disk_usage", MINUTE),
                    about("disk_usage", disk.node())
                            .and(alert -> alert.first.subject().contains("/data"))));
        }
        night.all(Event.Backlog.class)
                .forEach(one -> problems.add(measured(night, SiteRules.BACKLOG, one.node(), one.span())));
        night.all(Event.DegradedRaid.class)
                .forEach(one -> problems.add(measured(night, SiteRules.RAID, one.node(), one.span())));
        for (Event.LayerFault fault : night.all(Event.LayerFault.class)) {
            problems.add(measured(night, fault.layer().alertType, fault.node(), fault.span()));
        }
        for (Event.Firing firing : night.firings()) {
            if (firing.labels().get("severity").equals("critical")) {
                int detection = 1 + night.hold(firing.name(), 0);
                problems.add(new Problem(
                        firing.name() + " fires",
                        firing.span(),
                        at -> true,
                        detection,
                        alert -> Manual.is(alert, firing)));
            }
        }
        return problems;
    }

    /** The switches and outages that the product has found, while their servers are down and no wider alert may stand for them. */
    static Stream<Problem> ofSeveralServers(Manual manual) {
        return manual.transcript.alerts.values().stream()
                .filter(Manual::standsForServers)
                .map(alert -> new Problem(
                        alert + " stands",
                        new Span(alert.firedAt, alert.endedAt),
                        at -> manual.readings.isBad(alert, at) && !Exemptions.isBelowAWiderAlert(manual, alert, at),
                        0,
                        alert::equals));
    }

    private static Problem measured(Night night, String type, String node, Span span) {
        return new Problem(
                node + " has " + type,
                span,
                at -> night.reports(node, at),
                10 + night.hold(type, MINUTE),
                about(type, node)
                        .and(alert -> !type.equals("disk_usage")
                                || alert.first.subject().contains("/srv")));
    }

    private static boolean lacksQuorum(Night night, int at) {
        return night.installation().quorum().stream()
                        .filter(node -> night.isDead(node, at))
                        .count()
                >= 2;
    }

    private static Predicate<History> about(String type, String node) {
        return alert -> alert.type().equals(type) && node.equals(alert.node());
    }

    /** The alert of the problem, if a message about some alert stands for it, and it waits for an answer on the same routes all the time. */
    History waiting(Manual manual, History called, Span during) {
        History alert = alert(manual.transcript, during.from());
        if (alert == null || called != alert && !manual.mayCause(called, alert)) {
            return null;
        }
        Acknowledgements acknowledgements = manual.responses;
        Set<Manual.Route> routes = manual.standing(alert, during.from()).possibleRoutes();
        List<History> causes = manual.causes(alert, during.from());
        for (int at : manual.moments(during.from(), during.until())) {
            if (!span.contains(during.until())
                    || !lasts.test(at)
                    || alert(manual.transcript, at) != alert
                    || !called.isOpen(at)
                    || called.at(at).suppression() != null
                    || Exemptions.apply(manual, alert, at)
                    || acknowledgements.mayCover(alert, at)
                    || alert.flaps(at)
                    || !manual.causes(alert, at).equals(causes)
                    || !manual.standing(alert, at).possibleRoutes().equals(routes)) {
                return null;
            }
        }
        return alert;
    }

    /** Its critical alert at a time; null if there is none, or the problem does not last. */
    History alert(Transcript transcript, int at) {
        if (span.contains(at) && lasts.test(at)) {
            for (History alert : transcript.alerts.values()) {
                if (alert.isOpen(at) && alert.isCritical(at) && alerts.test(alert)) {
                    return alert;
                }
            }
        }
        return null;
    }
}
