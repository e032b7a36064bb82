package io.tocsin.notify;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.recipients.DerivedReceiverName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a receiver whose target has a label, {@code channel: "#{{label.team}}"}, into ordinary ones: one for each value in {@code
 * allowed}, with a {@link DerivedReceiverName}, and one under its own name with the target in {@code default}. So each channel has its own
 * messages, groups and rate limit, and no text of an alert becomes part of an address.
 */
public final class TargetsByLabel {
    @Limit("values in `allowed` of a receiver")
    private static final int MAX_VALUES = 100;

    private static final String ALLOWED = "allowed";
    private static final String DEFAULT = "default";

    /** Templates of messages call it {@code labels}. */
    private static final Pattern LABEL = Pattern.compile("\\{\\{\\s*labels?\\.(\\w+)\\s*}}");

    /** What is written under each key of the receiver; null for nothing. */
    private final Function<String, YamlNode> receiver;

    /** The keys that may have a label. */
    private final List<String> targetKeys;

    /** The keys that have a label. */
    private final List<String> targets;

    private final List<String> labels;

    /** What is wrong with a key. */
    record Mistake(String key, String what) {}

    private TargetsByLabel(Key section, Function<String, YamlNode> receiver) {
        this.targetKeys = targetKeys(section);
        this.receiver = receiver;
        this.targets = targetKeys.stream()
                .filter(key -> labels(key).findAny().isPresent())
                .toList();
        this.labels = targets.stream().flatMap(this::labels).distinct().toList();
    }

    /** Those that any kind declares: the plain ones by name, then those that name a file. */
    private static List<String> targetKeys(Key section) {
        Map<Boolean, List<String>> byFile = section.kinds().values().stream()
                .flatMap(kind -> kind.list(Key.Attribute.BY_LABEL).stream())
                .distinct()
                .collect(Collectors.partitioningBy(key -> key.endsWith(Key.FILE)));
        return Stream.concat(byFile.get(false).stream().sorted(), byFile.get(true).stream())
                .toList();
    }

    /**
     * Replaces all such receivers, except those with a {@link #mistake}.
     *
     * @param section the declaration of {@code receivers}, with its kinds
     */
    public static void apply(Key section, YamlNode.Mapping tree) {
        if (!(tree.get("receivers") instanceof YamlNode.Mapping receivers)) {
            return;
        }
        new LinkedHashMap<>(receivers.entries()).forEach((name, entry) -> {
            if (entry.value() instanceof YamlNode.Mapping keys) {
                TargetsByLabel found = new TargetsByLabel(section, keys::get);
                if (!found.targets.isEmpty() && found.mistake().isEmpty()) {
                    found.derive(name, keys)
                            .forEach((derived, its) ->
                                    receivers.entries().put(derived, new YamlNode.Entry(entry.key(), its)));
                }
            }
        });
    }

    /** Why {@link #apply} has left the keys of a receiver as they are; empty if they have nothing to do with labels. */
    static Optional<Mistake> mistake(Key section, ConfigSection receiver) {
        return new TargetsByLabel(section, receiver::node).mistake();
    }

    private Optional<Mistake> mistake() {
        if (targets.isEmpty()) {
            return Stream.of(ALLOWED, DEFAULT)
                    .filter(key -> texts(key).findAny().isPresent())
                    .map(key -> new Mistake(
                            key,
                            "needs a label such as {{label.team}} in one of the keys " + String.join(", ", targetKeys)))
                    .findFirst();
        }
        if (targets.size() > 1 || labels.size() > 1) {
            return mistake(
                    targets.get(0),
                    "found the label " + String.join(" and ", labels) + " in " + String.join(" and ", targets)
                            + "; allowed: one label in one key");
        }
        List<String> values = values();
        if (values.isEmpty()) {
            return mistake(
                    ALLOWED, "is missing; list the values of the label " + labels.get(0) + ", such as [db, web]");
        }
        if (values.size() > MAX_VALUES) {
            return mistake(ALLOWED, "has " + values.size() + " values; allowed: at most " + MAX_VALUES);
        }
        if (texts(DEFAULT).findAny().isEmpty() || labels(DEFAULT).findAny().isPresent()) {
            return mistake(
                    DEFAULT,
                    (texts(DEFAULT).findAny().isEmpty() ? "is missing" : "has a label") + "; write the "
                            + targets.get(0) + " for alerts whose label " + labels.get(0)
                            + " is missing or not in allowed");
        }
        return values.stream()
                .filter(value -> !DerivedReceiverName.VALUE.matcher(value).matches())
                .findFirst()
                .flatMap(value -> mistake(
                        ALLOWED,
                        Text.quoted(value, 80) + " cannot be part of a target; allowed: 1 to 64"
                                + " letters, digits, _, - and ., beginning with a letter or digit"));
    }

    private static Optional<Mistake> mistake(String key, String what) {
        return Optional.of(new Mistake(key, what));
    }

    private Map<String, YamlNode.Mapping> derive(String name, YamlNode.Mapping written) {
        String target = targets.get(0);
        YamlNode.Entry pattern = written.entries().get(target);
        Map<String, YamlNode.Mapping> derived = new LinkedHashMap<>();
        derived.put(name, with(written, target, written.entries().get(DEFAULT)));
        for (String value : values()) {
            YamlNode.Mapping keys =
                    with(written, target, new YamlNode.Entry(pattern.key(), filled(pattern.value(), value)));
            // what is routed to the receiver reaches one of the derived ones
            keys.entries().remove("alerts");
            keys.entries().remove("routed_like");
            keys.entries()
                    .putIfAbsent(
                            "type", new YamlNode.Entry(keys.place(), new YamlNode.Scalar(keys.place(), name, name)));
            derived.put(new DerivedReceiverName(name, labels.get(0), value).toString(), keys);
        }
        return derived;
    }

    private static YamlNode.Mapping with(YamlNode.Mapping written, String key, YamlNode.Entry value) {
        Map<String, YamlNode.Entry> keys = new LinkedHashMap<>(written.entries());
        keys.keySet().removeAll(List.of(ALLOWED, DEFAULT));
        keys.put(key, value);
        return new YamlNode.Mapping(written.place(), keys);
    }

    private static YamlNode filled(YamlNode node, String value) {
        if (node instanceof YamlNode.Sequence list) {
            return new YamlNode.Sequence(
                    list.place(),
                    list.items().stream().map(item -> filled(item, value)).toList());
        }
        if (node instanceof YamlNode.Scalar leaf && leaf.text() != null) {
            String text = LABEL.matcher(leaf.text()).replaceAll(Matcher.quoteReplacement(value));
            return new YamlNode.Scalar(leaf.place(), text, text);
        }
        return node;
    }

    /** Outside the file, a list is one text with commas. */
    private List<String> values() {
        return texts(ALLOWED)
                .flatMap(text -> Stream.of(text.split(",")))
                .map(String::strip)
                .distinct()
                .toList();
    }

    private Stream<String> labels(String key) {
        return texts(key).flatMap(text -> LABEL.matcher(text).results()).map(found -> found.group(1));
    }

    /** The value of a key, or the items of its list. */
    private Stream<String> texts(String key) {
        YamlNode node = receiver.apply(key);
        return (node instanceof YamlNode.Sequence list ? list.items().stream() : Stream.of(node))
                .flatMap(
                        item -> item instanceof YamlNode.Scalar leaf ? Stream.ofNullable(leaf.text()) : Stream.empty());
    }
}
