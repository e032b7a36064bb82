package io.tocsin.evaluate;

import io.tocsin.evaluate.earlier.OlderRules;
import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.evaluate.parse.RuleMarks;
import io.tocsin.evaluate.routes.DefaultNames;
import io.tocsin.evaluate.routes.FallbackWarning;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.Consequence;
import io.tocsin.model.Escalation;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Recovery;
import io.tocsin.model.Route;
import io.tocsin.tracking.InternedNameSets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the rules of one engine session conclude about alerts at present: routes, escalations, causes, recovery actions and flap
 * detections. A conclusion stands as long as any match draws it. Routes include those of the rows of tables of routes. Routes and
 * escalations are without those of the shipped rules that the rows replace.
 */
public final class AlertConclusions {
    /** The types of these conclusions, each with the way to the id of its alert. */
    static final Map<Class<?>, Function<Object, String>> TYPES = Map.of(
            Route.class, one -> ((Route) one).alertId(),
            Escalation.class, one -> ((Escalation) one).alertId(),
            Escalation.Step.class, one -> ((Escalation.Step) one).alertId(),
            Consequence.class, one -> ((Consequence) one).alertId(),
            Recovery.class, one -> ((Recovery) one).alertId(),
            FlapDetection.class, one -> ((FlapDetection) one).alertId());

    /** By alert, the head of its list; linked, as the engine holds an object for each match anyway. */
    private final Map<String, Drawn> newest = new HashMap<>();

    /** The consequences of each alert; there may be thousands. */
    private final SmallMultimap<String, String> consequences = new SmallMultimap<>();

    /** The same for the links that are only likely. */
    private final SmallMultimap<String, String> likelyConsequences = new SmallMultimap<>();

    /** What the rows of tables of routes conclude, by alert. */
    private final Map<String, RowRouting> rows = new HashMap<>();

    private final OpenChanges changes;
    private final OpenPages pages;
    private final Function<String, RuleMarks> marks;
    private final Consumer<String> changed;
    private final Predicate<String> reaches;
    private final Predicate<Collection<String>> deserted;
    private final Function<String, List<String>> ofDefaultRule;
    private final StandIns standIns;

    private boolean hasGuessed;
    private boolean hasSteps;

    /** Finds who is notified at present where a route says a name. */
    @FunctionalInterface
    public interface StandIns {
        /** Nobody is away. */
        StandIns NONE = (name, others) -> name;

        /** The name itself, or one of the alert's other names if it is that of a person who is away. */
        String inPlaceOf(String name, Supplier<Stream<String>> others);
    }

    /**
     * Without conclusions.
     *
     * @param changes says which conclusions are void
     * @param pages says the same for the pages of colleagues, and whom they name
     * @param marks those of a rule, by its name
     * @param changed gets the id of an alert when a conclusion about it begins or ends
     * @param reaches whether a name leads to a receiver at present
     * @param deserted whether names lead to people who cannot be reached, and to no one who can
     * @param ofDefaultRule the names to which a default rule routes when it says a name
     */
    AlertConclusions(
            OpenChanges changes,
            OpenPages pages,
            Function<String, RuleMarks> marks,
            Consumer<String> changed,
            Predicate<String> reaches,
            Predicate<Collection<String>> deserted,
            Function<String, List<String>> ofDefaultRule,
            StandIns standIns) {
        this.standIns = standIns;
        this.ofDefaultRule = ofDefaultRule;
        this.deserted = deserted;
        this.changes = changes;
        this.pages = pages;
        this.marks = marks;
        this.changed = changed;
        this.reaches = reaches;
    }

    /** The conclusion of one match. */
    private final class Drawn implements Runnable {
        private final Object conclusion;
        private final String rule;
        private final boolean likely;
        private Drawn newer;
        private Drawn older;

        Drawn(Object conclusion, String rule) {
            this.conclusion = conclusion;
            this.rule = rule;
            this.likely = conclusion instanceof Consequence
                    && marks.apply(rule).link().likely();
        }

        /** The match has ended or concludes something else. */
        @Override
        public void run() {
            String alertId = alertOf(conclusion);
            if (older != null) {
                older.newer = newer;
            }
            if (newer != null) {
                newer.older = older;
            } else {
                newest.compute(alertId, (id, self) -> older);
            }
            if (conclusion instanceof Consequence link) {
                if (!linksOf(alertId, likely).containsKey(link.causeId())) {
                    (likely ? likelyConsequences : consequences).remove(link.causeId(), alertId);
                }
                // it matters which rules name a cause
                changed.accept(alertId);
            } else if (!stands(alertId, conclusion)) {
                changed.accept(alertId);
            }
        }
    }

    /**
     * Takes the conclusion of a match.
     *
     * @param before what this returned for the same match the last time; null at first
     * @return withdraws the conclusion
     * @throws NullPointerException if an id or a receiver is missing, so that it is the rule that fails
     */
    Runnable add(Object conclusion, String rule, Runnable before) {
        if (changes.voids(conclusion, alertOf(conclusion), rule) || pages.voids(conclusion, alertOf(conclusion))) {
            return () -> {};
        }
        if (before instanceof Drawn same && same.conclusion.equals(conclusion)) {
            return same;
        }
        String alertId = Objects.requireNonNull(alertOf(conclusion), "the id of the alert is null");
        if (conclusion instanceof Route route) {
            Objects.requireNonNull(route.receiver(), "the receiver of the route is null");
        } else if (conclusion instanceof Consequence link) {
            if (alertId.equals(Objects.requireNonNull(link.causeId(), "the id of the cause is null"))) {
                return () -> {};
            }
            boolean likely = marks.apply(rule).link().likely();
            (likely ? likelyConsequences : consequences).add(link.causeId(), alertId);
            hasGuessed |= likely;
        }
        if (conclusion instanceof Consequence || !stands(alertId, conclusion)) {
            changed.accept(alertId);
        }
        hasSteps |= conclusion instanceof Escalation.Step;
        Drawn drawn = new Drawn(conclusion, rule);
        drawn.older = newest.put(alertId, drawn);
        if (drawn.older != null) {
            drawn.older.newer = drawn;
        }
        return drawn;
    }

    private static String alertOf(Object conclusion) {
        return TYPES.get(conclusion.getClass()).apply(conclusion);
    }

    private boolean stands(String alertId, Object conclusion) {
        Drawn one = newest.get(alertId);
        while (one != null && !one.conclusion.equals(conclusion)) {
            one = one.older;
        }
        return one != null;
    }

    /** The conclusions of a type about an alert, each with the rule that has drawn it for longest. */
    private <T> Map<T, String> of(String alertId, Class<T> type) {
        Map<T, String> found = Map.of();
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (type.isInstance(one.conclusion)) {
                found = found.isEmpty() ? new HashMap<>(4) : found;
                found.put(type.cast(one.conclusion), one.rule);
            }
        }
        return found;
    }

    /**
     * Takes what the rows of tables of routes conclude about an alert; returns whether that is new.
     *
     * @param routing null if no row applies
     */
    boolean route(String alertId, RowRouting routing) {
        RowRouting before = routing == null ? rows.remove(alertId) : rows.put(alertId, routing);
        if (Objects.equals(before, routing)) {
            return false;
        }
        changed.accept(alertId);
        return true;
    }

    /** The names of the rows of tables of routes that apply to an alert, in their order. */
    public List<String> rows(String alertId) {
        RowRouting routing = rows.get(alertId);
        return routing == null
                ? List.of()
                : routing.targets().stream().map(RowTarget::rule).toList();
    }

    /** What the rows that apply to an alert say, in their order. */
    public List<RowTarget> targets(String alertId) {
        RowRouting routing = rows.get(alertId);
        return routing == null ? List.of() : routing.targets();
    }

    /** The same for each label set of the alert; empty if no row applies to any. */
    public List<List<RowTarget>> labelSetRows(String alertId) {
        RowRouting routing = rows.get(alertId);
        return routing == null ? List.of() : routing.sets();
    }

    /** Whether any rule has concluded a {@linkplain Escalation.Step step} so far. Until then, nobody has to search for one. */
    public boolean hasSteps() {
        return hasSteps;
    }

    /** The steps that rules conclude for an alert, each as a row, in the order of their keys. */
    public List<RowTarget> ruleSteps(String alertId) {
        return !hasSteps
                ? List.of()
                : of(alertId, Escalation.Step.class).entrySet().stream()
                        .filter(one -> !one.getKey().names().isEmpty())
                        .map(one -> RowTarget.of(one.getKey(), one.getValue()))
                        .collect(Collectors.collectingAndThen(
                                Collectors.toMap(RowTarget::key, step -> step, RowTarget::or, TreeMap::new),
                                byKey -> List.copyOf(byKey.values())));
    }

    /** The {@link #targets} of an alert, and then its {@link #ruleSteps}. */
    public List<RowTarget> targetsAndSteps(String alertId) {
        return hasSteps
                ? Stream.concat(targets(alertId).stream(), ruleSteps(alertId).stream())
                        .toList()
                : targets(alertId);
    }

    /** Whether a rule is one whose routes and escalations rows replace. */
    public boolean isFallback(String rule) {
        return marks.apply(rule).fallback();
    }

    /** Whether the shipped routes of an alert hold although rows apply to it, as these reach no one. */
    public boolean keepsShippedRoutes(String alertId) {
        RowRouting routing = rows.get(alertId);
        return routing != null && keepsShippedRoutes(routing);
    }

    private boolean keepsShippedRoutes(RowRouting routing) {
        return routing.keepsShippedRoutes(reaches) || routing.wakesNoOne(deserted);
    }

    /** Visits the routes of an alert, each with the name of a rule or row that concludes it. People who are away are passed over,
     * unless a colleague has paged them by name. */
    public void eachRoute(String alertId, BiConsumer<Route, String> visitor) {
        eachWrittenRoute(alertId, (route, rule) -> {
            String name = route.receiver().equals(pages.targetOf(alertId))
                    ? route.receiver()
                    : standIns.inPlaceOf(route.receiver(), () -> namesBeside(alertId, rule));
            visitor.accept(
                    name.equals(route.receiver()) ? route : new Route(alertId, name, route.grouping(), route.group()),
                    rule);
        });
    }

    /** The names to which a rule routes an alert as it is written, before the configuration replaces those of a default rule. */
    public List<String> writtenNames(String alertId, String rule) {
        List<String> names = new ArrayList<>();
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (one.conclusion instanceof Route route && one.rule.equals(rule)) {
                names.add(route.receiver());
            }
        }
        return names;
    }

    /** All names that an alert can reach. Those of one rule or row come first, and the rota of the default escalation comes last. */
    public Stream<String> namesBeside(String alertId, String rule) {
        List<String> own = new ArrayList<>();
        List<String> others = new ArrayList<>();
        eachWrittenRoute(alertId, (route, by) -> (by.equals(rule) ? own : others).add(route.receiver()));
        // the order of the matches of rules is not the same after a restart
        others.sort(null);
        for (RowTarget row : targets(alertId)) {
            row.steps().forEach(step -> (row.rule().equals(rule) ? own : others).addAll(step.to()));
        }
        if (keepsShippedEscalation(alertId)) {
            others.add(FallbackWarning.ROTA);
        }
        return Stream.concat(own.stream(), others.stream());
    }

    /** A colleague's page goes to the name that it has, and is in no group. The routes of rules only stand in if that reaches no one. */
    private void eachWrittenRoute(String alertId, BiConsumer<Route, String> visitor) {
        String paged = pages.targetOf(alertId);
        if (paged == null) {
            eachConcludedRoute(alertId, visitor);
            return;
        }
        visitor.accept(new Route(alertId, paged), PageAlert.RULE.name());
        boolean reachesNoOne = !reaches.test(paged) || deserted.test(List.of(paged));
        eachConcludedRoute(alertId, (route, rule) -> {
            if (reachesNoOne || route.receiver().equals(RowRouting.LOG)) {
                visitor.accept(new Route(alertId, route.receiver()), rule);
            }
        });
    }

    private void eachConcludedRoute(String alertId, BiConsumer<Route, String> visitor) {
        RowRouting routing = rows.get(alertId);
        boolean shipped = routing == null || keepsShippedRoutes(routing);
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (one.conclusion instanceof Route route) {
                RuleMarks ofRule = marks.apply(one.rule);
                if (!ofRule.fallback() && !DefaultNames.isSelector(route.receiver())) {
                    visitor.accept(route, one.rule);
                } else if (shipped || !ofRule.fallback()) {
                    for (String written : OlderRules.routedBy(ofRule, route.receiver())) {
                        for (String name : ofDefaultRule.apply(written)) {
                            visitor.accept(new Route(alertId, name, route.grouping(), route.group()), one.rule);
                        }
                    }
                }
            }
        }
        if (routing != null) {
            routing.eachRoute(visitor);
        }
    }

    /** The receivers of an alert. */
    public Set<String> routes(String alertId) {
        Set<String> receivers = new HashSet<>(4);
        eachRoute(alertId, (route, rule) -> receivers.add(route.receiver()));
        return InternedNameSets.once(receivers);
    }

    /** The routes of an alert that group it with others. */
    public Set<Route> grouped(String alertId) {
        Set<Route> routes = new HashSet<>(4);
        eachRoute(alertId, (route, rule) -> {
            if (!route.grouping().isZero()) {
                routes.add(route);
            }
        });
        return routes;
    }

    /** The escalations that rules conclude for an alert; the steps of rows are not among them. */
    public Set<Escalation> escalations(String alertId) {
        return escalationRules(alertId).keySet();
    }

    /** The same, each with the name of the rule that has concluded it for longest. */
    public Map<Escalation, String> escalationRules(String alertId) {
        if (keepsShippedEscalation(alertId)) {
            return widened(alertId, of(alertId, Escalation.class));
        }
        Map<Escalation, String> found = new HashMap<>(4);
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (one.conclusion instanceof Escalation escalation && !isFallback(one.rule)) {
                found.put(escalation, one.rule);
            }
        }
        return found;
    }

    /** A default level that calls the next person of the default rota also calls the {@link #nextOfRows}. */
    private Map<Escalation, String> widened(String alertId, Map<Escalation, String> levels) {
        if (!rows.containsKey(alertId)) {
            return levels;
        }
        Map<Escalation, String> found = new HashMap<>(4);
        levels.forEach((level, rule) -> {
            List<String> names = level.to();
            if (names.contains(DefaultNames.NEXT_OF_ROTA) && isFallback(rule)) {
                names = Stream.concat(names.stream(), nextOfRows(alertId).stream())
                        .distinct()
                        .toList();
            }
            found.put(new Escalation(alertId, level.level(), level.after(), names, level.reason()), rule);
        });
        return found;
    }

    /** The next person of each rota in those rows of an alert that leave it to the default escalation, such as {@code dba/next}. */
    public List<String> nextOfRows(String alertId) {
        RowRouting routing = rows.get(alertId);
        return routing == null
                ? List.of()
                : routing.withShippedSteps()
                        .map(DefaultNames::nextOf)
                        .filter(name -> !name.equals(DefaultNames.NEXT_OF_ROTA) && reaches.test(name))
                        .toList();
    }

    /** Whether no row replaces the shipped escalation of an alert. */
    public boolean keepsShippedEscalation(String alertId) {
        RowRouting routing = rows.get(alertId);
        return routing == null || routing.keepsShippedEscalation(reaches);
    }

    /** Whether the shipped escalation stands in for the steps of an alert's rows, as these reach no one. */
    public boolean needsShippedEscalation(String alertId) {
        RowRouting routing = rows.get(alertId);
        // without a shipped level the steps go on, as a rota may have someone on call by the next one
        return routing != null
                && routing.needsShippedEscalation(reaches)
                && of(alertId, Escalation.class).values().stream().anyMatch(this::isFallback);
    }

    /** The rule behind the next escalation of an alert, or else behind any of its escalations; null if there is none. */
    public String escalationRule(Alert alert) {
        return escalationRules(alert.id()).entrySet().stream()
                .min(Map.Entry.comparingByKey(
                        Comparator.comparing((Escalation escalation) -> escalation.level() != alert.level() + 1)
                                .thenComparing(Escalation::after)
                                .thenComparing(Escalation::reason)))
                .map(Map.Entry::getValue)
                .or(() -> ruleSteps(alert.id()).stream().map(RowTarget::rule).findFirst())
                .orElse(null);
    }

    /** The alerts that rules hold to be certain causes of an alert. */
    public Set<String> causes(String alertId) {
        return links(alertId).keySet();
    }

    /** The same by their ids, each with the meaning of its link. */
    public Map<String, CauseLink> links(String alertId) {
        return linksOf(alertId, false);
    }

    /** The same for the causes that are only likely. No other method but {@link #likelyConsequences} knows these links. */
    public Map<String, CauseLink> likelyLinks(String alertId) {
        return hasGuessed ? linksOf(alertId, true) : Map.of();
    }

    /** By the id of each cause of an alert that has stopped, its highest {@link Consequence#stoppedLayer}. */
    public Map<String, Integer> stoppedLayers(String alertId) {
        Map<String, Integer> layers = new HashMap<>();
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (one.conclusion instanceof Consequence link && link.stoppedLayer() > 0) {
                layers.merge(link.causeId(), link.stoppedLayer(), Math::max);
            }
        }
        return layers;
    }

    /** The names of the rules that hold one alert to be a certain cause of another. */
    public List<String> linkRules(String alertId, String causeId) {
        List<String> rules = new ArrayList<>(1);
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (one.conclusion instanceof Consequence link
                    && !one.likely
                    && link.causeId().equals(causeId)) {
                rules.add(one.rule);
            }
        }
        return rules;
    }

    private Map<String, CauseLink> linksOf(String alertId, boolean likely) {
        Map<String, CauseLink> found = Map.of();
        for (Drawn one = newest.get(alertId); one != null; one = one.older) {
            if (one.conclusion instanceof Consequence consequence && one.likely == likely) {
                found = found.isEmpty() ? new HashMap<>(4) : found;
                found.merge(consequence.causeId(), marks.apply(one.rule).link(), CauseLink::and);
            }
        }
        return found;
    }

    /** Whether any {@linkplain CauseLink#likely likely} link was concluded so far. Until then, nobody has to search for one. */
    public boolean hasGuessed() {
        return hasGuessed;
    }

    /** Whether an inhibition names one alert as the cause of another. */
    public boolean inhibits(String sourceId, String targetId) {
        CauseLink link = links(targetId).get(sourceId);
        return link != null && link.inhibition();
    }

    /** A rule that names a cause of an alert; null if none does. */
    public String causeRule(String alertId) {
        return of(alertId, Consequence.class).values().stream().findFirst().orElse(null);
    }

    /** The alerts that rules hold to be certain consequences of an alert; may change when rules fire. */
    public Set<String> consequences(String causeId) {
        return consequences.get(causeId);
    }

    /** The same for the consequences that are only likely. */
    public Set<String> likelyConsequences(String causeId) {
        return likelyConsequences.get(causeId);
    }

    /** The recovery actions for an alert. */
    public Set<Recovery> recoveries(String alertId) {
        return of(alertId, Recovery.class).keySet();
    }

    /** The most sensitive flap detection for an alert; null if no rule asks for one. */
    public FlapDetection flapDetection(String alertId) {
        Set<FlapDetection> all = of(alertId, FlapDetection.class).keySet();
        return all.isEmpty()
                ? null
                : Collections.min(
                        all,
                        Comparator.comparingDouble(FlapDetection::enter).thenComparingDouble(FlapDetection::leave));
    }

    /** The alerts about which anything is concluded. */
    Set<String> alerts() {
        Set<String> alerts = new HashSet<>(newest.keySet());
        alerts.addAll(rows.keySet());
        return alerts;
    }

    /** The alerts to evaluate again after a change of rules: those with other conclusions, and all with a recovery action. */
    Stream<String> changedSince(AlertConclusions before) {
        Set<String> all = alerts();
        all.addAll(before.alerts());
        return all.stream()
                .filter(id -> !of(id, Object.class)
                                .keySet()
                                .equals(before.of(id, Object.class).keySet())
                        || !of(id, Escalation.class).equals(before.of(id, Escalation.class))
                        || !Objects.equals(rows.get(id), before.rows.get(id))
                        || rows.containsKey(id) && !routes(id).equals(before.routes(id))
                        || rows.containsKey(id) && !escalations(id).equals(before.escalations(id))
                        || !links(id).equals(before.links(id))
                        || !likelyLinks(id).equals(before.likelyLinks(id))
                        || !recoveries(id).isEmpty());
    }
}
