package io.tocsin.scenario;

import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Topology;
import io.tocsin.monitor.port.Command;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.silence.MaintenanceSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The content of a scenario file.
 *
 * @param file its path as shown
 * @param cases its cases, each of which starts without telemetry and alerts
 * @param guard whether an edit of the rules is refused if it makes one of its cases fail, even if only a number changes
 * @param knownFailure whether it is a guard that is known to fail until the rules are corrected
 * @param uselessKeys where its cases have the key {@code defaults}, which has no effect
 */
public record Scenario(
        String file, List<Case> cases, boolean guard, boolean knownFailure, List<SettingPlace> uselessKeys) {
    public Scenario {
        cases = List.copyOf(cases);
    }

    /** The same with other cases. */
    public Scenario with(List<Case> some) {
        return new Scenario(file, some, guard, knownFailure, uselessKeys);
    }

    /**
     * When a case begins on the simulated clock, which matters to rules that ask for the time of day.
     *
     * @param zone the time zone of those rules, as {@code rules.zone}
     */
    public record Start(Instant at, ZoneId zone) {
        /** A Monday at 03:00 UTC. */
        static final Start DEFAULT = new Start(ScenarioSimulator.BEGIN, ZoneOffset.UTC);
    }

    /**
     * One test.
     *
     * @param name what it shows
     * @param line where it is written
     * @param start when it begins
     * @param clusters the declared topologies, by monitored cluster
     * @param maintenance the declared maintenance windows
     * @param onCall the declared people and rotas
     * @param pagerDuty the receivers that keep incidents, as PagerDuty does
     * @param timeline the actions, by time and then as written
     */
    public record Case(
            String name,
            int line,
            Start start,
            Map<String, Topology> clusters,
            List<MaintenanceSettings> maintenance,
            OnCallSettings onCall,
            Set<String> pagerDuty,
            List<TimedAction> timeline) {
        /** Whether it has the key {@code scraped}. */
        boolean hasTargets() {
            return timeline.stream()
                    .anyMatch(one -> one.action() instanceof Scrape scrape
                            && !scrape.targets().isEmpty());
        }

        /** The time from its beginning to its last action. */
        Duration length() {
            return timeline.isEmpty()
                    ? Duration.ZERO
                    : timeline.get(timeline.size() - 1).at();
        }
    }

    /**
     * An action at its time.
     *
     * @param at after the beginning of the case
     * @param line where it is written
     */
    public record TimedAction(Duration at, int line, Action action) {}

    /** What an entry of a timeline does. */
    public sealed interface Action {}

    /** Sends telemetry. */
    record Send(List<ScenarioMessage> messages) implements Action {}

    /**
     * Takes a sample of each series of the case, and scrapes its targets.
     *
     * @param interval the number of the sample, from 0
     */
    record Scrape(List<ScenarioSeries> series, List<ScenarioTarget> targets, int interval) implements Action {}

    /**
     * Gives a person's command to the only open alert that matches.
     *
     * @param name its key in the timeline, such as {@code ack}
     * @param match fields of the alert
     * @param command by the id of that alert
     */
    record Respond(String name, Map<String, Object> match, Function<String, Command> command) implements Action {}

    /**
     * Silences alerts.
     *
     * @param lasts how long
     */
    record AddSilence(List<LabelMatcher> matchers, Duration lasts, String by, String comment) implements Action {}

    /** Puts a table of routes in force, in place of all others. */
    record UseRoutes(RouteFiles table) implements Action {}

    /**
     * Puts a person on call.
     *
     * @param lasts how long
     */
    record TakeOver(String rota, String person, Duration lasts) implements Action {}

    /** A person is away from now on. */
    record Away(String person, Duration lasts) implements Action {}

    /** Kills the appliance and restores it from the store. */
    record Restart() implements Action {}

    /**
     * Compares what happened since the last expectation. A null list is not compared; an empty one means none.
     *
     * @param firing what is expected of single alerts, whatever else happens; null if nothing
     */
    public record Expect(
            List<Map<String, Object>> alerts,
            List<Map<String, Object>> notifications,
            List<Map<String, Object>> delivered,
            List<Map<String, Object>> escalations,
            List<Map<String, Object>> recoveries,
            Firing firing)
            implements Action {}

    /**
     * Alerts that are, or are not, firing at some moment of a period. A severity in an item stands for it and all higher ones.
     *
     * @param from when the period begins, after the beginning of the case; null for the last expectation
     */
    public record Firing(List<Map<String, Object>> fires, List<Map<String, Object>> doesNotFire, Duration from) {}
}
