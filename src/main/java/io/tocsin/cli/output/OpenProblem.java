package io.tocsin.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.bus.AlertJson;
import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.store.AlertSummary;
import io.tocsin.store.ProblemFolding;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An alert of the API with those that {@link ProblemFolding} counts to it, for {@code alerts}, {@code status} and {@code watch}. A
 * pending alert stands alone.
 */
public record OpenProblem(JsonNode alert, List<JsonNode> consequences) {
    /** The most open alerts that a command fetches unasked in order to fold them. */
    public static final int MOST_FOLDED = 5000;

    /** Alerts that need somebody come first and pending ones last, each by severity. */
    public static final Comparator<JsonNode> URGENT_FIRST = Comparator.comparing(OpenProblem::isPending)
            .thenComparing(one ->
                    AlertTable.isSuppressed(one) || !Json.text(one, "state").equals("firing"))
            .thenComparing(OpenProblem::severity, Comparator.reverseOrder());

    /** An alert that is listed by itself. */
    public static OpenProblem alone(JsonNode alert) {
        return new OpenProblem(alert, List.of());
    }

    /** Whether an alert, as the API returns it, is a {@link Change}. */
    public static boolean isChange(JsonNode alert) {
        return alert.path("context").path(Change.MARK).booleanValue() && severity(alert) == Severity.INFO;
    }

    /** The problems of open alerts, in the order of the alerts that stand for them. Changes are left out. */
    public static List<OpenProblem> fold(List<JsonNode> open) {
        List<JsonNode> alerts = open.stream().filter(one -> !isChange(one)).toList();
        ProblemFolding folding = new ProblemFolding(alerts.stream()
                .filter(one -> one.hasNonNull("fired_at"))
                .map(OpenProblem::summary)
                .toList());
        Map<String, List<JsonNode>> consequences = new HashMap<>();
        List<OpenProblem> problems = new ArrayList<>();
        for (JsonNode alert : alerts) {
            String id = Json.text(alert, "id");
            AlertSummary leader = folding.leader(id);
            if (leader == null || leader.id().equals(id)) {
                problems.add(new OpenProblem(alert, consequences.computeIfAbsent(id, any -> new ArrayList<>())));
            } else {
                consequences
                        .computeIfAbsent(leader.id(), any -> new ArrayList<>())
                        .add(alert);
            }
        }
        return problems;
    }

    private static AlertSummary summary(JsonNode alert) {
        JsonNode suppression = alert.path("suppression");
        Suppression.Kind kind = Stream.of(Suppression.Kind.values())
                .filter(one -> one.wire().equals(Json.text(suppression, "kind")))
                .findFirst()
                .orElse(null);
        return new AlertSummary(
                Json.text(alert, "id"),
                new AlertKey(Json.text(alert, "cluster"), Json.text(alert, "alert_type"), Json.text(alert, "subject")),
                alert.path("node").textValue(),
                severity(alert),
                Instant.parse(Json.text(alert, "fired_at")),
                null,
                new AlertSummary.Handling(
                        null, kind, kind == null ? leaderId(alert) : Json.text(suppression, "id"), null),
                null,
                false,
                null);
    }

    /** The id of the alert that pages in place of one, as the API returns it; null if there is none. */
    static String leaderId(JsonNode alert) {
        return alert.path("incident").path("led_by").textValue();
    }

    private static Severity severity(JsonNode alert) {
        return Severity.ofWord(Json.text(alert, "severity")).orElse(Severity.INFO);
    }

    /** Whether an alert, as the API returns it, has not fired yet. */
    public static boolean isPending(JsonNode alert) {
        return Json.text(alert, "state").equals("pending");
    }

    /** The lines below the alert: its {@link #guesses}, and {@code └ 3 consequences: disk_usage, 2 node_silent} for the other alerts. */
    List<String> foldedLines() {
        List<String> lines = new ArrayList<>();
        guesses().forEach(line -> lines.add("└ " + line));
        List<JsonNode> others =
                consequences.stream().filter(one -> !isGrouped(one)).toList();
        if (!others.isEmpty()) {
            boolean silenced =
                    others.stream().allMatch(one -> AlertTable.suppressed(one).equals("silenced"));
            lines.add(foldedLine(Json.texts(others, "alert_type"), others.size(), silenced));
        }
        return lines;
    }

    /**
     * How the problem probably hangs together: {@code probably because Redis is down} for its likely cause, and {@code probably because of
     * it: shop fails} for the alerts of its group. Empty if it has neither.
     */
    public List<String> guesses() {
        JsonNode incident = alert.path("incident");
        JsonNode cause = incident.path("likely_cause");
        List<String> lines = new ArrayList<>();
        if (cause.isObject()) {
            lines.add("probably because " + Json.text(cause, "text"));
        }
        List<JsonNode> grouped = consequences.stream()
                .filter(one -> isGrouped(one) && !one.path("id").equals(cause.path("id")))
                .toList();
        if (!grouped.isEmpty()) {
            Alert first = decoded(alert);
            List<String> said = grouped.stream()
                    .map(OpenProblem::decoded)
                    .sorted(Comparator.comparing(one -> !EffectsText.isAboutAProbe(one)))
                    .map(one -> EffectsText.of(one, first))
                    .toList();
            boolean begins = lines.isEmpty() && !incident.has("released_by_guard") && !incident.has("led_by");
            lines.add((begins ? "probably because of it: " : "with it: ") + EffectsText.few(said));
        }
        return lines;
    }

    /** What the alert says in a few words, with its node: {@code Redis is down on db-1}. */
    public String brief() {
        return EffectsText.of(decoded(alert), null);
    }

    /** Whether another alert pages in place of one that nothing suppresses. */
    static boolean isGrouped(JsonNode alert) {
        return leaderId(alert) != null && !alert.path("suppression").isObject();
    }

    private static Alert decoded(JsonNode alert) {
        return AlertJson.decode(new JsonObject(alert.toString()));
    }

    /** @param count how many there are, of which only some may have their type listed */
    public static String foldedLine(List<String> listed, int count, boolean silenced) {
        Map<String, Integer> types = new TreeMap<>();
        listed.forEach(type -> types.merge(type, 1, Integer::sum));
        return "└ " + Text.counted(count, silenced ? "more silenced alert" : "consequence") + ": "
                + types.entrySet().stream()
                        .map(type -> type.getValue() == 1 ? type.getKey() : type.getValue() + " " + type.getKey())
                        .collect(Collectors.joining(", "))
                + (count > listed.size() ? ", …" : "");
    }
}
