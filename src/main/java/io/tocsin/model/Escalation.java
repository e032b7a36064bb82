package io.tocsin.model;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule's order for the next escalation level of an alert: if the order still stands {@code after} the present level
 * was reached, notify {@code to}. The due time is kept with the alert.
 *
 * @param alertId the alert
 * @param level the next level; only an order for the present level + 1 counts
 * @param after time after the present level was reached, not negative
 * @param to receivers or addresses to notify; an address without a receiver is shown and published
 * @param reason one line for people
 */
public record Escalation(String alertId, int level, Duration after, List<String> to, String reason) {
    public Escalation {
        String[] names = to.toArray(String[]::new);
        Arrays.setAll(names, index -> Text.valid(names[index]));
        to = List.of(names);
        reason = Text.valid(reason);
        if (after.isNegative()) {
            throw new IllegalArgumentException("escalation after must not be negative: " + after);
        }
    }

    /** Begins a step for an alert, as in {@code Escalation.step($a).to("dba").after("10m").every("30m")}. */
    public static Step step(Alert alert) {
        return new Step(alert.id(), List.of(), Duration.ZERO, Duration.ZERO, "");
    }

    /**
     * A conclusion that adds a step to the escalation of an alert. It keeps its own time, as the step of a routing row does, and replaces
     * no other one. Two steps with the same names and times are one.
     *
     * @param alertId the alert
     * @param names the receivers, rotas and people to notify, sorted; without any, the step does nothing
     * @param delay the time without an acknowledgement, from when the alert has fired
     * @param interval the time between repetitions; zero for none
     * @param reason one line for the people who are notified; empty if the delay is to be named instead
     */
    public record Step(String alertId, List<String> names, Duration delay, Duration interval, String reason) {
        /** No step is repeated more often. */
        public static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);

        private static final int LONGEST_REASON = 200;

        public Step {
            reason =
                    reason == null ? "" : Text.cut(Text.clean(Text.valid(reason).strip()), LONGEST_REASON);
            names = names.stream().map(Text::valid).distinct().sorted().toList();
        }

        /** The same with further names. One that is null or empty, as a missing label is, is left out. */
        public Step to(String... more) {
            Stream<String> given = Arrays.stream(more).filter(name -> name != null && !name.isEmpty());
            return new Step(alertId, Stream.concat(names.stream(), given).toList(), delay, interval, reason);
        }

        /** The same with the reason that its people read, such as {@code "the third time today"}. It is cut after 200 characters. */
        public Step because(String text) {
            return new Step(alertId, names, delay, interval, text);
        }

        /**
         * The same, due after a time such as {@code "10m"} instead of at once.
         *
         * @throws IllegalArgumentException if the text is no duration
         */
        public Step after(String duration) {
            return new Step(alertId, names, Text.duration(duration), interval, reason);
        }

        /**
         * The same, repeated at an interval such as {@code "30m"}, but not more often than {@link #SHORTEST_INTERVAL} allows.
         *
         * @throws IllegalArgumentException if the text is no duration
         */
        public Step every(String duration) {
            return new Step(
                    alertId,
                    names,
                    delay,
                    Collections.max(List.of(Text.duration(duration), SHORTEST_INTERVAL)),
                    reason);
        }
    }
}
