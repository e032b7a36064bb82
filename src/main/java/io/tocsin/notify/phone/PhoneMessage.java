package io.tocsin.notify.phone;

import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult.Delivered;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.phone.PhoneProvider.Report;
import io.tocsin.notify.phone.PhoneProvider.State;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One call or SMS in a {@link PhoneLog}, from before its request until its end. Not thread-safe. */
final class PhoneMessage {
    /** Unique; also in the progress of the notifications that have got its result. */
    final String id;

    /** When it was requested. */
    final Instant at;

    /** Whether it is a test, a code or a notice; these count for no limit. */
    final boolean plain;

    /** The alerts that it stands for by id, the most urgent first. */
    final Map<String, Named> named = new LinkedHashMap<>();

    /** The revisions of which an SMS tells without asking for an answer, by the id of their alert; 0 if that is not known. */
    final Map<String, Long> notices = new LinkedHashMap<>();

    /** The {@linkplain TestPage#id id} of the test page that it is; null for another message. */
    String testPage;

    /** Its id at the provider; null while it is unknown whether the request has arrived. */
    String reference;

    State state = State.UNDER_WAY;
    String detail = "requested";

    /** Null until it is over. */
    Instant endedAt;

    /** Whether its state was assumed for want of a report, which may still come. */
    boolean assumed;

    /** Whether it was assumed to have arrived, and a report has then said otherwise. */
    boolean failedLate;

    /** Whether it follows one that has failed, so that its receipt is waited for longer. */
    boolean afterFailure;

    /** Whether it is a plain text to the person's own number, so that a late receipt counts. */
    boolean toOwnNumber;

    /** Whether it has ended, and {@link PhoneHealth} has not seen that yet. */
    boolean unjudged;

    /** Whether the provider was asked for requests about it, and none has arrived. */
    boolean awaitsCallback;

    /** Why the provider has refused to make requests about it; null if it has not. */
    String callbackRefusal;

    /** The {@link CallbackToken#turn} of the next request of a call. */
    int turn;

    /** The latest text of a call. */
    String said = "";

    /** Whether a key was asked for after that text. */
    boolean asks = true;

    /** The latest key that was pressed; empty for none. */
    String key = "";

    /** How a message stands for an alert. Stored by name. */
    enum Role {
        /** The person is asked to answer it. */
        ASKED,
        /** It was named after an answer; a person who has hung up by then has not heard it. */
        ADDED,
        /** The person has answered it. */
        ANSWERED,
        /** It became due while the phone rang in vain. */
        LATE
    }

    /** An alert as a message has named it. */
    record Named(long revision, Severity severity, Role role) {
        Named as(Role other) {
            return new Named(revision, severity, other);
        }
    }

    PhoneMessage(String id, Instant at, boolean plain) {
        this.id = id;
        this.at = at;
        this.plain = plain;
    }

    /** Takes a report, unless it is over: reports come in any order, and again. Returns whether it has ended with this one. */
    boolean take(Report report, Instant now) {
        reference = report.reference();
        boolean outdated = state.over() ? !assumed || !report.state().over() : report.state() == State.UNDER_WAY;
        if (outdated) {
            return false;
        }
        failedLate = assumed && reached() && report.state() != State.REACHED;
        unjudged = plain
                ? toOwnNumber && assumed && report.state() == State.REACHED
                : report.state().over();
        state = report.state();
        detail = report.detail();
        assumed = false;
        endedAt = endedAt == null && state.over() ? now : endedAt;
        return state.over();
    }

    /** Ends it without a report. */
    void assume(State end, String why, Instant now) {
        if (!state.over()) {
            state = end;
            detail = why;
            assumed = true;
            unjudged = !plain;
            endedAt = now;
        }
    }

    /** Whether a person has got it. A key proves that, whatever the provider took the voice for. */
    boolean reached() {
        return state == State.REACHED || !key.isEmpty();
    }

    /** Whether it is known, and not only assumed, that a person has got it. */
    boolean confirmed() {
        return state == State.REACHED && !assumed || !key.isEmpty();
    }

    /** The result of one that has {@link #reached} the person. */
    Delivered delivered(Map<String, String> progress) {
        Delivered delivered = new Delivered(outcome(), progress);
        return confirmed() ? delivered : delivered.unconfirmed();
    }

    /** What has become of it, for people. */
    String outcome() {
        if (callbackRefusal != null) {
            return detail + "; " + callbackRefusal;
        }
        return key.isEmpty() ? detail : "the call was taken, key " + key;
    }

    /** What has become of it, for reports. */
    SentMessage.Outcome reportedOutcome() {
        if (reached() || !state.over()) {
            return SentMessage.Outcome.SENT;
        }
        return state.failed() ? SentMessage.Outcome.FAILED : SentMessage.Outcome.MISSED;
    }

    /** The same as reports count it, in this version of its log. */
    SentMessage asSent(String receiver, long version) {
        SentMessage.Kind kind =
                plain ? SentMessage.Kind.NOTICE : named.isEmpty() ? SentMessage.Kind.UPDATE : SentMessage.Kind.PAGE;
        // only a call rings in vain; an SMS that has missed its reader has not arrived
        boolean lost = reportedOutcome() == SentMessage.Outcome.MISSED
                && ContactMethodKind.of(receiver).orElse(null) != ContactMethodKind.CALL;
        return new SentMessage(
                id,
                at,
                receiver,
                ContactMethodKind.person(receiver),
                kind,
                lost ? SentMessage.Outcome.FAILED : reportedOutcome(),
                List.copyOf(named.isEmpty() ? notices.keySet() : named.keySet()),
                version);
    }

    /** Whether it is known to be over, although none of the requests that the provider then makes has arrived. */
    boolean lacksCallback() {
        return awaitsCallback && state.over() && !assumed;
    }

    /** What has become of one that {@link #lacksCallback}, or has a {@link #callbackRefusal}, and what to do about it. */
    String callbackProblem() {
        return (callbackRefusal == null ? detail + ", but no request of the provider has reached Tocsin" : outcome())
                + "; answers need the provider to reach phone.callback_url, or else phone.link";
    }

    /** Whether it names the alert as of this notification, or later. */
    boolean covers(Notification notification) {
        Named one = named.get(notification.alertId());
        return one != null && one.role != Role.ADDED && one.revision >= notification.revision();
    }

    /** Whether it tells of this very notification without asking for an answer. */
    boolean tells(Notification notice) {
        return notices.getOrDefault(notice.alertId(), 0L) == notice.revision();
    }

    /** Whether it was made about an alert with at least this severity. */
    boolean isAbout(String alertId, Severity severity) {
        Named one = named.get(alertId);
        return one != null
                && (one.role == Role.ASKED || one.role == Role.ANSWERED)
                && one.severity.compareTo(severity) >= 0;
    }

    /** The alerts that the person is asked to answer. */
    Map<String, Named> asked() {
        Map<String, Named> asked = new LinkedHashMap<>(named);
        asked.values().removeIf(one -> one.role != Role.ASKED && one.role != Role.ADDED);
        return asked;
    }

    /** The person has answered what was asked. */
    void answered() {
        replace(Role.ASKED, Role.ANSWERED);
    }

    /** The person has listened to the latest text. */
    void heard() {
        replace(Role.ADDED, Role.ASKED);
    }

    private void replace(Role role, Role other) {
        named.replaceAll((alertId, one) -> one.role == role ? one.as(other) : one);
    }

    /** Earlier versions know no {@link State#REFUSED}, and drop the fields that they do not know: each must be harmless to lose. */
    JsonObject encode() {
        State known = state == State.REFUSED ? State.MISSED : state;
        JsonArray alerts = new JsonArray();
        named.forEach((alertId, one) -> alerts.add(one.revision + " " + one.severity + " " + one.role + " " + alertId));
        return JsonObject.of("id", id, "at", at, "plain", plain, "reference", reference, "state", known.name())
                .put("refused", state == State.REFUSED)
                .put("detail", detail)
                .put("ended_at", endedAt)
                .put("assumed", assumed)
                .put("failed_late", failedLate)
                .put("after_failure", afterFailure)
                .put("to_own_number", toOwnNumber)
                .put("unjudged", unjudged)
                .put("awaits_callback", awaitsCallback)
                .put("callback_refusal", callbackRefusal)
                .put("notices", new JsonArray(List.copyOf(notices.keySet())))
                .put("notice_revisions", new JsonArray(List.copyOf(notices.values())))
                .put("turn", turn)
                .put("said", said)
                .put("asks", asks)
                .put("key", key)
                .put("test_page", testPage)
                .put("named", alerts);
    }

    static PhoneMessage decode(JsonObject json) {
        PhoneMessage message = new PhoneMessage(json.getString("id"), json.getInstant("at"), json.getBoolean("plain"));
        message.reference = json.getString("reference");
        message.state = json.getBoolean("refused", false) ? State.REFUSED : State.valueOf(json.getString("state"));
        message.detail = json.getString("detail");
        message.endedAt = json.getInstant("ended_at");
        message.assumed = json.getBoolean("assumed");
        message.failedLate = json.getBoolean("failed_late", false);
        message.afterFailure = json.getBoolean("after_failure", false);
        message.toOwnNumber = json.getBoolean("to_own_number", false);
        message.unjudged = json.getBoolean("unjudged", false);
        message.awaitsCallback = json.getBoolean("awaits_callback", false);
        message.callbackRefusal = json.getString("callback_refusal");
        JsonArray notices = json.getJsonArray("notices", new JsonArray());
        JsonArray revisions = json.getJsonArray("notice_revisions", new JsonArray());
        for (int i = 0; i < notices.size(); i++) {
            message.notices.put(notices.getString(i), i < revisions.size() ? revisions.getLong(i) : 0);
        }
        message.turn = json.getInteger("turn");
        message.said = json.getString("said");
        message.asks = json.getBoolean("asks");
        message.testPage = json.getString("test_page");
        message.key = json.getString("key");
        for (Object alert : json.getJsonArray("named")) {
            String[] parts = alert.toString().split(" ", 4);
            message.named.put(
                    parts[3], new Named(Long.parseLong(parts[0]), Severity.valueOf(parts[1]), Role.valueOf(parts[2])));
        }
        return message;
    }
}
