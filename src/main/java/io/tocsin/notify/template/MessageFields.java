package io.tocsin.notify.template;

import com.samskivert.mustache.Mustache;
import io.tocsin.display.AlertLinks;
import io.tocsin.model.Alert;
import io.tocsin.model.JobOutput;
import io.tocsin.model.Limit;
import io.tocsin.model.Loopback;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.TestPage;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What templates can write: the message as a whole, its alerts, and at the top the fields of its most important alert too.
 * {@code docs/reference/templates.md#fields} lists the names.
 */
public final class MessageFields {
    @Limit("repetitions of the sections of a message's template")
    private static final int MAX_ROWS = 10_000;

    /** A title has 256 characters at Discord. */
    private static final int TITLE = 240;

    /** Of a single alert; see {@link MessageTemplate} for all lines together. */
    private static final int MESSAGE = 3_000;

    private static final int NOTE = 300;

    /** Alerts in the list of a message: few enough for a template that repeats a section for each. */
    public static final int MOST_LISTED = 100;

    private static final int NAMED_LINE = 640;

    /** No field of templates; see {@link #namedAlerts}. */
    private static final String NAMED = "named alerts";

    @Limit("lines of the output of a job in a message")
    private static final int OUTPUT_LINES = 12;

    @Limit("characters of the output of a job in a message")
    private static final int OUTPUT_CHARACTERS = 800;

    private final MessageLinks links;
    private final WordingSettings wording;
    private final Map<String, Secret> constants;
    private final int[] rows = {MAX_ROWS};

    private MessageFields(MessageLinks links, Map<String, Secret> constants, WordingSettings wording) {
        this.wording = wording;
        this.links = links;
        this.constants = constants;
    }

    /** A text of one line with its greatest length in bytes. */
    record Line(String text, int most) {
        /** What it takes in a text, with its line end. */
        int bytes(TextFormat format) {
            return TextFormat.bytes(format.line(text, most)) + 1;
        }
    }

    /** A text that keeps its line breaks. */
    record Paragraph(String text) {}

    /** An address that {@link io.tocsin.display.AlertLinks#web} has checked. */
    record Link(String url) {}

    /**
     * A list, which sections repeat.
     *
     * @param named the same by name, for {@code labels.zone}, and for the condition {@code labels.zone=east}
     * @param left how many rows all lists of a message may still repeat
     */
    record Rows(List<?> items, Map<String, ?> named, int[] left) implements Iterable<Object>, Mustache.CustomContext {
        @Override
        public Object get(String name) {
            String[] compared = name.split("=", 2);
            return compared.length == 1 || named.containsKey(name)
                    ? named.get(name)
                    : Boolean.valueOf(compared[1].equals(named.get(compared[0])));
        }

        @Override
        public Iterator<Object> iterator() {
            Iterator<?> each = items.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return each.hasNext();
                }

                @Override
                public Object next() {
                    if (left[0]-- <= 0) {
                        throw new IllegalStateException(
                                "the sections of the template repeat more than " + Digest.number(MAX_ROWS) + " times");
                    }
                    return each.next();
                }
            };
        }
    }

    /**
     * The fields of one notification.
     *
     * @param constants the texts that the configuration adds as {@code fields.x}
     */
    static Map<String, Object> of(
            Notification notification, MessageLinks links, Map<String, Secret> constants, WordingSettings wording) {
        MessageFields fields = new MessageFields(links, constants, wording);
        return fields.message(
                List.of(notification),
                // a text of the configuration need not say what a short title leaves out
                wording.text() == null
                        ? NotificationText.title(notification, wording.zone())
                        : NotificationText.oneLine(notification, wording.zone()),
                lines(NotificationText.lines(notification, wording.zone())));
    }

    /**
     * The same for several notifications in one message, whose text names as many alerts as fit and counts the others.
     *
     * @param format how the text will be escaped
     * @param textBytes the most that it may have then
     */
    static Map<String, Object> of(
            Digest digest,
            MessageLinks links,
            Map<String, Secret> constants,
            WordingSettings wording,
            TextFormat format,
            int textBytes) {
        MessageFields fields = new MessageFields(links, constants, wording);
        List<Notification> all = digest.notifications();
        Line counts = new Line(String.join("; ", digest.belowTitle(wording.zone())), NOTE);
        List<Line> lines = new ArrayList<>(counts.text().isEmpty() ? List.of() : List.of(counts));
        int unnamed = all.size();
        // Discord counts the link as a part of the text
        int link = links.answer(digest, Digest.NAMED).map(String::length).orElse(0);
        int room = Math.min(textBytes, MessageTemplate.MAX_TEXT - link)
                - counts.bytes(format)
                - more(all.size()).bytes(format);
        for (Digest.Line named : digest.lines(wording.zone())) {
            Line line = new Line(named.text(), NAMED_LINE);
            room -= line.bytes(format);
            if (room < 0) {
                break;
            }
            lines.add(line);
            unnamed--;
        }
        if (unnamed > 0) {
            lines.add(more(unnamed));
        }
        Map<String, Object> message = fields.message(all, digest.title(wording.zone()), lines);
        message.put("link", fields.page());
        message.put(
                "answer_link",
                links.answer(digest, all.size() - unnamed).map(Link::new).orElse(null));
        message.put("answer_label", Digest.ACKNOWLEDGE);
        message.put(NAMED, NamedAlerts.of(digest, all.size() - unnamed).orElse(null));
        message.put("runbook_link", null);
        return message;
    }

    /** The unacknowledged alerts that a message about several had room to name; empty if there are none. */
    public static Optional<NamedAlerts> namedAlerts(Map<String, Object> message) {
        return Optional.ofNullable((NamedAlerts) message.get(NAMED));
    }

    /** The fields without links to Tocsin's loopback address, which on a phone is the phone. The text gives a command in their place. */
    public static Map<String, Object> forPhone(Map<String, Object> message) {
        if (!(message.get("page") instanceof Link page)
                || !Loopback.is(URI.create(page.url()).getHost())) {
            return message;
        }
        Map<String, Object> fields = new HashMap<>(message);
        fields.replaceAll(
                (name, value) -> value instanceof Link link && link.url().startsWith(page.url()) ? null : value);
        if (Boolean.FALSE.equals(message.get("resolved"))
                && message.get("acknowledged_by") == null
                && !Boolean.TRUE.equals(message.get("test_page"))) {
            Rows text = (Rows) message.get("text");
            List<Object> lines = new ArrayList<>(text.items());
            lines.add(new Line(
                    Boolean.TRUE.equals(message.get("several"))
                            ? "In a shell: tocsin alerts, then tocsin ack ID"
                            : "In a shell: tocsin ack " + message.get("id"),
                    NOTE));
            fields.put("text", new Rows(lines, Map.of(), text.left()));
        }
        return fields;
    }

    private static Line more(int unnamed) {
        return new Line(Digest.number(unnamed) + " more: see Tocsin's page", NOTE);
    }

    /**
     * Replaces the title and the text of a message about one alert.
     *
     * @param title one line; null to keep the title
     * @param text one or several lines; null to keep the text
     */
    static void reword(Map<String, Object> message, Notification notification, String title, String text) {
        if (title != null) {
            // templates of messages write the symbol before the title
            String symbol = NotificationText.symbol(notification.alert());
            message.put("title", new Line(title.startsWith(symbol) ? title.substring(symbol.length()) : title, TITLE));
        }
        if (text != null) {
            List<Line> lines = new ArrayList<>();
            text.lines().forEach(line -> lines.add(new Line(line, MESSAGE)));
            NotificationText.unrecorded(notification.alert())
                    .ifPresent(note -> lines.add(new Line("⚠️ " + note, NOTE)));
            Rows rows = new Rows(lines, Map.of(), ((Rows) message.get("text")).left());
            message.put("text", rows);
            message.put("lines", rows);
        }
    }

    /** Adds the output of a job below the text of a message about one alert, whoever has worded that. */
    static void appendJobOutput(Map<String, Object> message) {
        if (message.get("output") instanceof Rows output && !output.items().isEmpty()) {
            List<Object> lines = new ArrayList<>(((Rows) message.get("text")).items());
            lines.add(new Line("End of the output:", NOTE));
            lines.addAll(output.items());
            Rows rows = new Rows(lines, Map.of(), output.left());
            message.put("text", rows);
            message.put("lines", rows);
        }
    }

    /** See {@link Wording#jobOutput}. */
    static List<String> jobOutput(Notification notification, WordingSettings wording) {
        Alert alert = notification.alert();
        return JobOutput.of(alert)
                .filter(any -> wording.jobOutput() && alert.open() && !alert.acknowledged())
                .map(output -> output.end(OUTPUT_LINES, OUTPUT_CHARACTERS))
                .orElse(List.of());
    }

    private Map<String, Object> message(List<Notification> all, String title, List<Line> lines) {
        Notification first = all.get(0);
        Map<String, Object> message = alert(first);
        message.put("title", new Line(title, TITLE));
        message.put("emoji", NotificationText.symbol(first.alert()));
        message.put("text", rows(lines));
        message.put("lines", rows(lines));
        message.put("count", all.size());
        message.put("several", all.size() > 1);
        message.put(
                "quiet",
                all.stream()
                                .anyMatch(one -> one.isQuiet()
                                        || one.change() == ChangeKind.RESOLVED
                                                && one.reason() == ChangeReason.CONSEQUENCES)
                        && all.stream().allMatch(one -> one.isQuiet() || !ChangeFilter.asks(one)));
        message.put("receiver", first.receiver());
        message.put("page", page());
        Map<String, String> own = new HashMap<>();
        constants.forEach((name, value) -> own.put(name, value.reveal()));
        message.put("fields", own);
        message.put(
                "alerts", rows(all.stream().limit(MOST_LISTED).map(this::alert).toList()));
        return message;
    }

    private Rows rows(List<?> items) {
        return new Rows(items, Map.of(), rows);
    }

    private Link page() {
        return links.page().map(Link::new).orElse(null);
    }

    private static List<Line> lines(List<String> texts) {
        return texts.stream()
                .filter(text -> !text.isBlank())
                .map(text -> new Line(text, MESSAGE))
                .toList();
    }

    private Map<String, Object> alert(Notification notification) {
        Alert alert = notification.alert();
        boolean open = alert.open();
        Resolution end = alert.resolution();
        Map<String, Object> fields = new HashMap<>();
        fields.put("id", alert.id());
        fields.put("type", alert.alertType());
        fields.put("subject", alert.subject());
        fields.put("node", alert.node());
        fields.put("cluster", alert.cluster());
        fields.put("severity", alert.severity().wire());
        fields.put("state", alert.state().wire());
        fields.put("status", open ? "firing" : "resolved");
        fields.put(
                "change",
                notification.isSilenceNotice() ? "silenced" : NotificationText.happened(notification.change()));
        fields.put("message", alert.message());
        fields.put("detail", NotificationText.detail(notification));
        fields.put("value", finite(end == null ? alert.symptom().value() : end.value()));
        fields.put("limit", finite(alert.symptom().limit()));
        fields.put("level", alert.level());
        fields.put("since", text(alert.since()));
        fields.put("updated_at", text(alert.updatedAt()));
        fields.put("resolved_at", end == null ? null : text(end.at()));
        fields.put("resolution", end == null ? null : end.because());
        fields.put("acknowledged_by", alert.ack() == null ? null : alert.ack().by());
        fields.put("acknowledgement", alert.ack() == null ? null : alert.ack().message());
        fields.put(
                "consequences",
                alert.incident() == null ? null : alert.incident().text());
        fields.put(
                "runbook", AlertLinks.runbookUrl(alert).orElse(alert.symptom().runbook()));
        fields.put("runbook_url", links.runbook(alert).map(Link::new).orElse(null));
        fields.put("runbook_link", links.runbook(notification).map(Link::new).orElse(null));
        fields.put("output", rows(lines(jobOutput(notification, wording))));
        fields.put("link", links.alert(alert).map(Link::new).orElse(null));
        fields.put("answer_link", links.answer(notification).map(Link::new).orElse(null));
        fields.put("test_page", TestPage.is(alert));
        fields.put(
                "answer_label",
                TestPage.is(alert)
                        ? TestPage.BUTTON
                        : alert.ack() == null ? "Acknowledge or silence" : "Silence or resolve");
        // without the link to answer, which only a template that asks for it gets
        Map<String, String> addresses = AlertLinks.others(alert);
        AlertLinks.runbookUrl(alert).ifPresent(url -> addresses.put("Runbook", url));
        List<Map<String, Object>> further = new ArrayList<>();
        addresses.forEach((name, url) -> further.add(Map.of("name", name, "url", new Link(url))));
        fields.put("links", rows(further));
        fields.put("labels", labels(alert));
        fields.put("annotations", annotations(alert));
        fields.put(
                "generator_url",
                AlertLinks.generator(alert)
                        .flatMap(AlertLinks::web)
                        .or(() -> links.alert(alert))
                        .map(Link::new)
                        .orElse(null));
        fields.put("unconfirmed", alert.hasEndedUnconfirmed());
        // exactly one is true
        fields.put("resolved", !open);
        fields.put("critical", open && alert.severity() == Severity.CRITICAL);
        fields.put("warning", open && alert.severity() == Severity.WARNING);
        fields.put("info", open && alert.severity() == Severity.INFO);
        return fields;
    }

    private static Double finite(Double value) {
        return value == null || !Double.isFinite(value) ? null : value;
    }

    private static String text(Instant at) {
        return at == null ? null : at.toString();
    }

    /** Other alerts than posted ones get the usual annotations too, so that a template for Prometheus says something of them. */
    private Rows annotations(Alert alert) {
        Map<String, String> posted = alert.symptom().annotations();
        Map<String, String> all = posted != null
                ? posted
                : Map.of("summary", NotificationText.brief(alert, wording.zone()), "description", alert.message());
        Map<String, Paragraph> named = new TreeMap<>();
        all.forEach((name, text) -> named.put(name, new Paragraph(text)));
        named.values().removeIf(one -> one.text.isBlank());
        List<Map<String, Object>> items = new ArrayList<>();
        named.forEach((name, value) -> items.add(Map.of("name", name, "value", value)));
        if (posted == null) {
            named.put("message", new Paragraph(alert.message()));
        }
        return new Rows(items, named, rows);
    }

    /** The labels by which silences and the Alertmanager API know the alert. */
    private Rows labels(Alert alert) {
        Map<String, String> labels = new TreeMap<>();
        labels.put("alertname", alert.alertType());
        labels.put("cluster", alert.cluster());
        labels.put("subject", alert.subject());
        labels.put("severity", alert.severity().wire());
        if (alert.node() != null) {
            labels.put("node", alert.node());
        }
        labels.putAll(alert.labels());
        List<Map<String, Object>> items = new ArrayList<>();
        labels.forEach((name, value) -> items.add(Map.of("name", name, "value", value)));
        return new Rows(items, labels, rows);
    }
}
