package io.tocsin.membership;

import io.tocsin.model.Head;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves work away from a member that runs but cannot do it. The parts of a member {@linkplain #offer offer} all work of their
 * configuration, and say when some of it {@linkplain #suspect fails}. All members then {@linkplain ConnectionTrials try to connect},
 * tell one another the result, and {@link WorkPlacement} decides. Never blocks. Thread-safe.
 */
public final class WorkSharing {
    /** How long a connection that is only tried may take. */
    public static final Duration CONNECT_LIMIT = Duration.ofSeconds(ConnectionTrials.CONNECT_ROUNDS);

    /** For a process without other members. It keeps nothing, and nothing moves. */
    public static final WorkSharing ALONE = new WorkSharing(null, false, () -> true);

    /** The observer in the health checks of several members. */
    static final String COMMON_OBSERVER = "Tocsin";

    /** How long work may stay undone before the alert becomes critical. */
    static final int CRITICAL_ROUNDS = 120;

    /** The same as a duration. */
    public static final Duration CRITICAL_AFTER = Duration.ofSeconds(CRITICAL_ROUNDS);

    /** One failed connection of the other member does not end the alert. */
    private static final int BLAME_ROUNDS = 15;

    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    private final String self;
    private final BooleanSupplier storeWorks;
    private final Map<String, Map<Long, Offer>> offers = new ConcurrentHashMap<>();
    private final ConnectionTrials trials = new ConnectionTrials(this::connectionTo);
    private final MemberLinks links = new MemberLinks();
    private final TakeoverGrace grace = new TakeoverGrace();
    /** By the name of a query of this member, why nobody has taken its results for two minutes. */
    private final Map<String, String> untakenResults = new ConcurrentSkipListMap<>();

    private int undoneRounds;
    private int unreachedRounds;
    private volatile boolean several;
    private volatile boolean hasOthers;
    private volatile boolean awaitsTakeover;
    private volatile ReachStatement own = ReachStatement.NONE;
    private volatile Map<String, ReachStatement> inForce = Map.of();
    private volatile ReachProblem problem;
    private volatile String alertCluster = Head.DEFAULT_CLUSTER;

    /**
     * Work that this member could do.
     *
     * @param connect connects to its destination and disconnects again, without sending a request; called on any thread
     */
    public record Offer(Work work, Supplier<Future<?>> connect) {}

    /**
     * For one member.
     *
     * @param several whether its configuration names other members
     * @param storeWorks whether it can write to the shared store at present
     */
    WorkSharing(String self, boolean several, BooleanSupplier storeWorks) {
        this.self = self;
        this.several = several;
        this.storeWorks = storeWorks;
    }

    /**
     * Sets the work that this member could do, whichever member does it at present.
     *
     * @param group such as {@code scrape job node}; replaces the former offers of that group
     */
    public void offer(String group, List<Offer> all) {
        if (all.isEmpty() || self == null) {
            offers.remove(group);
        } else {
            offers.put(
                    group,
                    all.stream().collect(Collectors.toMap(one -> one.work().destination(), one -> one, (a, b) -> a)));
        }
    }

    /** Says that work has got no response, or is waiting for one. Work that was not offered is ignored. */
    public void suspect(Work work) {
        if (hasOthers) {
            synchronized (this) {
                trials.suspect(work.destination());
            }
        }
    }

    /**
     * Says that the results of a query have not been taken for {@link #CRITICAL_AFTER}, which is a critical {@link #problem}.
     *
     * @param why null if they are taken, or this member no longer runs the query
     */
    public void resultsNotTaken(String query, String why) {
        if (why == null) {
            untakenResults.remove(query);
        } else if (self != null) {
            untakenResults.put(query, why);
        }
    }

    /** Whether a link between members has failed, so that the {@link Work#resultClusters} of queries decide where these run. */
    public boolean lacksLinks() {
        return inForce.values().stream().anyMatch(one -> !one.cutFrom().isEmpty());
    }

    /** Whether targets or queries are about to move, so that missing readings prove nothing; for 25 seconds at most. */
    public boolean awaitsTakeover() {
        return awaitsTakeover;
    }

    /**
     * The observer for the health checks of this member. Several members are one observer, also while only one of them runs, as a
     * member's share of the targets says nothing about a network.
     *
     * @param host the name of this member, which applies if it is the only one
     */
    public String observer(String host) {
        return several ? COMMON_OBSERVER : host;
    }

    /** Whether this process is one of several members, even if the others do not run at present. */
    public boolean isOneOfSeveral() {
        return several;
    }

    /** Names the monitored cluster that has the alerts about this member. */
    public void alertsIn(String cluster) {
        alertCluster = cluster;
    }

    /**
     * The members whose lost link this one reports. So that a link has one alert, only one end reports it: the owner that raises the
     * alert if that is one of them, as the report of the other end would not arrive.
     *
     * @param silent those that do not answer requests for their clocks, which counts for members that are not asked for statements
     */
    synchronized Set<String> linksToReport(Set<String> silent, Placement placement) {
        Map<String, ReachStatement> others = links.statements();
        String owner = placement.ownerOf(alertCluster);
        Set<String> reported = new TreeSet<>(silent);
        reported.removeAll(others.keySet());
        for (String member : own.cutFrom()) {
            boolean ownerReports = own.cutFrom().contains(String.valueOf(owner))
                    || others.getOrDefault(owner, ReachStatement.NONE).cutFrom().contains(member);
            if (self.equals(owner) || !ownerReports && self.compareTo(member) < 0) {
                reported.add(member);
            }
        }
        return reported;
    }

    /** What this member cannot reach although another member does; empty if there is nothing. */
    public Optional<ReachProblem> problem() {
        return Optional.ofNullable(problem);
    }

    /** {@code host:port} of the member that should do the work; null if there is none. */
    String memberFor(Work work, Placement placement) {
        return new WorkPlacement(placement, inForce).memberFor(work);
    }

    /** What this member tells the others; the same object until it changes. */
    ReachStatement statement() {
        return own;
    }

    /** Takes the answer of another member. */
    synchronized void heard(String member, ReachStatement statement) {
        links.heard(member, statement);
    }

    /**
     * Lets a second pass.
     *
     * @return whether work may have moved
     */
    synchronized boolean nextRound(Placement placement) {
        Set<String> others = asked(placement);
        hasOthers = !others.isEmpty();
        several |= hasOthers;
        links.nextRound(others);
        if (hasOthers && !storeWorks.getAsBoolean()) {
            trials.suspect(ReachStatement.STORE);
        }
        Map<String, ReachStatement> all = new HashMap<>(links.statements());
        trials.nextRound(all);
        ReachStatement next = trials.statement(links.cut());
        logLinks(next.cutFrom());
        own = next.equals(own) ? own : next;
        all.put(self, own);

        Map<String, ReachStatement> before = inForce;
        inForce = all.values().stream().noneMatch(ReachStatement::movesWork) ? Map.of() : Map.copyOf(all);
        awaitsTakeover = grace.nextRound(links.anyIsLate() && offersReadings(), isContradicted(all));
        updateProblem(new WorkPlacement(placement, all));
        return !inForce.equals(before);
    }

    /** The other members whose statements this one needs. */
    Set<String> asked(Placement placement) {
        return placement.members().stream()
                .filter(member -> !member.equals(self))
                .collect(Collectors.toSet());
    }

    private Supplier<Future<?>> connectionTo(long destination) {
        if (destination == ReachStatement.STORE) {
            return () -> storeWorks.getAsBoolean() ? Future.succeededFuture() : Future.failedFuture("no heartbeat");
        }
        return offerOf(destination).map(Offer::connect).orElse(null);
    }

    private Optional<Offer> offerOf(long destination) {
        return offers.values().stream()
                .map(group -> group.get(destination))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private List<Work> offered() {
        return offers.values().stream()
                .flatMap(group -> group.values().stream())
                .map(Offer::work)
                .toList();
    }

    private boolean offersReadings() {
        return offered().stream().anyMatch(work -> work.kind() != Work.Kind.RECEIVER);
    }

    private boolean isContradicted(Map<String, ReachStatement> all) {
        return all.values().stream()
                .flatMap(one ->
                        one.missed().stream().filter(missed -> !one.givenUp().contains(missed)))
                .filter(missed ->
                        all.values().stream().anyMatch(one -> one.reached().contains(missed)))
                .flatMap(missed -> offerOf(missed).stream())
                .anyMatch(offer -> offer.work().kind() != Work.Kind.RECEIVER);
    }

    private void updateProblem(WorkPlacement stated) {
        List<Long> blamed = own.givenUp().stream()
                .filter(trials.reachedElsewhereWithin(BLAME_ROUNDS)::test)
                .toList();
        boolean store = blamed.contains(ReachStatement.STORE);
        List<Work> lost = blamed.stream()
                .flatMap(destination -> offerOf(destination).stream())
                .map(Offer::work)
                .toList();
        List<Work> receivers = new ArrayList<>(store ? offered() : List.of());
        receivers.removeIf(work -> work.kind() != Work.Kind.RECEIVER);
        boolean undone = lost.stream().anyMatch(work -> isUndone(work, work.destination(), stated))
                || receivers.stream().anyMatch(work -> isUndone(work, ReachStatement.STORE, stated));
        undoneRounds = undone ? undoneRounds + 1 : 0;
        ReachProblem next = store || !lost.isEmpty()
                ? ReachProblem.of(store, lost, outcome(undone), undoneRounds >= CRITICAL_ROUNDS)
                : null;
        String lostResults = lostResults(stated);
        if (lostResults != null) {
            next = new ReachProblem(next == null ? lostResults : lostResults + "; " + next.text(), true);
        }
        if (next != null && problem == null) {
            log.warn(LogFamily.FAILURE, "⚠️ {}", Text.clean(next.text()));
        } else if (next == null && problem != null) {
            log.info(LogFamily.SUCCESS, "★ this member no longer misses what another member reaches");
        }
        problem = next;
    }

    /**
     * Which results of queries nobody has taken for two minutes; null if there are none. If a link is missing, the owner that raises the
     * alert says so, as the report of the member that runs the queries may not arrive either.
     */
    private String lostResults(WorkPlacement stated) {
        String unreached = offered().stream()
                .filter(work -> work.kind() == Work.Kind.QUERIES)
                .sorted(Comparator.comparing(Work::shown))
                .map(work -> unreachedOwners(work, stated))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        unreachedRounds = unreached == null ? 0 : unreachedRounds + 1;
        if (unreached != null) {
            return unreachedRounds >= CRITICAL_ROUNDS
                            && self.equals(stated.placement().ownerOf(alertCluster))
                    ? unreached
                    : null;
        }
        return untakenResults.entrySet().stream()
                .findFirst()
                .map(one -> "nobody takes the results of query " + one.getKey() + ", so it raises no alerts: "
                        + one.getValue())
                .orElse(null);
    }

    private String unreachedOwners(Work queries, WorkPlacement stated) {
        String member = memberFor(queries, stated.placement());
        List<String> clusters = member == null ? List.of() : stated.unreachedClusters(queries, member);
        return clusters.isEmpty()
                ? null
                : "nobody takes the results of query server " + queries.shown() + " for cluster " + Rules.some(clusters)
                        + ", so they raise no alerts: " + member
                        + " runs its queries, and cannot reach the owner on the event bus";
    }

    private boolean isUndone(Work work, long need, WorkPlacement stated) {
        String member = memberFor(work, stated.placement());
        return member != null && stated.of(member).missed().contains(need);
    }

    private String outcome(boolean undone) {
        return undone ? "no member has taken that work over" : "others do that work for now";
    }

    private void logLinks(Set<String> cut) {
        cut.stream()
                .filter(member -> !own.cutFrom().contains(member))
                .forEach(member -> log.warn(
                        LogFamily.FAILURE,
                        "⚠️ {} does not answer on the event bus; targets and queries go to members that reach their owner",
                        member));
        own.cutFrom().stream()
                .filter(member -> !cut.contains(member))
                .forEach(member ->
                        log.info(LogFamily.SUCCESS, "★ no work is moved because of the link to {} any more", member));
    }
}
