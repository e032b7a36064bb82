package io.tocsin.cli.rules.tune;

import io.tocsin.model.GroupLink;
import io.tocsin.model.Text;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.replay.ReplayedAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Collects what one variant of the rules would have changed, alert by alert. */
final class Effects {
    private final RuleVariant variant;
    private final List<JsonObject> gone = new ArrayList<>();
    private final List<JsonObject> lost = new ArrayList<>();
    private final List<JsonObject> delayed = new ArrayList<>();
    private final List<JsonObject> unknown = new ArrayList<>();
    private final List<JsonObject> added = new ArrayList<>();
    private final TreeSet<Duration> delays = new TreeSet<>();

    /** The alerts of other types that are counted, as the readings of two alerts may overlap. */
    private final Set<List<Object>> others = new HashSet<>();

    Effects(RuleVariant variant) {
        this.variant = variant;
    }

    /**
     * Adds an alert of the tuned type.
     *
     * @param after how it fires under the variant; null if it does not
     * @param whole whether its readings reach its end; if not, what did not happen may still have happened later
     */
    void add(MarkedAlert alert, Firing before, Firing after, boolean whole) {
        if (!alert.noise()) {
            compare(alert.json(), before, after, whole);
        } else if (after == null && whole) {
            gone.add(alert.json());
        }
    }

    /** Adds an alert that counts as real, could not be replayed, and is likely to be lost. */
    void mayLose(MarkedAlert alert, String reason) {
        unknown.add(alert.json().put("reason", reason));
    }

    private void compare(JsonObject alert, Firing before, Firing after, boolean whole) {
        String loss = before.lossIn(after);
        if (loss != null && whole) {
            lost.add(alert.put("reason", loss));
        } else if (loss != null) {
            unknown.add(alert.put("reason", loss + " before its readings end"));
        } else if (!before.delayIn(after).isZero()) {
            delays.add(before.delayIn(after));
            delayed.add(alert.put("delay_seconds", before.delayIn(after).toSeconds()));
        }
    }

    /** Adds the alerts of other types, which rules may derive from the tuned ones or hold back as their consequences. */
    void addOthers(String tunedType, ReplayOutcome before, ReplayOutcome after) {
        for (ReplayedAlert one : before.alerts()) {
            if (!one.key().alertType().equals(tunedType) && hasPaged(one)) {
                Firing was = firing(before, one);
                Firing is = firing(after, one);
                boolean differs = was != null
                        && (was.lossIn(is) != null || !was.delayIn(is).isZero());
                if (differs && others.add(List.of(one.key(), one.firedAt()))) {
                    compare(json(one), was, is, one.resolved());
                }
            }
        }
        for (ReplayedAlert one : after.alerts()) {
            if (!one.key().alertType().equals(tunedType) && hasPaged(one)) {
                Firing was = firing(before, one);
                boolean isNew = was == null || was.notified().isEmpty();
                if (isNew && others.add(List.of(one.key(), one.firedAt(), "new"))) {
                    added.add(json(one));
                }
            }
        }
    }

    /** An alert of a group has not, if receivers were only told quietly of it and then of its end. */
    private static boolean hasPaged(ReplayedAlert alert) {
        return alert.accepted().stream()
                .map(Delivery::notification)
                .anyMatch(one -> !GroupLink.of(one.alert()).follows() || Firing.isPage(one));
    }

    private static Firing firing(ReplayOutcome outcome, ReplayedAlert during) {
        return Firing.in(outcome, during.key(), during.since(), during.end(Instant.MAX));
    }

    private static JsonObject json(ReplayedAlert other) {
        return new MarkedAlert(other.last(), false, false).json().putNull("id");
    }

    /** How many more false pages are gone than other pages are new. */
    int gain() {
        return gone.size() - added.size();
    }

    /** Whether every replayed page that counts as real is known to stay, and no other one is likely to be lost. */
    boolean losesNothing() {
        return lost.isEmpty() && unknown.isEmpty();
    }

    Duration longestDelay() {
        return delays.isEmpty() ? Duration.ZERO : delays.last();
    }

    /**
     * The effects in one line.
     *
     * @param falsePages how many were replayed
     * @param ifNoneIsLost what may be said if no replayed page is lost
     */
    String summary(int falsePages, String ifNoneIsLost) {
        List<String> parts = new ArrayList<>();
        parts.add(gone.size() + " of " + Text.counted(falsePages, "false page") + " gone");
        if (!lost.isEmpty()) {
            parts.add(Text.counted(lost.size(), "other page") + " lost");
        }
        if (!unknown.isEmpty()) {
            parts.add(Text.counted(unknown.size(), "other page") + " may be lost");
        }
        if (losesNothing()) {
            parts.add(ifNoneIsLost);
        }
        if (!delayed.isEmpty()) {
            parts.add(delayed.size() + (delayed.size() == 1 ? " comes " : " come ")
                    + (delays.size() > 1 ? "up to " : "") + Text.duration(longestDelay()) + " later");
        }
        if (!added.isEmpty()) {
            parts.add(Text.counted(added.size(), "new page") + " of another type");
        }
        return variant.title() + ": " + String.join(", ", parts);
    }

    RuleVariant variant() {
        return variant;
    }

    JsonObject json() {
        return new JsonObject()
                .put("kind", variant.kind())
                .put("value", variant.value())
                .put("gone", new JsonArray(gone))
                .put("lost", new JsonArray(lost))
                .put("may_be_lost", new JsonArray(unknown))
                .put("delayed", new JsonArray(delayed))
                .put("new", new JsonArray(added));
    }
}
