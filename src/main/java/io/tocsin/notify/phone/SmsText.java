package io.tocsin.notify.phone;

import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertNames;
import io.tocsin.model.Text;
import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.TestPage;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What an SMS says. How to answer comes last and is never cut off.
 *
 * @param takesReplies whether a reply reaches Tocsin
 */
record SmsText(ZoneId zone, MessageLinks links, boolean takesReplies) {
    private static final String SENDER = "Tocsin: ";
    private static final int AMONG_OTHERS = 70;

    /** A reply covers what fails with an alert, so a long title has to leave room for that. */
    private static final int BEFORE_ITS_GROUP = 100;

    /** A text that is about no alert. */
    static String plain(String text) {
        return SmsCoding.fit(text.contains("Tocsin") ? text : SENDER + text, "");
    }

    /** A notice that has to be cut begins with its title, so that a list of problems cannot hide that a shift begins. */
    static String plain(PlainText text) {
        String whole = plain(text.text());
        return text.title() != null && whole.endsWith(SmsCoding.CUT)
                ? plain(text.title() + ".\n" + text.text())
                : whole;
    }

    /** Its reply is another word than that to an alert, so neither can be taken for the other. */
    String ofTestPage(String receiver, PlainText text) {
        return SmsCoding.fit(
                SENDER + text.text(), ending("Reply AWAKE", links.answer(TestPage.named(receiver, text.testAt()))));
    }

    /** About one alert that needs an answer. */
    String of(Notification one) {
        Alert alert = one.alert();
        int consequences = AlertNames.consequencesToMention(alert);
        String title = one.change() == ChangeKind.RAISED || one.change() == ChangeKind.FELL
                ? NotificationText.oneLine(one, zone)
                : NotificationText.upperCase(alert.severity()) + " " + NotificationText.oneLine(one, zone);
        List<String> effects = EffectsText.lines(alert);
        String counted = consequences == 0 ? "" : ", the cause of " + Summary.alerts(consequences);
        String text = NotificationText.withItsGroup(
                SENDER + (effects.isEmpty() ? title + counted : Text.cut(title, BEFORE_ITS_GROUP)) + whyThisPerson(one),
                alert);
        String ending = ending("Reply ACK", links.answer(one));
        // the changes are left out if they would cut anything off
        return NotificationText.changesBefore(one, zone)
                .map(changes -> SmsCoding.fit(text + ". Before this: " + changes, ending))
                .filter(longer -> !longer.endsWith(SmsCoding.CUT + ending) && longer.endsWith(ending))
                .orElseGet(() -> SmsCoding.fit(text, ending));
    }

    /** A stand-in does not expect to be paged, so the reason is worth its characters. */
    private static String whyThisPerson(Notification one) {
        return one.circumstances().stream()
                .filter(fact -> fact.kind() == Circumstance.Kind.STANDS_IN)
                .map(fact -> " (" + fact.value() + ")")
                .findFirst()
                .orElse("");
    }

    /**
     * About several alerts.
     *
     * @param notices what needs no answer, such as the ends of other alerts
     */
    String of(Summary asked, List<Notification> notices, Instant now) {
        String named = asked.first().stream()
                .map(alert -> asked.headline(alert, zone, AMONG_OTHERS)
                        + Text.cut(NotificationText.withItsGroup("", alert), AMONG_OTHERS))
                .collect(Collectors.joining("; "));
        String more = asked.more() == 0 ? "" : "; and " + Digest.number(asked.more()) + " more";
        String also = notices.isEmpty() ? "" : ". Also " + String.join("; ", new Digest(notices, now).counts());
        return SmsCoding.fit(
                SENDER + asked.counts() + ": " + named + more + also,
                ending("Reply ACK for all", links.page().filter(page -> !PhoneSettings.isLoopback(page))));
    }

    /** About changes that need no answer. */
    String ofNotices(List<Notification> notices, Instant now) {
        Digest all = new Digest(notices, now);
        if (notices.size() > 1 && all.isOneAnswer()) {
            return SmsCoding.fit(SENDER + all.title(zone) + ": " + all.briefly(zone), "");
        }
        Notification one = all.notifications().get(0);
        // a person who knows the alert has read its reason already
        String first = one.first() ? NotificationText.oneLine(one, zone) : NotificationText.title(one, zone);
        return SmsCoding.fit(
                SENDER
                        + (notices.size() == 1 ? first : String.join("; ", all.counts()) + ". " + first)
                        + NotificationText.afterword(one.alert())
                                .map(text -> ". " + text)
                                .orElse(""),
                "");
    }

    private String ending(String reply, Optional<String> link) {
        return takesReplies
                ? "\n" + reply + link.map(url -> " or open " + url).orElse("")
                : link.map(url -> "\n" + url).orElse("");
    }
}
