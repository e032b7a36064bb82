package io.tocsin.collect.webhook;

import io.tocsin.collect.webhook.Field.Choice;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import io.tocsin.sources.WebhookAlert;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code collect.webhooks}. A preset is a file beside this class with the keys of a webhook, which gives those that an entry lacks. */
public final class IncomingWebhookReader {
    private static final String SECTION = "webhooks";

    /** It becomes a part of the type of alerts, and messages word a type with capitals as one of Prometheus. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9_.-]++");

    /** Matchers would no longer see what Tocsin gives every alert under these names. */
    private static final Set<String> RESERVED_LABELS =
            Set.of(WebhookAlert.LABEL, "alertname", "cluster", "node", "severity", "subject");

    /** These keys of a preset complete another of its keys, and do not apply to an entry that replaces that one. */
    private static final Map<String, String> COMPLETES = Map.of("details", "message", "ignored_if", "started_if");

    private final ConfigSection entry;

    /** Null if the entry names none. */
    private final ConfigSection preset;

    private IncomingWebhookReader(ConfigSection entry, Key declaration) {
        this.entry = entry;
        String name = entry.optional("preset");
        this.preset = name == null ? null : preset(name, declaration);
    }

    /** Reads all webhooks. Mistakes are reported to the section. */
    public static List<IncomingWebhook> read(ConfigSection collect) {
        return collect.entries(SECTION, entry -> new IncomingWebhookReader(entry, collect.declared(SECTION)).read());
    }

    private static ConfigSection preset(String name, Key declaration) {
        String file = name + ".yaml";
        try (InputStream text = IncomingWebhookReader.class.getResourceAsStream(file)) {
            YamlNode keys = YamlReader.read(file, text.readAllBytes(), (place, path, what, hint) -> {
                throw new IllegalStateException("the program's own file " + place.text() + " " + what);
            });
            return new ConfigSection(declaration, (YamlNode.Mapping) keys, new ProblemCollector());
        } catch (IOException fault) {
            throw new IllegalStateException("cannot read the program's own file " + file, fault);
        }
    }

    private IncomingWebhook read() {
        if (!NAME.matcher(entry.name()).matches()) {
            entry.problem("is not a valid name for a webhook; allowed: small letters a to z, digits, _, - and .");
        }
        IncomingWebhook.Fields fields = new IncomingWebhook.Fields(
                field("key", IncomingWebhookReader::withPointer),
                field("message", IncomingWebhookReader::message),
                field("details", IncomingWebhookReader::message),
                field("severity", IncomingWebhookReader::severity),
                field("node", Choice::parse),
                field("link", IncomingWebhookReader::link),
                field("time", IncomingWebhookReader::withPointer),
                field("group", Choice::parse));
        if (fields.key().choices().isEmpty() && entry.isValid("key") && !entry.has("preset")) {
            entry.problem("set preset, such as cloudwatch, or key, such as /incident/id");
        }
        return new IncomingWebhook(
                entry.name(),
                fields,
                labels(),
                condition("started_if"),
                condition("ended_if"),
                condition("ignored_if"),
                giving("ends_after").value("ends_after"));
    }

    private ConfigSection giving(String key) {
        return preset == null || entry.has(key) || entry.has(COMPLETES.getOrDefault(key, key)) ? entry : preset;
    }

    private Field field(String key, Function<String, Choice> parser) {
        return new Field(giving(key).parsedBy(key, parser).<List<Choice>>value(key));
    }

    /** With a fixed key, as {@code key: id} would be, each alert would replace the one before. */
    private static Choice withPointer(String written) {
        Choice choice = Choice.parse(written);
        return choice.fixed() == null ? choice : refuse(written, "");
    }

    private static Choice message(String written) {
        return written.contains(" ") ? Choice.parse(written) : withPointer(written);
    }

    private static Choice severity(String written) {
        Choice choice = Choice.parse(written);
        return choice.fixed() == null || Severity.ofWord(written).isPresent()
                ? choice
                : refuse(written, ", or write critical, warning or info");
    }

    private static Choice link(String written) {
        Choice choice = Choice.parse(written);
        String begin = choice.texts().get(0);
        return begin.isEmpty() || begin.startsWith("https://") ? choice : refuse(written, ", or with https://");
    }

    private static Choice refuse(String written, String alsoAllowed) {
        throw new IllegalArgumentException(noPointer(written) + alsoAllowed);
    }

    private static String noPointer(String written) {
        return Text.quoted(written, 80) + " is not a JSON pointer; begin it with a slash, as in /incident/id";
    }

    /** Those of the entry add to those of its preset. */
    private Map<String, Field> labels() {
        Map<String, Field> labels = new HashMap<>();
        for (ConfigSection section : preset == null ? List.of(entry) : List.of(preset, entry)) {
            section.<Map<String, String>>value("labels").forEach((name, written) -> {
                ConfigSection below = section.section("labels");
                Choice choice = below.parsed(name, written, Choice::parse);
                if (RESERVED_LABELS.contains(name)) {
                    below.problem(name, "is a label that Tocsin sets; choose another name");
                } else if (choice != null) {
                    labels.put(name, new Field(List.of(choice)));
                }
            });
        }
        return labels;
    }

    private Condition condition(String key) {
        ConfigSection section = giving(key);
        List<YamlNode> written = items(section.node(key)).toList();
        if (!written.stream().allMatch(YamlNode.Mapping.class::isInstance)) {
            if (section.has(key)) {
                section.problem(
                        key,
                        "expected a pointer with its value, such as {/incident/state: closed}, or a list of these");
            }
            return new Condition(List.of());
        }
        // only to mark the key as read: it would turn the text "no" into false
        section.value(key);
        List<Map<String, List<String>>> alternatives = written.stream()
                .map(one -> alternative(section, key, (YamlNode.Mapping) one))
                .toList();
        section.show(key, alternatives.size() == 1 ? alternatives.get(0) : alternatives);
        // an empty one would hold for every body
        return new Condition(alternatives.stream().filter(one -> !one.isEmpty()).toList());
    }

    private static Map<String, List<String>> alternative(ConfigSection section, String key, YamlNode.Mapping written) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        written.entries().forEach((pointer, one) -> {
            List<String> texts = texts(one.value());
            if (!pointer.startsWith("/")) {
                section.problem(one.key(), key, noPointer(pointer));
            } else if (texts.isEmpty()) {
                section.problem(
                        one.key(), key, Text.clean(pointer) + " needs a value or a list, such as [closed, resolved]");
            } else {
                values.put(pointer, texts);
            }
        });
        return Collections.unmodifiableMap(values);
    }

    private static Stream<YamlNode> items(YamlNode node) {
        return node instanceof YamlNode.Sequence list ? list.items().stream() : Stream.of(node);
    }

    /** Empty unless it is a value, or a list of nothing but values. */
    private static List<String> texts(YamlNode node) {
        List<String> texts = items(node)
                .map(item -> item instanceof YamlNode.Scalar leaf
                        ? Objects.toString(leaf.text(), "").strip()
                        : "")
                .toList();
        return texts.contains("") ? List.of() : texts;
    }
}
