package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code page}. */
@Command(
        name = "page",
        description = {
            "Page a rota or a person now, with a text of your own.",
            "This raises a critical alert, which stays until somebody resolves it. Repeating an unanswered page sends no second one.",
            "Exits with 1 if it is refused or has not reached them; with --wait, if no response comes."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin page oncall \"Customers cannot pay\"",
            "  ./tocsin page ann \"Please join the call\" --wait"
        })
public final class PageCommand extends RemoteCommand {
    private static final String PATH = "/api/v1/pages";
    private static final Duration DELIVERY_WAIT = Duration.ofSeconds(15);

    /** Long enough for the second step of the default escalation. */
    private static final Duration RESPONSE_WAIT = Duration.ofMinutes(20);

    @Parameters(index = "0", paramLabel = "NAME", description = "Rota or person to notify.")
    private String to;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "TEXT",
            description = "What is wrong, in up to " + PageAlert.LONGEST_TEXT + " characters.")
    private List<String> words;

    @Option(names = "--wait", description = "Wait until somebody has responded.")
    private boolean waits;

    @Option(names = "--for", paramLabel = "DURATION", description = "Wait so long at most. Default: 20m.")
    private String duration;

    @Mixin
    private ActorOption actor;

    private final Set<String> printed = new HashSet<>();

    @Override
    protected int run() {
        Duration limit = RingCommand.limit(waits, duration, RESPONSE_WAIT);
        ObjectNode body = Json.object()
                .put("to", to)
                .put("message", String.join(" ", words))
                .put("requested_by", actor.name(terminal));
        ObjectNode page = (ObjectNode) api().post(PATH, body);
        String id = Json.text(page, "alert_id");
        announce(page);
        follow(page, DELIVERY_WAIT, () -> hasDelivery(page, "sent") || !hasDelivery(page, "waiting"));
        if (!hasDelivery(page, "sent") && response(page).isEmpty()) {
            reply.warn("no delivery is confirmed so far; the page stays open, but try another way too");
        }
        if (limit != null && response(page).isEmpty()) {
            reply.note("waiting up to " + Text.duration(limit) + " for a response");
            follow(page, limit, () -> false);
        }
        reply.print(
                page,
                List.of(id),
                () -> reply.line(
                        response(page).orElse("nobody has responded yet; ./tocsin why " + id + " shows who does")));
        boolean reached = hasDelivery(page, "sent") && !page.hasNonNull("unreachable");
        return response(page).isPresent() || limit == null && reached ? 0 : Exit.NEGATIVE;
    }

    private void announce(JsonNode page) {
        String person = Json.text(page, "person");
        printOnce((page.path("repeated").asBoolean() ? "already paging " : "paging ") + to
                + (person.isEmpty() || person.equals(to) ? "" : " (" + person + ")")
                + " with alert " + Json.text(page, "alert_id"));
        if (page.hasNonNull("unreachable")) {
            reply.warn("the page cannot reach " + to + ": " + Json.text(page, "unreachable"));
        }
        if (page.path("away").asBoolean()) {
            reply.warn(person + " is away, and may not respond");
        }
        if (page.path("degraded").asBoolean()) {
            reply.warn("the database is unavailable, so a restart of Tocsin would lose this page");
        }
    }

    /** Adds the progress of a page to its document, until somebody responds, enough is known or the time is over. */
    private void follow(ObjectNode page, Duration limit, BooleanSupplier enough) {
        long start = System.nanoTime();
        Exit unknown;
        do {
            try {
                page.setAll((ObjectNode) api().get(PATH + "/" + ApiClient.encode(Json.text(page, "alert_id"))));
                page.path("deliveries").forEach(this::printDelivery);
                if (response(page).isPresent() || enough.getAsBoolean()) {
                    return;
                }
                unknown = null;
            } catch (Exit fault) {
                // the page outlasts a restart of the server
                unknown = fault;
            }
            WaysCommand.pause();
        } while (Duration.ofNanos(System.nanoTime() - start).compareTo(limit) < 0);
        if (unknown != null) {
            reply.warn("it is unknown what has become of the page: " + unknown.getMessage());
        }
    }

    private void printDelivery(JsonNode delivery) {
        String receiver = Json.text(delivery, "receiver");
        if (Json.text(delivery, "state").equals("sent")) {
            printOnce("sent to " + receiver);
        } else if (Json.text(delivery, "state").equals("failing")) {
            printOnce("not sent to " + receiver + ": " + Json.text(delivery, "error"));
        }
    }

    private void printOnce(String line) {
        if (!reply.output().json() && !reply.output().quiet() && printed.add(line)) {
            reply.line(line);
            terminal.out().flush();
        }
    }

    private static boolean hasDelivery(JsonNode page, String state) {
        return page.path("deliveries").findValuesAsText("state").contains(state);
    }

    /** Such as {@code acknowledged by ann}; empty while nobody has responded. */
    private static Optional<String> response(JsonNode page) {
        return Stream.of("resolved", "acknowledged", "silenced")
                .filter(verb -> page.hasNonNull(verb + "_by"))
                .map(verb -> verb + " by " + Json.text(page, verb + "_by"))
                .findFirst();
    }
}
