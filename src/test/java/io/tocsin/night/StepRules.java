package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A user's rules that add steps to critical alerts. For the judges, each is a further row without receivers, which replaces nothing. */
final class StepRules {
    private static final List<Rule> RULES = List.of(
            // this one withdraws its step during an acknowledgement, which must change nothing
            new Rule(
                    "team",
                    "db",
                    ", state == AlertState.FIRING",
                    new Row.Step(List.of("db-lead"), 10 * MINUTE, 30 * MINUTE)),
            new Rule("team", "shop", "", new Row.Step(List.of(Installation.NOC), 3 * MINUTE, 3 * MINUTE)),
            new Rule("alertname", "disk_usage", "", new Row.Step(List.of("shop-lead"), 7 * MINUTE, 0)));

    private record Rule(String label, String value, String further, Row.Step step) {
        Manual.Route route() {
            return new Manual.Route(null, List.of(), List.of(step), false, 0, 0);
        }

        String drl() {
            return """
                    rule "a step for %2$s"
                    when
                        $a : Alert(%1$s == "%2$s", severity == Severity.CRITICAL%3$s)
                    then
                        insertLogical(Escalation.step($a).to("%4$s").after("%5$ds")%6$s);
                    end
                    """.formatted(
                            label.equals("team") ? "label(this, \"team\")" : "alertType",
                            value,
                            further,
                            step.to().get(0),
                            step.after(),
                            step.every() == 0 ? "" : ".every(\"" + step.every() + "s\")");
        }
    }

    private StepRules() {}

    /** The people in the steps are never away, as the judges know a stand-in only among the names of a row. */
    static Night addTo(Night night) {
        List<Event> events = night.events().stream()
                .filter(event -> !(event instanceof Event.Absence away
                        && RULES.stream().anyMatch(rule -> rule.step.to().contains(away.person()))))
                .toList();
        return new Night(night.seed(), night.installation(), events)
                .with(List.of(new Event.RulesAddSteps(new Span(0, 0))));
    }

    static boolean areIn(Night night) {
        return !night.all(Event.RulesAddSteps.class).isEmpty();
    }

    /** The text of their file. */
    static String drl() {
        return RULES.stream()
                .map(Rule::drl)
                .collect(Collectors.joining(
                        "\n",
                        "package rules;\n\nimport io.tocsin.model.*;\nimport static io.tocsin.model.Rules.*;\n\n",
                        ""));
    }

    /** What they add to a critical alert with some labels. */
    static List<Manual.Route> routes(Map<String, String> labels) {
        return RULES.stream()
                .filter(rule -> rule.value.equals(labels.get(rule.label)))
                .map(Rule::route)
                .toList();
    }

    /** Whether a route is the step of one of these rules, and no row. */
    static boolean haveAdded(Manual.Route route) {
        return RULES.stream().anyMatch(rule -> rule.route().equals(route));
    }
}
