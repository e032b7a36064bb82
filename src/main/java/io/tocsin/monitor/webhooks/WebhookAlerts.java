package io.tocsin.monitor.webhooks;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Limit;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Wire;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.monitor.webhooks.LatestMessage.State;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Carries out the messages of incoming webhooks. A start sets a finding that no rule has drawn, and an end removes it, so routes,
 * silences, flapping and escalation apply as to any alert.
 */
public final class WebhookAlerts implements AlertFollower {
    @Limit("open alerts of an incoming webhook")
    private static final int MOST_OPEN = 500;

    /** Alerts that become less severe make room for others, so {@link #MOST_OPEN} alone is no bound. */
    private static final int MOST_OF_ALL_SEVERITIES = MOST_OPEN * Severity.values().length;

    @Limit("further keys of an incoming webhook that are counted")
    private static final int MOST_COUNTED = 20_000;

    /** The subject of the alert that counts the keys beyond {@link #MOST_OPEN}. */
    private static final String FURTHER = "(further alerts)";

    /** Longer than any sender retries a request. */
    private static final Duration REMEMBER_ENDED = Duration.ofDays(7);

    /** An acknowledgement of the alert that counts keys also covers the rest of their wave, as that of an outage does. */
    private static final Duration WAVE = Duration.ofMinutes(5);

    /** For so long, an acknowledgement of the warning about refused bodies also covers further ones. */
    private static final Duration TIME_TO_MEND = Duration.ofDays(1);

    /** What a message has done. */
    private enum Outcome implements Wire {
        /** It has opened an alert. */
        STARTED,
        /** It is a new start of an alert that is open. */
        UPDATED,
        /** It has started a key beyond the limit. */
        COUNTED,
        /** It has ended a key. */
        ENDED,
        /** It is a start that was known already. */
        REPEATED,
        /** It is older than the latest message of its key. */
        OUTDATED,
        /** It is the end of a key that is not open. */
        NOT_OPEN,
        /** A table of exceptions switches its alert off. */
        OFF,
        /** It has raised or renewed the warning about refused bodies. */
        REFUSED
    }

    private final String cluster;
    private final WebhookKeys keys;
    private final AlertRegistry alerts;
    private final AlertEvidence evidence;
    private final SettleLoop settleLoop;

    /** For one cluster. Add it to the followers of the registry. */
    public WebhookAlerts(
            String cluster, WebhookKeys keys, AlertRegistry alerts, AlertEvidence evidence, SettleLoop settleLoop) {
        this.cluster = cluster;
        this.keys = keys;
        this.alerts = alerts;
        this.evidence = evidence;
        this.settleLoop = settleLoop;
    }

    /** Gives the stored alerts their findings again. An alert counts even if its key is not stored, as in a replay. */
    public void restore(List<StoredAlert> open, Instant now) {
        for (StoredAlert life : open) {
            Alert alert = life.alert();
            if (WebhookAlert.is(alert) && !life.tracking().isNormal()) {
                evidence.assume(WebhookFindings.restored(alert));
                if (alert.subject().equals(FURTHER) && keys.count(alert.alertType(), State.COUNTED) > 0) {
                    // an end lowers the count without storing the alert
                    evidence.assume(further(alert.key(), alert.ownLabels(), WebhookFindings.latestOf(alert)));
                }
                if (isOfOneKey(alert.key()) && keys.get(alert.key()) == null) {
                    keys.put(new LatestMessage(alert.key(), State.OPEN, null, alert.severity(), now, null));
                }
            }
        }
    }

    /** Carries out a message. The result is {@code {outcome, alert_id}}, without the id if no alert is concerned, and empty for a duration. */
    public JsonObject take(WebhookMessage message, Instant now) {
        return switch (message.kind()) {
            case START -> result(message, key -> start(key, message, now));
            case END -> result(message, key -> end(key, message, now));
            case REFUSAL -> result(message, key -> refuse(key, message, now));
            case DURATION -> {
                applyDuration(
                        WebhookAlert.type(message.webhook()), message.content().endsAfter(), now);
                yield new JsonObject();
            }
        };
    }

    private JsonObject result(WebhookMessage message, Function<AlertKey, Outcome> action) {
        AlertKey key = keyOf(message);
        StoredAlert before = alerts.life(key);
        Outcome outcome = action.apply(key);
        StoredAlert life = alerts.life(outcome == Outcome.COUNTED ? furtherOf(key) : key);
        life = life == null ? before : life;
        JsonObject result = JsonObject.of("outcome", outcome.wire());
        return life == null ? result : result.put("alert_id", life.alert().id());
    }

    private AlertKey keyOf(WebhookMessage message) {
        if (message.kind() == WebhookMessage.Kind.REFUSAL) {
            return new AlertKey(cluster, WebhookAlert.REFUSED, message.webhook());
        }
        String subject = message.key().equals(FURTHER) ? '"' + FURTHER + '"' : message.key();
        return new AlertKey(cluster, WebhookAlert.type(message.webhook()), subject);
    }

    private static AlertKey furtherOf(AlertKey key) {
        return new AlertKey(key.cluster(), key.alertType(), FURTHER);
    }

    private static boolean isOfOneKey(AlertKey key) {
        return !key.alertType().equals(WebhookAlert.REFUSED) && !key.subject().equals(FURTHER);
    }

    private Outcome start(AlertKey key, WebhookMessage message, Instant now) {
        LatestMessage last = keys.get(key);
        WebhookMessage.Content content = message.content();
        if (last != null && last.isNewerThan(message)) {
            return Outcome.OUTDATED;
        }
        if (last != null && last.isRepeatedBy(message, now)) {
            if (!last.state().isOver()) {
                keys.put(last.in(last.state(), now, content.endsAfter()));
            }
            return Outcome.REPEATED;
        }
        boolean wasOpen = isIn(last, State.OPEN);
        LatestMessage next = new LatestMessage(
                key, State.OPEN, latestTime(message, last), content.severity(), now, content.endsAfter());
        // an alert that flaps is open between an end and the next start, and keeps its place
        if (alerts.life(key) == null && !hasRoom(key.alertType(), content.severity())) {
            return count(next.in(State.COUNTED, now, next.lasts()), message, now);
        }
        keys.put(next);
        if (isIn(last, State.COUNTED)) {
            recount(
                    furtherOf(key),
                    new Signal.Gone(TransitionCause.READING, "the last key has an alert of its own now", null),
                    now);
        }
        StoredAlert life = raise(key, WebhookFindings.started(key, content), now);
        if (life == null) {
            evidence.report(key.alertType(), key.subject(), null);
            keys.remove(key);
            return Outcome.OFF;
        }
        // after an end, only an alert that flaps is still open, and its acknowledgement was given for just that
        if (wasOpen) {
            notifyAgain(life, Duration.ZERO, "its sender has reported it again", now);
        }
        return wasOpen ? Outcome.UPDATED : Outcome.STARTED;
    }

    /** Less severe alerts take no place from a new one, so 500 forgotten warnings do not hide a critical alert. */
    private boolean hasRoom(String alertType, Severity severity) {
        return keys.count(alertType, State.OPEN, severity) < MOST_OPEN
                && keys.count(alertType, State.OPEN) < MOST_OF_ALL_SEVERITIES;
    }

    private static boolean isIn(LatestMessage last, State state) {
        return last != null && last.state() == state;
    }

    private static Instant latestTime(WebhookMessage message, LatestMessage last) {
        return message.time() == null && last != null ? last.time() : message.time();
    }

    /** Counts a key that has no room for an alert of its own. */
    private Outcome count(LatestMessage counted, WebhookMessage message, Instant now) {
        AlertKey further = furtherOf(counted.key());
        boolean fits = isIn(keys.get(counted.key()), State.COUNTED)
                || keys.count(further.alertType(), State.COUNTED) < MOST_COUNTED;
        LatestMessage rest = keys.get(further);
        if (fits) {
            keys.put(counted);
        } else if (rest == null || rest.severity().compareTo(counted.severity()) < 0) {
            // one entry stands for all keys that do not fit; no end matches it, so a person has to resolve the alert
            keys.put(new LatestMessage(further, State.COUNTED, null, counted.severity(), now, null));
        }
        StoredAlert life = raise(
                further,
                further(further, message.fixedLabels(), message.content().message()),
                now);
        if (life == null) {
            forgetCounted(further);
            return Outcome.OFF;
        }
        // a less severe key would page with the severity of one that is acknowledged
        if (counted.severity() == keys.worst(further.alertType(), State.COUNTED)) {
            notifyAgain(life, WAVE, "another alert has started", now);
        }
        return Outcome.COUNTED;
    }

    private ActiveFinding further(AlertKey further, Map<String, String> labels, String latest) {
        int count = keys.count(further.alertType(), State.COUNTED);
        return WebhookFindings.further(
                further,
                labels,
                keys.worst(further.alertType(), State.COUNTED),
                MOST_OPEN,
                (keys.get(further) == null ? "" : "at least ") + count,
                latest);
    }

    /** Has the alert that counts keys follow when one has left, and ends it with the last. The loop has to settle afterwards. */
    private void recount(AlertKey further, Signal.Gone end, Instant now) {
        StoredAlert life = alerts.life(further);
        if (life != null && keys.count(further.alertType(), State.COUNTED) == 0) {
            alerts.command(life, end, now);
        } else if (life != null) {
            evidence.assume(further(further, life.alert().ownLabels(), WebhookFindings.latestOf(life.alert())));
            if (fallsToUnseenKeys(life.alert())) {
                settleLoop.settle(TransitionCause.READING, now);
                Stream.ofNullable(alerts.life(further))
                        .forEach(fallen -> notifyAgain(fallen, WAVE, "another alert has started", now));
            }
        }
    }

    /** An acknowledgement covers later keys of a lower severity only while a more severe one lasts. */
    private boolean fallsToUnseenKeys(Alert count) {
        Severity worst = keys.worst(count.alertType(), State.COUNTED);
        return count.acknowledged()
                && worst.compareTo(count.severity()) < 0
                && keys.all(count.alertType()).stream()
                        .anyMatch(one -> one.state() == State.COUNTED
                                && one.severity() == worst
                                && one.receivedAt().isAfter(count.ack().at().plus(WAVE)));
    }

    private void forgetCounted(AlertKey further) {
        evidence.report(further.alertType(), further.subject(), null);
        keys.all(further.alertType()).stream()
                .filter(one -> one.state() == State.COUNTED)
                .map(LatestMessage::key)
                .forEach(keys::remove);
    }

    private Outcome end(AlertKey key, WebhookMessage message, Instant now) {
        LatestMessage last = keys.get(key);
        if (last != null && last.isNewerThan(message)) {
            return Outcome.OUTDATED;
        }
        // also without a start, which may still be under way
        keys.put(new LatestMessage(key, State.ENDED, latestTime(message, last), Severity.INFO, now, REMEMBER_ENDED));
        if (last == null || last.state().isOver()) {
            return Outcome.NOT_OPEN;
        }
        if (last.state() == State.COUNTED) {
            recount(
                    furtherOf(key),
                    new Signal.Gone(
                            TransitionCause.READING,
                            "its sender has ended the last of them",
                            null,
                            Resolution.Basis.RECOVERY),
                    now);
        } else {
            evidence.report(key.alertType(), key.subject(), null);
        }
        settleLoop.settle(TransitionCause.READING, now);
        return Outcome.ENDED;
    }

    /** The warning stays until a person resolves it, as a body that fits says nothing about the one that did not. */
    private Outcome refuse(AlertKey key, WebhookMessage refusal, Instant now) {
        StoredAlert before = alerts.life(key);
        StoredAlert life =
                raise(key, WebhookFindings.refused(key, refusal, before == null ? null : before.alert()), now);
        if (life == null) {
            evidence.report(key.alertType(), key.subject(), null);
        } else {
            notifyAgain(life, TIME_TO_MEND, "another body was refused", now);
        }
        return Outcome.REFUSED;
    }

    /** Opens or changes an alert, and has it stored as it is now. Null if an exception switches it off. */
    private StoredAlert raise(AlertKey key, ActiveFinding finding, Instant now) {
        evidence.assume(finding);
        settleLoop.settle(TransitionCause.READING, now);
        StoredAlert life = alerts.life(key);
        if (life != null) {
            // another message alone is not stored otherwise, and no reading would bring it back after a restart
            alerts.store(life);
        }
        return life;
    }

    /** Ends the acknowledgements of an alert, unless its own is younger than some time. */
    private void notifyAgain(StoredAlert life, Duration covered, String detail, Instant now) {
        Alert alert = life.alert();
        boolean isDue = alert.ack() == null
                ? !alert.teamAcks().given().isEmpty()
                : !alert.ack().at().plus(covered).isAfter(now);
        if (isDue) {
            alerts.command(life, new Signal.StartsAgain(detail), now);
            settleLoop.settle(TransitionCause.READING, now);
        }
    }

    /** Gives the open keys of a webhook its present duration, which counts from their latest start; null for none. */
    private void applyDuration(String alertType, Duration endsAfter, Instant now) {
        for (LatestMessage one : keys.all(alertType)) {
            if (!one.state().isOver() && isOfOneKey(one.key()) && !Objects.equals(one.lasts(), endsAfter)) {
                keys.put(one.lasting(one.state(), endsAfter));
            }
        }
        runDeadlines(now);
        settleLoop.settle(TransitionCause.EXPIRY, now);
    }

    /** Ends the keys whose duration is over, and forgets those that have ended long ago. The loop has to settle afterwards. */
    public void runDeadlines(Instant now) {
        for (LatestMessage due = keys.due(now); due != null; due = keys.due(now)) {
            if (due.state().isOver()) {
                keys.remove(due.key());
                continue;
            }
            keys.put(due.in(State.ENDED, now, REMEMBER_ENDED));
            Signal.Gone end = new Signal.Gone(
                    TransitionCause.EXPIRY, WebhookAlert.unconfirmedAfter(due.lasts()), null, Resolution.Basis.TIMEOUT);
            if (due.state() == State.COUNTED) {
                recount(furtherOf(due.key()), end, now);
            } else if (alerts.life(due.key()) != null) {
                alerts.command(alerts.life(due.key()), end, now);
            }
        }
    }

    /** Removes the finding of an alert that ends, so that a person can always resolve it, and the next start opens a new one. */
    @Override
    public StoredAlert ending(StoredAlert life, Instant now) {
        AlertKey key = life.alert().key();
        if (!WebhookAlert.is(life.alert())) {
            return life;
        }
        if (key.subject().equals(FURTHER)) {
            forgetCounted(key);
            return life;
        }
        evidence.report(key.alertType(), key.subject(), null);
        LatestMessage last = keys.get(key);
        if (isIn(last, State.OPEN)) {
            Resolution end = life.alert().resolution();
            State over = end != null && end.by() != null ? State.RESOLVED : State.ENDED;
            keys.put(last.lasting(over, Duration.between(last.receivedAt(), now).plus(REMEMBER_ENDED)));
        }
        return life;
    }
}
