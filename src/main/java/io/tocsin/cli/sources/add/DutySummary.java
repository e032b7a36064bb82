package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.monitor.simulate.PagingRoute;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Shift;
import io.tocsin.oncall.service.OnCallResponse;
import io.tocsin.oncall.service.OnCallResponse.RotaEntry;
import io.tocsin.platform.settings.KindKeys;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The last lines of {@code add --person} and {@code remove --person}: who gets alerts now and next, and when the rotas hand over. */
public final class DutySummary {
    private static final Duration AHEAD = Duration.ofDays(400);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE ", Locale.ENGLISH);

    private final ConfiguredRouting routing;
    private final String person;
    private final List<String> rotas;
    private final JsonNode critical;
    private final JsonNode warning;

    /** A line for each rota beside {@code oncall} that a routing table names for critical alerts. */
    private final List<String> teamRoutes;

    /**
     * Runs the rules, so it blocks.
     *
     * @param person who was added or removed
     * @param changed the rotas that are shown beside {@code oncall}
     */
    DutySummary(RuleSet rules, ConfiguredRouting routing, String person, List<String> changed) {
        this.routing = routing;
        this.person = person;
        this.rotas = Stream.concat(Stream.of(DefaultRoute.ROTA), changed.stream())
                .distinct()
                .filter(routing.onCall().rotas()::containsKey)
                .toList();
        this.critical = routing.route(rules, Severity.CRITICAL, routing.now());
        this.warning = routing.route(rules, Severity.WARNING, routing.now());
        this.teamRoutes = rotas.stream()
                .filter(rota -> !rota.equals(DefaultRoute.ROTA))
                .flatMap(rota -> teamRoute(rules, rota).stream())
                .toList();
    }

    private static Optional<String> teamRoute(RuleSet rules, String rota) {
        List<String> places = rules.routes().rows().stream()
                .filter(row -> row.condition().severities().contains(Severity.CRITICAL))
                .filter(row -> row.target().receivers().contains(rota)
                        || row.target().steps().stream()
                                .anyMatch(step -> step.to().contains(rota)))
                .map(row -> row.rule().place())
                .toList();
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of("The rota " + rota + " gets the critical alerts that match " + Rules.some(places) + ".");
    }

    /** What {@code route test severity=critical} answers by the files. */
    JsonNode critical() {
        return critical;
    }

    /** The lines by the files and the stored rotas. */
    public List<String> lines() {
        List<String> lines = alerts(critical);
        for (String rota : rotas) {
            List<Shift> shifts = routing.recipients()
                    .schedules()
                    .get(rota)
                    .between(routing.now(), routing.now().plus(AHEAD));
            boolean ends = shifts.size() > 1;
            lines.add(handover(
                    rota,
                    shifts.get(0).person(),
                    ends ? shifts.get(0).to() : null,
                    ends ? shifts.get(1).person() : null));
        }
        if (routing.recipients().people().size() > 1) {
            lines.add("This leaves out overrides and absences. ./tocsin oncall shows them while Tocsin runs.");
        }
        return lines;
    }

    /** The lines by what a running Tocsin says, which knows overrides and absences too; by the files if none has the edit in force. */
    public List<String> lines(RunningMember member) {
        OnCallResponse onCall =
                member.ask("/api/v1/oncall", OnCallResponse.class).orElse(null);
        if (onCall == null
                || onCall.people().stream().anyMatch(one -> one.name().equals(person))
                        != routing.recipients().people().contains(person)) {
            return lines();
        }
        JsonNode live = member.ask("/api/v1/routes/test?label=severity%3Dcritical");
        // a silence ends, and is not what the user wants to hear of
        if (!live.has("steps") || live.path("steps").path(0).hasNonNull("suppressed")) {
            return lines();
        }
        List<String> lines = alerts(live);
        for (RotaEntry rota : onCall.rotas()) {
            if (rotas.contains(rota.name())) {
                String next = rota.next() == null ? null : rota.next().person();
                lines.add(handover(rota.name(), rota.now().person(), rota.now().endsAt(), next));
            }
        }
        return lines;
    }

    private List<String> alerts(JsonNode route) {
        List<String> lines = new ArrayList<>(teamRoutes);
        String which = rotas.stream().allMatch(DefaultRoute.ROTA::equals) ? "" : " without labels";
        List<String> steps = steps(PagingRoute.of(new JsonObject(route.toString()), routing.logs()));
        if (steps.isEmpty()) {
            lines.add("A critical alert without labels now reaches only the log.");
        } else {
            lines.add("A critical alert" + which + " now goes to " + steps.get(0) + ".");
            lines.add("If nobody acknowledges it, "
                    + (steps.size() == 1 ? "nobody else gets it." : "it goes to " + steps.get(1) + "."));
        }
        Page first = routing.pages(warning).stream()
                .filter(page -> !page.person().isEmpty())
                .min(Comparator.comparing(Page::step))
                .orElse(null);
        if (first != null) {
            QuietHours quiet = routing.recipients().quietHours(first.receiver(), false);
            lines.add("A warning" + which + " reaches the person on duty "
                    + (first.step().isZero()
                            ? "at once"
                            : "only " + Page.when(first.step()) + " without an acknowledgement")
                    + (quiet == null ? "" : ", and not during " + zoned(quiet))
                    + ".");
        } else if (routing.recipients().hasPeople()) {
            lines.add("A warning" + which + " reaches no person.");
        }
        Set<String> tested = routing.config().settings().testedRotas();
        if (routing.rotasOf(person).stream().anyMatch(tested::contains)) {
            lines.add("Before a shift, " + person + " gets a test page as loud as a critical alert, but not during "
                    + zoned(routing.night(person)) + ".");
        }
        return lines;
    }

    private static String zoned(QuietHours hours) {
        return hours.text() + " " + new ServerTimes(hours.zone()).zone();
    }

    /** Who gets an alert for the first time, as in {@code ann (ann-phone) and slack at once}, by the time of that. */
    private static List<String> steps(PagingRoute route) {
        return route.reached().rounds().stream()
                .map(round -> KindKeys.listed(
                                round.stream().map(DutySummary::addressee).toList(), " and ") + " "
                        + Page.when(round.get(0).after()))
                .toList();
    }

    private static String addressee(PagingRoute.Recipient one) {
        String receiver = one.ways().get(0).name();
        return receiver.equals(one.name()) ? receiver : one.name() + " (" + receiver + ")";
    }

    /**
     * @param now who is on duty; null for nobody
     * @param until null if that does not end
     */
    private String handover(String rota, String now, Instant until, String next) {
        if (until == null) {
            return "The rota " + rota + " has " + (now == null ? "nobody" : "only " + now)
                    + ", so it does not hand over.";
        }
        ServerTimes times = new ServerTimes(routing.config().settings().report().zone());
        return "The rota " + rota + " hands over from " + Objects.requireNonNullElse(now, "nobody") + " to "
                + Objects.requireNonNullElse(next, "nobody") + " on " + DAY.format(until.atZone(times.zone()))
                + times.minute(until) + ".";
    }
}
