package io.tocsin.monitor.outage;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Severity;
import io.tocsin.monitor.coverage.ResponseCoverage;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records what each acknowledgement and silence of an outage was given for, and keeps the servers that {@link ResponseCoverage} does not
 * cover out of that outage. They are then notified as if it did not exist. Of silences, only those count that name the outage by its
 * subject or id, as any other one is meant for whatever it matches.
 *
 * <p>No server joins an outage without asking here first. So a response that has no record yet, such as a new silence or one that an
 * earlier release has stored, was given for the servers that the outage has at that moment.
 */
public final class OutageResponses {

    private final Supplier<SilenceIndex> silences;
    private final Function<Alert, OutageResponse.Routing> routing;
    private final BiFunction<StoredAlert, StoredAlert, Set<Ack>> teamAcks;
    private final SeveralNodes several;

    /**
     * For one cluster.
     *
     * @param silences gives the silences in force
     * @param routing gives whom an open alert would reach by itself
     * @param teamAcks gives those acknowledgements of a cause's teams that would hold for a further consequence
     */
    public OutageResponses(
            Supplier<SilenceIndex> silences,
            Function<Alert, OutageResponse.Routing> routing,
            BiFunction<StoredAlert, StoredAlert, Set<Ack>> teamAcks,
            SeveralNodes several) {
        this.several = several;
        this.silences = silences;
        this.routing = routing;
        this.teamAcks = teamAcks;
    }

    /** Records an acknowledgement for the servers that the outage had at {@code asOf}, in place of an earlier one of the same person. */
    void acknowledged(
            TrackedOutage outage,
            StoredAlert life,
            String by,
            String via,
            List<List<LabelMatcher>> matchers,
            NodeLosses losses,
            Instant asOf,
            Instant now) {
        List<OutageResponse> others = new ArrayList<>(outage.responses);
        others.removeIf(one -> one.id().equals(OutageResponse.idOfAck(by)));
        Instant late = asOf.isBefore(now) ? asOf : null;
        others.add(
                given(OutageResponse.idOfAck(by), matchers, outage, life, named(life, via, late), losses, late, now));
        outage.responses = List.copyOf(others);
    }

    /**
     * Records the responses that are new, and forgets those that have ended. The rules must have routed the alerts about its servers.
     *
     * @param life the open alert of the outage; null if it has none
     */
    void follow(TrackedOutage outage, StoredAlert life, NodeLosses losses, Instant now) {
        Map<String, List<List<LabelMatcher>>> standing = new TreeMap<>();
        Map<String, Instant> silencedAt = new HashMap<>();
        acksOf(life).forEach(ack -> standing.put(OutageResponse.idOfAck(ack.by()), List.of()));
        silencesOf(outage, life, now).forEach(one -> {
            String id = OutageResponse.idOfSilence(one.id());
            standing.put(id, one.accountMatchers().isEmpty() ? List.of() : List.of(one.accountMatchers()));
            silencedAt.put(id, one.createdAt());
        });
        List<OutageResponse> responses = new ArrayList<>(outage.responses);
        responses.removeIf(one -> standing.remove(one.id()) == null);
        standing.forEach((id, matchers) -> responses.add(
                given(id, matchers, outage, life, named(life, null, silencedAt.get(id)), losses, null, now)));
        outage.responses = List.copyOf(responses);
    }

    /** When each response that stands was given. */
    Stream<Instant> times(TrackedOutage outage, StoredAlert life, Instant now) {
        return Stream.concat(
                acksOf(life).map(ack -> givenAt(outage, ack)),
                silencesOf(outage, life, now).map(Silence::createdAt));
    }

    private static Instant givenAt(TrackedOutage outage, Ack ack) {
        return outage.responses.stream()
                .filter(one -> one.id().equals(OutageResponse.idOfAck(ack.by())) && one.asOf() != null)
                .map(OutageResponse::asOf)
                .findFirst()
                .orElse(ack.at());
    }

    /** That of the whole alert, which may be null, and those of its teams. */
    private static Stream<Ack> acksOf(StoredAlert life) {
        return life == null
                ? Stream.empty()
                : Stream.concat(
                        Stream.ofNullable(life.alert().ack()),
                        life.tracking().affected().stream()
                                .filter(AffectedTeam::hasOwnAck)
                                .map(AffectedTeam::ack));
    }

    private Stream<Silence> silencesOf(TrackedOutage outage, StoredAlert life, Instant now) {
        return silences
                .get()
                .naming(outage.key, life == null ? null : life.alert().id(), now)
                .stream();
    }

    /** As {@link SeveralNodes#shown}; nothing if the outage has no alert. */
    private Set<ShownAlert> named(StoredAlert life, String via, Instant until) {
        return life == null ? Set.of() : several.shown(life, via, until);
    }

    /**
     * @param life the open alert of the outage; null if it has none
     * @param named what its messages have shown the author
     * @param asOf null for now
     */
    private OutageResponse given(
            String id,
            List<List<LabelMatcher>> matchers,
            TrackedOutage outage,
            StoredAlert life,
            Set<ShownAlert> named,
            NodeLosses losses,
            Instant asOf,
            Instant now) {
        Predicate<String> wasKnown = node -> asOf == null || !outage.hasJoinedAfter(node, asOf);
        Set<OutageResponse.Routing> routings = outage.down.stream()
                .filter(wasKnown)
                .map(node -> losses.of(node, now))
                .filter(loss -> loss != null && !loss.suspected())
                .map(loss -> routing.apply(loss.life().alert()))
                .collect(Collectors.toSet());
        // an account may respond to an outage although a server of another team has been part of it, if that is back
        Set<String> nodes = outage.servers.stream()
                .filter(wasKnown)
                .filter(node -> outage.isOngoing() && outage.down.contains(node)
                        || ResponseCoverage.allows(matchers, labels(outage, node, losses)))
                .collect(Collectors.toSet());
        Instant wave = asOf != null && outage.began.isAfter(asOf) ? null : outage.wave();
        return new OutageResponse(
                id, asOf, nodes, wave, routings, matchers, shown(nodes, outage, life, named, losses, asOf, now));
    }

    /** Its servers at the severity of the whole outage, as its messages give no other, and whatever else they have named. */
    private Set<ShownAlert> shown(
            Set<String> nodes,
            TrackedOutage outage,
            StoredAlert life,
            Set<ShownAlert> named,
            NodeLosses losses,
            Instant asOf,
            Instant now) {
        Severity severity = life == null
                ? Objects.requireNonNullElse(outage.severity, Severity.CRITICAL)
                : life.alert().severity();
        Set<ShownAlert> shown = new HashSet<>(several.stillAnswering(asOf));
        for (String node : nodes) {
            Loss loss = outage.down.contains(node) ? losses.of(node, now) : null;
            String type = outage.answering ? ResponseCoverage.SILENT : ResponseCoverage.DEAD;
            if (asOf != null && loss != null && losses.hasDiedSince(asOf, loss)) {
                shown.add(ResponseCoverage.server(ResponseCoverage.SILENT, node, severity));
            } else {
                shown.add(
                        loss == null ? ResponseCoverage.server(type, node, severity) : losses.shownAs(loss, severity));
            }
        }
        named.stream().filter(one -> !NodeLosses.isLoss(one.type())).forEach(shown::add);
        return shown;
    }

    /** Whether a silence that is not over names the subject of an outage. */
    boolean isSilenced(AlertKey outage, Instant now) {
        return !silences.get().naming(outage, null, now).isEmpty();
    }

    /** Whether each response that would keep people from being notified of a loss covers its server. */
    boolean cover(TrackedOutage outage, StoredAlert life, Loss loss, NodeLosses losses, Instant now) {
        List<OutageResponse> holding = holding(outage, life, loss);
        if (holding.isEmpty()) {
            return true;
        }
        ResponseCoverage.Candidate server = new ResponseCoverage.Candidate(
                losses.shownAs(loss, losses.severity(loss)),
                loss.node(),
                outage.wave(),
                () -> loss.suspected()
                        ? losses.expectedRouting(loss, now)
                        : routing.apply(loss.life().alert()),
                () -> labels(outage, loss.node(), losses));
        return holding.stream().allMatch(response -> ResponseCoverage.covers(response, server));
    }

    /**
     * Whether a server of an outage has become news for somebody who has responded, as when it has answered and now dies. If that
     * makes the whole outage more severe, an acknowledgement ends by itself, and so does a silence of its former severity.
     */
    boolean isOutgrown(TrackedOutage outage, StoredAlert life, Loss loss, NodeLosses losses, Instant now) {
        Severity severity = losses.severity(loss);
        boolean pagesAgain = life != null
                && severity.compareTo(life.alert().severity()) > 0
                && (life.phase().mayNotify()
                        || !life.alert().suppression().isByAlert() && !isSilencedAt(severity, life.alert(), now));
        return !pagesAgain && (diesUncounted(outage, life, loss) || !cover(outage, life, loss, losses, now));
    }

    /**
     * A server may join as the rest of the wave, without a message, while it still answers. Its death after that wave is not the rest of it.
     * The same holds while a wider cause pages in place of the outage, as the messages about that cause may not have counted the server.
     */
    private static boolean diesUncounted(TrackedOutage outage, StoredAlert life, Loss loss) {
        Instant waveEnd = outage.waveEnd(life);
        if (waveEnd == null
                || outage.cause == null
                        && !outage.hasJoinedAfter(loss.node(), life.alert().firedAt())) {
            return false;
        }
        Alert own = loss.life().alert();
        return own.alertType().equals(ResponseCoverage.DEAD) && own.firedAt().isAfter(waveEnd);
    }

    private boolean isSilencedAt(Severity severity, Alert outage, Instant now) {
        UnaryOperator<String> labels =
                name -> name.equals("severity") ? severity.wire() : MatcherSet.label(outage, name);
        return silences.get().find(List.of(labels), now) != null;
    }

    /** Judges anew the servers that have joined or died since an instant, and returns those that a response does not cover. */
    Set<String> uncoveredSince(Instant asOf, TrackedOutage outage, StoredAlert life, NodeLosses losses, Instant now) {
        follow(outage, life, losses, now);
        Set<String> uncovered = new TreeSet<>();
        for (String node : outage.down) {
            Loss loss = losses.of(node, now);
            if (loss == null || !outage.hasJoinedAfter(node, asOf) && !losses.hasDiedSince(asOf, loss)) {
                continue;
            }
            if (cover(outage, life, loss, losses, now)) {
                joined(outage, life, loss, losses);
            } else {
                uncovered.add(node);
            }
        }
        return uncovered;
    }

    /** Has the responses that have covered a server stand for it in later returns too. If it still answers, its death will be news. */
    void joined(TrackedOutage outage, StoredAlert life, Loss loss, NodeLosses losses) {
        List<OutageResponse> holding = holding(outage, life, loss);
        if (holding.isEmpty()) {
            return;
        }
        ShownAlert server = losses.shownAs(loss, Severity.INFO);
        outage.responses = outage.responses.stream()
                .map(one -> holding.contains(one)
                                && one.wave() != null
                                && one.wave().equals(outage.wave())
                        ? one.with(loss.node())
                        : one)
                .map(one -> server.type().equals(ResponseCoverage.SILENT)
                                && one.nodes().contains(loss.node())
                        ? one.showing(server)
                        : one)
                .toList();
    }

    /** All responses but those for other teams than that of a loss. Its own team is told of the outage in spite of these. */
    private List<OutageResponse> holding(TrackedOutage outage, StoredAlert life, Loss loss) {
        if (outage.responses.isEmpty() || life == null || loss.suspected()) {
            return outage.responses;
        }
        Set<String> ofItsTeam = Stream.concat(
                        Stream.ofNullable(life.alert().ack()), teamAcks.apply(life, loss.life()).stream())
                .map(ack -> OutageResponse.idOfAck(ack.by()))
                .collect(Collectors.toSet());
        return outage.responses.stream()
                .filter(one -> OutageResponse.isOfASilence(one.id()) || ofItsTeam.contains(one.id()))
                .toList();
    }

    /** The labels that the outage would have if it were about one server alone. */
    private static List<Map<String, String>> labels(TrackedOutage outage, String node, NodeLosses losses) {
        List<Map<String, String>> sets = new ArrayList<>();
        for (Map<String, String> set : losses.labelSets(node)) {
            Map<String, String> labels = new HashMap<>(Map.of(
                    "alertname", outage.key.alertType(),
                    "cluster", outage.key.cluster(),
                    "subject", outage.name,
                    "severity",
                            Objects.requireNonNullElse(outage.severity, Severity.CRITICAL)
                                    .wire(),
                    "node", node));
            labels.putAll(set);
            sets.add(labels);
        }
        return sets;
    }
}
