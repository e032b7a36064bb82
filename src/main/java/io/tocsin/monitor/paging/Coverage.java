package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Row;
import io.tocsin.monitor.paging.TrackedAlert.Cover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /** The certain consequences of each alert. */
    private final Map<TrackedAlert, List<TrackedAlert>> consequences = new HashMap<>();

    private Coverage(Round round, Incidents incidents) {
        this.round = round;
        this.incidents = incidents;
        round.open.forEach(alert -> alert.links().stream()
                .filter(link -> link.certainty() == Certainty.CERTAIN)
                .forEach(link -> consequences
                        .computeIfAbsent(round.alert(link.cause()), _ -> new ArrayList<>())
                        .add(alert)));
        round.open.stream()
                .filter(this::standsForItsWave)
                .sorted(Comparator.comparing(alert -> alert.rank))
                .forEach(alert -> waves.put(wave(alert), alert.cover));
    }

    /**
     * Whether the response to an alert reaches the rest of its wave. It does if its present people gave it, or those of its cause. Say
     * that the database team acknowledges its server behind a dead switch, and with it the shop's program on that server. That says nothing about
     * the shop's own servers behind the switch.
     */
    private boolean standsForItsWave(TrackedAlert alert) {
        if (alert.cover == null || !hasShownItsWave(alert)) {
            return false;
        }
        Message read = alert.cover.response().message();
        return round.receivers(alert).contains(read.page().receiver)
                || read.names().containsKey(incidents.root(alert).key)
                        && incidents.certainCauses(alert).findAny().isEmpty();
    }

    /** Whoever acknowledges one server has not taken on the outage that follows. */
    private boolean hasShownItsWave(TrackedAlert alert) {
        Message read = alert.cover.response().message();
        String heading = read.headings().getOrDefault(alert.key, read.title());
        return incidents.chain(alert, Certainty.WAVE).stream()
                .filter(cause -> !incidents.chain(alert, Certainty.CERTAIN).contains(cause))
                .anyMatch(cause -> cause.key.equals(heading));
    }

    /**
     * Lets a response cover an alert that its message has named, unless that has got worse since or was released.
     *
     * @param exists whether a rule concludes the alert with a key
     */
    static void respond(Response response, TrackedAlert alert, Predicate<String> exists) {
        Rank shown = response.message().names().get(alert.key);
        List<Tie> ties = ties(response.message(), alert);
        if (!response.permitted().test(alert.key)) {
            return;
        }
        if (alert.facts == null) {
            alert.forgetClock();
        }
        if ((alert.facts != null || alert.ties().findAny().isPresent())
                && alert.cover == null
                && shown.isAtLeast(alert.rank)
                && ties.stream().map(Tie::title).noneMatch(alert.outlasted::contains)) {
            // whoever responds after the end of the title has taken on the rest
            alert.cover = new Cover(
                    response,
                    shown,
                    response.at(),
                    ties.stream().filter(tie -> exists.test(tie.title())).toList());
        }
    }

    /** The alerts under which a message has shown one. A quiet message about a late cause shows even the title of its page under that. */
    private static List<Tie> ties(Message read, TrackedAlert alert) {
        Page page = read.page();
        if (!page.title.equals(alert.key)) {
            return page.ties(alert.key);
        }
        Stream<Tie> lateCause = alert.links().stream()
                .filter(link -> link.cause().equals(read.headings().get(alert.key)))
                .map(link -> new Tie(link.cause(), link.recovery()));
        return Stream.of(page.ties(alert.key).stream(), page.explains.stream(), lateCause)
                .flatMap(some -> some)
                .toList();
    }

    /** Applies the three exceptions, to causes before their consequences. */
    static void extend(Round round, Incidents incidents) {
        if (round.open.stream().anyMatch(alert -> alert.cover != null)) {
            Coverage coverage = new Coverage(round, incidents);
            round.open.stream()
                    .filter(cause -> cause.restsOnConsequences
                            && coverage.equallySevere(cause).stream().anyMatch(coverage::staysUncovered))
                    .forEach(cause -> cause.uncover(round.now.instant));
            round.open.stream()
                    .filter(TrackedAlert::needsResponse)
                    .sorted(Comparator.comparing(
                            alert -> incidents.chain(alert, Certainty.WAVE).size()))
                    .toList()
                    .forEach(coverage::extendTo);
        }
    }

    private boolean staysUncovered(TrackedAlert alert) {
        if (alert.needsResponse()) {
            extendTo(alert);
        }
        return alert.needsResponse();
    }

    private void extendTo(TrackedAlert alert) {
        incidents
                .certainCauses(alert)
                .filter(cause -> !cause.restsOnConsequences)
                .forEach(cause -> offer(cause.cover, alert, cause));
        incidents.chain(alert, Certainty.WAVE).stream()
                .filter(cause -> cause.cover != null
                        && cause.cover.response().message().names().containsKey(cause.key)
                        && cause.cover.response().counted().test(alert.key))
                .forEach(cause -> offer(cause.cover, alert, cause));
        TrackedAlert root = incidents.root(alert);
        if (root != alert) {
            Cover ofWave = waves.get(wave(alert));
            if (ofWave != null
                    && !isLateCause(alert, ofWave.response().message())
                    && !alert.fired.isAfter(ofWave.response().message().at().plus(WAVE))) {
                offer(ofWave, alert, root);
            }
        } else if (alert.isConfirmed()
                && !alert.facts.rows().isEmpty()
                && alert.facts.rows().stream().allMatch(Row::fallback)) {
            coverByConsequences(alert);
        }
    }

    /** Whoever has read that a server no longer reports has not read that it is dead. */
    private boolean isLateCause(TrackedAlert alert, Message read) {
        return alert.fired.isAfter(read.at())
                && consequences.getOrDefault(alert, List.of()).stream().anyMatch(one -> !one.opened.isAfter(read.at()));
    }

    private void coverByConsequences(TrackedAlert cause) {
        List<TrackedAlert> consequences = equallySevere(cause);
        if (consequences.stream().allMatch(one -> one.cover != null)) {
            for (TrackedAlert one : consequences) {
                Message answered = one.cover.response().message();
                if (answered.title().equals(cause.key) && !answered.page().over) {
                    offer(one.cover, cause, cause);
                    cause.restsOnConsequences = cause.cover != null;
                }
            }
        }
    }

    /** The consequences of a cause that have people to page. One that is normal for the moment counts, as nobody has taken it on. */
    private List<TrackedAlert> equallySevere(TrackedAlert cause) {
        return round.open.stream()
                .filter(one -> one != cause && !one.muted && one.rank.isAtLeast(cause.rank))
                .filter(one -> incidents.root(one) == cause
                        || one.ties().anyMatch(tie -> tie.title().equals(cause.key))
                        || one.links().stream()
                                .anyMatch(
                                        link -> link.cause().equals(cause.key) && link.certainty() != Certainty.LIKELY))
                .filter(one -> !round.route(one).isEmpty())
                .toList();
    }

    /** The first offer that is severe enough counts, unless the alert has been released from that title. */
    private void offer(Cover cover, TrackedAlert alert, TrackedAlert title) {
        if (cover != null
                && alert.cover == null
                && cover.rank().isAtLeast(alert.rank)
                && cover.response().permitted().test(alert.key)
                && !alert.outlasted.contains(title.key)) {
            alert.cover = new Cover(cover.response(), alert.rank, round.now.instant, incidents.ties(alert, title));
        }
    }

    private Wave wave(TrackedAlert alert) {
        return new Wave(incidents.root(alert), round.route(alert));
    }
}
