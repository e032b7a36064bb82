package io.tocsin.collect.scrape;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Targets with the same labels. Files and servers have a list of them, as for Prometheus: {@code [{targets: [host:port],
 * labels: {name: value}}]}.
 */
record TargetGroup(List<String> targets, Map<String, String> labels) {
    @Limit("bytes of a file or a response with targets")
    static final int MAX_BYTES = 16 * 1024 * 1024;

    static final ObjectMapper JSON = new ObjectMapper();
    static final ObjectMapper YAML = new YAMLMapper();

    /** Only relabelling reads such labels. */
    private static final String META = "__meta_";

    /** A list of one group without labels. */
    static List<TargetGroup> of(List<String> targets) {
        return List.of(new TargetGroup(targets, Map.of()));
    }

    /**
     * The same without what may be a secret: queries, targets with a user name, and labels for Prometheus that are not read. The
     * {@linkplain ProbedAddress address that a target probes} stays, as the target may be named after it.
     *
     * @param withheld gives what stands for a query, or for the value of a parameter
     */
    TargetGroup withoutSecrets(UnaryOperator<String> withheld) {
        Map<String, String> safe = new LinkedHashMap<>();
        labels.forEach((name, value) -> {
            if (name.startsWith(ScrapeTarget.PARAMETER)) {
                String probed = ProbedAddress.withoutSecrets(name.substring(ScrapeTarget.PARAMETER.length()), value)
                        .orElse("");
                // the placeholder is a fragment, which is no part of the name of a target
                safe.put(name, probed + "#" + withheld.apply(value));
            } else if (name.equals(ScrapeTarget.PATH)) {
                safe.put(name, withoutQuery(value, withheld));
            } else if (name.equals(ScrapeTarget.SCHEME) || !name.startsWith("__")) {
                safe.put(name, value);
            }
        });
        return new TargetGroup(
                targets.stream()
                        .filter(target -> !target.contains("@")
                                || ScrapeSettings.problem(target).isEmpty())
                        .map(target -> withoutQuery(target, withheld))
                        .toList(),
                safe);
    }

    private static String withoutQuery(String address, UnaryOperator<String> withheld) {
        int query = address.indexOf('?') + 1;
        return query == 0
                ? address
                : address.substring(0, query)
                        + withheld.apply(address.substring(query))
                        + ProbedAddress.storable(address.substring(query));
    }

    /**
     * Parses a list. Its targets may be invalid.
     *
     * @param format {@link #JSON} or {@link #YAML}
     * @throws IllegalArgumentException saying where it has which mistake
     */
    static List<TargetGroup> parse(byte[] bytes, ObjectMapper format) {
        try {
            String text = FileText.decode(bytes);
            if (text.isBlank()) {
                // a command that writes it may have failed
                throw new IllegalArgumentException("is empty; write [] for no targets");
            }
            return groups(format.readTree(text));
        } catch (JsonProcessingException broken) {
            String place = broken.getLocation() == null
                    ? ""
                    : "line " + broken.getLocation().getLineNr() + ": ";
            String what = broken.getOriginalMessage().lines().findFirst().orElse("");
            throw new IllegalArgumentException(place + "is not valid: " + Text.clean(Text.cut(what, 120)), broken);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static List<TargetGroup> groups(JsonNode root) {
        if (root == null || root.isMissingNode() || root.isNull()) {
            return List.of();
        }
        if (!root.isArray()) {
            throw new IllegalArgumentException("expected a list of groups, [{targets: [web-1:9100]}]");
        }
        List<TargetGroup> groups = new ArrayList<>();
        for (JsonNode one : root) {
            groups.add(group("[" + groups.size() + "]", one));
        }
        return groups;
    }

    private static TargetGroup group(String where, JsonNode group) {
        // programs in Go write an empty list as null
        if (!group.path("targets").isArray() && !group.path("targets").isNull()) {
            throw new IllegalArgumentException(where + ".targets: expected a list such as [web-1:9100]");
        }
        List<String> targets = new ArrayList<>();
        group.path("targets").forEach(target -> targets.add(target.asText("")));
        Map<String, String> labels = new LinkedHashMap<>();
        group.path("labels").properties().forEach(label -> {
            String name = Text.clean(label.getKey());
            if (name.startsWith(META)) {
                return;
            }
            if (!label.getValue().isValueNode()) {
                throw new IllegalArgumentException(where + ".labels." + Text.cut(name, 80) + ": expected a text");
            }
            labels.put(name, Text.clean(label.getValue().asText("")));
        });
        return new TargetGroup(targets, labels);
    }
}
