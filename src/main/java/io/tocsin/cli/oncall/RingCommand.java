package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import io.tocsin.oncall.service.PersonResponse;
import io.tocsin.oncall.service.PersonResponse.Delivery;
import io.tocsin.oncall.service.PersonResponse.TestResult;
import io.tocsin.oncall.service.SendResult.State;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code oncall ring}. */
@Command(
        name = "ring",
        description = {
            "Test all contact methods of a person now, and show what became of each.",
            "Those that can respond get a test page, which sounds as a critical alert does.",
            "Exits with 1 if one of them does not reach the person; with --wait, if no response comes."
        },
        footer = {"", "Examples:", "  ./tocsin oncall ring ann", "  ./tocsin oncall ring ann --wait"})
final class RingCommand extends RemoteCommand {
    private static final Duration USUAL_WAIT = Duration.ofMinutes(5);

    @Parameters(paramLabel = "PERSON", description = "A name under oncall.people.")
    private String person;

    @Option(names = "--wait", description = "Wait until the person has confirmed the test page.")
    private boolean waits;

    @Option(names = "--for", paramLabel = "DURATION", description = "Wait so long at most. Default: 5m.")
    private String duration;

    @Override
    protected int run() {
        Duration limit = limit(waits, duration, USUAL_WAIT);
        JsonNode begun = api().post(WaysCommand.path(person) + "/test", Json.object());
        boolean awaits = limit != null && results(begun).stream().anyMatch(TestResult::asksForResponse);
        if (limit != null && !awaits) {
            reply.warn(
                    person + " gets no test page, so there is no response to wait for: a page of theirs is unanswered,"
                            + " or none of their own contact methods can respond; see ./tocsin help guides/test-pages");
        }
        JsonNode shown = awaits
                ? awaitResponse(begun, limit)
                : WaysCommand.settled(this, person, begun, RingCommand::deliveries);
        reply.print(() -> shown.path("test"), () -> reply.table(table(shown)));
        boolean delivered =
                !results(shown).isEmpty() && deliveries(shown).stream().allMatch(one -> one.state() == State.DELIVERED);
        return (limit == null ? delivered : hasResponded(shown)) ? 0 : Exit.NEGATIVE;
    }

    /** How long a command with {@code --wait} and {@code --for} waits; null if it does not. */
    static Duration limit(boolean waits, String duration, Duration usual) {
        try {
            return duration != null ? Text.duration(duration) : waits ? usual : null;
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure("--for: " + invalid.getMessage());
        }
    }

    private JsonNode awaitResponse(JsonNode begun, Duration limit) {
        reply.note("waiting up to " + Text.duration(limit) + " for " + person + " to confirm the test page");
        JsonNode shown = begun;
        long start = System.nanoTime();
        Exit unreachable = null;
        while (mayStillRespond(shown)
                && Duration.ofNanos(System.nanoTime() - start).compareTo(limit) < 0) {
            WaysCommand.pause();
            try {
                JsonNode present = api().get(WaysCommand.path(person));
                // without its store, the server shows no test
                shown = WaysCommand.bound(present).test() == null ? shown : present;
                unreachable = null;
            } catch (Exit fault) {
                // the test is stored, so it outlasts a restart of the server
                unreachable = fault;
            }
        }
        if (unreachable != null) {
            throw unreachable;
        }
        if (mayStillRespond(shown)) {
            reply.warn(person + " has not responded within " + Text.duration(limit));
        }
        return shown;
    }

    private Table table(JsonNode shown) {
        Table table = new Table("METHOD", "RESULT", "ANSWER");
        for (TestResult one : results(shown)) {
            Delivery delivery = one.delivery();
            boolean confirmed = one.respondedAt() != null;
            table.row(
                    WaysCommand.name(delivery.way(), delivery.receiver()),
                    confirmed ? "confirmed" : delivery.state().wire(),
                    confirmed
                            ? "at " + api().times().second(one.respondedAt().toString())
                            : Objects.toString(delivery.answer(), ""));
        }
        return table;
    }

    private static boolean mayStillRespond(JsonNode shown) {
        return !hasResponded(shown)
                && results(shown).stream()
                        .anyMatch(one -> one.asksForResponse() && one.delivery().state() != State.FAILED);
    }

    private static boolean hasResponded(JsonNode shown) {
        return results(shown).stream().anyMatch(one -> one.respondedAt() != null);
    }

    private static List<TestResult> results(JsonNode shown) {
        PersonResponse.LastTest test = WaysCommand.bound(shown).test();
        return test == null ? List.of() : test.results();
    }

    private static List<Delivery> deliveries(JsonNode shown) {
        return results(shown).stream().map(TestResult::delivery).toList();
    }
}
