package io.tocsin.monitor;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.NotificationState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tables of routes beside the shipped routing and escalation, on a time line in minutes that begins on a Thursday. A metric above 0
 * is an alert of its name, above 1 a critical one. {@code switch} causes {@code server}, which causes {@code app} on its node.
 * Only {@code slow} has a hold, of one minute.
 */
abstract class SchedulesFixture extends SharedRulesFixture {
    static final double WARNING = 1;
    static final double CRITICAL = 2;

    static final OnCallSettings PEOPLE = OnCallFixtures.onCallSettings(
            Map.of(),
            Map.of(
                    "ann", List.of(new Contact("ann-phone", Duration.ZERO)),
                    "bob", List.of(new Contact("bob-phone", Duration.ZERO))),
            Map.of());

    private static RuleSet compiled;

    /** The minute that has been reached. */
    private double minute;

    @Override
    public RuleSet rules() throws Exception {
        return compiled();
    }

    /** Leaves the rules open for the other classes. */
    @Override
    void discard() {}

    private static synchronized RuleSet compiled() throws Exception {
        if (compiled != null) {
            return compiled;
        }
        Map<String, String> texts = new HashMap<>();
        for (String file :
                List.of("routing/log", "routing/slack", "escalation/ladder_critical", "escalation/ladder_warning")) {
            // with other titles, so that only their marks count
            String text = Files.readString(Path.of("rules", file + ".drl"));
            texts.put(file + ".drl", text.replace("\nrule \"", "\nrule \"copy: "));
        }
        texts.put("own.drl", MonitorFixture.HEADER + """
                rule "it is bad"
                when $m : Metric(value > 0)
                then insertLogical(Finding.of($m.name(), $m).quietFor("0s").holdFor($m.name().equals("slow") ? "1m" : "0s")
                    .severity($m.value() > 1 ? Severity.CRITICAL : Severity.WARNING, "bad")); end
                rule "the switch is the cause" @notify_affected
                when $c : Alert(alertType == "switch", $in : cluster) $a : Alert(alertType == "server", cluster == $in)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                rule "the server is the cause" @notify_affected
                when $c : Alert(alertType == "server", $n : node) $a : Alert(alertType == "app", node == $n)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                rule "a loose switch flaps"
                when $a : Alert(node == "loose", state != AlertState.PENDING)
                then insertLogical(new FlapDetection($a.id(), 30, 25)); end
                rule "a move inhibits everything"
                when $c : Alert(alertType == "move", $in : cluster) $a : Alert(alertType == "server", cluster == $in)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                """);
        compiled = RuleSet.of(texts);
        return compiled;
    }

    /** Starts with a table. Each name is a receiver, except the people ann and bob, whose receivers are ann-phone and bob-phone. */
    void start(String table, String... receivers) {
        Set<String> names = new HashSet<>(List.of(receivers));
        names.addAll(List.of("log", "slack", "oncall", "manager", "boss", "ann-phone", "bob-phone"));
        minute = 0;
        fixture.restart(0, with(table));
        fixture.configure(new Recipients(names, PEOPLE, List.of()), 0);
    }

    RuleSet with(String table) {
        return rules.withRouteTables(new RouteFiles(Map.of("routing/teams.csv", table)));
    }

    /** Moves on to a minute, with a step for each deadline on the way; returns it in seconds. */
    double at(double until) {
        while (fixture.monitor().nextDue() != null
                && !fixture.monitor().nextDue().isAfter(MonitorFixture.at(until * 60))) {
            fixture.advance(
                    Duration.between(MonitorFixture.START, fixture.monitor().nextDue())
                                    .toMillis()
                            / 1000.0);
        }
        fixture.advance(until * 60);
        minute = until;
        return until * 60;
    }

    Metric metric(String name, String node, String team, double value) {
        Head head = Head.of("default", node, MonitorFixture.at(minute * 60), Duration.ofHours(23));
        return new Metric(head.labelled(Map.of("team", team)), name, value);
    }

    void put(double at, String name, String node, String team, double value) {
        fixture.put(at(at), metric(name, node, team, value));
    }

    /** @param via the receiver in which the answer is given; null if it is unknown */
    CommandResult ack(double at, String type, String by, String via, Duration lasts) {
        double second = at(at);
        return fixture.command(
                second, new Command.Acknowledge(fixture.alert(type).id(), by, "", lasts, null, false, via).json());
    }

    /** What was sent until a minute and since the last call, without the log: {@code 15 boss ESCALATED switch}. */
    List<String> sent(double until) {
        at(until);
        List<String> sent = fixture.notifications.stream()
                .filter(one -> one.state() != NotificationState.SKIPPED
                        && !one.receiver().equals("log"))
                .map(one ->
                        Duration.between(MonitorFixture.START, one.createdAt()).toMinutes() + " " + one.receiver() + " "
                                + one.change() + " " + one.alert().alertType())
                .toList();
        fixture.notifications.clear();
        return sent;
    }
}
