package io.tocsin.notify.webhook;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.tocsin.notify.template.TextFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * What a service expects: a file of the program beside this class for each. A configuration can replace each part.
 *
 * @param contentType of its body
 * @param format how it reads texts
 * @param headers templates of headers; an empty one is not sent
 * @param body the template of its body
 * @param fallback the template of a plain message, if it refuses the other one; null for the text alone
 * @param accepted what the answer contains if the message was accepted, as a regular expression; null for anything
 * @param refused the answers that no repetition and no plain text would change; null if their status tells that as usual
 * @param partial the statuses of HTTP by which it says that some or all of the services behind it have failed
 * @param transactionPath the template of the path below the address to which messages are PUT, each with an id behind it by which
 *     the service recognizes a repetition; null if they are sent to the address itself
 * @param mentions the signs that would begin a mention although the format is plain, as a regular expression; null for none
 * @param fields texts that the configuration must add, with the reason
 * @param note what an accepted message does not prove, for the history; null if it has arrived then
 * @param moved how it tells that a field has another value now; null if it never does
 * @param push whether its messages are push notifications on a phone
 * @param emergency how it repeats the message about a critical alert; null if it does not
 * @param limits how many messages it accepts
 */
record Preset(
        @JsonProperty("content_type") String contentType,
        TextFormat format,
        Map<String, String> headers,
        String body,
        String fallback,
        String accepted,
        Refused refused,
        List<Integer> partial,
        @JsonProperty("transaction_path") String transactionPath,
        String mentions,
        Map<String, String> fields,
        String note,
        Moved moved,
        boolean push,
        Emergency emergency,
        Limits limits) {
    /**
     * Answers that are refusals.
     *
     * @param statuses those of HTTP
     * @param answer what such an answer contains, whatever its status, as a regular expression; null for none
     * @param why what it means, for a service that does not say so; null otherwise
     */
    record Refused(List<Integer> statuses, String answer, String why) {
        boolean matches(int status, String body) {
            return statuses.contains(status)
                    || answer != null && Pattern.compile(answer).matcher(body).find();
        }
    }

    /** How often and for how long Pushover repeats a message; see {@link EmergencyPriority}. */
    record Emergency(
            @JsonProperty("retry_seconds") int retrySeconds,
            @JsonProperty("expire_seconds") int expireSeconds) {}

    /**
     * A refusal that names the new value of a field.
     *
     * @param field one of {@link Preset#fields}
     * @param to where the answer has the value, as a JSON pointer
     */
    record Moved(String field, String to) {}

    /**
     * The limits of a service as it states them.
     *
     * @param source where it does
     * @param messages the most messages in any time of {@code seconds}
     * @param daily null if it has no limit for a day
     * @param textBytes the most in the field {@code text}; null for the usual limit
     * @param pauseSeconds how long to wait after an error of the service that asks for no pause; null for the usual time
     */
    record Limits(
            String source,
            int messages,
            int seconds,
            Daily daily,
            @JsonProperty("text_bytes") Integer textBytes,
            @JsonProperty("pause_seconds") Integer pauseSeconds) {}

    /**
     * The limit of a day.
     *
     * @param host the server that has it; others have none
     * @param messages for all receivers at that server together
     * @param usedUp what a 429 contains once it is reached, as a regular expression
     */
    record Daily(
            String host,
            int messages,
            @JsonProperty("used_up") String usedUp) {}

    /** The names that a configuration can use. */
    static final List<String> NAMES = List.of(
            "alertmanager",
            "apprise",
            "discord",
            "google-chat",
            "gotify",
            "matrix",
            "mattermost",
            "ntfy",
            "opsgenie",
            "pushover",
            "teams",
            "telegram");

    /** For a service of which nothing is known. */
    private static final String OTHER = "other";

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(com.fasterxml.jackson.databind.MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .build();

    private static final Map<String, Preset> READ = new ConcurrentHashMap<>();

    Preset {
        partial = partial == null ? List.of() : List.copyOf(partial);
        headers = headers == null ? Map.of() : Map.copyOf(headers);
        fields = fields == null ? Map.of() : Map.copyOf(fields);
    }

    /** @param name one of {@link #NAMES}; null for another service */
    static Preset of(String name) {
        return READ.computeIfAbsent(name == null ? OTHER : name, Preset::read);
    }

    private static Preset read(String name) {
        try (InputStream file = Preset.class.getResourceAsStream(name + ".yaml")) {
            return YAML.readValue(file, Preset.class);
        } catch (IOException fault) {
            throw new UncheckedIOException("cannot read the program's own file " + name + ".yaml", fault);
        }
    }
}
