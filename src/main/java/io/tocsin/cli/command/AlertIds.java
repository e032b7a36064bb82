package io.tocsin.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Completes shortened alert ids; the member does the search. An id is the hash of a problem, a dash, and the number of the
 * alert among those of this problem.
 */
public final class AlertIds {
    /** The most alerts that are listed if a beginning is ambiguous. */
    private static final int MAX_LISTED = 5;

    private static final int MAX_MESSAGE_WIDTH = 80;

    private AlertIds() {}

    /** The newest of the alerts that match, and the number of all. */
    private record Matches(List<JsonNode> newest, long total) {
        String id() {
            return Json.text(newest.get(0), "id");
        }
    }

    /** Whether a word has the form of an id or of its beginning. */
    public static boolean isId(String word) {
        return word.matches("(?i)[0-9a-f]{1,12}(-[0-9]*)?");
    }

    /**
     * Returns the whole id: of the only open alert that begins with a text, else of the latest alert of the only problem that
     * does.
     *
     * @throws Exit if no alert matches, or those of several problems
     */
    public static String complete(Terminal terminal, ApiClient api, String typed) {
        String prefix = typed.strip().toLowerCase(Locale.ROOT);
        if (prefix.isEmpty()) {
            throw Exit.failure("the alert id is empty; ./tocsin alerts lists the open alerts");
        }
        String path = "/api/v1/alerts/" + ApiClient.encode(prefix);
        ApiClient.Response whole = api.request(path);
        if (whole.status() == 200) {
            return prefix;
        }
        if (whole.denied()) {
            // throws the member's reason: without a token, an alert that exists must not be called unknown
            api.document(path, whole);
        }
        // an id with a number is whole: …-1 does not stand for …-12, a later alert
        if (!prefix.matches("[0-9a-f]{1,12}-?")) {
            throw unknown(typed);
        }
        Matches open = find(api, prefix, ApiOption.OPEN);
        if (open.newest().size() > 1) {
            throw ambiguous(prefix, open, "open alerts");
        }
        return open.newest().isEmpty() ? latest(terminal, api, prefix) : open.id();
    }

    private static String latest(Terminal terminal, ApiClient api, String prefix) {
        Matches all = find(api, prefix, "");
        if (all.newest().isEmpty()) {
            throw unknown(prefix);
        }
        if (all.total() > 1) {
            String problem = all.id().substring(0, all.id().indexOf('-') + 1);
            if (find(api, problem, "").total() < all.total()) {
                throw ambiguous(prefix, all, "alerts");
            }
            terminal.err().println(all.id() + " is the latest of " + all.total() + " alerts of this problem");
        }
        return all.id();
    }

    private static Matches find(ApiClient api, String prefix, String states) {
        String path = "/api/v1/alerts?id=" + ApiClient.encode(prefix) + "&total=true&limit=" + MAX_LISTED + states;
        ApiClient.Response response = api.request(path);
        if (response.status() == 400) {
            throw Exit.failure(
                    "the member runs an earlier version, which needs the whole id; ./tocsin alerts lists the ids");
        }
        JsonNode page = api.document(path, response);
        List<JsonNode> newest = new ArrayList<>();
        page.path("alerts").forEach(newest::add);
        return new Matches(newest, page.path("total").asLong());
    }

    private static Exit unknown(String id) {
        return Exit.negative("no alert " + id + "; ./tocsin alerts --state all lists the stored ones");
    }

    private static Exit ambiguous(String prefix, Matches matches, String what) {
        List<String> lines = new ArrayList<>();
        lines.add(prefix + " matches " + matches.total() + " " + what + "; type more of the id:");
        for (JsonNode alert : matches.newest()) {
            lines.add("  " + Json.text(alert, "id") + "  " + AlertTable.state(alert) + "  " + AlertTable.subject(alert)
                    + ": " + Columns.cut(Json.text(alert, "message"), MAX_MESSAGE_WIDTH));
        }
        long more = matches.total() - matches.newest().size();
        if (more > 0) {
            lines.add("  and " + more + " more");
        }
        return Exit.negative(lines);
    }
}
