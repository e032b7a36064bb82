package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code oncall}. */
@Command(
        name = "oncall",
        description = {
            "Show who is on call now and next, take over, and swap shifts.",
            "Exits with 1 if no one is on call in a rota, or there is none."
        },
        subcommands = {
            OnCallCommand.Take.class,
            OnCallCommand.End.class,
            SwapCommand.class,
            AwayCommand.class,
            FeedCommand.class,
            WaysCommand.class,
            WaysCommand.Phone.class,
            RingCommand.class
        },
        footer = {"", "Examples:", "  ./tocsin oncall", "  ./tocsin oncall take 6h"})
public final class OnCallCommand extends RemoteCommand {
    private static final String PATH = "/api/v1/oncall";
    private static final String TAKEOVERS = PATH + "/takeovers";

    @Override
    protected int run() {
        JsonNode onCall = api().get(PATH);
        JsonNode rotas = onCall.path("rotas");
        boolean complete = !rotas.isEmpty();
        List<String> people = new ArrayList<>();
        for (JsonNode rota : rotas) {
            complete &= rota.path("now").path("person").isTextual();
            people.add(person(rota.path("now")));
        }
        reply.print(onCall, people, () -> print(onCall));
        return complete ? 0 : Exit.NEGATIVE;
    }

    private void print(JsonNode onCall) {
        if (onCall.path("rotas").isEmpty()) {
            reply.warn("no rotas; ./tocsin help alerts#on-call-and-escalation says how to add one");
            return;
        }
        reply.table(rotas(onCall.path("rotas")));
        for (JsonNode person : onCall.path("people")) {
            if (person.path("receivers").isEmpty()) {
                reply.note(Json.text(person, "name") + " has no contact method that works, and is passed over");
            }
        }
        AwayCommand.warnOfGaps(onCall, api().times(), reply);
        for (Table more : List.of(
                people(onCall.path("people")),
                takeovers(onCall.path("takeovers")),
                absences(onCall.path("absences")),
                feeds(onCall.path("feeds")))) {
            if (!more.isEmpty()) {
                reply.line("");
                reply.table(more);
            }
        }
    }

    private Table rotas(JsonNode rotas) {
        Table table = new Table("ROTA", "NOW", "UNTIL", "NEXT", "UNTIL");
        for (JsonNode rota : rotas) {
            JsonNode next = rota.path("next");
            table.row(
                    Json.text(rota, "name"),
                    person(rota.path("now")),
                    time(rota.path("now"), "ends_at"),
                    next.isObject() ? person(next) : "-",
                    time(next, "ends_at"));
        }
        return table;
    }

    /** A server of an earlier release does not know when a page has reached somebody. */
    private Table people(JsonNode people) {
        Table table = new Table("PERSON", "LAST REACHED", "BY", "UNCONFIRMED TEST PAGE");
        for (JsonNode one : people) {
            if (one.has("reached_at")) {
                boolean reached = one.path("reached_at").isTextual();
                table.row(
                        Json.text(one, "name"),
                        reached ? time(one, "reached_at") : "not yet",
                        reached ? Json.text(one, "reached_by") : "-",
                        time(one, "unanswered_test_at"));
            }
        }
        return table;
    }

    private Table takeovers(JsonNode takeovers) {
        Table table = new Table("TAKEOVER", "ROTA", "PERSON", "FROM", "UNTIL", "BY", "SWAP");
        for (JsonNode one : takeovers) {
            table.row(
                    Json.text(one, "id").replaceAll("-.*", ""),
                    Json.text(one, "rota"),
                    Json.text(one, "person"),
                    time(one, "starts_at"),
                    time(one, "ends_at"),
                    Json.text(one, "created_by"),
                    Json.text(one, "swap_id").replaceAll("-.*", ""));
        }
        return table;
    }

    private Table absences(JsonNode absences) {
        Table table = new Table("ABSENCE", "PERSON", "FROM", "UNTIL", "BY");
        for (JsonNode one : absences) {
            table.row(
                    Json.text(one, "id").replaceAll("-.*", ""),
                    Json.text(one, "person"),
                    time(one, "starts_at"),
                    time(one, "ends_at"),
                    Json.text(one, "created_by"));
        }
        return table;
    }

    private Table feeds(JsonNode feeds) {
        Table table = new Table("FEED", "ROTA", "CREATED", "BY");
        for (JsonNode one : feeds) {
            table.row(
                    Json.text(one, "id").replaceAll("-.*", ""),
                    Json.text(one, "rota"),
                    time(one, "created_at"),
                    Json.text(one, "created_by"));
        }
        return table;
    }

    private static String person(JsonNode shift) {
        return shift.path("person").isTextual() ? Json.text(shift, "person") : "(no one)";
    }

    private String time(JsonNode shift, String field) {
        return shift.path(field).isTextual() ? api().times().minute(Json.text(shift, field)) : "-";
    }

    /** The command {@code oncall take}. */
    @Command(
            name = "take",
            description = {
                "Take over now.",
                "Without --person, you take over yourself, under the name of your account or --by."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin oncall take until 18:00",
                "  ./tocsin oncall take 6h --rota db-oncall --person bob",
                "  ./tocsin oncall take --from \"2026-12-31 18:00\" --until \"2027-01-01 12:00\""
            })
    static final class Take extends RemoteCommand {
        @Parameters(
                paramLabel = "TIME",
                arity = "0..2",
                description = "A duration such as 6h, or until and a time such as 18:00 or \"2026-12-28 09:00\"."
                        + " Times are in the server's time_zone; see ./tocsin help reference/times.")
        private List<String> time = List.of();

        @Option(names = "--for", paramLabel = "DURATION", description = "The same as a duration in TIME.")
        private String duration;

        @Option(names = "--until", paramLabel = "TIME", description = "The same as until in TIME.")
        private String until;

        @Option(
                names = "--from",
                paramLabel = "TIME",
                description = "Beginning, such as 14:00 or \"2026-12-28 09:00\". Default: now.")
        private String from;

        @Option(names = "--rota", paramLabel = "NAME", description = "The rota. Default: oncall, or the only one.")
        private String rota;

        @Option(names = "--person", paramLabel = "NAME", description = "Person who takes over. Default: you.")
        private String person;

        @Mixin
        private ActorOption actor;

        @Override
        protected int run() {
            ObjectNode body = end().put("created_by", actor.name(terminal));
            // the name that all versions read
            Json.putIfSet(body, "starts_at", from);
            Json.putIfSet(body, "rota", rota);
            Json.putIfSet(body, "person", person);
            JsonNode taken = api().post(TAKEOVERS, body, "person", "rota");
            ServerTimes times = api().times();
            String shift = "is on call in " + Json.text(taken, "rota")
                    + (from == null ? "" : " from " + times.minute(Json.text(taken, "starts_at")))
                    + " until " + times.minute(Json.text(taken, "ends_at"));
            reply.changed(taken, Json.text(taken, "person"), shift + "  " + Json.text(taken, "id"));
            return 0;
        }

        /** A body that says when the takeover ends. */
        private ObjectNode end() {
            List<String> words = new ArrayList<>(time);
            if (duration != null) {
                words.add(duration);
            }
            if (until != null) {
                words.addAll(List.of("until", until));
            }
            boolean isTime = words.size() == 2 && words.get(0).equals("until");
            if (!isTime
                    && (words.size() != 1
                            || words.get(0).equals("until")
                            || words.get(0).contains(":"))) {
                throw Exit.failure("expected a duration such as 6h, or until 18:00");
            }
            return Json.object().put(isTime ? "until" : "for", words.get(words.size() - 1));
        }
    }

    /** The command {@code oncall end}. */
    @Command(
            name = "end",
            description = {"End a takeover now; the rota applies again.", "Exits with 1 if there is no such takeover."},
            footer = {"", "Example:", "  ./tocsin oncall end 7c1e"})
    static final class End extends RemoteCommand {
        @Parameters(paramLabel = "ID", description = "Id of a takeover, or its unique beginning.")
        private String id;

        @Mixin
        private ActorOption actor;

        @Override
        protected int run() {
            String by = ApiClient.encode(actor.name(terminal));
            JsonNode ended = api().delete(TAKEOVERS + "/" + ApiClient.encode(id) + "?ended_by=" + by);
            reply.changed(ended, "ended", Json.text(ended, "id"));
            return 0;
        }
    }
}
