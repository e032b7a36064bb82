package io.tocsin.notify.phone;

import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertNames;
import io.tocsin.notify.Digest;
import io.tocsin.notify.phone.PhoneMessage.Named;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a call says. */
final class CallText {
    static final String GREETING = "This is Tocsin. ";
    static final String KEYS = " Press 1 to acknowledge, 2 for the next person.";
    static final String GOODBYE = " Goodbye.";

    /** Calls within this time belong to one night. */
    private static final Duration NIGHT = Duration.ofHours(10);

    private static final int HEADLINE = 200;

    private CallText() {}

    /**
     * What is wrong. From the third call of a night on, it says what the person has not heard yet, and only counts the rest.
     *
     * @param call the id of the call; it need not be in the log
     * @param known the alerts that need not be read, by id
     */
    static Future<String> of(
            String call,
            Map<String, Named> alerts,
            Map<String, Alert> known,
            PhoneLog log,
            PhoneLogs logs,
            ZoneId zone) {
        Instant now = logs.clock().instant();
        List<PhoneMessage> earlier =
                log.within(NIGHT, now).filter(one -> !one.id.equals(call)).toList();
        List<PhoneMessage> heard =
                earlier.stream().filter(PhoneMessage::reached).toList();
        if (earlier.size() < 2 || heard.isEmpty()) {
            return Summary.of(alerts, known, logs).map(all -> sentences(all, zone));
        }
        Map<String, Named> news = new LinkedHashMap<>(alerts);
        news.entrySet()
                .removeIf(alert -> heard.stream()
                        .anyMatch(one ->
                                one.isAbout(alert.getKey(), alert.getValue().severity())));
        if (news.isEmpty()) {
            return Summary.of(alerts, known, logs)
                    .map(all -> "Nothing is new since the last call. Still not acknowledged: " + sentences(all, zone));
        }
        int old = alerts.size() - news.size();
        String rest = old == 0 ? "" : " Still not acknowledged: " + Summary.alerts(old) + " that you have heard of.";
        return Summary.of(news, known, logs).map(fresh -> "New since the last call: " + sentences(fresh, zone) + rest);
    }

    /** {@code Critical: n1: db is unhealthy.} */
    static String sentences(Summary alerts, ZoneId zone) {
        // alerts that differ only in what is not spoken are counted
        List<String> spoken = alerts.first().stream()
                .map(alert -> sentence(alert, alerts.headline(alert, zone, HEADLINE)))
                .distinct()
                .toList();
        String named = String.join(" ", spoken);
        int more = alerts.count() - spoken.size();
        if (named.isEmpty()) {
            return alerts.counts() + ".";
        }
        return (alerts.count() == 1 ? "" : alerts.counts() + ". ")
                + named
                + (more == 0 ? "" : " And " + Digest.number(more) + " more.");
    }

    private static String sentence(Alert alert, String headline) {
        String spoken = Speech.of(headline);
        String severity = alert.severity().wire();
        int consequences = AlertNames.consequencesToMention(alert);
        // a key covers what the call has named
        List<String> group = EffectsText.lines(alert);
        String counted = consequences == 0 ? "." : ", the cause of " + Summary.alerts(consequences) + ".";
        return Character.toUpperCase(severity.charAt(0)) + severity.substring(1) + ": "
                + (spoken.isEmpty() ? Speech.of(alert.alertType()) : spoken)
                + (group.isEmpty()
                        ? counted
                        : group.stream().map(Speech::of).collect(Collectors.joining(". ", ". ", ".")));
    }

    /** Without what a voice would spell out or stumble over, such as emoji and underscores. */
    static String speakable(String text) {
        return text.replaceAll("[^\\p{L}\\p{M}\\p{N}.,:;!?'%°<>=&+@/-]|[\\uFE00-\\uFE0F]", " ")
                .replaceAll(" +", " ")
                .strip();
    }
}
