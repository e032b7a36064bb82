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
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.service.OnCallResponse;
import io.tocsin.oncall.service.OnCallResponse.Feed;
import io.tocsin.oncall.service.OnCallResponse.PersonEntry;
import io.tocsin.oncall.service.OnCallResponse.RotaEntry;
import io.tocsin.oncall.service.OnCallResponse.ShiftEntry;
import io.tocsin.oncall.service.OnCallResponse.TakeoverEntry;
import io.tocsin.oncall.service.PersonResponse.LastReached;
import java.time.Instant;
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
        JsonNode sent = api().get(PATH);
        OnCallResponse onCall = Json.bind(sent, OnCallResponse.class);
        List<RotaEntry> rotas = onCall.rotas();
        reply.print(sent, rotas.stream().map(rota -> person(rota.now())).toList(), () -> print(onCall));
        return rotas.isEmpty() || rotas.stream().anyMatch(rota -> rota.now().person() == null) ? Exit.NEGATIVE : 0;
    }

    private void print(OnCallResponse onCall) {
        if (onCall.rotas().isEmpty()) {
            reply.warn("no rotas; ./tocsin help alerts#on-call-and-escalation says how to add one");
            return;
        }
        reply.table(rotas(onCall.rotas()));
        for (PersonEntry person : onCall.people()) {
            if (person.receivers().isEmpty()) {
                reply.note(person.name() + " has no contact method that works, and is passed over");
            }
        }
        AwayCommand.warnOfGaps(onCall.gaps(), onCall.rowGaps(), api().times(), reply);
        for (Table more : List.of(
                people(onCall.people()),
                takeovers(onCall.takeovers()),
                absences(onCall.absences()),
                feeds(onCall.feeds()))) {
            if (!more.isEmpty()) {
                reply.line("");
                reply.table(more);
            }
        }
    }

    private Table rotas(List<RotaEntry> rotas) {
        Table table = new Table("ROTA", "NOW", "UNTIL", "NEXT", "UNTIL");
        for (RotaEntry rota : rotas) {
            ShiftEntry next = rota.next();
            table.rowOf(
                    rota.name(),
                    person(rota.now()),
                    time(rota.now().endsAt()),
                    next == null ? null : person(next),
                    next == null ? null : time(next.endsAt()));
        }
        return table;
    }

    private Table people(List<PersonEntry> people) {
        Table table = new Table("PERSON", "LAST REACHED", "BY", "UNCONFIRMED TEST PAGE");
        for (PersonEntry one : people) {
            LastReached last = one.reached();
            table.rowOf(
                    one.name(),
                    last.reachedAt() == null ? "not yet" : time(last.reachedAt()),
                    last.reachedBy(),
                    time(last.unansweredTestAt()));
        }
        return table;
    }

    private Table takeovers(List<TakeoverEntry> takeovers) {
        Table table = new Table("TAKEOVER", "ROTA", "PERSON", "FROM", "UNTIL", "BY", "SWAP");
        for (TakeoverEntry one : takeovers) {
            table.row(
                    shortId(one.id()),
                    one.rota(),
                    one.person(),
                    time(one.startsAt()),
                    time(one.endsAt()),
                    one.createdBy(),
                    one.swapId() == null ? "" : shortId(one.swapId()));
        }
        return table;
    }

    private Table absences(List<Absence> absences) {
        Table table = new Table("ABSENCE", "PERSON", "FROM", "UNTIL", "BY");
        for (Absence one : absences) {
            table.row(shortId(one.id()), one.person(), time(one.from()), time(one.until()), one.createdBy());
        }
        return table;
    }

    private Table feeds(List<Feed> feeds) {
        Table table = new Table("FEED", "ROTA", "CREATED", "BY");
        for (Feed one : feeds) {
            table.row(shortId(one.id()), one.rota(), time(one.createdAt()), one.createdBy());
        }
        return table;
    }

    private static String person(ShiftEntry shift) {
        return shift.person() != null ? shift.person() : "(no one)";
    }

    private String time(Instant at) {
        return api().times().minute(at);
    }

    /** The beginning of a UUID, which is enough to name it in a command. */
    static String shortId(String id) {
        return id.replaceAll("-.*", "");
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
            JsonNode sent = api().post(TAKEOVERS, body, "person", "rota");
            TakeoverEntry taken = Json.bind(sent, TakeoverEntry.class);
            ServerTimes times = api().times();
            String shift = "is on call in " + taken.rota()
                    + (from == null ? "" : " from " + times.minute(taken.startsAt()))
                    + " until " + times.minute(taken.endsAt());
            reply.changed(sent, taken.person(), shift + "  " + taken.id());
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
