package io.tocsin.display;

import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.Limit;
import io.tocsin.model.Rules;
import io.tocsin.model.Symptom;
import io.tocsin.platform.time.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The changes that came before an alert: which of them are named, and in which words. They are kept in the context of the alert, so
 * they are stored, published and delivered with it.
 */
public final class ChangesBefore {

    @Limit("changes that an alert names")
    private static final int NAMED = 3;

    /** A service that starts within this time of a reboot has done so because of it. */
    private static final Duration BOOTING = Duration.ofMinutes(5);

    /** A change that follows another within this time needs no time of its own. */
    private static final Duration TOGETHER = Duration.ofMinutes(2);

    private static final Comparator<Change> OLDEST_FIRST =
            Comparator.comparing(Change::at).thenComparing(Change::message).thenComparing(Change::alertId);

    private ChangesBefore() {}

    /** The changes that an alert names, the oldest first. */
    public static List<Change> of(Alert alert) {
        return alert.symptom().context().get(Change.BEFORE_CONTEXT) instanceof List<?> encoded
                ? encoded.stream()
                        .limit(NAMED)
                        .map(Change::decode)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
    }

    /** The same alert, which names these changes. */
    public static Alert named(Alert alert, List<Change> changes) {
        List<Map<String, Object>> encoded = changes.stream().map(Change::encode).toList();
        return alert.saying(with(alert.symptom(), encoded.isEmpty() ? null : encoded));
    }

    /** The next symptom of an alert, with the changes of the one before: a finding knows nothing of them. */
    public static Symptom kept(Symptom before, Symptom next) {
        Object changes = before.context().get(Change.BEFORE_CONTEXT);
        return changes == null || before == next ? next : with(next, changes);
    }

    private static Symptom with(Symptom symptom, Object changes) {
        Map<String, Object> context = new LinkedHashMap<>(symptom.context());
        context.put(Change.BEFORE_CONTEXT, changes);
        return symptom.withContext(context);
    }

    /**
     * The changes to name for some nodes: the latest three that more than half of them share, with restarts only in the places
     * that others leave. For several nodes, the message of each says how many: {@code deployed shop 1.4 on 11 of 12 servers}.
     *
     * @param ofNodes the changes of each node, also of those that have none
     */
    public static List<Change> select(Collection<? extends Collection<Change>> ofNodes) {
        Map<String, List<Change>> alike = new HashMap<>();
        for (Collection<Change> ofNode : ofNodes) {
            worthNaming(ofNode)
                    .forEach(one -> alike.computeIfAbsent(one.message(), any -> new ArrayList<>())
                            .add(one));
        }
        return alike.values().stream()
                .filter(same -> same.size() * 2 > ofNodes.size())
                .map(same -> ofNodes.size() == 1 ? same.get(0) : shared(same, ofNodes.size()))
                .sorted(Comparator.comparing(Change::isRestart).thenComparing(OLDEST_FIRST.reversed()))
                .limit(NAMED)
                .sorted(OLDEST_FIRST)
                .toList();
    }

    /** The latest change with each message, without the restarts that a reboot has brought, which would take all three places. */
    private static Collection<Change> worthNaming(Collection<Change> ofNode) {
        Map<String, Change> latest = new HashMap<>();
        Instant bootedBy = Instant.MIN;
        for (Change one : ofNode.stream().sorted(OLDEST_FIRST).toList()) {
            if (Change.isReboot(one.alertType())) {
                bootedBy = one.at().plus(BOOTING);
            }
            if (!one.isRestart() || one.at().isAfter(bootedBy)) {
                latest.put(one.message(), one);
            }
        }
        return latest.values();
    }

    private static Change shared(List<Change> same, int nodes) {
        Change first = same.stream().min(OLDEST_FIRST).orElseThrow();
        String where = same.size() < nodes ? same.size() + " of " + nodes : nodes == 2 ? "both" : "all " + nodes;
        return new Change(
                first.alertId(), first.alertType(), null, first.at(), first.message() + " on " + where + " servers");
    }

    /** {@code rebooted at 2026-03-01T02:58:00Z, new kernel 6.12.9}, with times for {@link TimeText}; empty without changes. */
    public static String text(List<Change> changes) {
        List<String> parts = new ArrayList<>(changes.size());
        Instant timed = Instant.MIN;
        for (Change one : changes) {
            if (one.at().isAfter(timed.plus(TOGETHER))) {
                timed = one.at();
                parts.add(one.message() + " at " + Rules.time(one.at()));
            } else {
                parts.add(one.message());
            }
        }
        return String.join(", ", parts);
    }

    /** The same for the changes that an alert names. */
    public static String text(Alert alert) {
        return text(of(alert));
    }

    /** The {@link #text} as a line of a message, {@code Before this: …}; empty without changes. */
    public static String line(List<Change> changes) {
        return changes.isEmpty() ? "" : "Before this: " + text(changes);
    }
}
