package io.tocsin.tracking;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Outage;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What an acknowledgement or a silence was given for, if its alert stands for others, as an outage does. Those change while a response
 * stands, and its author can only have taken on what was shown then. Stored with the alert, and not sent.
 *
 * @param id tells the responses of one outage apart, such as {@code ack ann} or {@code silence} and the id of the silence
 * @param asOf when it was given, which may be before Tocsin got it; null if that is when its acknowledgement or silence says
 * @param nodes the servers that the outage had, and those that the response has covered since
 * @param wave the {@link Outage#began} of the wave that was responded to, in whole seconds; null if it was given between two waves
 * @param routings how the losses of its servers were routed
 * @param matchers those of the author's account, of which a server has to satisfy one list; empty if the account has none
 * @param shown the alerts that its author was shown; null if 0.2.0 has stored it, and only {@code nodes} are known
 */
public record OutageResponse(
        String id,
        Instant asOf,
        Set<String> nodes,
        Instant wave,
        Set<Routing> routings,
        List<List<LabelMatcher>> matchers,
        Set<ShownAlert> shown) {
    public OutageResponse {
        nodes = Set.copyOf(nodes);
        routings = Set.copyOf(routings);
        matchers = matchers.stream().map(List::copyOf).toList();
        shown = shown == null ? null : Set.copyOf(shown);
    }

    /** The {@link #id} of a person's acknowledgement. */
    public static String idOfAck(String by) {
        return "ack " + by;
    }

    /** The {@link #id} of the silence with an id. */
    public static String idOfSilence(String silenceId) {
        return "silence " + silenceId;
    }

    /** Whether an id is {@linkplain #idOfSilence that of a silence}. */
    public static boolean isOfASilence(String id) {
        return id.startsWith(idOfSilence(""));
    }

    /**
     * Whom the loss of a server would reach.
     *
     * @param rows the keys of the rows that apply to it
     * @param receivers the receivers, people and rotas that its routes and rows name
     * @param escalatedTo those that rules escalate it to first
     */
    public record Routing(Set<String> rows, Set<String> receivers, Set<String> escalatedTo) {
        public Routing {
            rows = Set.copyOf(rows);
            receivers = Set.copyOf(receivers);
            escalatedTo = Set.copyOf(escalatedTo);
        }

        /** Whether it reaches all whom another one reaches, and by the same rows. */
        public boolean includes(Routing other) {
            return rows.equals(other.rows)
                    && receivers.containsAll(other.receivers)
                    && escalatedTo.containsAll(other.escalatedTo);
        }
    }

    /** The same, which also stands for a further server. */
    public OutageResponse with(String node) {
        if (nodes.contains(node)) {
            return this;
        }
        Set<String> more = new HashSet<>(nodes);
        more.add(node);
        return new OutageResponse(id, asOf, more, wave, routings, matchers, shown);
    }

    /** The same, for which a further alert counts as shown. A response from 0.2.0 stays without such a record. */
    public OutageResponse showing(ShownAlert alert) {
        if (shown == null || shown.contains(alert)) {
            return this;
        }
        Set<ShownAlert> more = new HashSet<>(shown);
        more.add(alert);
        return new OutageResponse(id, asOf, nodes, wave, routings, matchers, more);
    }

    /** The same, for which the alerts that meet a condition no longer count as shown. */
    public OutageResponse without(Predicate<ShownAlert> outdated) {
        if (shown == null || shown.stream().noneMatch(outdated)) {
            return this;
        }
        Set<ShownAlert> rest = new HashSet<>(shown);
        rest.removeIf(outdated);
        return new OutageResponse(id, asOf, nodes, wave, routings, matchers, rest);
    }
}
