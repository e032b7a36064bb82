package io.tocsin.notify.webhook;

import io.tocsin.notify.Digest;
import io.tocsin.notify.EncodedWords;
import io.tocsin.notify.template.Medium;
import io.tocsin.notify.template.MessageFields;
import io.tocsin.notify.template.MessageTemplate;
import io.tocsin.notify.template.TextFormat;
import io.tocsin.notify.template.Wording;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.Notification;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Writes the headers and the body of messages by the templates of a receiver. */
final class MessageWriter {
    private static final String CONTENT_TYPE = "Content-Type";

    private static final String TEXT = "{{emoji}} {{title}}: {{text}}";

    /** The beginning of an object or array, and not of a field. */
    private static final Pattern JSON = Pattern.compile("\\s*(\\{(?!\\{)|\\[)");

    /** Enough to report a storm within seconds, few enough to hold in memory. */
    private static final int MOST_COUNTED = 5_000;

    /** A message as it is sent. */
    record Message(Map<String, String> headers, Buffer body) {}

    private final String contentType;
    private final Medium medium;
    private final TextFormat format;
    private final int textBytes;
    private final String mentions;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final MessageTemplate fallback;
    private final WebhookSettings settings;
    private final boolean toPhone;

    /** Null if the configured one has a mistake. */
    private final MessageTemplate template;

    MessageWriter(WebhookSettings settings) {
        Preset preset = Preset.of(settings.preset());
        this.settings = settings;
        toPhone = preset.push();
        headers.putAll(preset.headers());
        for (Map.Entry<String, Secret> header : settings.headers().entrySet()) {
            headers.put(header.getKey(), header.getValue().reveal());
        }
        String body = settings.body() == null ? preset.body() : settings.body();
        String own = headers.remove(CONTENT_TYPE);
        boolean text =
                own == null && settings.preset() == null && !JSON.matcher(body).lookingAt();
        contentType = own != null ? own : text ? "text/plain; charset=utf-8" : preset.contentType();
        medium = Medium.of(contentType);
        mentions = preset.mentions();
        textBytes = Objects.requireNonNullElse(preset.limits().textBytes(), MessageTemplate.MAX_TEXT);
        format = settings.format() == null ? preset.format() : settings.format();
        template = compiled(body);
        String plain = medium == Medium.FORM ? "text=" + TEXT : TEXT;
        fallback = compiled(Medium.of(preset.contentType()) == medium ? preset.fallback() : plain);
    }

    Medium medium() {
        return medium;
    }

    /** The fields of a message about one alert. */
    Map<String, Object> fields(Notification notification, Wording wording) {
        return hasText() ? wording.fields(notification) : wording.fieldsWithoutText(notification);
    }

    /** Whether messages have the text below the title, as the fallback does. */
    private boolean hasText() {
        return template == null
                || template.names().contains("text")
                || template.names().contains("lines");
    }

    /** The fields of a message about several alerts, within the service's limit. */
    Map<String, Object> fields(Digest digest, Wording wording) {
        return wording.fields(digest, format, textBytes);
    }

    private MessageTemplate compiled(String text) {
        try {
            return new MessageTemplate(text, medium, format, textBytes);
        } catch (RuntimeException mistake) {
            return null; // TemplateCheck names it, and the fallback is sent
        }
    }

    /** How many alerts a message can tell of; 1 if the template names fields of a single one only. */
    int maxDigestSize() {
        if (template != null && template.names().contains("alerts")) {
            return MessageFields.MOST_LISTED;
        }
        return hasText() ? MOST_COUNTED : 1;
    }

    /** @throws RuntimeException if the template has a mistake */
    Message write(Map<String, Object> fields) {
        if (template == null) {
            throw new IllegalStateException("the template has a mistake, which ./tocsin check names");
        }
        String text = template.write(settings.body() == null ? forPreset(fields) : fields);
        if (medium == Medium.JSON) {
            try {
                Json.decodeValue(text);
            } catch (DecodeException e) {
                throw new IllegalStateException("the template gives no valid JSON");
            }
        }
        return new Message(headers(fields), body(text));
    }

    /**
     * A message without formatting, which needs no template of the configuration. It has no links either: they are what services
     * refuse in headers.
     */
    Message plain(Map<String, Object> fields) {
        Map<String, Object> simple = new HashMap<>(fields);
        simple.put("link", null);
        simple.put("answer_link", null);
        simple.put("runbook_url", null);
        simple.put("runbook_link", null);
        return new Message(headers(simple), body(fallback.write(simple)));
    }

    /** The configured headers with a body that is written already. */
    Message withBody(Map<String, Object> fields, Buffer body) {
        return new Message(headers(fields), body);
    }

    /** The templates of the configuration get the fields as they are. */
    private Map<String, Object> forPreset(Map<String, Object> fields) {
        return toPhone ? MessageFields.forPhone(fields) : fields;
    }

    /** A header as it is written without any alert; null if there is none. */
    Secret constantHeader(String name) {
        Map<String, String> own = new HashMap<>();
        settings.fields().forEach((field, value) -> own.put(field, value.reveal()));
        String value = header(headers.getOrDefault(name, ""), Map.of("fields", own));
        return value.isEmpty() ? null : Secret.of(value);
    }

    /** An invisible character behind its first sign keeps a mention from working. */
    private Buffer body(String text) {
        return Buffer.buffer(mentions == null ? text : text.replaceAll(mentions, "$0\u200b"));
    }

    private Map<String, String> headers(Map<String, Object> fields) {
        Map<String, String> written = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, Object> ofPreset = forPreset(fields);
        headers.forEach((name, template) -> {
            String value = header(
                    template,
                    settings.headers().keySet().stream().anyMatch(name::equalsIgnoreCase) ? fields : ofPreset);
            if (!value.isEmpty()) {
                written.put(name, value);
            }
        });
        written.put(CONTENT_TYPE, contentType);
        return written;
    }

    /** Empty if its template fails: a message without a header is better than none. */
    private static String header(String template, Map<String, Object> fields) {
        if (!template.contains("{{")) {
            return template;
        }
        try {
            return encoded(new MessageTemplate(template, Medium.TEXT, TextFormat.PLAIN)
                    .write(fields)
                    .replaceAll("\\s+", " ")
                    .strip());
        } catch (RuntimeException fault) {
            return "";
        }
    }

    /** ASCII as it is, other text as encoded words. */
    private static String encoded(String value) {
        return value.chars().allMatch(c -> c >= 0x20 && c < 0x7f) ? value : EncodedWords.of(value);
    }
}
