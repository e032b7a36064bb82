package io.tocsin.notify.template;

import io.tocsin.model.Text;
import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.TestPage;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.Notification;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Words the messages of one receiver as its configuration says. A template that fails or writes nothing costs no message: the
 * receiver then sends its built-in text, and the log says so once.
 */
public final class Wording {
    /** The built-in title and text. */
    public static final Wording BUILT_IN = new Wording("", WordingSettings.BUILT_IN, MessageLinks.of(null));

    private static final Logger LOG = LoggerFactory.getLogger(Wording.class);

    private final String receiver;
    private final WordingSettings settings;
    private final MessageLinks links;
    private final Map<String, Secret> fields;
    private final MessageTemplate title;
    private final MessageTemplate text;

    /** The text in the receiver's markup; null if it is plain. */
    private final MessageTemplate marked;

    private final Set<String> reported = new HashSet<>();

    /** For one receiver. */
    public Wording(String receiver, WordingSettings settings, MessageLinks links) {
        this(receiver, settings, links, Map.of());
    }

    /**
     * The same with further texts for the templates.
     *
     * @param fields the texts that the configuration adds as {@code fields.x}
     */
    public Wording(String receiver, WordingSettings settings, MessageLinks links, Map<String, Secret> fields) {
        this(receiver, settings, links, fields, null);
    }

    private Wording(
            String receiver,
            WordingSettings settings,
            MessageLinks links,
            Map<String, Secret> fields,
            UnaryOperator<String> escape) {
        this.receiver = receiver;
        this.settings = settings;
        this.links = links;
        this.fields = fields;
        title = compiled("title", settings.title());
        text = compiled("text", settings.text());
        marked = text == null || escape == null ? null : new MessageTemplate(settings.text(), escape);
    }

    /** The same for a configured text that is written in the receiver's markup; {@code escape} keeps values from being read as that. */
    public Wording inMarkup(UnaryOperator<String> escape) {
        return new Wording(receiver, settings, links, fields, escape);
    }

    /** The configured text with its values escaped; empty unless there is one {@link #inMarkup}. */
    public Optional<String> markedText(Notification notification) {
        return marked == null ? Optional.empty() : written("text", marked, notification);
    }

    private MessageTemplate compiled(String key, String template) {
        try {
            return template == null ? null : new MessageTemplate(template, Medium.TEXT, TextFormat.PLAIN);
        } catch (RuntimeException mistake) {
            report(key, mistake);
            return null;
        }
    }

    /** Whether the configuration has a title of its own, valid or not. */
    public boolean hasTitle() {
        return settings.title() != null;
    }

    /** The title in one line, not escaped for any medium; empty for the built-in one of an alert. */
    public Optional<String> title(Notification notification) {
        return Optional.ofNullable(title)
                .flatMap(template -> written("title", template, notification))
                .map(written -> written.replaceAll("\\s+", " "))
                .or(() -> Optional.of(TestPage.TITLE).filter(any -> TestPage.is(notification.alert())));
    }

    /** The title, the built-in one too, behind the symbol of the alert: {@code 🚨 n1: db is unhealthy}. */
    public String headline(Notification notification) {
        String line = title(notification)
                .orElseGet(() -> settings.text() == null
                        ? NotificationText.title(notification, zone())
                        : NotificationText.oneLine(notification, zone()));
        String symbol = NotificationText.symbol(notification.alert());
        return line.startsWith(symbol) ? line : symbol + " " + line;
    }

    /** The text in one or several lines, not escaped for any medium; empty for the built-in one. */
    public Optional<String> text(Notification notification) {
        return text == null ? Optional.empty() : written("text", text, notification);
    }

    /** The text, the built-in one too. */
    public String body(Notification notification) {
        return text(notification).orElseGet(() -> NotificationText.text(notification, zone()));
    }

    /** The time zone of the readers. */
    public ZoneId zone() {
        return settings.zone();
    }

    /** The links of the receiver's messages. */
    public MessageLinks links() {
        return links;
    }

    /** The last lines that a failed job has printed; none if the receiver does not ask for them, or a person has answered. */
    public List<String> jobOutput(Notification notification) {
        return MessageFields.jobOutput(notification, settings);
    }

    /**
     * The fields of a message about several alerts.
     *
     * @param format how the service reads texts
     * @param textBytes the most that it takes in the field {@code text}
     */
    public Map<String, Object> fields(Digest digest, TextFormat format, int textBytes) {
        return MessageFields.of(digest, links, fields, settings, format, textBytes);
    }

    /** The fields of a message about one alert, with the title and the text that templates of messages write. */
    public Map<String, Object> fields(Notification notification) {
        Map<String, Object> message = MessageFields.of(notification, links, fields, settings);
        MessageFields.reword(
                message,
                notification,
                title(notification).orElse(null),
                text(notification).orElse(null));
        MessageFields.appendJobOutput(message);
        return message;
    }

    /** The same for a message that has no text, so that the built-in title has to give the reason too. */
    public Map<String, Object> fieldsWithoutText(Notification notification) {
        Map<String, Object> message = fields(notification);
        if (title(notification).isEmpty()) {
            MessageFields.reword(message, notification, NotificationText.oneLine(notification, zone()), null);
        }
        return message;
    }

    private Optional<String> written(String key, MessageTemplate template, Notification notification) {
        // a template that was written for alerts could hide that it is a test; only one that carries the link is needed
        if (TestPage.is(notification.alert()) && !template.names().contains("answer_link")) {
            return Optional.empty();
        }
        try {
            return Optional.of(template.write(MessageFields.of(notification, links, fields, settings))
                            .strip())
                    .filter(written -> !written.isEmpty());
        } catch (RuntimeException mistake) {
            report(key, mistake);
            return Optional.empty();
        }
    }

    private void report(String key, RuntimeException mistake) {
        if (reported.add(key)) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ receivers.{}.{}: the template fails, the built-in {} is sent: {}",
                    receiver,
                    key,
                    key,
                    Text.cut(Text.clean(String.valueOf(mistake.getMessage())), 200));
        }
    }
}
