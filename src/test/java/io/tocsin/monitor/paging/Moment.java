package io.tocsin.monitor.paging;

import io.tocsin.model.Severity;
import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Link;
import io.tocsin.monitor.paging.AlertFacts.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that the judges see of one second: the alerts, the messages, and which alerts the API would show as acknowledged.
 *
 * @param at seconds since the beginning
 * @param answered the alerts in the messages to which people respond in this second
 */
record Moment(int at, Map<String, Fact> facts, Map<String, Answer> covers, List<Message> sent, Set<String> answered) {
    static final Moment BEFORE = new Moment(0, Map.of(), Map.of(), List.of(), Set.of());

    record Fact(Severity severity, State state, boolean muted, List<SiteRow> rows, List<Link> links, String group) {
        AlertFacts at(int second) {
            return new AlertFacts(
                    severity,
                    severity,
                    state,
                    muted,
                    rows.stream().map(row -> row.at(second)).toList(),
                    Map.of(),
                    links,
                    Duration.ZERO,
                    group == null ? null : new AlertFacts.Group(group, groupWaits()));
        }

        private Map<String, Duration> groupWaits() {
            return rows.stream()
                    .flatMap(row -> row.at(0).names().stream())
                    .distinct()
                    .collect(Collectors.toMap(name -> name, _ -> Duration.ofSeconds(30)));
        }
    }

    /** A response with the message that its author has read, and the second at which it has ended or will end. */
    record Answer(int number, Message message, int until) {}

    static int second(Message message) {
        return (int) message.at().getEpochSecond();
    }

    boolean is(String key, State state) {
        return facts.containsKey(key) && facts.get(key).state == state;
    }

    boolean isOpen(String key) {
        return facts.containsKey(key) && !is(key, State.PENDING);
    }

    boolean fails(String key) {
        return is(key, State.FAILING);
    }

    boolean isMuted(String key) {
        return facts.containsKey(key) && facts.get(key).muted;
    }

    boolean asks(String key) {
        return isOpen(key) && !covers.containsKey(key) && !isMuted(key);
    }

    Rank rank(String key) {
        return isOpen(key) ? Rank.valueOf(facts.get(key).severity.name()) : Rank.NONE;
    }

    /** All whom the rows of an alert name at present. */
    Set<String> route(String key) {
        return facts.get(key).rows.stream()
                .filter(row -> row.appliesAt(at))
                .flatMap(SiteRow::everybody)
                .collect(Collectors.toSet());
    }

    /** The direct and indirect causes of an alert, by links that are at least so sure. */
    Set<String> causes(String key, Certainty atLeast) {
        Set<String> found = new HashSet<>();
        for (Deque<String> next = new ArrayDeque<>(List.of(key)); !next.isEmpty(); ) {
            for (Link link : facts.get(next.pop()).links) {
                if (link.certainty().compareTo(atLeast) <= 0
                        && facts.containsKey(link.cause())
                        && found.add(link.cause())) {
                    next.add(link.cause());
                }
            }
        }
        found.remove(key);
        return found;
    }

    /** An alert with all that are linked or grouped with it, in either direction. */
    Set<String> kin(String key) {
        Set<String> kin = new HashSet<>(Set.of(key));
        for (int size = 0; size != kin.size(); ) {
            size = kin.size();
            facts.forEach((one, fact) -> {
                Set<String> near = new HashSet<>(Set.of(one));
                fact.links.stream().map(Link::cause).filter(facts::containsKey).forEach(near::add);
                if (!Collections.disjoint(near, kin)
                        || fact.group != null
                                && kin.stream().anyMatch(other -> fact.group.equals(facts.get(other).group))) {
                    kin.addAll(near);
                }
            });
        }
        return kin;
    }
}
