package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prints a line for each change of an alert, for pipes and files. */
final class WatchLines {
    private static final int SEVERITY = 11;
    private static final int STATE = 12;
    private static final int TYPE = 19;
    private static final int SUBJECT = 24;

    private final Reply reply;
    private final ApiClient api;
    private final AlertFilter filter;
    private final Map<String, JsonNode> seen = new HashMap<>();
    private Set<String> truncated = Set.of();
    private boolean lost;

    WatchLines(Reply reply, ApiClient api, AlertFilter filter) {
        this.reply = reply;
        this.api = api;
        this.filter = filter;
    }

    void print(WatchEvent event) {
        if (event instanceof WatchEvent.Snapshot snapshot) {
            reportReconnected();
            reportTruncated(snapshot.truncated());
            printSnapshot(snapshot);
        } else if (event instanceof WatchEvent.AlertChange changed) {
            change(changed.alert());
        } else if (event instanceof WatchEvent.Disconnected disconnected && !lost) {
            lost = true;
            reply.warn("tocsin: " + disconnected.reason());
        }
        reply.terminal().out().flush();
    }

    private void reportReconnected() {
        if (lost) {
            lost = false;
            reply.warn("tocsin: reconnected");
        }
    }

    private void reportTruncated(Set<String> severities) {
        if (!severities.equals(truncated) && !severities.isEmpty()) {
            reply.warn("tocsin: too many " + String.join(" and ", severities)
                    + " alerts to follow all; narrow them with --cluster or --node");
        }
        truncated = severities;
    }

    private void printSnapshot(WatchEvent.Snapshot snapshot) {
        Set<String> present = new HashSet<>();
        for (int i = snapshot.alerts().size() - 1; i >= 0; i--) {
            JsonNode alert = snapshot.alerts().get(i);
            present.add(Json.text(alert, "id"));
            change(alert);
        }
        Set<String> gone = new HashSet<>(seen.keySet());
        gone.removeAll(present);
        gone.forEach(this::gone);
    }

    private void change(JsonNode alert) {
        String id = Json.text(alert, "id");
        JsonNode before = seen.get(id);
        boolean wanted = filter.matches(alert);
        if ((wanted || before != null) && WatchState.isNewer(before, alert)) {
            line(alert, id);
        }
        if (wanted) {
            seen.put(id, alert);
        } else {
            seen.remove(id);
        }
    }

    /** Prints the last state of an alert that is no longer listed. */
    private void gone(String id) {
        JsonNode before = seen.remove(id);
        if (Json.text(before, "state").equals("resolved")) {
            // it does not change any more
            return;
        }
        try {
            JsonNode alert = api.get("/api/v1/alerts/" + ApiClient.encode(id));
            if (WatchState.isNewer(before, alert)) {
                line(alert, id);
            }
        } catch (Exit lapsed) {
            reply.warn("tocsin: " + lapsed.getMessage());
        }
    }

    private void line(JsonNode alert, String id) {
        reply.event(alert, List.of(id), () -> text(alert, id));
    }

    private String text(JsonNode alert, String id) {
        AnsiStyle ansi = reply.ansi();
        ServerTimes times = api.times();
        String at = Json.text(alert, "updated_at");
        String severity = Json.text(alert, "severity");
        String state = AlertTable.state(alert);
        return times.second(at) + "  "
                + ansi.by(severity, Columns.pad(AlertTable.severity(severity), SEVERITY)) + "  "
                + ansi.by(Json.text(alert, "state"), Columns.pad(state, STATE)) + "  "
                + Columns.pad(Json.text(alert, "alert_type"), TYPE) + "  "
                + Columns.pad(AlertTable.subject(alert), SUBJECT) + "  " + id + "  "
                + times.in(Json.text(alert, "message"), at);
    }
}
