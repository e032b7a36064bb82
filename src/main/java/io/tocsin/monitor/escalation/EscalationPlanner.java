package io.tocsin.monitor.escalation;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowSchedules;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.Escalation;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.EscalationSchedule;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides when a route reaches its next level: that of a firing alert, or that of a team which the alert affects. The rules count from
 * the last level, and each row of a table from its own start; whatever is due first makes the level. A level at which no one is on call
 * is passed over if the next one adds someone, so a ladder that repeats the same names keeps its pace.
 */
public final class EscalationPlanner {
    private static final Comparator<Candidate> ORDER = Comparator.comparing(Candidate::after)
            .thenComparing(one -> one.escalation.reason())
            .thenComparing(one -> String.join(",", one.escalation.to()));

    /** Stands in for the name of the rule behind a level that is {@link #inserted}. */
    private static final String NO_RULE = "";

    private static final String DESERTED = "Early, as those who were notified cannot be reached";

    private final SessionView session;
    private final OwnRows ownRows;
    private final Supplier<Recipients> recipients;

    /** The levels at which no one is on call, by route, in this step. The rules name the next level at the same instant. */
    private final Map<String, Vacancy> vacancies = new HashMap<>();

    private record Vacancy(Instant at, List<String> rowKeys) {}

    public EscalationPlanner(SessionView session, OwnRows ownRows, Supplier<Recipients> recipients) {
        this.ownRows = ownRows;
        this.session = session;
        this.recipients = recipients;
    }

    /**
     * Where the escalation of a route stands.
     *
     * @param life the alert whose rows and rules say how it escalates
     * @param rows the rows whose steps count
     * @param byRules whether the escalations of rules count
     * @param escalatedTo the names that it has escalated to
     * @param normal whether its problem is gone at present
     */
    public record Progress(
            StoredAlert life,
            List<RowTarget> rows,
            boolean byRules,
            int level,
            Instant levelSince,
            EscalationSchedule schedule,
            Set<String> escalatedTo,
            boolean normal) {
        /** The alert of {@link #life}. */
        public Alert alert() {
            return life.alert();
        }

        /** Where it would stand after a level. */
        public Progress after(Level reached, Instant now) {
            Set<String> names = new HashSet<>(escalatedTo);
            names.addAll(reached.names());
            return new Progress(life, rows, byRules, level + 1, now, reached.signal.schedule(), names, normal);
        }
    }

    /**
     * A level to carry out.
     *
     * @param signal with the schedule after it
     * @param rules the rule or row behind each of its escalations
     * @param onlyRows whether no rule has a part in it
     */
    public record Level(Signal.Escalate signal, Map<Escalation, String> rules, boolean onlyRows) {
        public List<String> names() {
            return signal.escalations().stream()
                    .flatMap(one -> one.to().stream())
                    .distinct()
                    .toList();
        }
    }

    /**
     * The next level of a route.
     *
     * @param due the level that is due; null if none is
     * @param next when one is due otherwise; null if never, or not before the problem is back
     */
    public record Plan(Level due, Instant next) {}

    /** What may make the next level; {@code step} is null for the escalation of a rule. */
    private record Candidate(Escalation escalation, String rule, RowSchedules.Step step) {
        Duration after() {
            return escalation.after();
        }

        /** Whether it is a step that a rule has added. */
        boolean isAdded() {
            return step != null && step.row().isOfRule();
        }

        Candidate saying(String reason) {
            return with(escalation.to(), reason);
        }

        Candidate with(List<String> to, String reason) {
            return new Candidate(
                    new Escalation(escalation.alertId(), escalation.level(), after(), to, reason), rule, step);
        }
    }

    /** The progress of an alert's own route. */
    public Progress of(StoredAlert life) {
        Alert alert = life.alert();
        return new Progress(
                life,
                ownRows.of(life),
                true,
                alert.level(),
                alert.levelSince(),
                life.tracking().schedule(),
                life.tracking().escalatedTo(),
                life.tracking().isNormal());
    }

    /** The schedule of a route for the rows that apply now; the same object if it has them already. */
    public EscalationSchedule follow(Progress route, Instant now) {
        EscalationSchedule schedule = route.schedule;
        if (route.rows.isEmpty() && schedule.rows().isEmpty()) {
            return schedule;
        }
        if (schedule.origin() == null) {
            schedule = route.level == 0
                    ? schedule.withOrigin(route.levelSince)
                    : RowSchedules.ofEarlierRelease(route.alert(), route.escalatedTo, route.rows);
        }
        return rowSchedules(route.life.firstFailure())
                .follow(schedule, route.escalatedTo, route.alert(), route.rows, route.normal, now);
    }

    /** The same for an alert's own route. A row that an affected team had until now does not repeat what it has sent there. */
    public EscalationSchedule follow(StoredAlert life, Instant now) {
        Progress own = of(life);
        EscalationSchedule after = follow(own, now);
        if (after == own.schedule && life.resumedAt(now)) {
            return afterGap(after, own.alert(), now);
        }
        if (after == own.schedule || life.tracking().affected().isEmpty()) {
            return after;
        }
        Map<String, Instant> escalated = new HashMap<>(after.escalated());
        for (AffectedTeam team : life.tracking().affected()) {
            team.schedule().escalated().forEach((name, at) -> {
                if (after.rows().stream().anyMatch(row -> row.names().contains(name))) {
                    escalated.putIfAbsent(name, at);
                }
            });
        }
        return own.schedule.origin() == null && own.level > 0
                ? after
                : rowSchedules(own.life.firstFailure())
                        .follow(
                                own.schedule.withOrigin(after.origin()).withEscalated(escalated),
                                own.escalatedTo,
                                own.alert(),
                                own.rows,
                                own.normal,
                                now);
    }

    /** As {@link RowSchedules#afterGap}. */
    public EscalationSchedule afterGap(EscalationSchedule schedule, Alert alert, Instant now) {
        return rowSchedules(null).afterGap(schedule, alert, now);
    }

    private RowSchedules rowSchedules(Instant firstFailure) {
        return new RowSchedules(session.rules().routes(), session.rowSettings(), firstFailure);
    }

    /**
     * Plans the next level; the caller carries out what is due.
     *
     * @param fromNow whether an overdue level counts from now on instead of from when it was due
     */
    public Plan plan(Progress route, Instant now, boolean fromNow) {
        List<Candidate> next = candidates(route, now);
        boolean nothingDue =
                next.isEmpty() || route.levelSince.plus(next.get(0).after()).isAfter(now);
        Level relief = nothingDue && !route.normal && isDeserted(route, now) ? relief(route, next, now) : null;
        if (relief != null) {
            return new Plan(relief, null);
        }
        if (next.isEmpty()) {
            return new Plan(null, null);
        }
        Instant at = route.levelSince.plus(next.get(0).after());
        if (route.normal) {
            return new Plan(null, at.isAfter(now) ? at : null);
        }
        boolean early = at.isAfter(now);
        List<Candidate> due = early
                ? afterVacancy(route, next, now)
                : next.stream()
                        .filter(one -> !route.levelSince.plus(one.after()).isAfter(now))
                        .toList();
        Level level = due.isEmpty() ? null : level(route, due, early || fromNow ? now : at, early, null, now);
        if (early && (level == null || !addsSomeone(route, level.names(), now))) {
            return new Plan(null, at);
        }
        List<String> rowKeys = due.stream()
                .filter(one -> one.step != null && !one.isAdded())
                .map(one -> one.step.row().key())
                .toList();
        // the step of a rule brings no other one forward
        List<String> names = due.stream()
                .filter(one -> !one.isAdded())
                .flatMap(one -> one.escalation.to().stream())
                .toList();
        vacancies.put(route.alert().id(), isVacant(names, now) ? new Vacancy(now, rowKeys) : null);
        return new Plan(level, null);
    }

    /** Whether the route is critical, and none of the people whom it has turned to last can be reached. */
    private boolean isDeserted(Progress route, Instant now) {
        Recipients present = recipients.get();
        if (!present.hasFailures() || route.alert().severity() != Severity.CRITICAL) {
            return false;
        }
        TreeMap<Instant, Set<String>> turns = new TreeMap<>();
        turns.put(Instant.MIN, session.concluded().routes(route.alert().id()));
        route.schedule.escalated().forEach((name, at) -> {
            if (present.isOnCall(name)
                    && !route.schedule.left().containsKey(name)
                    && !isOnlyInAddedSteps(route, name)) {
                turns.computeIfAbsent(at, any -> new HashSet<>()).add(name);
            }
        });
        return present.leadOnlyToUnreachable(turns.lastEntry().getValue(), now);
    }

    private boolean isOnlyInAddedSteps(Progress route, String name) {
        List<RowTarget> rows =
                route.rows.stream().filter(row -> row.names().contains(name)).toList();
        return !rows.isEmpty()
                && rows.stream().allMatch(RowTarget::ofRule)
                && session.concluded().escalations(route.alert().id()).stream()
                        .noneMatch(one -> one.to().contains(name));
    }

    /** The level for a deserted route: the next one that has a new name, else the next person of a rota; null if there is neither. */
    private Level relief(Progress route, List<Candidate> next, Instant now) {
        List<Candidate> further = earliest(next.stream()
                .filter(one -> !one.isAdded() && one.escalation.to().stream().anyMatch(name -> isNew(route, name)))
                .map(one -> one.saying(DESERTED))
                .toList());
        if (!further.isEmpty()) {
            return level(route, further, now, false, null, now);
        }
        Recipients present = recipients.get();
        Set<String> names =
                new TreeSet<>(session.concluded().routes(route.alert().id()));
        names.addAll(route.escalatedTo);
        return present.nextPeople(names, now).stream()
                .filter(person -> names.stream().noneMatch(name -> person.equals(present.person(name, now))))
                .findFirst()
                .map(person -> inserted(route, List.of(person), null, now))
                .orElse(null);
    }

    private boolean isNew(Progress route, String name) {
        return recipients.get().knows(name) && !route.escalatedTo.contains(name);
    }

    /** What comes next in the rules and in the rows that have just reached no one; empty if the last level reached someone. */
    private List<Candidate> afterVacancy(Progress route, List<Candidate> next, Instant now) {
        Vacancy vacancy = vacancies.get(route.alert().id());
        return vacancy == null || !vacancy.at.equals(now)
                ? List.of()
                : earliest(next.stream()
                        .filter(one -> one.step == null
                                || vacancy.rowKeys.contains(one.step.row().key()))
                        .toList());
    }

    private static List<Candidate> earliest(List<Candidate> sorted) {
        return sorted.stream()
                .filter(one -> one.after().equals(sorted.get(0).after()))
                .toList();
    }

    /** What may make the next level of a route, each with the name of its rule or row, the earliest first. */
    public Map<Escalation, String> next(Progress route, Instant now) {
        return rules(candidates(route, now));
    }

    private List<Candidate> candidates(Progress route, Instant now) {
        AlertConclusions concluded = session.concluded();
        String alertId = route.alert().id();
        List<Candidate> next = new ArrayList<>();
        if (route.byRules) {
            int level = levelForRules(route);
            concluded.escalationRules(alertId).forEach((escalation, rule) -> {
                if (escalation.level() == level + 1) {
                    next.add(new Candidate(fromLastLevel(escalation, rule, route, now), rule, null));
                }
            });
        }
        if (!route.rows.isEmpty()) {
            List<RowTarget> rows = concluded.needsShippedEscalation(alertId)
                    ? route.rows.stream().filter(RowTarget::ofRule).toList()
                    : route.rows;
            for (RowSchedules.Step step :
                    RowSchedules.next(route.schedule, rows, route.alert().stale(), now)) {
                next.add(new Candidate(escalation(step, route), step.rule(), step));
            }
        }
        next.replaceAll(one -> withoutMissingNext(withoutAbsent(one, route, now), now));
        next.sort(ORDER);
        return next;
    }

    /** Passes over the people who are away. A step that is left without a person goes to those of the next one, or else of an earlier one. */
    private Candidate withoutAbsent(Candidate one, Progress route, Instant now) {
        Recipients present = recipients.get();
        List<String> names = one.escalation.to();
        if (names.stream().noneMatch(name -> present.timeOff().isAway(name, now))) {
            return one;
        }
        List<String> others = new ArrayList<>(names);
        route.rows.stream()
                .filter(row -> one.step != null && row.rule().equals(one.rule))
                .flatMap(row -> row.steps().stream())
                .filter(step -> step.after().toMillis() > one.step.afterMillis())
                .forEach(step -> others.addAll(step.to()));
        session.concluded().namesBeside(route.alert().id(), one.rule).forEach(others::add);
        return one.with(
                names.stream()
                        .map(name -> present.inPlaceOf(name, others::stream, now))
                        .distinct()
                        .toList(),
                one.escalation.reason());
    }

    private Candidate withoutMissingNext(Candidate one, Instant now) {
        List<String> to = recipients.get().withoutMissingNext(one.escalation.to(), now);
        return to.equals(one.escalation.to()) ? one : one.with(to, one.escalation.reason());
    }

    /** The level that the rules are to see: while the shipped escalation is in force, without the levels in which it had no part. */
    public int levelForRules(Progress route) {
        int behind = route.schedule.ladder().behind();
        return behind > 0 && climbsLadder(route) ? route.level - behind : route.level;
    }

    /** A site may have a ladder of its own beside a row with {@code never}. The steps of rules use up none of its levels either. */
    private boolean climbsLadder(Progress route) {
        return session.concluded().keepsShippedEscalation(route.alert().id())
                || route.schedule.rows().stream().anyMatch(EscalationSchedule.Row::isOfRule)
                        && route.rows.stream()
                                .allMatch(row -> row.ofRule() || row.steps().isEmpty());
    }

    /** The escalation of a rule as one from the route's level. */
    private Escalation fromLastLevel(Escalation one, String rule, Progress route, Instant now) {
        Instant since = session.concluded().isFallback(rule) ? shippedSince(route, now) : lastLevelOfRules(route);
        Duration after = one.after().plus(Duration.between(route.levelSince, since));
        return after.equals(one.after()) && one.level() == route.level + 1
                ? one
                : new Escalation(
                        one.alertId(),
                        route.level + 1,
                        after.isNegative() ? Duration.ZERO : after,
                        one.to(),
                        one.reason());
    }

    private Instant lastLevelOfRules(Progress route) {
        Instant since = route.schedule.ladder().since();
        return since == null || !climbsLadder(route) ? route.levelSince : since;
    }

    /** From when the next level of the shipped escalation counts: not before hours or the end of a delay have made it apply. */
    public Instant shippedSince(Progress route, Instant now) {
        Instant since =
                rowSchedules(null).shippedSince(route.alert(), route.schedule.ends(), lastLevelOfRules(route), now);
        Instant announced = afterDelays(route);
        return announced != null && announced.isAfter(since) ? announced : since;
    }

    /**
     * When the first row of a route notifies, if all of them have a delay and the shipped escalation has not begun; null otherwise. No
     * one can acknowledge before that.
     */
    public Instant afterDelays(Progress route) {
        if (levelForRules(route) > 0
                || route.rows.stream().allMatch(row -> row.delay().isZero())) {
            return null;
        }
        List<RowTarget> notifying =
                route.rows.stream().filter(RowTarget::notifies).toList();
        if (notifying.stream().anyMatch(row -> row.delay().isZero())
                || session.concluded().keepsShippedRoutes(route.alert().id())) {
            return null;
        }
        return notifying.stream()
                .map(row -> route.schedule.row(row.key()))
                .filter(Objects::nonNull)
                .map(EscalationSchedule.Row::since)
                .min(Instant::compareTo)
                .orElse(null);
    }

    private static Escalation escalation(RowSchedules.Step step, Progress route) {
        long millis = step.afterMillis();
        String time = millis % 60_000 == 0
                ? Text.counted(millis / 60_000, "minute")
                : Text.duration(Duration.ofMillis(millis));
        return new Escalation(
                route.alert().id(),
                route.level + 1,
                step.due().isAfter(route.levelSince) ? Duration.between(route.levelSince, step.due()) : Duration.ZERO,
                step.to(),
                givenReason(step, route)
                        .orElse(millis == 0 ? "Its route does not wait" : "No acknowledgment after " + time));
    }

    private static Optional<String> givenReason(RowSchedules.Step step, Progress route) {
        return route.rows.stream()
                .filter(row -> step != null
                        && row.ofRule()
                        && !row.reason().isEmpty()
                        && row.key().equals(step.row().key()))
                .map(RowTarget::reason)
                .findFirst();
    }

    /** A level has one reason for all its people. If a rule has given one, it therefore names those of all its steps. */
    private static List<Candidate> withAllReasons(List<Candidate> due, Progress route) {
        if (due.stream().allMatch(one -> givenReason(one.step, route).isEmpty())) {
            return due;
        }
        String all = String.join(
                "; ",
                due.stream().map(one -> one.escalation.reason()).distinct().toList());
        return due.stream().map(one -> one.saying(all)).toList();
    }

    private Level level(Progress route, List<Candidate> due, Instant since, boolean early, String by, Instant now) {
        List<EscalationSchedule.Row> rows = new ArrayList<>(route.schedule.rows());
        for (Candidate one : due) {
            if (one.step != null) {
                rows.set(
                        route.schedule.rows().indexOf(one.step.row()),
                        one.step.row().done(one.step.afterMillis(), now));
            }
        }
        EscalationSchedule after = route.schedule.withRows(rows);
        if (after.origin() == null && route.level == 0) {
            after = after.withOrigin(route.levelSince);
        }
        EscalationSchedule.Ladder ladder = after.ladder();
        boolean onlyRows = due.stream().allMatch(one -> one.step != null || one.rule.equals(NO_RULE));
        after = after.with(
                onlyRows || !climbsLadder(route)
                        ? new EscalationSchedule.Ladder(
                                ladder.behind() + 1, ladder.since() == null ? route.levelSince : ladder.since())
                        : new EscalationSchedule.Ladder(ladder.behind(), ladderSince(route, due, since, now)));
        Map<Escalation, String> rules = rules(withAllReasons(due, route));
        for (Escalation one : rules.keySet()) {
            after = after.escalatedTo(one.to(), now);
        }
        return new Level(new Signal.Escalate(List.copyOf(rules.keySet()), since, early, by, after), rules, onlyRows);
    }

    /** A step that was overdue before a level of the ladder does not bring the next level forward. Null if there is no such step. */
    private static Instant ladderSince(Progress route, List<Candidate> due, Instant since, Instant now) {
        return due.stream()
                .filter(one -> one.step == null)
                .findFirst()
                .map(one -> route.levelSince.plus(one.after()))
                .filter(at -> at.isAfter(since) && !at.isAfter(now))
                .orElse(null);
    }

    private static Map<Escalation, String> rules(List<Candidate> candidates) {
        Map<Escalation, String> rules = new LinkedHashMap<>();
        candidates.forEach(one -> rules.putIfAbsent(one.escalation, one.rule));
        return rules;
    }

    /**
     * The next level before its time, as a person asks for it; of several rows, those that name the person come first. Null if
     * there is none.
     */
    public Level askedFor(Progress route, String person, Instant now) {
        List<Candidate> all = candidates(route, now);
        Optional<Candidate> added = all.stream()
                .filter(one -> isWorthAsking(route, one))
                .findFirst()
                .filter(Candidate::isAdded);
        if (added.isPresent()) {
            return level(route, List.of(added.get()), now, false, person, now);
        }
        List<Candidate> ofRows =
                all.stream().filter(one -> one.step != null && !one.isAdded()).toList();
        AnswerSource source = new AnswerSource(person, null, AccountScope.ALL, null, recipients.get(), now);
        List<Candidate> own = ofRows.stream()
                .filter(one -> source.isAmong(route.alert(), one.step.row().names()))
                .toList();
        List<Candidate> steps = earliest(own.isEmpty() ? ofRows : own);
        List<Candidate> next = all.stream()
                .filter(one -> one.step == null || steps.contains(one))
                .toList();
        return next.isEmpty() ? null : level(route, next, now, false, person, now);
    }

    /** The step of a rule is taken early only in its turn, and not if it just reminds somebody. */
    private boolean isWorthAsking(Progress route, Candidate one) {
        Set<String> routed = session.concluded().routes(route.alert().id());
        return one.escalation.to().stream().anyMatch(name -> isNew(route, name) && !routed.contains(name));
    }

    /**
     * A level for some names alone. The levels of rules and rows keep their times.
     *
     * @param person who asks for it; null if it is for want of anyone else who can be reached
     */
    public Level inserted(Progress route, List<String> names, String person, Instant now) {
        Escalation one = new Escalation(
                route.alert().id(),
                route.level + 1,
                Duration.ZERO,
                names,
                person == null ? DESERTED : person + " asks for it");
        return level(route, List.of(new Candidate(one, NO_RULE, null)), now, false, person, now);
    }

    /** Whether names are meant to lead to people, and lead to no receiver. Names that are not configured are only displayed. */
    private boolean isVacant(List<String> names, Instant now) {
        return names.stream().anyMatch(recipients.get()::isOnCall)
                && recipients.get().of(null, names, now).isEmpty();
    }

    /** Whether names reach someone, or one of them is a further rota, after which a later level may. */
    private boolean addsSomeone(Progress route, List<String> names, Instant now) {
        return !recipients.get().of(null, names, now).isEmpty()
                || names.stream()
                        .anyMatch(name -> recipients.get().isOnCall(name) && !route.escalatedTo.contains(name));
    }

    /** The next alerts belong to another step. */
    public void endStep() {
        vacancies.clear();
    }
}
