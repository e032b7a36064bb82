package io.tocsin.monitor.outage;

import static io.tocsin.monitor.outage.TrackedOutage.TOGETHER;

import io.tocsin.evaluate.OutageFacts;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Outage;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.coverage.ResponseCoverage;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Begins an outage when a loss is about to be notified and enough others were lost with it, unless one cause explains them. Further servers
 * join it if they were lost at the same time, and leave it when they are back. Only nodes with an alert are ever looked at.
 */
public final class Outages implements AlertFollower {
    /** An outage of more servers follows them with a delay, because each review looks at all of them. */
    private static final int REVIEWED_AT_ONCE = 50;

    private static final Duration REVIEW_DELAY = Duration.ofSeconds(2);

    /** No alert says that a suspected server is heard again, if its check goes on failing. */
    private static final Duration SUSPECTS_REVIEWED_EVERY = Duration.ofSeconds(10);

    /** For so long, the first servers of a flapping outage wait for the others. */
    private static final Duration RETURN_WITHIN = Duration.ofSeconds(30);

    private final String cluster;
    private final RuleSession session;
    private final OutageFacts facts;
    private final AlertRegistry alerts;
    private final Function<String, StoredAlert> open;
    private final NodeLosses losses;
    private final OutageReview review;
    private final OutageResponses responses;
    private final OutageAdmission admission;

    /** By name, those that are ongoing or have an open alert. */
    private final Map<String, TrackedOutage> current = new TreeMap<>();

    private final EndedOutages ended;

    /** The latest outage of each node, whether the node is still down or not. */
    private final Map<String, TrackedOutage> latest = new HashMap<>();

    /** The lost nodes that belong to no outage. */
    private final Map<String, Loss> single = new HashMap<>();

    private final NavigableSet<Loss> singleByTime = new TreeSet<>(Loss.EARLIEST_FIRST);

    /** The other nodes outside the outages to which a check finds no connection. */
    private final Set<String> unreachable = new HashSet<>();

    /** The ids of the causes that were found to explain all losses near theirs, so that their further nodes need no search. */
    private final Set<String> explaining = new HashSet<>();

    private Set<String> changedNodes = new TreeSet<>();
    private final Set<String> firedAlerts = new HashSet<>();

    /** The nodes whose loss has fired or risen since the last update. */
    private final Set<String> worsened = new TreeSet<>();

    private boolean wanted;
    private Instant nextDeadline;

    /**
     * For one cluster.
     *
     * @param isSilenced whether a silence covers the failure of a node at an instant
     * @param resolved the stored alerts that a return may continue, of any type
     * @param startedAt when the monitor was created
     */
    public Outages(
            String cluster,
            RuleSession session,
            AlertRegistry alerts,
            BiPredicate<String, Instant> isSilenced,
            OutageResponses responses,
            List<StoredAlert> resolved,
            Instant startedAt) {
        this.cluster = cluster;
        this.responses = responses;
        this.ended = new EndedOutages(resolved, responses::isSilenced, session.outages()::size);
        this.session = session;
        this.facts = session.outages();
        this.alerts = alerts;
        this.open = alerts::life;
        this.losses = new NodeLosses(session.view(), open, isSilenced, startedAt);
        this.admission = new OutageAdmission(alerts, losses, responses);
        this.review = new OutageReview(
                session.view(), losses, open, () -> Stream.concat(single.keySet().stream(), unreachable.stream()));
    }

    /** Continues the outages of the open alerts, if the rules have begun to ask for them. Call it before the rules fire. */
    public void followRules(Instant now) {
        if (wanted == facts.isWanted()) {
            return;
        }
        wanted = facts.isWanted();
        current.values().forEach(outage -> {
            facts.putOutage(outage.name, null);
            outage.down.forEach(node -> facts.putNode(node, null));
        });
        Stream.of(current, latest, single).forEach(Map::clear);
        Stream.of(singleByTime, unreachable, changedNodes).forEach(Set::clear);
        nextDeadline = null;
        for (StoredAlert life : wanted ? alerts.openLives() : List.<StoredAlert>of()) {
            changed(life.alert(), false);
            if (life.alert().alertType().equals(Outage.ALERT_TYPE)) {
                restore(life, now);
            }
        }
        Map<String, TrackedOutage> before = new HashMap<>();
        ended.all().forEach(outage -> outage.servers.forEach(node -> before.put(node, outage)));
        before.forEach(latest::putIfAbsent);
    }

    private void restore(StoredAlert stored, Instant now) {
        Alert alert = stored.alert();
        TrackedOutage outage = TrackedOutage.of(stored, facts::size);
        ended.remove(outage.name);
        current.put(outage.name, outage);
        outage.cause = causeOf(alert);
        Set<String> down = new TreeSet<>(alert.namedNodes());
        for (StoredAlert life : alerts.openLives()) {
            Alert other = life.alert();
            if (alert.id().equals(causeOf(other)) && NodeLosses.isAboutAPlace(other)) {
                outage.parts.add(other.id());
            } else if (alert.id().equals(causeOf(other)) && NodeLosses.isLoss(other.alertType())) {
                // it may have joined since the list was stored
                down.add(other.node());
            }
        }
        outage.servers.forEach(node -> latest.putIfAbsent(node, outage));
        down.stream()
                .map(node -> losses.of(node, now))
                .filter(Objects::nonNull)
                // when it joined is not stored, but it has by the time that its first alert fires
                .forEach(loss -> add(
                        outage,
                        loss.node(),
                        loss.lastHeard(),
                        losses.firstFiredAt(loss.node()).orElse(now)));
        // those that have outgrown a response are still on its record
        outage.responses.stream()
                .filter(response -> response.wave() != null && response.wave().equals(outage.wave()))
                .flatMap(response -> response.nodes().stream())
                .filter(node -> !outage.servers.contains(node) && losses.of(node, now) != null)
                .forEach(outage.stillDown::add);
        outage.hasGrown = false;
        review(outage, now);
        outage.reviewBy(now);
    }

    private static String causeOf(Alert alert) {
        Suppression suppression = alert.suppression();
        return suppression != null && suppression.isByAlert() ? suppression.id() : null;
    }

    /**
     * Notes that an alert, or what the rules say of it, may have changed.
     *
     * @param fired whether it has just fired
     */
    public void changed(Alert alert, boolean fired) {
        if (!wanted) {
            return;
        }
        if (NodeLosses.matters(alert)) {
            changedNodes.add(alert.node());
            if (hasDiedSinceAResponse(alert)) {
                worsened.add(alert.node());
            }
        } else if (!alert.open()
                && alert.alertType().equals(Outage.ALERT_TYPE)
                && current.containsKey(alert.subject())) {
            current.get(alert.subject()).reviewBy(session.view().now());
        }
        if (!alert.open()) {
            // its servers may stay as they are, and the outage has to page for them now
            current.values().stream()
                    .filter(outage -> alert.id().equals(outage.cause))
                    .forEach(outage -> outage.reviewBy(session.view().now()));
        }
        if (fired && !current.isEmpty()) {
            firedAlerts.add(alert.id());
        }
    }

    /** Such a death is judged again with each change, as hours or an edit may bring it to a team that knows the server as answering. */
    private boolean hasDiedSinceAResponse(Alert alert) {
        TrackedOutage outage = alert.alertType().equals(ResponseCoverage.DEAD) ? latest.get(alert.node()) : null;
        return outage != null
                && outage.responses.stream()
                        .anyMatch(one -> one.id().startsWith(OutageResponse.idOfAck(""))
                                && one.shown() != null
                                && ResponseCoverage.server(ResponseCoverage.SILENT, alert.node(), Severity.INFO)
                                        .orWorse()
                                        .anyMatch(one.shown()::contains));
    }

    /**
     * Notes that somebody has acknowledged an alert, for everybody or for a team. Nothing happens unless it is about an outage.
     *
     * @param via the receiver in whose message that was; null for none
     * @param asOf when the person did so. A server that has joined since leaves the outage, unless it could also have joined afterwards
     */
    public void acknowledged(Alert alert, String by, AccountScope scope, String via, Instant asOf, Instant now) {
        TrackedOutage outage = outageOf(alert);
        if (outage != null) {
            responses.acknowledged(outage, alertOf(outage), by, via, scope.alternatives(), losses, asOf, now);
            if (asOf.isBefore(now)) {
                Set<String> uncovered = responses.uncoveredSince(asOf, outage, alertOf(outage), losses, now);
                List<String> known = uncovered.stream()
                        .filter(node -> !outage.hasJoinedAfter(node, asOf))
                        .toList();
                exclude(outage, uncovered);
                outage.stillDown.addAll(known);
            }
            outage.reviewBy(now);
            StoredAlert life = alertOf(outage);
            alerts.replaceAndStore(
                    new StoredAlert(life.alert(), life.tracking().withResponses(outage.responses), life.because()));
        }
    }

    @Override
    public void changed(Decision.Changed changed, StoredAlert stored, TransitionCause cause, Instant now) {
        TrackedOutage outage = outageOf(stored.alert());
        if (outage != null && !changed.discarded()) {
            outage.resolved = stored.alert().open() ? null : stored;
            outage.mayHaveNewResponse = true;
        }
        changed(stored.alert(), changed.transitions().stream().anyMatch(one -> one.kind() == ChangeKind.FIRED));
        if (wanted
                && stored.alert().node() != null
                && NodeLosses.isLoss(stored.alert().alertType())
                && latest.containsKey(stored.alert().node())
                && changed.transitions().stream()
                        .anyMatch(one -> one.kind() == ChangeKind.FIRED || one.kind() == ChangeKind.RAISED)) {
            worsened.add(stored.alert().node());
        }
    }

    @Override
    public void leftKey(StoredAlert before) {
        changed(before.alert(), false);
    }

    private TrackedOutage outageOf(Alert alert) {
        return Outage.isAbout(alert) ? current.get(alert.subject()) : null;
    }

    /** The last alerts of the outages that are over, from which a monitor restores them. */
    public List<StoredAlert> endedAlerts() {
        return ended.alerts();
    }

    /** When {@link #update} has to be called next; null if only changes call for that. */
    public Instant nextDeadline() {
        return nextDeadline;
    }

    /**
     * Takes the servers of a flapping outage back before their alerts follow their findings. Otherwise the first four would be notified
     * at each return. Returns whether the rules have to fire first.
     *
     * @param keys those whose findings have changed
     */
    public boolean anticipate(Collection<AlertKey> keys, Instant now) {
        if (current.isEmpty()) {
            return false;
        }
        long before = facts.changes();
        for (AlertKey key : keys) {
            for (ActiveFinding one :
                    NodeLosses.isLoss(key.alertType()) ? session.view().findings(key) : List.<ActiveFinding>of()) {
                String node = one.finding().node();
                TrackedOutage outage = latest.get(node);
                if (outage != null
                        && !outage.down.contains(node)
                        && !single.containsKey(node)
                        && admission.flaps(outage)
                        && admission.isKnownToResponses(outage, node, now)) {
                    takeBack(outage, node, now);
                }
            }
        }
        return facts.changes() != before;
    }

    private void takeBack(TrackedOutage outage, String node, Instant now) {
        Instant lastHeard = NodeLosses.lastHeard(session.view().sources().node(node), now);
        boolean isFirst = !outage.isOngoing();
        if (isFirst) {
            outage.expectReturn(now.plus(RETURN_WITHIN));
        }
        if (isFirst || outage.admits(lastHeard)) {
            add(outage, node, lastHeard, now);
            changedNodes.add(node);
        }
        if (isFirst) {
            outage.reviewBy(now);
            facts.putOutage(outage.name, review.run(outage, List.of(), now));
        }
    }

    /** Handles what has changed or is due; returns whether the rules have to fire again. Call it when they have settled. */
    public boolean update(Instant now) {
        if (changedNodes.isEmpty() && current.isEmpty()) {
            return false;
        }
        long before = facts.changes();
        worsened.forEach(node -> excludeIfOutgrown(node, now));
        worsened.clear();
        Set<String> nodes = changedNodes;
        changedNodes = new TreeSet<>();
        List<Loss> outside = nodes.stream()
                .map(node -> follow(node, now))
                .filter(Objects::nonNull)
                .toList();
        outside.forEach(loss -> place(loss, now));
        outside.stream()
                .filter(loss -> single.containsKey(loss.node())
                        && !losses.causesOf(loss).isEmpty())
                .forEach(loss -> current.values().stream()
                        .filter(outage -> admission.isLaterThanResponses(outage, loss, now))
                        .forEach(outage -> reviewSoon(outage, loss, now)));
        if (firedAlerts.stream().anyMatch(this::explainsOtherNodes)) {
            // it can reuse the message of an outage only in the step in which it fires
            current.values().forEach(outage -> outage.reviewBy(now));
        }
        firedAlerts.clear();
        nextDeadline = null;
        for (TrackedOutage outage : List.copyOf(current.values())) {
            if (outage.due != null && !outage.due.isAfter(now)) {
                review(outage, now);
            }
            admission.storeResponses(outage, now);
            if (outage.due != null && (nextDeadline == null || outage.due.isBefore(nextDeadline))) {
                nextDeadline = outage.due;
            }
        }
        return facts.changes() != before || !changedNodes.isEmpty();
    }

    private void excludeIfOutgrown(String node, Instant now) {
        TrackedOutage outage = latest.get(node);
        Loss loss = outage != null && outage.down.contains(node) ? losses.of(node, now) : null;
        Set<String> outgrown = loss == null ? Set.of() : admission.outgrown(outage, loss, now);
        if (!outgrown.isEmpty()) {
            exclude(outage, outgrown);
            outage.stillDown.addAll(outgrown);
            outage.reviewBy(now);
        }
    }

    /** An outage that ends because its servers have got worse, or have gone to another one, must not sound as if they were back. */
    @Override
    public StoredAlert ending(StoredAlert life, Instant now) {
        TrackedOutage outage = outageOf(life.alert());
        List<String> down = outage == null
                ? List.of()
                : Stream.of(outage.stillDown, outage.down, outage.servers)
                        .flatMap(Set::stream)
                        .distinct()
                        .filter(node -> losses.of(node, now) != null)
                        .sorted()
                        .toList();
        return down.isEmpty() ? life : life.with(life.link().endingWith("Not back yet: " + Rules.some(down)));
    }

    private boolean explainsOtherNodes(String alertId) {
        StoredAlert cause = open.apply(alertId);
        return cause != null
                && !cause.alert().alertType().equals(Outage.ALERT_TYPE)
                && session.view().concluded().consequences(alertId).stream()
                        .map(open)
                        .anyMatch(life -> life != null
                                && !Objects.equals(
                                        life.alert().node(), cause.alert().node()));
    }

    /** Notes how a node stands; returns its loss if that has an alert and belongs to no outage, and otherwise null. */
    private Loss follow(String node, Instant now) {
        Loss loss = losses.of(node, now);
        TrackedOutage outage = latest.get(node);
        if (outage != null && outage.down.contains(node)) {
            if (loss == null) {
                remove(outage, node);
            }
            reviewSoon(outage, loss, now);
            if (loss != null) {
                return null;
            }
        }
        forget(node);
        if (loss == null || loss.suspected()) {
            if (losses.isUnreachable(node)) {
                unreachable.add(node);
            }
            return null;
        }
        single.put(node, loss);
        singleByTime.add(loss);
        return loss;
    }

    private void forget(String node) {
        unreachable.remove(node);
        Stream.ofNullable(single.remove(node)).forEach(singleByTime::remove);
    }

    /** Has a loss join an outage or begin one, if it can. */
    private void place(Loss loss, Instant now) {
        if (!single.containsKey(loss.node())) {
            return;
        }
        // if two take it, then rather the one that somebody is working on
        TrackedOutage outage = current.values().stream()
                .filter(one -> one.admits(loss.lastHeard()) && mayJoin(one, loss, now))
                .min(Comparator.comparing(one -> one.responses.isEmpty()))
                .orElse(null);
        if (outage != null) {
            // also a server that does not count may be the last one with a label
            outage.sharedLabels = null;
            if (losses.counts(loss, now)) {
                responses.joined(outage, alertOf(outage), loss, losses);
                add(outage, loss.node(), loss.lastHeard(), now);
            }
            reviewSoon(outage, loss, now);
        } else if (isNews(loss) && losses.counts(loss, now)) {
            List<Loss> together = lostWith(loss, now);
            if (!together.isEmpty() && !hasOneCause(together)) {
                begin(together, now);
                // a return may have left it out
                place(loss, now);
            }
        }
    }

    private boolean mayJoin(TrackedOutage outage, Loss loss, Instant now) {
        return admission.mayJoin(outage, loss, latest.get(loss.node()) == outage, now);
    }

    /** Losses that people know already begin no outage, for example after the rules were updated. */
    private boolean isNews(Loss loss) {
        return loss.isConfirmed()
                && !NodeLosses.isKnown(loss.life())
                && losses.causesOf(loss).stream().noneMatch(cause -> explaining.contains(cause.id()));
    }

    /** The losses that count and lie closest to one, the earliest first; empty unless enough for an outage lie close enough. */
    private List<Loss> lostWith(Loss loss, Instant now) {
        List<Loss> near = near(loss.lastHeard(), null, now);
        List<Loss> most = List.of();
        int end = 0;
        for (int first = 0; first < near.size() && !near.get(first).lastHeard().isAfter(loss.lastHeard()); first++) {
            Instant last = near.get(first).lastHeard().plus(TOGETHER);
            while (end < near.size() && !near.get(end).lastHeard().isAfter(last)) {
                end++;
            }
            most = end - first > most.size() ? near.subList(first, end) : most;
        }
        return most.size() >= facts.size() ? most : List.of();
    }

    /**
     * The losses outside the outages that count and were last heard around an instant, the earliest first. Left out are those that a
     * response is about to cover, as their team would otherwise be paged again with another one.
     *
     * @param growing the outage that they are wanted for; null for a new one
     */
    private List<Loss> near(Instant lastHeard, TrackedOutage growing, Instant now) {
        Loss from = new Loss("", lastHeard.minus(TOGETHER), null, false);
        Loss until = new Loss("", lastHeard.plus(TOGETHER).plusMillis(1), null, false);
        return Stream.concat(singleByTime.subSet(from, until).stream().map(Loss::node), unreachable.stream())
                .map(node -> losses.of(node, now))
                .filter(loss -> loss != null
                        && !loss.lastHeard().isBefore(from.lastHeard())
                        && loss.lastHeard().isBefore(until.lastHeard())
                        && losses.counts(loss, now))
                .filter(loss -> current.values().stream()
                        .noneMatch(other -> other != growing
                                && !other.responses.isEmpty()
                                && other.admits(loss.lastHeard())
                                && mayJoin(other, loss, now)))
                .sorted(Loss.EARLIEST_FIRST)
                .toList();
    }

    /** Whether one cause explains the losses as a whole, or at least all that are confirmed so far. */
    private boolean hasOneCause(List<Loss> together) {
        List<String> confirmed =
                together.stream().filter(Loss::isConfirmed).map(Loss::node).toList();
        explaining.removeIf(id -> open.apply(id) == null);
        Map<String, Set<String>> explained = NodeLosses.explained(together, losses::causesOf);
        explained
                .values()
                .removeIf(nodes -> !TrackedOutage.isExplained(nodes.size(), together.size(), facts.size())
                        && !nodes.containsAll(confirmed));
        explaining.addAll(explained.keySet());
        return !explained.isEmpty();
    }

    private void begin(List<Loss> together, Instant now) {
        latest.values().removeIf(old -> current.get(old.name) != old && ended.get(old.name) != old);
        TrackedOutage outage = returning(together, now);
        List<Loss> own = joining(outage, together, now);
        ended.remove(outage.name);
        current.put(outage.name, outage);
        outage.expectReturn(now);
        own.forEach(loss -> add(outage, loss.node(), loss.lastHeard(), now));
        addAdmitted(outage, own.get(0).lastHeard(), now);
        addAdmitted(outage, own.get(own.size() - 1).lastHeard(), now);
        outage.reviewBy(now);
    }

    private void addAdmitted(TrackedOutage outage, Instant around, Instant now) {
        for (Loss loss : joining(outage, near(around, outage, now), now)) {
            if (outage.admits(loss.lastHeard())) {
                add(outage, loss.node(), loss.lastHeard(), now);
            }
        }
    }

    private List<Loss> joining(TrackedOutage outage, List<Loss> some, Instant now) {
        return some.stream().filter(loss -> mayJoin(outage, loss, now)).toList();
    }

    /** The outage that is over and returns with some of these servers; otherwise a new one for all of them. */
    private TrackedOutage returning(List<Loss> together, Instant now) {
        return together.stream()
                .map(loss -> latest.get(loss.node()))
                .filter(old ->
                        old != null && (current.get(old.name) == old ? !old.isOngoing() : ended.mayReturn(old, now)))
                .distinct()
                .filter(old -> areMostlyOf(old, joining(old, together, now)))
                .findFirst()
                .orElseGet(() -> new TrackedOutage(freeKey(together, now), facts::size));
    }

    /** Whether some servers are enough for an outage, and most of them belonged to one the last time. */
    private boolean areMostlyOf(TrackedOutage old, List<Loss> some) {
        return some.size() >= facts.size()
                && some.stream().filter(loss -> latest.get(loss.node()) == old).count() * 2 > some.size();
    }

    /** A subject that neither another outage nor a silence has, as that silence was meant for other servers. */
    private AlertKey freeKey(List<Loss> together, Instant now) {
        String first =
                together.stream().map(Loss::node).min(Comparator.naturalOrder()).orElseThrow();
        AlertKey key = key(first + " and others");
        for (int number = 2;
                current.containsKey(key.subject())
                        || ended.mayReturn(ended.get(key.subject()), now)
                        || responses.isSilenced(key, now);
                number++) {
            key = key(first + " and others (" + number + ")");
        }
        return key;
    }

    private void add(TrackedOutage outage, String node, Instant lastHeard, Instant at) {
        forget(node);
        latest.put(node, outage);
        outage.add(node, lastHeard, at);
        facts.putNode(node, outage.name);
    }

    private void remove(TrackedOutage outage, String node) {
        outage.down.remove(node);
        facts.putNode(node, null);
    }

    /** @param loss the one that has changed; null if its server is back */
    private void reviewSoon(TrackedOutage outage, Loss loss, Instant now) {
        boolean atOnce = outage.down.size() <= REVIEWED_AT_ONCE
                || outage.isOngoing() != outage.wasOngoing
                || outage.severity == null
                || loss != null && loss.life().alert().severity().compareTo(outage.severity) > 0;
        outage.reviewBy(atOnce ? now : outage.reviewedAt.plus(REVIEW_DELAY));
    }

    private void review(TrackedOutage outage, Instant now) {
        outage.due = null;
        outage.reviewedAt = now;
        if (outage.returnExpectedUntil != null && !outage.returnExpectedUntil.isAfter(now)) {
            outage.returnExpectedUntil = null;
            release(outage, outage.down);
        }
        List<Loss> down = new ArrayList<>();
        for (String node : List.copyOf(outage.down)) {
            Loss loss = losses.of(node, now);
            if (loss == null) {
                release(outage, List.of(node));
            } else {
                down.add(loss);
            }
        }
        outage.followReturns(now);
        outage.wasOngoing = outage.isOngoing();
        if (!outage.wasOngoing && alertOf(outage) == null) {
            release(outage, outage.down);
            facts.putOutage(outage.name, null);
            ended.add(current.remove(outage.name));
            return;
        }
        String formerCause = outage.cause;
        StoredAlert life = alertOf(outage);
        outage.escalates = life != null
                && life.phase() == AlertPhase.ACTIVE
                && life.alert().level() > 0
                && !life.alert().acknowledged()
                && !life.alert().escalationPaused();
        outage.causesOfOthers = admission.causesOfOthers(outage, single.keySet(), current.values(), now);
        facts.putOutage(outage.name, review.run(outage, down, now));
        if (outage.cause != null && !outage.cause.equals(formerCause)) {
            current.values().stream().filter(other -> other != outage).forEach(other -> other.reviewBy(now));
        }
        // a router that explains the outage, or servers outside it, is one of its servers but not its consequence
        Set<String> routers = Stream.concat(Stream.ofNullable(outage.cause), outage.causesOfOthers.stream())
                .map(open)
                .filter(Objects::nonNull)
                .map(cause -> cause.alert().node())
                .collect(Collectors.toSet());
        outage.down.forEach(node -> facts.putNode(node, routers.contains(node) ? null : outage.name));
        outage.reviewBy(outage.returnExpectedUntil);
        outage.reviewBy(down.stream().anyMatch(Loss::suspected) ? now.plus(SUSPECTS_REVIEWED_EVERY) : null);
    }

    /** Takes servers out of an outage for good. */
    private void exclude(TrackedOutage outage, Set<String> nodes) {
        release(outage, nodes);
        outage.exclude(nodes);
        nodes.forEach(latest::remove);
    }

    /** Has some servers of an outage looked at as if it did not exist. */
    private void release(TrackedOutage outage, Collection<String> nodes) {
        for (String node : List.copyOf(nodes)) {
            remove(outage, node);
            changedNodes.add(node);
        }
    }

    private StoredAlert alertOf(TrackedOutage outage) {
        return alerts.life(outage.key);
    }

    private AlertKey key(String name) {
        return new AlertKey(cluster, Outage.ALERT_TYPE, name);
    }
}
