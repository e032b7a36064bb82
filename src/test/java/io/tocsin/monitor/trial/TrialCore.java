package io.tocsin.monitor.trial;

import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.paging.AlertFacts;
import io.tocsin.monitor.paging.AlertFacts.Row;
import io.tocsin.monitor.paging.Message;
import io.tocsin.monitor.paging.Pager;
import io.tocsin.monitor.paging.Response;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.trial.TrialNotifications.Sent;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Feeds a pager with the alerts of a monitor and with what people do, and returns its notifications. */
public final class TrialCore {
    private static final int MOST_ROUNDS = 100;

    /** The alert about a switch fires a round before those about its servers. */
    private static final Duration DETECTION = Duration.ofSeconds(45);

    /** What is kept of an open alert beside the pager. */
    private static final class Open {
        final String id;
        final RoutedRows routed;

        /** The colleagues to whom it was passed, each as a row with one step. */
        final Map<String, Row> added = new LinkedHashMap<>();

        /** Each chat with each person of whom it was told. */
        final Set<List<String>> toldUnreachable = new HashSet<>();

        List<Row> rows = List.of();

        Open(String id, Instant longAgo) {
            this.id = id;
            this.routed = new RoutedRows(longAgo);
        }
    }

    private final Supplier<ClusterMonitor> monitor;
    private final Instant begin;
    private final Pager pager;
    private final TrialNotifications notifications;
    private final Map<String, Open> open = new HashMap<>();
    private final Map<String, Alert> latest = new HashMap<>();
    private final Map<String, Alert> fired = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private final List<Sent> sent = new ArrayList<>();

    /** The last default rows at each severity, for pending alerts, which no rule routes. */
    private final Map<Severity, List<Row>> defaults = new HashMap<>();

    /** For the monitor that is running at each time, from an instant before its first alert. */
    public TrialCore(Supplier<ClusterMonitor> monitor, Instant begin) {
        this.monitor = monitor;
        this.begin = begin;
        Predicate<String> keepsIncidents =
                name -> monitor.get().outputs().incidentReceivers().contains(name);
        pager = new Pager(keepsIncidents);
        notifications = new TrialNotifications(latest::get, fired::get, keepsIncidents);
    }

    /** When {@link #decide} has to be called although the monitor has nothing to do; null if never. */
    public Instant nextDue() {
        Instant handOver = open.isEmpty() ? Instant.MAX : recipients().nextChange(now());
        return Stream.concat(pager.nextDue().stream(), Stream.of(handOver).filter(Instant.MAX::isAfter))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Call it after each step of the monitor. */
    public List<Notification> decide() {
        putFacts();
        List<Notification> decided = new ArrayList<>();
        int rounds = 0;
        do {
            if (rounds++ > MOST_ROUNDS) {
                throw new IllegalStateException("the pager does not settle at " + now());
            }
            for (Message message : pager.decide(now())) {
                for (Sent one : notifications.of(message)) {
                    sent.add(one);
                    decided.add(one.notification());
                }
            }
        } while (pager.nextDue().filter(due -> !due.isAfter(now())).isPresent());
        if (recipients().hasFailures()) {
            open.forEach((key, state) -> decided.addAll(whyUnreachable(key, state)));
        }
        return decided;
    }

    /** The acknowledgement that covers an open alert. */
    public Optional<Ack> ack(Alert alert) {
        return pager.responseTo(key(alert))
                .map(one ->
                        new Ack(one.at(), one.by(), "", one.until().equals(Instant.MAX) ? null : one.until(), false));
    }

    private void putFacts() {
        List<StoredAlert> lives = monitor.get().registry().openLives().stream()
                .sorted(Comparator.comparing((StoredAlert life) -> life.alert().since())
                        .thenComparing(life -> key(life.alert())))
                .toList();
        Set<String> ids = lives.stream().map(life -> life.alert().id()).collect(Collectors.toSet());
        for (String key : List.copyOf(open.keySet())) {
            if (!ids.contains(open.get(key).id)
                    || !key.equals(
                            key(monitor.get().registry().life(open.get(key).id).alert()))) {
                open.remove(key);
                pager.remove(key, now());
            }
        }
        ConcludedLinks links = new ConcludedLinks(monitor.get());
        for (boolean pending : List.of(false, true)) {
            lives.stream()
                    .filter(life -> pending == (life.alert().state() == AlertState.PENDING))
                    .forEach(life -> put(life, links));
        }
    }

    private void put(StoredAlert life, ConcludedLinks links) {
        Alert alert = life.alert();
        String key = key(alert);
        latest.put(key, alert);
        if (alert.state() != AlertState.PENDING) {
            fired.put(key, alert);
        }
        keys.put(alert.id(), key);
        Open state = open.computeIfAbsent(key, _ -> new Open(alert.id(), begin.minusSeconds(1)));
        boolean escalates = alert.severity() == Severity.CRITICAL
                || !life.tracking().history().flaps();
        List<Row> rows =
                new ArrayList<>(state.routed.of(alert, escalates, monitor.get().session(), recipients(), now()));
        boolean hasOwner =
                !monitor.get().session().concluded().targets(alert.id()).isEmpty();
        if (alert.state() == AlertState.PENDING) {
            rows = rowsOnceItFires(alert);
        } else if (!hasOwner && !rows.isEmpty() && !alert.alertType().equals("quorum_lost")) {
            defaults.put(alert.severity(), List.copyOf(rows));
        }
        state.rows = List.copyOf(rows);
        rows.addAll(state.added.values());
        List<String> asked = state.added.keySet().stream()
                .filter(name -> state.added.get(name).opened().equals(now()))
                .toList();
        pager.put(
                key,
                new AlertFacts(
                        alert.severity(),
                        life.tracking().holds().stream()
                                .map(LifecycleState.Hold::severity)
                                .reduce(alert.severity(), (one, other) -> one.compareTo(other) < 0 ? other : one),
                        // a colleague is called at once, also between two returns
                        asked.isEmpty() ? links.state(life) : AlertFacts.State.FAILING,
                        alert.state() == AlertState.PENDING
                                ? monitor.get().suppressions().silence(alert, now()) != null
                                : links.isMuted(life),
                        rows,
                        state.routed.people(alert, rows, escalates, asked),
                        links.of(life),
                        links.drain(life),
                        state.routed.group(alert)));
    }

    private List<Row> rowsOnceItFires(Alert alert) {
        var session = monitor.get().session();
        List<RowTarget> targets = session.rowSettings()
                .targets(session.rules()
                        .routes()
                        .applyingTo(alert, hours -> hours.include(now(), session.rowSettings())));
        List<Row> rows = new ArrayList<>();
        targets.forEach(one -> rows.add(new Row(one.receivers(), one.steps(), one.delay(), Row.ALWAYS, false)));
        // a warning may be the first sign of a critical alert, and a page shows a pending alert at its own severity
        List<Row> usual = defaults.getOrDefault(Severity.CRITICAL, defaults.getOrDefault(Severity.WARNING, List.of()));
        if (targets.isEmpty()) {
            rows.addAll(usual);
        }
        return rows;
    }

    /** The channels that know a critical alert hear once of each person who was paged for it, and cannot be reached. */
    private List<Notification> whyUnreachable(String key, Open state) {
        if (latest.get(key).severity() != Severity.CRITICAL
                || pager.responseTo(key).isPresent()) {
            return List.of();
        }
        Map<String, Notification> told = new TreeMap<>();
        sent.stream()
                .filter(one -> one.part().names().containsKey(key)
                        && one.part().page().own().contains(key))
                .filter(one -> !one.part().at().isBefore(latest.get(key).since()))
                .forEach(one -> told.put(one.notification().receiver(), one.notification()));
        List<String> people = told.keySet().stream()
                .flatMap(receiver -> recipients().personOf(receiver).stream())
                .filter(recipients()::isUnreachable)
                .toList();
        return state.rows.stream()
                .flatMap(row -> row.names().stream())
                .filter(name -> told.containsKey(name)
                        && !monitor.get().outputs().incidentReceivers().contains(name))
                .flatMap(chat -> people.stream()
                        .filter(person -> state.toldUnreachable.add(List.of(chat, person)))
                        .map(person -> TrialNotifications.saying(
                                told.get(chat).alert(),
                                chat,
                                ChangeKind.ROUTED,
                                null,
                                recipients().whyUnreachable(person),
                                now())))
                .toList();
    }

    private Row stepAt(String name) {
        return new Row(
                List.of(),
                List.of(new EscalationStep(List.of(name), Duration.ZERO, Duration.ZERO)),
                Duration.ZERO,
                now(),
                true);
    }

    /** Carries out a command about an alert, and returns whether it is accepted. */
    public boolean execute(Command command) {
        return switch (command) {
            case Command.Acknowledge ack -> acknowledge(ack, AccountScope.ALL);
            case Command.Limited limited -> acknowledge((Command.Acknowledge) limited.command(), limited.scope());
            // whoever is not asked for the title itself acknowledges instead of silencing it
            case Command.AcknowledgeForTeam team ->
                read(
                                        team.ack().alertId(),
                                        team.ack().by(),
                                        team.ack().via(),
                                        team.ack().asOf())
                                .filter(part -> !part.page()
                                        .own()
                                        .contains(keys.get(team.ack().alertId())))
                                .isPresent()
                        && acknowledge(team.ack(), AccountScope.ALL);
            case Command.Withdraw withdraw -> withdraw(withdraw.alertId(), withdraw.by(), Set.of());
            case Command.NextPerson next -> passOn(next);
            default -> monitor.get().execute(command, now()).reason() == null;
        };
    }

    /** The latest message about an alert that a person has got, as far as it is about that alert. */
    private Optional<Message> read(String alertId, String person, String via, Instant asOf) {
        return sent.reversed().stream()
                .filter(one -> one.notification().alertId().equals(alertId))
                .filter(one -> via == null
                        ? isOf(person, one.notification().receiver())
                        : via.equals(one.notification().receiver()))
                .filter(one -> asOf == null || one.part().at().isBefore(asOf.plusSeconds(1)))
                .map(Sent::part)
                .filter(part -> switch (part.kind()) {
                    case RING, TRIGGER, QUIET -> true;
                    case NOTE -> !part.page().title().equals(keys.get(alertId));
                    case TAKEN, PARTLY_RESOLVED, RESOLVED -> false;
                })
                .findFirst();
    }

    private boolean isOf(String person, String receiver) {
        return receiver.equals(person) || receiver.startsWith(person + "-") || receiver.startsWith(person + "/");
    }

    private boolean acknowledge(Command.Acknowledge ack, AccountScope scope) {
        Optional<Message> read = read(ack.alertId(), ack.by(), ack.via(), ack.asOf());
        if (read.isEmpty()) {
            return false;
        }
        if (ack.setsDuration()) {
            withdraw(ack.alertId(), ack.by(), Set.of());
        }
        Instant until = ack.lasts() == null ? Instant.MAX : now().plus(ack.lasts());
        Predicate<String> permitted =
                key -> !scope.isLimited() || latest.get(key).node() != null && scope.allows(latest.get(key));
        List<String> servers = sent.stream()
                .filter(one -> one.part() == read.get())
                .map(one -> one.notification().alert())
                .filter(SeveralNodes::isPlace)
                .flatMap(place -> place.namedNodes().stream())
                .toList();
        Instant detected = read.get().at().plus(DETECTION);
        Predicate<String> counted = key -> SeveralNodes.isLoss(latest.get(key))
                && servers.contains(latest.get(key).node())
                && fired.get(key).firedAt().isBefore(detected);
        pager.respond(new Response(read.get(), ack.by(), now(), until, counted, permitted));
        return true;
    }

    private List<Response> responses(String alertId, String person) {
        Stream<String> named =
                read(alertId, person, null, null).stream().flatMap(part -> part.names().keySet().stream());
        return Stream.concat(Stream.of(keys.get(alertId)), named)
                .flatMap(key -> pager.responseTo(key).stream()
                        .filter(one -> one.by().equals(person) || key.equals(keys.get(alertId))))
                .distinct()
                .toList();
    }

    private boolean withdraw(String alertId, String person, Set<String> passedOnBy) {
        List<Response> given = responses(alertId, person);
        given.forEach(one -> pager.withdraw(one, passedOnBy, now()));
        return !given.isEmpty();
    }

    private boolean passOn(Command.NextPerson next) {
        StoredAlert life = monitor.get().registry().life(next.alertId());
        if (life == null
                || !life.phase().mayBePassedOn()
                || next.to().equals(next.by())
                || recipients().isUnreachable(next.to())) {
            return false;
        }
        Set<String> own = new HashSet<>(Set.of(keys.get(next.alertId())));
        read(next.alertId(), next.by(), null, null).ifPresent(part -> {
            own.clear();
            own.addAll(part.page().own());
            own.retainAll(part.names().keySet());
        });
        own.retainAll(open.keySet());
        if (own.isEmpty()) {
            return false;
        }
        Set<String> passer = recipients().receivers().stream()
                .filter(one -> recipients().belongsTo(one, next.by()))
                .collect(Collectors.toSet());
        withdraw(next.alertId(), next.by(), passer);
        own.forEach(key -> pager.responseTo(key).ifPresent(other -> pager.withdraw(other, passer, now())));
        own.forEach(key -> open.get(key).added.put(next.to(), stepAt(next.to())));
        return true;
    }

    private static String key(Alert alert) {
        return alert.key().toString();
    }

    private Recipients recipients() {
        return monitor.get().recipients();
    }

    private Instant now() {
        return monitor.get().now();
    }
}
