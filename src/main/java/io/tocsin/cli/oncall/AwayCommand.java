package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.service.OnCallResponse.AbsenceEffects;
import io.tocsin.oncall.service.OnCallResponse.NewAbsence;
import io.tocsin.oncall.service.OnCallResponse.RotaShift;
import io.tocsin.oncall.service.OnCallResponse.RowGap;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code oncall away}. */
@Command(
        name = "away",
        description = {
            "Enter an absence, in which rotas and steps pass a person over.",
            "Shows who gets the shifts, and warns if everybody is away."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin oncall away --from 2027-07-05 --until 2027-07-18",
            "  ./tocsin oncall away --until tomorrow",
            "  ./tocsin oncall away --person bob --until \"mon 09:00\"",
            "  ./tocsin oncall away --end 3f2a"
        })
final class AwayCommand extends RemoteCommand {
    private static final String ABSENCES = "/api/v1/oncall/absences";

    @Option(names = "--from", paramLabel = "TIME", description = "The first day, or a time. Default: now.")
    private String from;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description =
                    "The last day, or a time. Both are in the server's time_zone; see ./tocsin help reference/times.")
    private String until;

    @Option(names = "--person", paramLabel = "NAME", description = "Person who is away. Default: you.")
    private String person;

    @Option(names = "--end", paramLabel = "ID", description = "End the absence with this id now, or cancel it.")
    private String end;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        if (end == null ? until == null : until != null || from != null || person != null) {
            throw Exit.failure("name either the last day of an absence with --until, or only an absence with --end ID");
        }
        if (end != null) {
            String by = ApiClient.encode(actor.name(terminal));
            JsonNode ended = api().delete(ABSENCES + "/" + ApiClient.encode(end) + "?ended_by=" + by);
            reply.changed(
                    ended,
                    "ended",
                    "the absence of " + Json.bind(ended, Absence.class).person());
            return 0;
        }
        ObjectNode body = Json.object().put("until", until).put("created_by", actor.name(terminal));
        Json.putIfSet(body, "from", from);
        Json.putIfSet(body, "person", person);
        JsonNode sent = api().post(ABSENCES, body, "from", "until", "person");
        NewAbsence added = Json.bind(sent, NewAbsence.class);
        AbsenceEffects effects = added.effects();
        reply.print(sent, List.of(added.absence().id()), () -> print(added.absence(), effects.covers()));
        warnOfGaps(effects.gaps(), effects.rowGaps(), api().times(), reply);
        return 0;
    }

    private void print(Absence absence, List<RotaShift> covers) {
        ServerTimes times = api().times();
        reply.done(absence.person(), "is away " + span(absence.from(), absence.until(), times));
        for (RotaShift one : covers) {
            reply.line(one.person() + " is on call in " + one.rota() + " " + span(one.startsAt(), one.endsAt(), times));
        }
        reply.note("to undo it: ./tocsin oncall away --end " + OnCallCommand.shortId(absence.id()));
    }

    /** Warns of the times in which everybody of a rota, or of a row of a routing table, is away. */
    static void warnOfGaps(List<RotaShift> gaps, List<RowGap> rowGaps, ServerTimes times, Reply reply) {
        for (RotaShift gap : gaps) {
            reply.warn(gap(gap.rota(), span(gap.startsAt(), gap.endsAt(), times), gap.person())
                    + "; add an override with ./tocsin oncall take");
        }
        for (RowGap gap : rowGaps) {
            reply.warn(gap(gap.row(), span(gap.startsAt(), gap.endsAt(), times), gap.person())
                    + "; name a rota or a further person in that row");
        }
    }

    private static String gap(String place, String span, String person) {
        return "nobody else is there in " + place + " " + span + ", so " + person + " is paged although away";
    }

    private static String span(Instant from, Instant until, ServerTimes times) {
        return "from " + times.minute(from) + " until " + times.minute(until);
    }
}
