package io.tocsin.night;

import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What went into the product in a night, and what came out, each in the order of time. */
final class Transcript {
    final List<Input> inputs = new ArrayList<>();

    /** The alerts that fired, by id. */
    final Map<String, History> alerts = new LinkedHashMap<>();

    /** What the monitor decided to send, which is what a scenario compares. */
    final List<Notification> planned = new ArrayList<>();

    /** What receivers got, except the log. */
    final List<Message> messages = new ArrayList<>();

    /** What contact methods refused. */
    final List<Message> refusals = new ArrayList<>();

    /** By contact method, the seconds at which it was reported as failing, or as working again. */
    final Map<String, TreeMap<Integer, Boolean>> reportedFailing = new LinkedHashMap<>();

    /** Whether the shipped escalation names the next person of the rota, which that of earlier releases does not. */
    boolean escalatesToNextPerson = true;

    /** Whether the rules make one alert of servers that die together, which those of earlier releases do not. */
    boolean findsOutages;

    final List<Acknowledgement> acknowledgements = new ArrayList<>();
    /** The messages to which people have responded. */
    final List<Event.Chosen> chosen = new ArrayList<>();

    final List<PassedOn> passedOn = new ArrayList<>();
    final List<PassedOn> refusedPasses = new ArrayList<>();
    final List<LateAnswer> lateAnswers = new ArrayList<>();

    final List<PressedSilence> pressedSilences = new ArrayList<>();

    /** The outages that somebody has resolved by hand. */
    final List<History> resolvedByHand = new ArrayList<>();

    /** The seconds at which the guard has released alerts. */
    final List<Integer> guardReleases = new ArrayList<>();

    /** The cause at the top of an alert's chain, or the leader of its group; else itself. Use it only to narrow what the manual allows. */
    History speaker(History alert, int at) {
        Set<History> passed = new HashSet<>();
        History top = alert;
        while (passed.add(top)) {
            Alert then = top.at(at);
            top = alerts.getOrDefault(
                    Suppression.isConsequence(then)
                            ? then.suppression().id()
                            : GroupLink.of(then).leaderId(),
                    top);
        }
        return top;
    }

    /**
     * What the author of a response had seen.
     *
     * @param given when the product got the response
     * @param via the receiver in whose message it was given; null for the API
     * @param until the last second whose messages count
     * @param team the one to which the author's account is limited; null if it is not
     */
    record Sight(int given, String via, int until, String team) {
        static Sight ofApi(int at) {
            return new Sight(at, null, at, null);
        }
    }

    /** A silence that was made from an alert, as the button does. */
    record PressedSilence(Event.Silence silence, History alert) {
        boolean matches(History other, int at) {
            return silence.span().contains(at)
                    && alert.hasKeyOf(other)
                    && (alert.isCritical(silence.span().from()) || !other.isCritical(at));
        }
    }

    /** An action of a scenario's timeline, with its value. */
    record Input(int at, String action, Object value) {}

    /**
     * What one receiver got about one alert.
     *
     * @param decidedAt earlier than {@code at} if it waited for its group
     * @param thread the incident at a pager, otherwise the id of the alert
     * @param shown false if an earlier message about a consequence stands for it, or a pager has the incident open already
     */
    record Message(
            int at, int decidedAt, String receiver, History alert, Notification sent, String thread, boolean shown) {
        ChangeKind change() {
            return sent.change();
        }

        /** Whether it asks somebody to act. */
        boolean calls() {
            return change() != ChangeKind.ACKNOWLEDGED
                    && change() != ChangeKind.RESOLVED
                    && change() != ChangeKind.FELL
                    && sent.reason() != ChangeReason.CONSEQUENCES;
        }

        /** Whether it says that it only repeats a contact method. */
        boolean reminds() {
            return sent.detail().startsWith("reminder");
        }

        /** Whether it tells of alerts that stand, also if it wakes nobody. */
        boolean tells() {
            return change() != ChangeKind.RESOLVED;
        }

        boolean isCritical() {
            return sent.alert().severity() == Severity.CRITICAL;
        }

        /** The id of the alert that it names as the likely cause; null if it names none. */
        String likelyCause() {
            return GroupLink.of(sent.alert()).causeId();
        }

        /** Whether a resolution names or counts an alert as not back yet. It names no node for an alert on its own. */
        boolean saysStillFails(History other) {
            String afterword = GroupLink.of(sent.alert()).afterword();
            return afterword != null
                    && (afterword.matches(".* \\d+ more(\\..*)?")
                            || other.node() == null
                            || other.node().equals(alert.node())
                            || List.of(afterword.split("\\W+")).contains(other.node()));
        }

        @Override
        public String toString() {
            return receiver + " gets \"" + change().wire() + " " + alert + "\" at " + Span.clock(at);
        }
    }

    /**
     * An acknowledgement that the product accepted.
     *
     * @param span until it expires
     * @param receiver whose message was answered
     * @param sureUntil earlier than the end of the span if somebody else may have withdrawn or shortened it
     */
    record Acknowledgement(Span span, History alert, String receiver, int sureUntil, Sight sight) {
        Acknowledgement(Span span, History alert, String receiver) {
            this(span, alert, receiver, span.until(), Sight.ofApi(span.from()));
        }

        /** The same, ending at some time between two. */
        Acknowledgement ending(int earliest, int latest) {
            return new Acknowledgement(
                    new Span(span.from(), latest), alert, receiver, Math.min(sureUntil, earliest), sight);
        }
    }

    /**
     * An acknowledgement between two returns of a problem.
     *
     * @param ends the last alert before it
     */
    record LateAnswer(int at, History ends, String receiver) {}

    /** An escalation to a colleague. */
    record PassedOn(int at, History alert, String by, String to) {}

    /** The revisions of an alert from its firing on. */
    static final class History {
        final List<Revision> revisions = new ArrayList<>();
        final Alert first;
        final int firedAt;
        int endedAt = Span.NEVER;

        record Revision(int at, ChangeKind change, Alert alert) {}

        History(Alert first) {
            this.first = first;
            this.firedAt = Span.second(first.firedAt());
        }

        String type() {
            return first.alertType();
        }

        /** Null for an alert about several nodes. */
        String node() {
            return first.node();
        }

        boolean isOpen(int at) {
            return firedAt <= at && at < endedAt;
        }

        /** The revision at a time; the first one before it fired. */
        Alert at(int at) {
            for (int i = revisions.size() - 1; i >= 0; i--) {
                if (revisions.get(i).at <= at) {
                    return revisions.get(i).alert;
                }
            }
            return first;
        }

        boolean isCritical(int at) {
            return at(at).severity() == Severity.CRITICAL;
        }

        /** When its severity has last changed by a time; 0 if it has not. */
        int severitySince(int at) {
            int since = 0;
            for (int i = 1; i < revisions.size() && revisions.get(i).at <= at; i++) {
                if (revisions.get(i).alert.severity()
                        != revisions.get(i - 1).alert.severity()) {
                    since = revisions.get(i).at;
                }
            }
            return since;
        }

        /** Whether both have the same type and subject. */
        boolean hasKeyOf(History other) {
            return first.key().equals(other.first.key());
        }

        boolean isEverCritical() {
            return revisions.stream().anyMatch(one -> one.alert.severity() == Severity.CRITICAL);
        }

        /** Whether it was acknowledged when it resolved. */
        boolean endedAcknowledged() {
            int last = revisions.size() - 1;
            return endedAt < Span.NEVER
                    && last > 0
                    && revisions.get(last - 1).alert.acknowledged();
        }

        boolean everFlaps() {
            return revisions.stream().anyMatch(one -> flaps(one.at));
        }

        boolean flaps(int at) {
            Suppression suppression = at(at).suppression();
            return suppression != null && suppression.kind() == Suppression.Kind.FLAPPING;
        }

        /** The fields by which a scenario names it. */
        JsonObject fields() {
            return new JsonObject().put("alert_type", type()).put("subject", first.subject());
        }

        @Override
        public String toString() {
            return type() + " " + first.subject().replaceFirst("\\{.*team=(\\w+).*", "{team=$1}");
        }
    }
}
