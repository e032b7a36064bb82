package io.tocsin.it.alertmanager;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/**
 * An {@code alertmanager.yml} made fit for a test, and alerts that aim at its routes and inhibitions. Shares no code with the import.
 * Only routes, inhibitions, time intervals and the names of receivers are kept, so no address of the file is ever called.
 */
final class PlayedConfiguration {
    private static final Pattern MATCHER =
            Pattern.compile("([\\w.]++)\\s*+(=~|!~|!=|=)\\s*+(?:\"([^\"]*+)\"|([^,}]*+))");
    private static final List<String> SEVERITIES = List.of("critical", "warning", "info", "page", "");
    private static final int ALERTS_PER_ROUTE = 4;

    private final JsonObject source;
    private final Random random = new Random(1);
    private final Set<String> withHours = new HashSet<>();
    private final List<JsonArray> waves = List.of(new JsonArray(), new JsonArray());
    private int count;

    PlayedConfiguration(String yaml) {
        source = new JsonObject(new JsonObject(new Yaml().<Map<String, Object>>load(yaml)).encode());
        addRoute(source.getJsonObject("route"), "", Map.of());
        objects(source, "inhibit_rules").forEach(this::addInhibition);
    }

    /** The names of the receivers; the one at index 3 is played by the path {@code /3} below the address. */
    List<String> receivers() {
        return objects(source, "receivers").stream()
                .map(one -> one.getString("name"))
                .toList();
    }

    /** Whether a receiver is notified of all that is routed to it, at any hour. {@code null} and its like have no integration. */
    boolean isAlwaysNotified(String receiver) {
        return !isBlackHole(receiver) && !withHours.contains(receiver);
    }

    private static boolean isBlackHole(String receiver) {
        return receiver.endsWith("null");
    }

    /** The file with a Slack webhook below an address for each receiver; its messages have the summaries of their alerts. */
    String text(String address) {
        JsonObject file = new JsonObject();
        for (String key : List.of("route", "inhibit_rules", "time_intervals", "mute_time_intervals")) {
            if (source.containsKey(key)) {
                file.put(key, source.getValue(key));
            }
        }
        JsonArray receivers = new JsonArray();
        for (String name : receivers()) {
            JsonObject slack = JsonObject.of(
                    "api_url",
                    address + "/" + receivers.size(),
                    "text",
                    "{{ range .Alerts }}{{ .Annotations.summary }} {{ end }}");
            receivers.add(JsonObject.of(
                    "name", name, "slack_configs", isBlackHole(name) ? JsonArray.of() : JsonArray.of(slack)));
        }
        return file.put("receivers", receivers).encodePrettily();
    }

    /** Alerts to post together; those of the second wave follow when those of the first are announced. */
    List<JsonArray> waves() {
        return waves;
    }

    private void addRoute(JsonObject route, String inherited, Map<String, String> above) {
        route.put("group_wait", "2s").put("group_interval", "1s");
        String receiver = route.getString("receiver", inherited);
        if (route.containsKey("mute_time_intervals") || route.containsKey("active_time_intervals")) {
            withHours.add(receiver);
        }
        Map<String, String> path = new TreeMap<>(above);
        path.putAll(wanted(route, ""));
        for (int i = 0; i < ALERTS_PER_ROUTE; i++) {
            Map<String, String> labels =
                    new TreeMap<>(Map.of("severity", SEVERITIES.get(random.nextInt(SEVERITIES.size()))));
            labels.putAll(path);
            if (i == 1) {
                labels.remove("severity");
            } else if (i == 2) {
                labels.putIfAbsent("cluster", "east");
            } else if (i == 3) {
                labels.remove(List.copyOf(labels.keySet()).get(random.nextInt(labels.size())));
            }
            add(0, labels);
        }
        objects(route, "routes").forEach(child -> addRoute(child, receiver, path));
    }

    /** The target before its source and after it, each also without a severity. */
    private void addInhibition(JsonObject rule) {
        for (int i = 0; i < 4; i++) {
            Map<String, String> cause = new TreeMap<>(Map.of("severity", "critical"));
            Map<String, String> target = new TreeMap<>(cause);
            cause.putAll(wanted(rule, "source_"));
            target.putAll(wanted(rule, "target_"));
            for (Object name : rule.getJsonArray("equal", new JsonArray())) {
                String value = cause.getOrDefault(name, target.getOrDefault(name, "same" + count));
                cause.put((String) name, value);
                target.put((String) name, value);
            }
            cause.putIfAbsent("instance", "pair" + count + ":9100");
            target.putIfAbsent("instance", cause.get("instance"));
            if (i >= 2) {
                target.remove("severity");
            }
            add(i % 2, cause);
            add(1 - i % 2, target);
        }
    }

    private void add(int wave, Map<String, String> wanted) {
        count++;
        Map<String, Object> labels = new TreeMap<>(wanted);
        labels.putIfAbsent("alertname", "Alert" + count);
        labels.putIfAbsent("instance", "host" + count + ":9100");
        labels.values().removeIf(""::equals);
        waves.get(wave)
                .add(JsonObject.of(
                        "labels",
                        new JsonObject(labels),
                        "annotations",
                        JsonObject.of("summary", "played" + count + "x"),
                        "generatorURL",
                        "http://127.0.0.1:9/graph"));
    }

    /** Labels that probably satisfy the matchers of a route, or of one side of an inhibition. */
    private Map<String, String> wanted(JsonObject owner, String prefix) {
        Map<String, String> labels = new TreeMap<>();
        owner.getJsonObject(prefix + "match", new JsonObject())
                .forEach(one -> labels.put(one.getKey(), String.valueOf(one.getValue())));
        owner.getJsonObject(prefix + "match_re", new JsonObject())
                .forEach(one -> labels.put(one.getKey(), example(String.valueOf(one.getValue()))));
        for (Object text : owner.getJsonArray(prefix + "matchers", new JsonArray())) {
            Matcher parts = MATCHER.matcher((String) text);
            while (parts.find()) {
                String value = parts.group(3) == null ? parts.group(4).strip() : parts.group(3);
                if (parts.group(2).startsWith("=")) {
                    labels.put(parts.group(1), parts.group(2).equals("=~") ? example(value) : value);
                }
            }
        }
        return labels;
    }

    private String example(String expression) {
        String[] alternatives = expression
                .replaceAll("\\.[*+]", "x")
                .replaceAll("[\\^$()\\\\]", "")
                .split("\\|", -1);
        return alternatives[random.nextInt(alternatives.length)];
    }

    private static List<JsonObject> objects(JsonObject owner, String key) {
        List<JsonObject> all = new ArrayList<>();
        if (owner.getValue(key) instanceof JsonArray items) {
            items.forEach(item -> all.add((JsonObject) item));
        }
        return all;
    }
}
