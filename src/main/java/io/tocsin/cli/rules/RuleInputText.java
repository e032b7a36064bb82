package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Prints the rules in force with their inputs. What needs attention comes last, so that it stays on the screen. */
final class RuleInputText {
    private static final Map<String, String> STATES = Map.of(
            "seen", "seen",
            "partly", "partly seen",
            "apart", "seen apart",
            "unseen", "not seen",
            "unknown", "unknown",
            "none", "-");
    private static final List<String> LACKING = List.of("partly", "apart", "unseen");

    private final Reply reply;
    private final AlertTable times;
    private final ServerTimes serverTimes;
    private final JsonNode document;
    private final List<JsonNode> rules = new ArrayList<>();

    /** @param document the answer of {@code GET /api/v1/rules} */
    RuleInputText(Reply reply, JsonNode document, ServerTimes serverTimes) {
        this.reply = reply;
        this.serverTimes = serverTimes;
        this.times = new AlertTable(reply.ansi(), reply.terminal().clock().instant(), 0);
        this.document = document;
        document.path("rules").forEach(rules::add);
    }

    void print() {
        Table table = new Table("INPUT", "FILE", "RULE");
        rules.forEach(rule -> table.row(state(rule), place(rule), Json.text(rule, "name")));
        reply.table(table, (column, cell) -> column == 1 ? reply.ansi().faint(cell) : cell);
        for (JsonNode warning : document.path("warnings")) {
            String hint = Json.text(warning, "hint");
            reply.warn(
                    place(warning) + ": warning: " + Json.text(warning, "what") + (hint.isEmpty() ? "" : "; " + hint));
        }
        JsonNode search = document.path("input_search");
        if (!search.isObject()) {
            reply.warn("the member does not say which inputs it has seen: it is busy, or of an earlier version");
            return;
        }
        reply.line("");
        reply.line("Inputs are known for the last " + times.age(Json.text(search, "since")) + ", since "
                + serverTimes.second(Json.text(search, "since")) + ".");
        unknown("No answer, or one of an earlier version, from ", search.path("unanswered_members"));
        unknown("These clusters could not be searched: ", search.path("unsearched_clusters"));
        printLacking();
        printNotes();
    }

    private void printNotes() {
        for (JsonNode rule : rules) {
            for (JsonNode input : rule.path("inputs")) {
                if (input.hasNonNull("note")
                        && !isShipped(rule)
                        && rule.path("enabled").asBoolean(true)) {
                    reply.styled(reply.ansi().amber(place(rule) + ": " + Json.text(input, "note")));
                }
            }
        }
    }

    private String state(JsonNode rule) {
        if (!rule.path("enabled").asBoolean(true) || Json.text(rule, "state").equals("quarantined")) {
            return rule.path("enabled").asBoolean(true) ? "quarantined" : "disabled";
        }
        String state = Json.text(rule, "input_state");
        for (JsonNode input : rule.path("inputs")) {
            if (state.equals("seen")
                    && input.hasNonNull("last_seen")
                    && !input.path("fresh").asBoolean()) {
                return "seen " + times.age(Json.text(input, "last_seen")) + " ago";
            }
        }
        return STATES.getOrDefault(state, "unknown");
    }

    private void unknown(String why, JsonNode names) {
        if (!names.isEmpty()) {
            reply.line(why + String.join(", ", Json.texts(names)) + ". Unknown inputs may arrive there.");
        }
    }

    private void printLacking() {
        List<JsonNode> lacking = rules.stream()
                .filter(rule -> rule.path("enabled").asBoolean(true))
                .filter(rule -> LACKING.contains(Json.text(rule, "input_state")))
                .toList();
        List<JsonNode> shipped =
                lacking.stream().filter(RuleInputText::isShipped).toList();
        if (!shipped.isEmpty()) {
            reply.line("Shipped rules that lack input: " + shipped.size()
                    + ". That is normal for what you do not monitor.");
        }
        printEach(
                "These shipped rules ask for a name that is close to one you send:",
                shipped.stream()
                        .filter(rule -> rule.findValues("similar").stream().anyMatch(JsonNode::isTextual))
                        .toList());
        List<JsonNode> own = lacking.stream().filter(rule -> !isShipped(rule)).toList();
        printEach(own.size() + " of your own rules " + (own.size() == 1 ? "lacks" : "lack") + " input:", own);
    }

    private void printEach(String title, List<JsonNode> some) {
        if (!some.isEmpty()) {
            reply.line("");
            reply.styled(reply.ansi().amber(Text.clean(title)));
        }
        for (JsonNode rule : some) {
            reply.styled("  " + reply.ansi().bold(Json.text(rule, "name")) + "  "
                    + reply.ansi().faint(place(rule)));
            boolean apart = Json.text(rule, "input_state").equals("apart");
            for (JsonNode input : rule.path("inputs")) {
                if (apart || !input.path("seen").asBoolean()) {
                    reply.line("    " + Json.text(input, "input") + (apart ? where(input) : whyUnseen(input)));
                }
            }
            if (apart) {
                reply.line("    No cluster has all of them, and a rule sees one cluster at a time.");
            }
        }
    }

    private static String where(JsonNode input) {
        return " is seen in " + String.join(", ", Json.texts(input.path("clusters")));
    }

    private static String whyUnseen(JsonNode input) {
        return " is not seen" + (input.path("negated").asBoolean() ? ", so its \"not\" always holds" : "")
                + (input.hasNonNull("hint") ? "; " + Json.text(input, "hint") : "");
    }

    private static boolean isShipped(JsonNode rule) {
        return rule.path("shipped").asBoolean();
    }

    private static String place(JsonNode located) {
        return Json.text(located, "file") + ":" + Json.text(located, "line");
    }
}
