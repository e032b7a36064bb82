package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** Asks a person whom Tocsin cannot place for which team they acknowledge a cause. A script is told what it has done instead. */
final class TeamQuestion {
    private static final String ALL = "all";

    private TeamQuestion() {}

    /** Adds the answer to the body of an acknowledgement, if any of its alerts needs the question. Requires a terminal that can ask. */
    static void ask(Collection<String> ids, ObjectNode body, ApiClient api, Reply reply) {
        String name = Json.text(body, "acknowledged_by");
        Set<String> teams = new TreeSet<>();
        try {
            for (JsonNode cause : api.get("/api/v1/team-choices?name=" + ApiClient.encode(name))
                    .path("causes")) {
                if (ids.contains(Json.text(cause, "alert_id"))) {
                    cause.path("teams").forEach(team -> teams.add(team.asText()));
                }
            }
        } catch (Exit unknown) {
            // an earlier release cannot tell, which must not prevent an acknowledgement
            return;
        }
        if (teams.isEmpty()) {
            return;
        }
        reply.warn("Tocsin cannot tell your team. This also affects " + String.join(", ", teams) + ".");
        String answer = reply.terminal().ask("Acknowledge for which of them, or for " + ALL + "?");
        if (teams.contains(answer)) {
            body.put("for_team", answer);
        } else if (!answer.equalsIgnoreCase(ALL)) {
            throw Exit.negative(
                    "nothing was acknowledged; answer with one of " + String.join(", ", teams) + ", or " + ALL);
        }
    }

    /** Says so if the response for an alert shows that it was acknowledged for all teams, as the person could not be placed. */
    static void sayIfForAll(String id, JsonNode response, Reply reply) {
        Set<String> teams = new TreeSet<>();
        response.path("for_all_teams").forEach(team -> teams.add(team.asText()));
        if (!teams.isEmpty()) {
            reply.warn(
                    id + " is acknowledged for all teams, also for " + String.join(", ", teams) + "; --team names one");
        }
    }
}
