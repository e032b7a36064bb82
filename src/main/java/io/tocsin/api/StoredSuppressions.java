package io.tocsin.api;

import static io.tocsin.model.Rules.time;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What suppresses an alert's notifications or delays its next state, as far as the store knows. */
final class StoredSuppressions {
    private final JsonArray found = new JsonArray();
    private final StoredAlert life;
    private final Instant now;

    private StoredSuppressions(StoredAlert life, Instant now) {
        this.life = life;
        this.now = now;
    }

    static JsonArray of(StoredAlert life, List<Notification> notifications, Instant now) {
        StoredSuppressions all = new StoredSuppressions(life, now);
        if (life.alert().open()) {
            life.because().forEach(all::hold);
            all.state();
        }
        notifications.forEach(all::notification);
        return all.found;
    }

    private void hold(StoredFinding because) {
        for (LifecycleState.Hold hold : life.tracking().holds()) {
            if (!hold.rule().equals(because.rule().name()) || hold.severity() != because.severity()) {
                continue;
            }
            Duration holdFor = because.holdFor() == null ? Duration.ZERO : because.holdFor();
            Instant until = hold.since().plus(holdFor);
            String rule = "rule \"" + because.rule().name() + "\" must match for " + Text.duration(holdFor);
            if (until.isAfter(now)) {
                add("hold", rule + " before it takes effect: until " + time(until), hold.since(), until);
            } else if (life.alert().state() == AlertState.PENDING) {
                add(
                        "hold",
                        rule + ", but no reading shows that it did until " + time(until)
                                + "; the alert fires with the next one that does",
                        hold.since(),
                        until);
            }
        }
    }

    private void state() {
        Alert alert = life.alert();
        Instant clear = life.tracking().clearSince();
        if (clear != null) {
            Instant until = clear.plus(alert.symptom().quietFor());
            add(
                    "quiet",
                    "no finding since " + time(clear) + "; it resolves if that lasts until " + time(until),
                    clear,
                    until);
        }
        if (alert.stale()) {
            add(
                    "stale",
                    "its readings are stale: its severity does not rise, and it does not resolve by itself",
                    null,
                    null);
        }
        Suppression suppression = alert.suppression();
        if (suppression != null) {
            add("muted", suppression.text(), suppression.since(), suppression.until());
        }
        Ack ack = alert.ack();
        if (ack != null) {
            add(
                    "acknowledged",
                    "escalation is paused: acknowledged by " + ack.by()
                            + (ack.expiresAt() == null ? "" : ", until " + time(ack.expiresAt())),
                    ack.at(),
                    ack.expiresAt());
        } else if (alert.escalationPaused() && !alert.teamAcks().given().isEmpty()) {
            add(
                    "acknowledged",
                    "escalation is paused: acknowledged for all paged teams by "
                            + alert.teamAcks().people(),
                    alert.teamAcks().given().get(0).ack().at(),
                    null);
        }
    }

    private void notification(Notification one) {
        if (one.state() == NotificationState.SKIPPED || one.state() == NotificationState.FAILED) {
            add(
                    one.state().wire(),
                    one.receiver() + " was not notified of \""
                            + one.change().wire() + "\" (revision " + one.revision() + ")"
                            + (one.stateDetail() == null ? "" : ": " + one.stateDetail()),
                    one.createdAt(),
                    null);
        }
    }

    private void add(String kind, String text, Instant since, Instant until) {
        found.add(new JsonObject()
                .put("kind", kind)
                .put("text", Text.clean(Text.cut(text, 500)))
                .put("since", since == null ? null : since.toString())
                .put("until", until == null ? null : until.toString()));
    }
}
