package io.tocsin.cli.rules.replay;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.replay.ReplayOutcome;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of a replay.
 *
 * @param after under the rules in question
 * @param before under the rules to compare with; null for none
 * @param difference between both; without {@code before} a list of the alerts
 * @param notes what is missing in the input or failed
 * @param seconds how long the replay took
 */
record ReplayResult(Side after, Side before, ReplayDifference difference, List<String> notes, double seconds) {
    ReplayResult(Side after, Side before, List<String> notes, double seconds) {
        this(
                after,
                before,
                ReplayDifference.between(before == null ? null : before.outcome(), after.outcome()),
                notes,
                seconds);
    }

    /**
     * One rule set with its outcome.
     *
     * @param name the folder of the rules
     */
    record Side(String name, RuleSet rules, ReplayOutcome outcome, ReplayStatistics statistics) {
        Side(String name, RuleSet rules, ReplayOutcome outcome) {
            this(name, rules, outcome, ReplayStatistics.of(outcome));
        }
    }

    /** Whether two rule sets are compared. */
    boolean compares() {
        return before != null;
    }

    /** The zone in which reports show times. */
    ZoneId zone() {
        ZoneId zone = after.outcome().timeZone();
        return zone instanceof ZoneOffset offset ? ZoneId.ofOffset("UTC", offset) : zone;
    }

    DateTimeFormatter format(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(zone());
    }

    String dateTime(Instant at) {
        return format("uuuu-MM-dd HH:mm:ss").format(at);
    }

    /** The replayed period, with the name of its zone. */
    String period() {
        return dateTime(begin()) + " to " + dateTime(end()) + " " + zone();
    }

    Instant begin() {
        return after.outcome().begin();
    }

    Instant end() {
        return after.outcome().end();
    }

    /** The receivers that were notified under any of the rule sets. */
    Set<String> receivers() {
        Set<String> receivers = new TreeSet<>(after.statistics().deliveredTo().keySet());
        if (before != null) {
            receivers.addAll(before.statistics().deliveredTo().keySet());
        }
        return receivers;
    }
}
