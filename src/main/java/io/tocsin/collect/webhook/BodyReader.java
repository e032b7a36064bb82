package io.tocsin.collect.webhook;

import io.tocsin.display.AlertLinks;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.sources.WebhookMessage.Content;
import io.tocsin.sources.WebhookMessage.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what a body means to a webhook. Only a body without a key or without a state is refused. Any other part that cannot be used is
 * left out with a warning, as a wrong link is no reason to lose a page.
 */
public final class BodyReader {
    /** The most bytes of a body. */
    public static final int MOST_BYTES = JsonBody.MOST_BYTES;

    @Limit("characters of the message that an incoming webhook takes from a body")
    private static final int LONGEST_MESSAGE = 2_000;

    @Limit("characters of a node or label that an incoming webhook takes from a body")
    private static final int LONGEST_NAME = 256;

    /** The parts of a message that is too long are shortened in steps of so many characters. */
    private static final int CUT_BY = 50;

    private static final Pattern BLANKS = Pattern.compile("\\s++");

    private final IncomingWebhook webhook;
    private final JsonBody body;
    private final List<String> warnings = new ArrayList<>();

    private BodyReader(IncomingWebhook webhook, JsonBody body) {
        this.webhook = webhook;
        this.body = body;
    }

    /**
     * Reads a body. Blocks for some milliseconds.
     *
     * @param withoutSecret removes the secret of the address from a text
     * @throws UnfitBodyException if it cannot be told which alert the body is about, or what has happened to it
     */
    public static Meaning read(IncomingWebhook webhook, byte[] bytes, UnaryOperator<String> withoutSecret) {
        JsonBody body = JsonBody.of(bytes, withoutSecret);
        return SnsRequests.in(body).orElseGet(() -> new BodyReader(webhook, body).meaning());
    }

    private Meaning meaning() {
        boolean ends = webhook.endedIf().holdsFor(body);
        if (!ends && webhook.ignoredIf().holdsFor(body)) {
            return nothing(Stream.of(webhook.ignoredIf()));
        }
        if (!ends && webhook.startedIf().isSet() && !webhook.startedIf().holdsFor(body)) {
            return neither();
        }
        String key = key();
        Instant time = usable(
                        "time",
                        webhook.fields().time(),
                        SenderTime::parse,
                        "is no time with an offset, such as 2026-03-02T09:00:00Z",
                        "the body counts as the latest")
                .orElse(null);
        WebhookMessage message = new WebhookMessage(
                webhook.name(),
                webhook.fixedLabels(),
                ends ? Kind.END : Kind.START,
                key,
                time,
                ends ? null : content(key));
        return new Meaning.Change(message, List.copyOf(warnings));
    }

    /** A body that lacks a part of its state is not one that changes nothing, but one of another form. */
    private Meaning neither() {
        List<String> missing = webhook.startedIf().missingIn(body);
        if (!missing.isEmpty()) {
            throw new UnfitBodyException("its state is missing: " + Field.whyNothingAt(missing, body));
        }
        return nothing(Stream.of(webhook.startedIf(), webhook.endedIf()));
    }

    private Meaning nothing(Stream<Condition> asked) {
        return new Meaning.Nothing(
                asked.flatMap(condition -> condition.foundIn(body)).distinct().collect(Collectors.joining(" and "))
                        + ", which is neither a start nor an end");
    }

    private String key() {
        Field field = webhook.fields().key();
        String key = field.in(body)
                .findFirst()
                .orElseThrow(() -> new UnfitBodyException("its key is missing: " + field.whyNothingIn(body)));
        // shortened as a subject is, so that two long keys stay two
        return new AlertKey("", "", Text.clean(key)).subject();
    }

    private Content content(String key) {
        IncomingWebhook.Fields fields = webhook.fields();
        String message = usable("message", fields.message(), Optional::of, "", "the key stands in for it")
                .orElse(webhook.name() + " reports " + key);
        Severity severity = usable(
                        "severity", fields.severity(), Severity::ofWord, "is not known", "the alert is critical")
                .orElse(Severity.CRITICAL);
        String link = usable("link", fields.link(), BodyReader::https, "is no https address", "the alert has no link")
                .orElse(null);
        Map<String, String> labels = new HashMap<>(webhook.fixedLabels());
        webhook.labels().forEach((name, field) -> name(field).ifPresent(value -> labels.putIfAbsent(name, value)));
        return new Content(
                withDetails(message),
                severity,
                name(fields.node()).orElse(null),
                labels,
                link,
                webhook.endsAfter(),
                name(fields.group()).orElse(null));
    }

    /** {@code message: detail; detail}. If that is too long, the longest parts are cut, so a long description costs no other part. */
    private String withDetails(String message) {
        List<String> parts = Stream.concat(
                        Stream.of(message), webhook.fields().details().listedIn(body))
                .map(part -> line(part, LONGEST_MESSAGE))
                .distinct()
                .toList();
        int longest = LONGEST_MESSAGE;
        while (longest > CUT_BY && joined(parts, longest).length() > LONGEST_MESSAGE) {
            longest -= CUT_BY;
        }
        return Text.cut(joined(parts, longest), LONGEST_MESSAGE);
    }

    private static String joined(List<String> parts, int longest) {
        StringBuilder text = new StringBuilder(Text.cut(parts.get(0), longest));
        for (int i = 1; i < parts.size(); i++) {
            if (!text.isEmpty() && text.charAt(text.length() - 1) == '.') {
                text.setLength(text.length() - 1);
            }
            text.append(i == 1 ? ": " : "; ").append(Text.cut(parts.get(i), longest));
        }
        return text.toString();
    }

    private Optional<String> name(Field field) {
        return field.in(body).map(text -> line(text, LONGEST_NAME)).findFirst();
    }

    private static Optional<String> https(String text) {
        return AlertLinks.web(text).filter(url -> url.regionMatches(true, 0, "https://", 0, "https://".length()));
    }

    /**
     * The first text of a field that a parser takes. If the field is set and there is none, a warning says so.
     *
     * @param wrong what is wrong with a text that the parser refuses
     * @param instead what happens without the field
     */
    private <T> Optional<T> usable(
            String name, Field field, Function<String, Optional<T>> parser, String wrong, String instead) {
        Optional<T> value =
                field.in(body).flatMap(text -> parser.apply(text).stream()).findFirst();
        if (value.isEmpty() && !field.choices().isEmpty()) {
            String why = field.in(body)
                    .findFirst()
                    .map(text -> Text.quoted(text, 80) + " " + wrong)
                    .orElseGet(() -> field.whyNothingIn(body));
            warnings.add(name + ": " + why + "; " + instead);
        }
        return value;
    }

    /** A text in one line that is safe to print. Markup stays as it is, as each receiver escapes text for its own medium. */
    private static String line(String text, int longest) {
        return Text.cut(Text.clean(Text.cut(BLANKS.matcher(text).replaceAll(" "), longest)), longest);
    }
}
