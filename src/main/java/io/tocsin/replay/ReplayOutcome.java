package io.tocsin.replay;

import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.monitor.simulate.PlannedNotifications;
import io.tocsin.oncall.TimeZones;
import io.tocsin.record.RecordedSettings;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The alerts of a replay under one rule set, and counts of what was replayed. */
public final class ReplayOutcome {
    private static final String GROUP = "group";
    private static final int MAX_FAILURES = 20;
    private static final int MAX_FAILURE_LENGTH = 200;

    private final Map<String, ReplayedAlert> alerts = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private ZoneId timeZone = ZoneOffset.UTC;
    private Instant begin;
    private Instant end;
    private long readings;
    private long unmonitoredReadings;
    private long commands;
    private long rejectedCommands;
    private long lapsed;
    private final Map<String, Long> suppressed = new TreeMap<>();

    /** The latest messages that wait for further alerts of their group, by receiver, cluster and alert type. */
    private final Map<List<String>, Instant> waiting = new HashMap<>();

    /** The last {@code time_zone} of the recording; UTC if it has none. */
    public ZoneId timeZone() {
        return timeZone;
    }

    void configured(RecordedSettings settings) {
        TimeZones zones =
                settings == null ? null : settings.recipients().settings().zones();
        timeZone = zones == null ? timeZone : zones.readers();
    }

    void reached(Instant at) {
        begin = begin == null || at.isBefore(begin) ? at : begin;
        end = end == null || at.isAfter(end) ? at : end;
    }

    void readings(int count, boolean monitored) {
        readings += count;
        unmonitoredReadings += monitored ? 0 : count;
    }

    void command(boolean accepted) {
        commands++;
        rejectedCommands += accepted ? 0 : 1;
    }

    /** An alert that was open before the replay. */
    void known(Alert alert) {
        alerts.putIfAbsent(alert.id(), new ReplayedAlert(alert));
    }

    void add(Step step) {
        for (Step.Changed change : step.changes()) {
            String id = change.alert().id();
            if (change.transition().kind() == ChangeKind.LAPSED) {
                alerts.remove(id);
                lapsed++;
            } else {
                alerts.computeIfAbsent(id, any -> new ReplayedAlert(change.alert()))
                        .add(change.alert(), change.transition());
            }
        }
        for (Transaction.Change change : step.transaction().changes()) {
            ReplayedAlert alert = alerts.get(change.life().alert().id());
            if (alert != null && alert.fired()) {
                change.life().because().forEach(alert::add);
            }
        }
        for (Notification notification : step.transaction().notifications()) {
            ReplayedAlert alert = alerts.get(notification.alertId());
            if (alert != null && PlannedNotifications.includes(notification)) {
                alert.add(notification);
                suppressed.merge(GROUP, joinsOthers(notification) ? 1L : 0L, Long::sum);
            } else if (alert != null && notification.state() == NotificationState.SKIPPED) {
                alert.addSuppressed(notification);
            }
        }
    }

    void delivered(List<Delivery> deliveries) {
        for (Delivery one : deliveries) {
            ReplayedAlert alert = alerts.get(one.notification().alertId());
            if (alert != null) {
                alert.add(one);
            }
        }
    }

    /** Whether a receiver is notified of an alert in the message or the incident of an earlier one. */
    private boolean joinsOthers(Notification one) {
        if (one.change() != ChangeKind.FIRED) {
            return false;
        }
        if (one.spared()) {
            return true;
        }
        Instant due = one.nextAttemptAt();
        return due != null
                && due.isAfter(one.createdAt())
                && due.equals(waiting.put(
                        List.of(
                                one.receiver(),
                                one.alert().cluster(),
                                one.alert().alertType()),
                        due));
    }

    /**
     * How many notifications were not sent, or not as a message of their own, by what held them back, such as
     * {@code consequence} or {@code group}.
     */
    public Map<String, Long> suppressed() {
        Map<String, Long> all = new TreeMap<>(suppressed);
        alerts.values()
                .forEach(alert -> alert.suppressed()
                        .forEach(one -> all.merge(word(one.alert().suppression()), 1L, Long::sum)));
        all.values().removeIf(count -> count == 0);
        return all;
    }

    /** @param by null if another alert of its group has paged for an alert */
    private static String word(Suppression by) {
        if (by == null) {
            return GROUP;
        }
        Suppression.Kind kind = by.kind();
        return kind == Suppression.Kind.POSSIBLE_CONSEQUENCE ? Suppression.Kind.CONSEQUENCE.wire() : kind.wire();
    }

    void failed(String cluster, Instant at, RuntimeException fault) {
        if (failures.size() < MAX_FAILURES) {
            failures.add("cluster " + Text.clean(cluster) + " failed at " + at + " and was restored: "
                    + Text.clean(Text.cut(String.valueOf(fault.getMessage()), MAX_FAILURE_LENGTH)));
        }
    }

    public List<String> failures() {
        return failures;
    }

    /** The alerts that fired, in the order in which they began. */
    public List<ReplayedAlert> alerts() {
        return alerts.values().stream().filter(ReplayedAlert::fired).toList();
    }

    /** The time of the first entry; null without entries. */
    public Instant begin() {
        return begin;
    }

    public Instant end() {
        return end;
    }

    public long readings() {
        return readings;
    }

    /** Readings of clusters that were not open. */
    public long unmonitoredReadings() {
        return unmonitoredReadings;
    }

    /** Acknowledgements and resolutions by people. */
    public long commands() {
        return commands;
    }

    /** Those without a matching alert under these rules, or refused for it. */
    public long rejectedCommands() {
        return rejectedCommands;
    }

    /** Pending alerts that ended before they fired. */
    public long lapsed() {
        return lapsed;
    }
}
