package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.oncall.service.PersonResponse;
import io.tocsin.oncall.service.PersonResponse.ChosenMethod;
import io.tocsin.oncall.service.PersonResponse.Delivery;
import io.tocsin.oncall.service.SendResult.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code oncall ways}. */
@Command(
        name = "ways",
        description = {
            "Show or change how a person is reached.",
            "Exits with 1 if no contact method of the person works."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin oncall ways ann",
            "  ./tocsin oncall ways ann push, call after 5m every 10m if critical"
        })
public final class WaysCommand extends RemoteCommand {
    private static final Duration POLL = Duration.ofMillis(500);

    @Parameters(index = "0", paramLabel = "PERSON", description = "A name under oncall.people.")
    private String person;

    @Parameters(
            index = "1..*",
            paramLabel = "METHODS",
            description = "The contact methods from now on, separated by commas.")
    private List<String> words = List.of();

    @Option(names = "--quiet-hours", paramLabel = "HOURS", description = "Such as 22:00-07:00, or none.")
    private String quietHours;

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Time zone of the quiet hours.")
    private String zone;

    @Option(names = "--reset", description = "Use the contact methods and quiet hours of the configuration again.")
    private boolean reset;

    /** The path of a person in the HTTP API. */
    public static String path(String person) {
        return "/api/v1/oncall/people/" + ApiClient.encode(person);
    }

    @Override
    protected int run() {
        boolean changes = !words.isEmpty() || quietHours != null || zone != null;
        if (reset && changes) {
            throw Exit.failure("--reset: cannot be combined with contact methods, --quiet-hours or --time-zone");
        }
        JsonNode shown = reset ? api().delete(path(person) + "/ways") : api().get(path(person));
        JsonNode result = changes ? api().post(path(person) + "/ways", choice(bound(shown))) : shown;
        reply.print(() -> result, () -> print(result));
        return bound(result).reachable() ? 0 : Exit.NEGATIVE;
    }

    static PersonResponse bound(JsonNode sent) {
        return Json.bind(sent, PersonResponse.class);
    }

    /** What is not given stays as it is. */
    private ObjectNode choice(PersonResponse before) {
        List<String> ways = new ArrayList<>();
        if (words.isEmpty()) {
            before.ways().forEach(way -> ways.add(way.receiver() + " " + when(way, before)));
        } else {
            ways.addAll(List.of(String.join(" ", words).split(",")));
        }
        ObjectNode body = Json.object();
        ways.stream().map(String::strip).forEach(body.putArray("ways")::add);
        String quiet = quietHours == null ? before.quietHours() : quietHours;
        // without the key, the quiet hours for all would apply; a server without any may not know the word
        String none = before.defaultQuietHours() != null ? "none" : null;
        Json.putIfSet(body, "quiet_hours", quiet == null || quiet.equals("none") ? none : quiet);
        Json.putIfSet(body, "time_zone", zone);
        return body;
    }

    private void print(JsonNode sent) {
        PersonResponse shown = bound(sent);
        Table table = new Table("METHOD", "WHEN", "PROBLEM");
        for (ChosenMethod way : shown.ways()) {
            table.rowOf(name(way.way(), way.receiver()), when(way, shown), way.problem());
        }
        reply.table(table);
        reply.line("");
        reply.line("quiet hours: "
                + (shown.quietHours() != null ? shown.quietHours() + " (" + shown.timeZone() + ")" : "none"));
        // only the person and admins get this key
        if (sent.has("phone")) {
            reply.line("phone: " + (shown.phone() != null ? shown.phone() : "none"));
        }
        reply.note(
                shown.chosen()
                        ? "chosen here or on the page; --reset returns to the configuration"
                        : "as in the configuration");
        if (!shown.reachable()) {
            reply.warn("no contact method works, so " + person + " is passed over");
        }
    }

    /** {@code sms} for a way, else the name of the receiver. */
    static String name(String way, String receiver) {
        return way == null ? receiver : way;
    }

    /** As the configuration has it: {@code after 5m every 10m if critical}. */
    private static String when(ChosenMethod way, PersonResponse person) {
        return (way.after().isZero() ? "now" : "after " + Text.duration(way.after()))
                + (way.every() == null ? "" : " every " + Text.duration(way.every()))
                + condition(way, person);
    }

    /** The severity of a way; nothing if it takes any alert, as it does by default. */
    private static String condition(ChosenMethod way, PersonResponse person) {
        boolean limited = way.minSeverity() != Severity.INFO
                || person.offered().stream()
                        .anyMatch(offer ->
                                offer.receiver().equals(way.receiver()) && offer.minSeverity() != Severity.INFO);
        return limited ? " if " + way.minSeverity().wire() : "";
    }

    /** The command {@code oncall phone}. */
    @Command(
            name = "phone",
            description = {
                "Give a person another phone number.",
                "A code is sent to NUMBER, which counts once --code has confirmed it."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin oncall phone ann \"+43 660 1234567\"",
                "  ./tocsin oncall phone ann --code 123456"
            })
    static final class Phone extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "PERSON", description = "A name under oncall.people.")
        private String person;

        @Parameters(index = "1..*", paramLabel = "NUMBER", description = "With its country code: +43 660 1234567.")
        private List<String> number = List.of();

        @Option(names = "--call", description = "Say the code in a call instead of an SMS.")
        private boolean call;

        @Option(names = "--code", paramLabel = "CODE", description = "Confirm the number with the code that it got.")
        private String code;

        @Option(names = "--remove", description = "Remove the number; that of the configuration applies again.")
        private boolean remove;

        @Override
        protected int run() {
            if ((number.isEmpty() ? 0 : 1) + (code == null ? 0 : 1) + (remove ? 1 : 0) != 1) {
                throw Exit.failure("expected one of NUMBER, --code and --remove");
            }
            String path = path(person) + "/phone";
            if (number.isEmpty()) {
                JsonNode shown = remove
                        ? api().delete(path)
                        : api().post(path + "/confirm", Json.object().put("code", code), "code");
                String phone = bound(shown).phone();
                reply.print(
                        () -> shown,
                        () -> reply.done(person, phone == null ? "has no number" : "has the number " + phone));
                return 0;
            }
            ObjectNode body = Json.object().put("phone", String.join(" ", number));
            Json.putIfSet(body, "way", call ? "call" : null);
            JsonNode begun = api().post(path, body);
            JsonNode shown = settled(this, person, begun, Phone::codes);
            for (Delivery result : codes(shown)) {
                if (result.state() == State.FAILED) {
                    throw Exit.failure("the code was not delivered: " + Text.clean(result.answer()));
                }
            }
            reply.print(
                    () -> shown,
                    () -> reply.done("sent", "a code; confirm with ./tocsin oncall phone " + person + " --code CODE"));
            return 0;
        }

        /** What has become of the code; empty if no number is pending. */
        private static List<Delivery> codes(JsonNode shown) {
            return Stream.ofNullable(bound(shown).pendingPhone())
                    .map(PersonResponse.PendingPhone::result)
                    .toList();
        }
    }

    /** The person once no message is being sent any more; the server ends that state in time. */
    static JsonNode settled(
            RemoteCommand command, String person, JsonNode begun, Function<JsonNode, List<Delivery>> results) {
        JsonNode shown = begun;
        while (results.apply(shown).stream().anyMatch(one -> one.state() == State.SENDING)) {
            pause();
            shown = command.api().get(path(person));
        }
        return shown;
    }

    /** Waits before the server is asked again. */
    static void pause() {
        try {
            Thread.sleep(POLL.toMillis());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw Exit.failure("interrupted before all results were known");
        }
    }
}
