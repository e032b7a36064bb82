package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ShellWord;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Lists and withdraws the acknowledgements of a person who is removed, as nobody is at work on those alerts any more. */
public final class LeaverAcks {
    private static final String OPEN = "/api/v1/alerts?state=firing,acknowledged&limit=1000";

    private final ApiClient api;
    private final String person;
    private final Predicate<String> isTheirs;

    /** As last read. */
    private List<Given> known = List.of();

    /**
     * One acknowledgement.
     *
     * @param by the name that it is signed with, such as {@code bob@laptop}
     */
    private record Given(String alertId, String title, String by, boolean forTeam) {
        String command() {
            return "./tocsin unack " + alertId + (forTeam ? " --given-by " + ShellWord.of(by) : "");
        }
    }

    /** @param isTheirs whether the name or the receiver in an acknowledgement means the person */
    LeaverAcks(RunningMember member, String person, Predicate<String> isTheirs) {
        this.api = member.api();
        this.person = person;
        this.isTheirs = isTheirs;
    }

    /** A line for each, or one that says how to find them if Tocsin cannot be asked. */
    List<String> list() {
        try {
            known = read();
        } catch (Exit notAsked) {
            return List.of(
                    "Tocsin could not be asked what " + person + " has acknowledged, which stays quiet; list it with"
                            + " ./tocsin alerts --state acknowledged, and hand it on with ./tocsin unack ID");
        }
        return known.stream()
                .map(one -> "has acknowledged " + one.title + (one.forTeam ? " for a team" : ""))
                .toList();
    }

    /**
     * Withdraws them, and prints the commands for those that stay. Returns whether none is known to stay.
     *
     * @param active whether the removal is in force on all members; before that, the alerts would go to the person again
     * @param actor the name for the history
     */
    public boolean handOn(boolean active, String actor, Reply reply) {
        String obstacle = active ? withdraw(actor, reply) : "the removal is not active on every member yet";
        if (!known.isEmpty()) {
            reply.warn(
                    "What " + person + " has acknowledged stays quiet: " + obstacle + ". Once that has changed, run:");
            known.forEach(one -> reply.warn("  " + one.command()));
        }
        return known.isEmpty();
    }

    /** Leaves those in {@link #known} that stay, and returns why they do. */
    private String withdraw(String actor, Reply reply) {
        String obstacle = null;
        int found = 0;
        try {
            // the person was still notified while the rules were tried
            known = read();
            found = known.size();
            for (Given one : List.copyOf(known)) {
                try {
                    api.post(
                            "/api/v1/alerts/" + ApiClient.encode(one.alertId) + "/unack",
                            Json.object()
                                    .put("requested_by", actor)
                                    .put("given_by", one.by)
                                    .put("message", person + " has left"));
                    known.remove(one);
                } catch (Exit refusal) {
                    if (refusal.code() != Exit.NEGATIVE) {
                        throw refusal;
                    }
                    obstacle = refusal.getMessage();
                }
            }
            if (!known.isEmpty()) {
                // one is also refused if its alert is over, or if it has ended with another one of its group
                known.retainAll(read());
            }
        } catch (Exit failure) {
            obstacle = failure.getMessage();
        }
        if (found > known.size()) {
            reply.note("Withdrew " + Text.counted(found - known.size(), "acknowledgement") + " of " + person
                    + ", so the escalation resumes.");
        }
        return obstacle;
    }

    private List<Given> read() {
        Set<Given> all = new LinkedHashSet<>();
        String cursor = "";
        do {
            JsonNode page = api.get(OPEN + (cursor.isEmpty() ? "" : "&cursor=" + ApiClient.encode(cursor)));
            for (JsonNode alert : page.path("alerts")) {
                given(alert, alert, false).ifPresent(all::add);
                alert.path("incident")
                        .path("team_acks")
                        .forEach(ack -> given(alert, ack, true).ifPresent(all::add));
            }
            cursor = Json.text(page, "next_cursor");
        } while (!cursor.isEmpty());
        return new ArrayList<>(all);
    }

    private Optional<Given> given(JsonNode alert, JsonNode ack, boolean forTeam) {
        return Optional.of(Json.text(ack, "acknowledged_by"))
                .filter(by -> !by.isEmpty() && (isTheirs.test(by) || isTheirs.test(Json.text(ack, "ack_via"))))
                .map(by -> new Given(Json.text(alert, "id"), AlertTable.title(alert), by, forTeam));
    }
}
