package io.tocsin.notify.mail;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Text;
import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.template.Wording;
import io.tocsin.tracking.Notification;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a message says. The wording of a mail is here.
 *
 * @param subject the same for all messages of an alert, since mail programs split a thread by it
 */
record MailContent(String subject, String text, String html) {
    /** The link opens a page with buttons, and does nothing by itself. */
    private static final String ANSWER = "Acknowledge or silence";

    private static final String SILENCE = "Silence or resolve";

    private static final int LONGEST = 4_000;
    private static final int AMONG_OTHERS = 600;

    /**
     * About one notification.
     *
     * @param wording replaces the subject, the title and the text below it
     */
    static MailContent of(Notification notification, Wording wording) {
        Alert alert = notification.alert();
        MessageLinks to = wording.links();
        MailBody body = new MailBody(alert)
                .title(wording.headline(notification))
                .lines(Text.cut(wording.body(notification), LONGEST))
                .output(wording.jobOutput(notification));
        Map<String, String> links = new LinkedHashMap<>();
        String label = TestPage.is(alert) ? TestPage.BUTTON : alert.acknowledged() ? SILENCE : ANSWER;
        to.answer(notification).ifPresent(url -> links.put(label, url));
        to.alert(alert).ifPresent(url -> links.put("Open in Tocsin", url));
        to.further(notification).forEach(links::putIfAbsent);
        body.links(links);
        if (alert.state() == AlertState.FIRING && to.page().isEmpty()) {
            body.small("Acknowledge with tocsin ack " + alert.id() + " -m \"on it\"");
        }
        String subject = wording.title(notification).orElseGet(() -> NotificationText.subject(alert, wording.zone()));
        return new MailContent(subject, body.text(), body.html());
    }

    /** The same message in a thread that began with another subject. */
    MailContent under(String other) {
        return new MailContent(other, text, html);
    }

    /** About several notifications: how many of each kind, and the most important ones by name. */
    static MailContent of(Digest digest, Wording wording) {
        MessageLinks to = wording.links();
        String title = digest.title(wording.zone());
        int all = digest.notifications().size();
        MailBody body = new MailBody(digest.notifications().get(0).alert()).title(title);
        digest.belowTitle(wording.zone()).forEach(body::paragraph);
        to.answer(digest, Digest.NAMED).ifPresent(url -> body.links(Map.of(Digest.ACKNOWLEDGE, url)));
        digest.lines(wording.zone()).forEach(line -> {
            Notification one = line.notification();
            body.paragraph(line.text());
            wording.text(one).ifPresent(text -> body.lines(Text.cut(text, AMONG_OTHERS)));
            body.output(wording.jobOutput(one));
            Map<String, String> links = new LinkedHashMap<>();
            to.answer(one).ifPresent(url -> links.put(ANSWER, url));
            to.alert(one.alert()).ifPresent(url -> links.put("Open", url));
            body.links(links);
        });
        to.page().ifPresent(url -> body.links(Map.of("All alerts", url)));
        if (all > Digest.NAMED) {
            body.small(Digest.number(all - Digest.NAMED) + " more: tocsin alerts");
        }
        return new MailContent(title, body.text(), body.html());
    }
}
