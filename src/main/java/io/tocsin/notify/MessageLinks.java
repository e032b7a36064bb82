package io.tocsin.notify;

import io.tocsin.display.AlertLinks;
import io.tocsin.model.Alert;
import io.tocsin.model.Loopback;
import io.tocsin.tracking.Notification;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The links from a receiver's messages to Tocsin.
 *
 * @param base address of Tocsin's page; null for none
 * @param answers path below it at which a notification is answered without a log-in; empty for none
 */
public record MessageLinks(String base, AnswerPaths answers) {
    /** Links to the page alone. */
    public static MessageLinks of(String base) {
        return new MessageLinks(base, AnswerPaths.NONE);
    }

    /** The page itself; empty if no base address is configured. */
    public Optional<String> page() {
        return AlertLinks.web(String.valueOf(base));
    }

    /** The alert's page. */
    public Optional<String> alert(Alert alert) {
        return NotificationText.link(base, alert);
    }

    /** Where the notification is answered; empty if only this host reaches the address, as phones do not. */
    public Optional<String> answer(Notification notification) {
        return reachable(() -> answers.path(notification));
    }

    /**
     * The same for a message about several alerts; empty also if none of those that it names waits for an acknowledgement.
     *
     * @param named how many alerts the message names
     */
    public Optional<String> answer(Digest digest, int named) {
        return reachable(() -> NamedAlerts.of(digest, named).flatMap(answers::path));
    }

    /** The same for a message that is made without a notification, as the SMS of a test page is. */
    public Optional<String> answer(NamedAlerts named) {
        return reachable(() -> answers.path(named));
    }

    /** Whether there is an address that phones can open. */
    public boolean reachPhones() {
        return page().filter(url -> !Loopback.is(URI.create(url).getHost())).isPresent();
    }

    private Optional<String> reachable(Supplier<Optional<String>> below) {
        return page().filter(url -> reachPhones())
                .flatMap(url -> below.get())
                .flatMap(path -> AlertLinks.web(base.replaceAll("(?<!/)/+$", "") + path));
    }

    /**
     * Where the runbook of an open alert is read: at its web address; else on the page that answers the notification, which needs
     * no log-in; else on the alert's page.
     */
    public Optional<String> runbook(Notification notification) {
        Alert alert = notification.alert();
        if (!alert.open()) {
            return Optional.empty();
        }
        return AlertLinks.runbookFile(alert)
                .flatMap(file -> answer(notification))
                .map(url -> url + "#runbook")
                .or(() -> runbook(alert));
    }

    /** Where the runbook of an alert is read without the right to answer: at its web address, else on the alert's page. */
    public Optional<String> runbook(Alert alert) {
        return AlertLinks.runbookFile(alert)
                .map(path -> URLEncoder.encode(path.substring(path.lastIndexOf('/') + 1), StandardCharsets.UTF_8))
                .flatMap(file -> alert(alert).map(url -> url + "?runbook=" + file))
                .or(() -> AlertLinks.runbookUrl(alert));
    }

    /** The runbook, then the addresses that another system has sent with the alert, by what they lead to. */
    public Map<String, String> further(Notification notification) {
        Map<String, String> links = new LinkedHashMap<>();
        runbook(notification).ifPresent(url -> links.put("Runbook", url));
        AlertLinks.others(notification.alert()).forEach(links::putIfAbsent);
        return links;
    }
}
