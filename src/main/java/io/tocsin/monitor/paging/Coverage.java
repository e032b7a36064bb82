package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Row;
import io.tocsin.monitor.paging.TrackedAlert.Cover;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Rule 4: a response covers what its message has named, at the severity that it has shown.
 *
 * <p>Three of the four exceptions extend that to what the person has certainly taken on too. Whoever acknowledges a dead server is not woken by
 * its database. Whoever acknowledges ten servers behind a switch is not woken by the eleventh of the same team. And once each team has
 * acknowledged its servers, the switch, which nobody owns, wakes nobody.
 */
final class Coverage {
    /** An alert that fires within this time of a message is part of its wave. */
    private static final Duration WAVE = Duration.ofMinutes(5);

    /** The alerts with one cause and one route. */
    private record Wave(TrackedAlert cause, Set<String> route) {}

    private final Round round;
    private final Incidents incidents;
    private final Map<Wave, Cover> waves = new HashMap<>();
    private final Map<TrackedAlert, List<TrackedAlert>> byRoot;

    private Coverage(Round round, Incidents incidents) {
        this.round = round;
        this.incidents = incidents;
        byRoot = round.open.stream().collect(Collectors.groupingBy(incidents::root));
        round.open.stream()
                .filter(this::standsForItsWave)
                .sorted(Comparator.comparing(alert -> alert.rank))
                .forEach(alert -> waves.put(wave(alert), alert.cover));
    }

    /**
     * Whether the response to an alert reaches the rest of its wave. That of a certain consequence does so only if its own people gave it. Say
     * that the database team acknowledges its server behind a dead switch, and with it the shop's program on that server. That says nothing about
     * the shop's own servers behind the switch.
     */
    private boolean standsForItsWave(TrackedAlert alert) {
        return alert.cover != null
                && (incidents.certainCauses(alert).findAny().isEmpty()
                        || round.route(alert)
                                .contains(alert.cover.response().message().page().receiver));
    }

    /**
     * Lets a response cover an alert that its message has named, unless that has got worse since or was released.
     *
     * @param exists whether a rule concludes the alert with a key
     */
    static void respond(Response response, TrackedAlert alert, Predicate<String> exists) {
        Rank shown = response.message().names().get(alert.key);
        Tie tie = response.message().page().ties.get(alert.key);
        if ((alert.facts != null || alert.titleTie != null)
                && alert.cover == null
                && shown.isAtLeast(alert.rank)
                && (tie == null || !alert.outlasted.contains(tie.title()))) {
            alert.cover = new Cover(response, shown, response.at());
            // whoever responds after the end of the title has taken on the rest
            alert.titleTie = tie != null && exists.test(tie.title()) ? tie : null;
        }
    }

    /** Applies the three exceptions, to causes before their consequences. */
    static void extend(Round round, Incidents incidents) {
        if (round.open.stream().anyMatch(alert -> alert.cover != null)) {
            Coverage coverage = new Coverage(round, incidents);
            round.open.stream()
                    .filter(TrackedAlert::needsResponse)
                    .sorted(Comparator.comparing(
                            alert -> incidents.chain(alert, Certainty.WAVE).size()))
                    .toList()
                    .forEach(coverage::extendTo);
        }
    }

    private void extendTo(TrackedAlert alert) {
        incidents.certainCauses(alert).forEach(cause -> offer(cause.cover, alert, cause));
        TrackedAlert root = incidents.root(alert);
        if (root != alert) {
            Cover ofWave = waves.get(wave(alert));
            if (ofWave != null
                    && !alert.fired.isAfter(ofWave.response().message().at().plus(WAVE))) {
                offer(ofWave, alert, root);
            }
        } else if (!alert.facts.rows().isEmpty() && alert.facts.rows().stream().allMatch(Row::fallback)) {
            coverByConsequences(alert);
        }
    }

    private void coverByConsequences(TrackedAlert cause) {
        List<TrackedAlert> consequences = byRoot.get(cause).stream()
                .filter(one -> one != cause && !one.muted && one.rank.isAtLeast(cause.rank))
                .filter(one -> !round.route(one).isEmpty())
                .toList();
        if (consequences.stream().allMatch(one -> one.cover != null)) {
            for (TrackedAlert one : consequences) {
                Message answered = one.cover.response().message();
                if (answered.title().equals(cause.key) && !answered.page().over) {
                    offer(one.cover, cause, cause);
                }
            }
        }
    }

    /** The first offer that is severe enough counts, unless the alert has been released from that title. */
    private void offer(Cover cover, TrackedAlert alert, TrackedAlert title) {
        if (cover != null
                && alert.cover == null
                && cover.rank().isAtLeast(alert.rank)
                && !alert.outlasted.contains(title.key)) {
            alert.cover = new Cover(cover.response(), alert.rank, round.now.instant);
            alert.titleTie = incidents.tie(alert, title);
        }
    }

    private Wave wave(TrackedAlert alert) {
        return new Wave(incidents.root(alert), round.route(alert));
    }
}
