package io.tocsin.night;

import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Outage;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.night.Transcript.Sight;
import io.tocsin.tracking.ChangeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a person learns from the messages of a night: which critical alerts they name or count, and which ones belong to the same wave. */
final class Shown {
    /** A message may name or count a fault whose alert fires this many seconds later. */
    private static final int DETECTION = 70;

    private static final int WAVE = 5 * Span.MINUTE;

    private final Manual manual;
    private final Map<Message, Map<History, Boolean>> named = new IdentityHashMap<>();
    private final Map<Message, List<History>> losses = new IdentityHashMap<>();
    private final Map<List<Object>, List<Message>> seen = new HashMap<>();

    Shown(Manual manual) {
        this.manual = manual;
    }

    /** Whether a message names or counts a critical alert. An earlier alert of the same type and subject counts, unless it was a warning. */
    boolean names(Message message, History alert) {
        return named.computeIfAbsent(message, any -> new HashMap<>())
                .computeIfAbsent(alert, any -> isIn(message, alert));
    }

    private boolean isIn(Message message, History alert) {
        Alert sent = message.sent().alert();
        Incident incident = Incident.of(sent);
        int at = message.decidedAt();
        if (isLoss(alert) && servers(message).contains(alert.node())) {
            return message.isCritical();
        }
        boolean named = sent.key().equals(alert.first.key())
                || incident.consequences().contains(Incident.name(alert.first))
                || message.likelyCause() != null
                        && manual.transcript.alerts.containsKey(message.likelyCause())
                        && manual.transcript.alerts.get(message.likelyCause()).hasKeyOf(alert)
                || incident.more() > 0
                        && alert.firedAt <= at
                        && (manual.mayCause(message.alert(), alert) || manual.mayShareAFault(message.alert(), alert));
        return named
                && manual.transcript.alerts.values().stream()
                        .noneMatch(then -> then.hasKeyOf(alert) && then.isOpen(at) && !then.isCritical(at));
    }

    /** The servers that a message about several of them lists or counts. */
    private List<String> servers(Message message) {
        if (!Manual.standsForServers(message.alert())) {
            return List.of();
        }
        Alert sent = message.sent().alert();
        List<String> servers = new ArrayList<>(sent.namedNodes());
        servers.addAll(Outage.isAbout(sent) ? Outage.returnedOf(sent) : List.of());
        return !servers.isEmpty()
                ? servers
                : manual.scope(message.alert()).stream()
                        .filter(node -> !manual.night.reports(node, message.decidedAt()))
                        .toList();
    }

    /** Whether the author of a response was shown an alert. Who has read that a server still answers was not shown its death. */
    boolean wasShown(Sight sight, List<History> answered, History alert) {
        return seen(sight, answered).stream()
                .anyMatch(message -> names(message, alert) && !showsAsAnswering(message, alert));
    }

    private boolean showsAsAnswering(Message message, History alert) {
        return alert.type().equals("node_failure") && answers(alert.node(), message.decidedAt());
    }

    private boolean answers(String node, int at) {
        return !manual.night.reports(node, at) && !manual.night.isDead(node, at);
    }

    /** A response in a message rests on what that receiver has got of these alerts. Any other one rests on all messages so far. */
    private List<Message> seen(Sight sight, List<History> answered) {
        return seen.computeIfAbsent(List.of(sight, answered), any -> findSeen(sight, answered));
    }

    private List<Message> findSeen(Sight sight, List<History> answered) {
        if (sight.via() == null) {
            return manual.planned().stream()
                    .filter(one -> came(one, sight))
                    .filter(one -> answered.stream()
                            .anyMatch(alert -> alert.hasKeyOf(one.alert())
                                    || one.alert().isOpen(sight.until())
                                            && (manual.mayCause(alert, one.alert())
                                                    || manual.mayShareAFault(alert, one.alert()))))
                    .toList();
        }
        return manual.transcript.messages.stream()
                .filter(one -> one.receiver().equals(sight.via()) && came(one, sight) && answered.contains(one.alert()))
                .toList();
    }

    /** The echo of an acknowledgement may name more than its author knew. */
    private static boolean came(Message message, Sight sight) {
        return message.tells()
                && message.at() <= sight.until()
                && (message.change() != ChangeKind.ACKNOWLEDGED || message.at() < sight.given());
    }

    /** Whether an alert began within five minutes of one about several servers, or of a loss that a message about that one shows. */
    boolean isInWave(Message message, History alert) {
        if (!Manual.standsForServers(message.alert()) || !manual.mayCause(message.alert(), alert)) {
            return false;
        }
        return Math.abs(alert.firedAt - message.alert().firedAt) <= WAVE + DETECTION
                || losses(message).anyMatch(loss -> Math.abs(alert.firedAt - loss.firedAt) <= WAVE);
    }

    /** Whether an alert, or its return, came with the first wave of a message about several servers or with a return of most of these servers. */
    boolean isInReturn(Message message, History alert, int at) {
        History about = message.alert();
        if (!Manual.standsForServers(about) || !manual.mayCause(about, alert)) {
            return false;
        }
        List<String> servers = servers(message);
        int began = firings(alert).filter(one -> one <= at).max().orElse(alert.firedAt);
        long together = manual.transcript.alerts.values().stream()
                .filter(loss -> isLoss(loss) && servers.contains(loss.node()))
                .filter(loss -> firings(loss)
                        .anyMatch(wave ->
                                wave >= about.firedAt - DETECTION && wave <= at && Math.abs(began - wave) <= WAVE))
                .map(History::node)
                .distinct()
                .count();
        // an outage that flaps takes no further servers
        return together * 2 > servers.size() && (servers.contains(alert.node()) || !about.flaps(began));
    }

    private static IntStream firings(History alert) {
        return alert.revisions.stream()
                .filter(one -> one.change() == ChangeKind.FIRED)
                .mapToInt(History.Revision::at);
    }

    private Stream<History> losses(Message message) {
        return losses.computeIfAbsent(message, this::findLosses).stream();
    }

    private List<History> findLosses(Message message) {
        List<String> servers = servers(message);
        return manual.transcript.alerts.values().stream()
                .filter(loss -> isLoss(loss) && servers.contains(loss.node()))
                .filter(loss -> loss.firedAt <= message.decidedAt() + DETECTION && loss.endedAt > message.decidedAt())
                .toList();
    }

    /** Whether an alert is the rest of a wave that somebody has responded to: no worse than what was shown, and for the same people. */
    boolean isRestOfWave(Sight sight, List<History> answered, History cause, History alert, int at) {
        List<Message> seen = seen(sight, answered);
        // the outage may have reused the message about its first server, so that no message is about it
        boolean inWave = cause.firedAt <= sight.given()
                        && firings(alert)
                                .anyMatch(fired -> fired <= at && Math.abs(fired - cause.firedAt) <= WAVE + DETECTION)
                || seen.stream().anyMatch(message -> isInWave(message, alert))
                || returnsWith(seen, sight, alert);
        boolean worse = !cause.isCritical(sight.given())
                || alert.type().equals("node_failure")
                        && (answers(alert.node(), sight.until())
                                || manual.scope(cause).stream()
                                        .noneMatch(node -> manual.moments(cause.firedAt, sight.given()).stream()
                                                .anyMatch(then -> manual.night.isDead(node, then))));
        if (!inWave || worse) {
            return false;
        }
        Set<String> people = Stream.of(
                        answered.stream(),
                        seen.stream().flatMap(this::losses),
                        manual.withConsequences(cause, sight.given()).stream()
                                .filter(one -> wasShown(sight, answered, one)))
                .flatMap(some -> some)
                .distinct()
                .flatMap(one -> manual.standings(one, Math.min(sight.until(), one.firedAt), at))
                .flatMap(standing -> standing.possibleRoutes().stream())
                .flatMap(route -> route.names().stream())
                .collect(Collectors.toSet());
        return manual.standings(alert, Math.min(sight.given(), alert.firedAt), at)
                .anyMatch(standing -> standing.routes().stream().allMatch(route -> people.containsAll(route.names())));
    }

    /** An outage that flaps has a new wave with each return, of which no message tells. */
    private boolean returnsWith(List<Message> seen, Sight sight, History alert) {
        return manual.night.all(Event.Outage.class).stream()
                .filter(wave -> wave.span().contains(sight.given()))
                .filter(wave -> Math.abs(alert.firedAt - wave.span().from()) <= WAVE + DETECTION)
                .anyMatch(wave ->
                        seen.stream().flatMap(one -> servers(one).stream()).anyMatch(wave.nodes()::contains));
    }

    private static boolean isLoss(History alert) {
        return alert.type().equals("node_failure") || alert.type().equals("node_silent");
    }
}
