package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import io.tocsin.tracking.ChangeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Whether the readings under an alert are bad or normal, by what really happens in the night. At some times they are neither. */
final class Readings {
    /** The default rules need this long to find that a node is gone. */
    private static final int NODE_DETECTION = 70;

    private enum State {
        BAD,
        NORMAL,
        UNKNOWN
    }

    private final Manual manual;
    private final Night night;

    /** For each alert, the seconds at which the state changes. */
    private final Map<History, NavigableMap<Integer, State>> states = new HashMap<>();

    Readings(Manual manual) {
        this.manual = manual;
        this.night = manual.night;
    }

    /** Whether an alert is open, and its readings have been bad for its hold. An alert that flaps fires again after its hold. */
    boolean isBad(History alert, int at) {
        Map.Entry<Integer, State> state = state(alert, at);
        if (!alert.isOpen(at) || state.getValue() != State.BAD) {
            return false;
        }
        int since = state.getKey();
        // a hold that a restart interrupts needs new readings
        int seen = night.all(Event.Restart.class).stream()
                .mapToInt(restart -> restart.span().from())
                .filter(restart -> restart <= at && restart <= since + hold(alert))
                .map(restart -> restart + Scrapes.INTERVAL)
                .reduce(since, Math::max);
        return at >= seen + hold(alert)
                || alert.revisions.stream()
                        .anyMatch(one -> one.change() == ChangeKind.FIRED && since <= one.at() && one.at() <= at);
    }

    /** Since when the readings have been as they are at a time. */
    int since(History alert, int at) {
        return state(alert, at).getKey();
    }

    /** For how many seconds the readings have been normal; -1 if they may be bad. */
    int normalFor(History alert, int at) {
        Map.Entry<Integer, State> state = state(alert, at);
        return state.getValue() == State.NORMAL ? at - state.getKey() : -1;
    }

    /** Seconds from the beginning of a fault to its alert; for an alert about nodes, the most that it may take. */
    int hold(History alert) {
        if (manual.isOfPrometheus(alert)) {
            return night.hold(alert.type(), 0);
        }
        return switch (alert.type()) {
            case SiteRules.BACKLOG, SiteRules.RAID, "disk_usage" -> night.hold(alert.type(), Span.MINUTE);
            case "disk_full" -> 15 * Span.MINUTE;
            default -> NODE_DETECTION + night.hold(alert.type(), 0);
        };
    }

    /** When the fault of an alert is present; empty for an alert about nodes. */
    List<Span> faults(History alert) {
        List<Span> spans = new ArrayList<>();
        for (Event event : manual.isOfPrometheus(alert) ? manual.firings : night.events()) {
            if (isAbout(alert, event)) {
                spans.add(event.span());
            }
        }
        return spans;
    }

    private static boolean isAbout(History alert, Event event) {
        if (event instanceof Event.Firing firing) {
            return Manual.is(alert, firing);
        }
        String type = alert.type();
        String subject = alert.first.subject();
        return event instanceof Event.Backlog backlog
                        && type.equals(SiteRules.BACKLOG)
                        && backlog.node().equals(alert.node())
                || event instanceof Event.DegradedRaid raid
                        && type.equals(SiteRules.RAID)
                        && raid.node().equals(alert.node())
                || event instanceof Event.FullDisk full
                        && type.equals("disk_usage")
                        && subject.contains("/data")
                        && full.node().equals(alert.node())
                || event instanceof Event.FillingDisk filling
                        && type.startsWith("disk_")
                        && subject.contains("/logs")
                        && filling.node().equals(alert.node());
    }

    private Map.Entry<Integer, State> state(History alert, int at) {
        return states.computeIfAbsent(alert, this::changes).floorEntry(Math.max(0, at));
    }

    private NavigableMap<Integer, State> changes(History alert) {
        NavigableMap<Integer, State> changes = new TreeMap<>();
        List<Span> faults = faults(alert);
        for (int at : manual.moments(0, night.end())) {
            State state = faults.isEmpty() ? ofNodes(alert, at) : ofFault(alert, faults, at);
            if (changes.isEmpty() || changes.lastEntry().getValue() != state) {
                changes.put(at, state);
            }
        }
        return changes;
    }

    private State ofFault(History alert, List<Span> faults, int at) {
        boolean present = faults.stream().anyMatch(span -> span.contains(at));
        if (manual.isOfPrometheus(alert)) {
            return present ? State.BAD : State.NORMAL;
        }
        if (!night.reports(alert.node(), at) || !present && isNoticedLate(alert)) {
            return State.UNKNOWN;
        }
        if (alert.type().equals("disk_full") && night.isEverLost(alert.node())) {
            return State.UNKNOWN;
        }
        return !present ? State.NORMAL : isOffThePage(alert, at) ? State.UNKNOWN : State.BAD;
    }

    /** A trend takes a while to turn, and a series to end. */
    private boolean isNoticedLate(History alert) {
        return alert.type().equals("disk_full")
                || night.all(Event.Backlog.class).stream().anyMatch(one -> one.leaves() && isAbout(alert, one));
    }

    private boolean isOffThePage(History alert, int at) {
        return night.all(Event.DegradedRaid.class).stream()
                .anyMatch(raid -> isAbout(alert, raid) && raid.leavesAt() <= at);
    }

    private State ofNodes(History alert, int at) {
        String type = alert.type();
        if (alert.node() != null) {
            if (!type.startsWith("node_") && !type.startsWith("health_check_")) {
                return State.UNKNOWN;
            }
            return night.reports(alert.node(), at)
                    ? State.NORMAL
                    : night.isDead(alert.node(), at) ? State.BAD : State.UNKNOWN;
        }
        List<String> scope = manual.scope(alert);
        // an unhealthy component costs a node its vote
        if (night.all(Event.LayerFault.class).stream()
                .anyMatch(fault -> type.equals("quorum_lost")
                        && fault.layer() == Chains.Layer.PROBE
                        && scope.contains(fault.node())
                        && fault.span().contains(at))) {
            return State.UNKNOWN;
        }
        if (scope.stream().allMatch(node -> night.reports(node, at))) {
            return State.NORMAL;
        }
        List<String> lost =
                scope.stream().filter(node -> night.isDead(node, alert.firedAt)).toList();
        boolean same =
                lost.size() > 1 && scope.stream().allMatch(node -> night.isDead(node, at) == lost.contains(node));
        return same && !type.equals("nodes_silent") ? State.BAD : State.UNKNOWN;
    }
}
