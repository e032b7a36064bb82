package io.tocsin.monitor.paging;

import io.tocsin.evaluate.routes.EscalationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** The routing rows of the histories. All times are seconds, and a name with "pager" in it keeps incidents. */
enum SiteRow {
    DEFAULT("slack pager oncall", 0, step("oncall", 300, 0), step("oncall manager", 900, 900)),
    DB("db-chat db-pager", 0, step("db-lead", 180, 240), step("manager", 420, 0)),
    SHOP("shop-chat", 60, step("manager", 360, 600)),
    /** Does not apply from second 330 to second 570. */
    DAY("day", 0, step("day-lead", 120, 0)),
    NEVER("slack pager oncall", 0);

    record Step(List<String> names, int after, int every) {}

    final List<String> names;
    final int delay;
    final List<Step> steps;

    SiteRow(String names, int delay, Step... steps) {
        this.names = List.of(names.split(" "));
        this.delay = delay;
        this.steps = List.of(steps);
    }

    private static Step step(String names, int after, int every) {
        return new Step(List.of(names.split(" ")), after, every);
    }

    static boolean keepsIncidents(String name) {
        return name.contains("pager");
    }

    boolean appliesAt(int second) {
        return this != DAY || second < 330 || second >= 570;
    }

    /** When the hours began that include a second. */
    int opened(int second) {
        return this == DAY && second >= 570 ? 570 : 0;
    }

    Stream<String> everybody() {
        return Stream.concat(names.stream(), steps.stream().flatMap(step -> step.names.stream()));
    }

    AlertFacts.Row at(int second) {
        return new AlertFacts.Row(
                names,
                steps.stream()
                        .map(one -> new EscalationStep(
                                one.names, Duration.ofSeconds(one.after), Duration.ofSeconds(one.every)))
                        .toList(),
                Duration.ofSeconds(delay),
                appliesAt(second) ? Instant.ofEpochSecond(opened(second)) : null,
                this == DEFAULT);
    }
}
