package io.tocsin.api.answer;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.TeamAcks;
import io.tocsin.model.Text;
import io.tocsin.notify.Answer;
import io.tocsin.tracking.AlertPhase;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a person posts to the link in a notification, such as {@code answer=ack&for=30m}.
 *
 * @param setsDuration whether it says how long the acknowledgement lasts, which also changes one that stands
 * @param lasts that duration; null for no limit, or if it sets none
 */
public record LinkResponse(Answer answer, boolean setsDuration, Duration lasts) {
    private static final Pattern BODY = Pattern.compile("answer=\\s*+(\\w++)(?:&for=(\\S{0,64}))?");

    /**
     * Reads the body of a request.
     *
     * @throws IllegalArgumentException with what is allowed
     */
    public static LinkResponse parse(String body) {
        Matcher parts = BODY.matcher(body.strip());
        Answer answer = parts.matches() ? Answer.of(parts.group(1)).orElse(null) : null;
        if (answer == null || parts.group(2) != null && answer != Answer.ACK) {
            throw new IllegalArgumentException(
                    "expected answer=ack, answer=ack&for=30m, answer=unack, answer=next_person,"
                            + " answer=silence or answer=resolve");
        }
        String written = parts.group(2);
        Duration lasts = written == null || written.equals(Ack.FOREVER) ? null : Text.duration(written);
        if (lasts != null && lasts.isZero()) {
            throw new IllegalArgumentException("for: expected more than 0s, or " + Ack.FOREVER);
        }
        return new LinkResponse(answer, written != null, lasts);
    }

    /** Whether a link that has acknowledged may still do it: withdraw, change the duration, or pass the alert on. */
    public boolean revisesAck() {
        return setsDuration || answer == Answer.UNACK || answer == Answer.NEXT_PERSON;
    }

    /** Whether an acknowledgement in this name stands, of the whole alert or for a team. */
    public static boolean isAcknowledgedBy(Alert alert, String name) {
        Stream<Ack> standing = alert.acknowledged()
                ? Stream.of(alert.ack())
                : alert.teamAcks().given().stream().map(TeamAcks.Given::ack);
        return alert.open() && standing.anyMatch(ack -> ack.by().equals(name));
    }

    /**
     * The buttons for an alert that is open, or whose escalation waits for its return.
     *
     * @param name the one in which the link responds
     * @param used whether the link has acknowledged, so that it can only revise that
     */
    public static List<Answer> choices(Alert alert, String name, boolean used) {
        if (!alert.open()) {
            return List.of(Answer.ACK);
        }
        boolean acknowledged = alert.acknowledged() || isAcknowledgedBy(alert, name);
        return Answer.OF_LINKS.stream()
                .filter(one -> switch (one) {
                    case ACK -> !acknowledged;
                    case UNACK -> acknowledged;
                    case NEXT_PERSON -> AlertPhase.of(alert).mayBePassedOn();
                    case SILENCE, RESOLVE -> !used;
                })
                .toList();
    }
}
