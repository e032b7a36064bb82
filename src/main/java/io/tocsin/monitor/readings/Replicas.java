package io.tocsin.monitor.readings;

import io.tocsin.evaluate.LabelChange;
import io.tocsin.evaluate.LastingReadings;
import io.tocsin.evaluate.PutResult;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.sources.ServiceInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Numbers the processes of a service on one node, so that each has its own series, and a restart with a new id continues them.
 *
 * <p>A new id may be a further replica or a successor, so its readings wait until each known replica has reported again or is silent. It
 * then takes the number of the one that fell silent last, or else a free one. After a rolling restart it takes that number later.
 *
 * <p>The numbers are stored as {@link LastingReadings} are, so replicas do not swap their alerts after a restart or failover.
 */
public final class Replicas {
    @Limit("processes of one OpenTelemetry service on one node")
    private static final int MOST_OF_A_SERVICE = 256;

    @Limit("OpenTelemetry processes of a monitored cluster that are told apart")
    private static final int MOST = 20_000;

    @Limit("readings of new OpenTelemetry processes that wait for their predecessors")
    private static final int MOST_HELD = 50_000;

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    /** Processes that appear within this time of the first one of their service have started with it. */
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    private static final Duration REVIEW_EVERY = Duration.ofSeconds(1);
    private static final Duration SWEEP_EVERY = Duration.ofHours(1);

    private record Id(String node, String name) {}

    private static final class Service {
        private final TreeMap<Integer, Replica> numbered = new TreeMap<>();
        private final List<Replica> waiting = new ArrayList<>(1);

        /** When its first process appeared; null if it was restored. */
        private Instant since;
    }

    private final RuleSession session;
    private final AlertRegistry alerts;
    private final LateReadings late;
    private final SessionInput input;
    private final Duration staleAfter;
    private final Instant begin;
    private final Map<Id, Service> services = new HashMap<>();
    private final Map<Id, Replica> replicas = new LinkedHashMap<>();

    /** Those that have a waiting process, or whose newest one has just reported. */
    private final Set<Service> changing = new LinkedHashSet<>();

    /** By key, the rows that have changed since the last {@link #addChangesTo}; null for one to delete. */
    private final Map<String, Reading> unwritten = new LinkedHashMap<>();

    private int held;
    private Instant reviewedAt;
    private Instant sweptAt;

    /** Goes on with those among some stored readings. */
    public Replicas(
            RuleSession session,
            AlertRegistry alerts,
            LateReadings late,
            SessionInput input,
            Duration staleAfter,
            List<Reading> stored,
            Instant now) {
        this.session = session;
        this.alerts = alerts;
        this.late = late;
        this.input = input;
        this.staleAfter = staleAfter;
        this.begin = now;
        this.reviewedAt = now;
        this.sweptAt = now;
        stored.stream().filter(Replica::isStored).forEach(row -> {
            Replica one = Replica.restored(row, now);
            replicas.put(new Id(one.node, one.name), one);
            services.computeIfAbsent(serviceId(one.node, one.name), any -> new Service())
                    .numbered
                    .put(one.number, one);
        });
    }

    /** Whether a stored reading belongs here, and not into the session of the rules. */
    public static boolean isOwn(Reading stored) {
        return Replica.isStored(stored);
    }

    private static Id serviceId(String node, String name) {
        return new Id(node, ServiceInstance.service(name));
    }

    /**
     * Passes a reading on with the number of its process.
     *
     * @return null if it waits for {@link #review}
     */
    PutResult put(Reading reading, Instant now, Function<Reading, PutResult> next) {
        String name = ServiceInstance.of(reading.head());
        if (name == null || reading.node() == null || reading.labels().containsKey(ServiceInstance.NUMBER)) {
            return next.apply(reading);
        }
        Replica replica = replicas.get(new Id(reading.node(), name));
        if (replica == null) {
            return ofNewProcess(reading, name, now, next);
        }
        replica.hear(reading.head(), now);
        if (replica.number == 0) {
            replica.held.add(reading);
            held++;
            return null;
        }
        if (replica.lacksPredecessor) {
            changing.add(services.get(serviceId(replica.node, name)));
        }
        return next.apply(withNumber(replica, reading));
    }

    /** The head of an event with the number of its process; null if that has none yet. */
    Head numbered(Head head, UnaryOperator<String> nodeOf) {
        String name = ServiceInstance.of(head);
        Replica replica =
                name == null || head.node() == null ? null : replicas.get(new Id(nodeOf.apply(head.node()), name));
        return replica == null ? head : replica.number == 0 ? null : replica.numbered(head);
    }

    private static Reading withNumber(Replica replica, Reading reading) {
        return replica.number == 1 ? reading : reading.with(replica.numbered(reading.head()));
    }

    private PutResult ofNewProcess(Reading reading, String name, Instant now, Function<Reading, PutResult> next) {
        Id id = serviceId(reading.node(), name);
        Service service = services.get(id);
        // a former owner hands over the last reading of each series, and some are of processes that have been replaced
        boolean handedOver =
                service != null && service.since == null && reading.receivedAt().isBefore(begin);
        if (handedOver || service == null && replicas.size() >= MOST) {
            return next.apply(reading);
        }
        if (service == null) {
            service = new Service();
            service.since = now;
            services.put(id, service);
        }
        boolean replaces = service.numbered.values().stream()
                        .filter(one -> one.isSilentAt(now))
                        .count()
                > service.waiting.size();
        boolean full = service.numbered.size() + service.waiting.size() >= MOST_OF_A_SERVICE || replicas.size() >= MOST;
        if (full && !replaces) {
            return PutResult.FULL;
        }
        Replica replica = new Replica(reading.head(), now);
        replicas.put(new Id(replica.node, name), replica);
        service.waiting.add(replica);
        changing.add(service);
        return put(reading, now, next);
    }

    /** When {@link #review} has to be called at the latest; null if nothing is due. */
    Instant nextDue() {
        return Deadlines.earliest(
                changing.isEmpty() ? null : reviewedAt.plus(REVIEW_EVERY),
                replicas.isEmpty() ? null : sweptAt.plus(SWEEP_EVERY));
    }

    /** Call it after each batch. Decides what can be decided, and passes on the readings that have waited for that. */
    void review(Instant now, Consumer<Reading> released) {
        reviewedAt = now;
        for (Service service : changing.isEmpty() ? List.<Service>of() : List.copyOf(changing)) {
            while (!service.waiting.isEmpty() && isDecided(service.waiting.get(0), service, now)) {
                Replica replica = service.waiting.remove(0);
                admit(replica, service, now);
                held -= replica.held.size();
                replica.held.forEach(reading -> released.accept(withNumber(replica, reading)));
                replica.held = List.of();
            }
            if (service.waiting.isEmpty()) {
                List.copyOf(service.numbered.values()).forEach(one -> findPredecessor(one, service));
                changing.remove(service);
            }
        }
        if (!sweptAt.plus(SWEEP_EVERY).isAfter(now)) {
            sweptAt = now;
            sweep(now.minus(staleAfter));
        }
    }

    private boolean isDecided(Replica replica, Service service, Instant now) {
        if (held > MOST_HELD || !replica.since.plus(LONGEST_WAIT).isAfter(now)) {
            return true;
        }
        boolean together = service.since != null && replica.since.isBefore(service.since.plus(TOGETHER));
        return service.numbered.values().stream()
                .allMatch(one ->
                        one.heardAt.isAfter(replica.since) || one.isSilentAt(now) || together && !hasAlerts(one));
    }

    private void admit(Replica replica, Service service, Instant now) {
        Replica silent = service.numbered.values().stream()
                .filter(one -> one.isSilentAt(now))
                .max(Comparator.<Replica, Instant>comparing(one -> one.heardAt).thenComparing(this::hasAlerts))
                .orElse(null);
        replica.lacksPredecessor = silent == null
                ? !service.numbered.isEmpty()
                : silent.heardAt.plus(Replica.OVERLAP).isBefore(replica.since);
        int number = silent == null ? 1 : silent.number;
        while (silent == null && service.numbered.containsKey(number)) {
            number++;
        }
        assign(replica, number, service);
    }

    /** Of the two sets of series, the one with alerts goes on, and else the older one. */
    private void findPredecessor(Replica replica, Service service) {
        Replica old = !replica.lacksPredecessor || service.numbered.get(replica.number) != replica
                ? null
                : service.numbered.values().stream()
                        .filter(replica::succeeds)
                        .findFirst()
                        .orElse(null);
        if (old == null) {
            replica.lacksPredecessor &= service.numbered.values().stream()
                    .anyMatch(one -> one != replica
                            && !one.isSilentAt(replica.heardAt)
                            && one.heardAt.isBefore(replica.since.plus(Replica.OVERLAP)));
            return;
        }
        replica.lacksPredecessor = false;
        input.settleReadings();
        boolean moves = hasAlerts(old) || !hasAlerts(replica);
        Replica given = moves ? replica : old;
        late.forget(given.node, given::has);
        session.removal().forget(given.node, given::has);
        input.endForgotten(replica.name + " has replaced " + old.name + ", and one set of series goes on for both");
        release(given, service);
        if (moves) {
            assign(replica, old.number, service);
        } else {
            replicas.remove(new Id(old.node, old.name));
        }
    }

    private void assign(Replica replica, int number, Service service) {
        replica.number = number;
        Replica former = service.numbered.put(number, replica);
        if (former != null) {
            replicas.remove(new Id(former.node, former.name));
        }
        Reading row = replica.stored();
        unwritten.put(row.key(), row);
    }

    private void release(Replica replica, Service service) {
        service.numbered.remove(replica.number);
        unwritten.put(replica.stored().key(), null);
    }

    /** Forgets the processes that were last heard before an instant, unless an alert waits for their successor. */
    private void sweep(Instant before) {
        for (Replica one : List.copyOf(replicas.values())) {
            if (one.number > 0 && one.heardAt.isBefore(before) && !hasAlerts(one)) {
                release(one, services.get(serviceId(one.node, one.name)));
                replicas.remove(new Id(one.node, one.name));
            }
        }
        services.values().removeIf(service -> service.numbered.isEmpty() && service.waiting.isEmpty());
    }

    private boolean hasAlerts(Replica replica) {
        Set<String> series = session.view().lookup().readingsOf(replica.node).stream()
                .filter(replica::has)
                .map(Reading::key)
                .collect(Collectors.toSet());
        return alerts.openLives().stream()
                .filter(life -> replica.node.equals(life.alert().node()))
                .flatMap(life -> AlertEvidence.facts(life).stream())
                .map(LabelChange::seriesOf)
                .anyMatch(one -> one != null && (replica.has(one) || series.contains(one.key())));
    }

    /** Some changes of stored readings, and those here since the last call. */
    public LastingReadings.Changes addChangesTo(LastingReadings.Changes others) {
        if (unwritten.isEmpty()) {
            return others;
        }
        List<Reading> stored = new ArrayList<>(others.stored());
        List<String> gone = new ArrayList<>(others.gone());
        unwritten.forEach((key, row) -> {
            if (row == null) {
                gone.add(key);
            } else {
                stored.add(row);
            }
        });
        unwritten.clear();
        return new LastingReadings.Changes(stored, gone);
    }

    /** Some stored readings, and all that are stored here. */
    public List<Reading> addAllTo(List<Reading> others) {
        List<Reading> all = new ArrayList<>(others);
        replicas.values().stream().filter(one -> one.number > 0).forEach(one -> all.add(one.stored()));
        return all;
    }
}
