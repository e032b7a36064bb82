package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.collect.checkin.CheckInState;
import io.tocsin.collect.checkin.CheckInsResponse;
import io.tocsin.collect.checkin.CheckInsResponse.Job;
import io.tocsin.collect.checkin.CheckInsResponse.JobToken;
import io.tocsin.model.Text;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code checkin}. */
@Command(
        name = "checkin",
        description = {
            "Manage jobs that check in when they finish, such as cron jobs.",
            "A job checks in with a request such as:",
            "  curl -fsS 'http://127.0.0.1:8626/api/v1/checkin/backup-db?every=1d'"
        },
        subcommands = {CheckInCommand.ListCheckIns.class, CheckInCommand.Forget.class, CheckInCommand.NewToken.class},
        footer = {"", "Example:", "  ./tocsin checkin list"})
public final class CheckInCommand extends CommandGroup {
    private static final String PATH = "/api/v1/checkins";

    /** The command {@code checkin list}. */
    @Command(
            name = "list",
            description = {"List jobs with their last run and the next due time.", "Exits with 1 if there are none."},
            footer = {"", "Example:", "  ./tocsin checkin list"})
    static final class ListCheckIns extends RemoteCommand {
        @Override
        protected int run() {
            JsonNode document = api().get(PATH);
            List<Job> jobs = Json.bind(document, CheckInsResponse.class).checkins();
            return reply.list(document, jobs.stream().map(Job::name).toList(), "no check-ins", () -> table(jobs));
        }

        private Table table(List<Job> jobs) {
            Table table = new Table("NAME", "STATE", "LAST RUN", "TOOK", "DUE", "NODE", "EXPECTED");
            for (Job one : jobs) {
                boolean hasCode = one.state() == CheckInState.Kind.FAILED && one.exitCode() != null;
                table.rowOf(
                        one.name(),
                        one.state().wire() + (hasCode ? " " + one.exitCode() : ""),
                        api().times().minute(one.endedAt()),
                        one.run() == null ? null : Text.duration(one.run().withNanos(0)),
                        api().times().minute(one.dueAt()),
                        one.node(),
                        one.times());
            }
            return table;
        }
    }

    /** The command {@code checkin forget}. */
    @Command(
            name = "forget",
            description = {
                "Forget jobs that are gone, and resolve their alerts.",
                "Exits with 1 if there is no such job."
            },
            footer = {"", "Example:", "  ./tocsin checkin forget backup-db"})
    static final class Forget extends RemoteCommand {
        @Parameters(paramLabel = "NAME", arity = "1..*", description = "Name of a job.")
        private List<String> names;

        @Override
        protected int run() {
            for (String name : names) {
                JsonNode forgotten = api().delete(PATH + "/" + ApiClient.encode(name));
                reply.print(forgotten, List.of(), () -> reply.done("forgotten", Json.text(forgotten, "name")));
            }
            return 0;
        }
    }

    /** The command {@code checkin token}. */
    @Command(
            name = "token",
            description = {
                "Create a token that lets one job check in without an account.",
                "Replaces the previous token of the job. Prints the check-in URL, which contains the token."
            },
            footer = {"", "Example:", "  ./tocsin checkin token backup-db"})
    static final class NewToken extends RemoteCommand {
        @Parameters(paramLabel = "NAME", description = "Name of a job that has checked in or is configured.")
        private String name;

        @Override
        protected int run() {
            JsonNode made = api().post(PATH + "/" + ApiClient.encode(name) + "/token", Json.object());
            String token = Json.bind(made, JobToken.class).token();
            reply.print(
                    made,
                    List.of(token),
                    () -> reply.line(api().url() + "/api/v1/checkin/" + name + "?token=" + token));
            return 0;
        }
    }
}
