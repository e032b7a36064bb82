package io.tocsin.evaluate;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.cache.TextDigest;
import io.tocsin.evaluate.declared.ConcludedFact;
import io.tocsin.evaluate.declared.ConcludedFacts;
import io.tocsin.evaluate.earlier.OlderRules;
import io.tocsin.evaluate.engine.AlphaFilter;
import io.tocsin.evaluate.engine.CompileErrors;
import io.tocsin.evaluate.engine.CompiledRules;
import io.tocsin.evaluate.engine.MatchConclusions;
import io.tocsin.evaluate.engine.MatchedFacts;
import io.tocsin.evaluate.engine.MixedNetworks;
import io.tocsin.evaluate.engine.RuleCompiler;
import io.tocsin.evaluate.engine.RunningRules;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.KeepingRules;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleElement;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleMarks;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.evaluate.rules.DrlFiles;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleGraph;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.LimitDrl;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.evaluate.tables.RowNames;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.NamedMetrics;
import io.tocsin.model.PageAlert;
import io.tocsin.model.RuleRef;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.model.Rule;
import org.kie.api.KieBase;
import org.kie.api.KieServices;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.KieSessionConfiguration;
import org.kie.api.runtime.conf.ClockTypeOption;
import org.kie.api.runtime.rule.Match;

/** The rules of a folder, checked and compiled. Thread-safe; the sessions of all monitored clusters share one. */
public final class RuleSet implements AutoCloseable {
    private static final Pattern ROUTES = Pattern.compile("new\\s+(Route|Escalation)\\s*\\(|Escalation\\s*\\.\\s*step");

    /** Shared by all sessions, as creating it searches the whole class path for files of settings. */
    private static final KieSessionConfiguration SESSION_SETTINGS = sessionSettings();

    private final CompiledRules compiled;
    private final AtomicBoolean closed;

    /** Null unless rules of another set {@linkplain #withStandIns stand in} for some of these. */
    private final StandIns standIns;

    /** Held so that a rule set with the same DRL, such as the one after the edit of a table, need not parse it again. */
    private final DrlFiles drlFiles;

    private final RuleGraph graph;
    private final Set<String> functionFiles;
    private final String hash;
    private final Map<String, String> texts;
    private final Map<String, RuleInfo> rules;

    /** By the names of the rules that have any. */
    private final Map<String, RuleMarks> marks;

    /** The names of the rules that say {@code enabled false}. */
    private final Set<String> disabled;

    /** The names of the rules that ask for readings that are not fresh. */
    private final Set<String> onStaleReadings;

    /** The metrics whose trend some rule asks for. */
    private final Set<String> trends;

    private final boolean everyTrend;

    /** By the names of the rules that name windows or totals. */
    private final Map<String, List<WindowNeeds>> windows;

    /** By the names of the rules that name events or recurrences. */
    private final Map<String, List<EventSpec>> events;

    private final ReadMetrics readMetrics;
    private final List<LimitGroup> limits;
    private final Map<String, Predicate<Object>> rowFilters;

    /** By the names of the rows of limit tables. */
    private final Map<String, LimitGroup> groups = new HashMap<>();

    private final RouteTable routes;
    private final ExceptionTable exceptions;
    private final RowNames rowNames;

    private final List<RuleProblem> reviewProblems;
    private final Set<Class<?>> factTypes;
    private final Set<String> routedReceivers;
    private final List<ExternalReference> addressees;
    private final List<String> placesWithHours;
    private final Set<String> recoveryActions;

    /** The files that were left out as drafts. */
    private final List<String> drafts;

    private final RowExplanations rowExplanations = new RowExplanations();

    private final Map<String, WhyNot> whyNots = new HashMap<>();

    /** Null until asked for, as is the next. */
    private Map<String, Rule> models;

    private RunningRules runningRules;

    /** The texts of the rules that route or escalate; null until asked for, as is the next. */
    private volatile List<String> routingTexts;

    private volatile Set<String> stepNames;

    private record StandIns(RuleSet source, MixedNetworks networks) {}

    private RuleSet(CompiledRules compiled, Map<String, String> texts, RuleFiles files, List<String> drafts) {
        this.compiled = compiled;
        this.standIns = null;
        this.hash = TextDigest.of(texts).substring(0, 12);
        this.texts = Map.copyOf(texts);
        this.rules = Map.copyOf(files.rules());
        this.marks = files.marks();
        this.disabled = rules.values().stream()
                .filter(RuleAttributes::isDisabled)
                .map(rule -> rule.ref().name())
                .collect(Collectors.toUnmodifiableSet());
        this.onStaleReadings = files.onStaleReadings();
        this.trends = Set.copyOf(files.trends());
        this.everyTrend = trends.contains("*");
        this.windows = files.windows();
        this.events = files.events();
        this.readMetrics = ReadMetrics.of(files);
        this.limits = files.limits();
        this.rowFilters = LimitGroup.filtersByMetric(limits);
        limits.forEach(group -> group.rules().forEach(row -> groups.put(row, group)));
        this.reviewProblems = files.reviewProblemsWhileRunning();
        this.factTypes = files.factTypes();
        this.routedReceivers = files.routedReceivers();
        this.addressees = files.addressees();
        this.placesWithHours = files.placesWithHours();
        this.recoveryActions = files.recoveryActions();
        this.drafts = drafts;
        this.routes = files.routes();
        this.exceptions = files.exceptions();
        this.rowNames = files.rowNames();
        this.closed = new AtomicBoolean();
        this.drlFiles = files.drlFiles();
        this.graph = files.graph();
        this.functionFiles = files.functionFiles();
    }

    private RuleSet(RuleSet other, RouteTable routes, ExceptionTable exceptions, Map<String, RuleInfo> rules) {
        this(other, routes, exceptions, rules, other.standIns, any -> true);
    }

    private RuleSet(
            RuleSet other,
            RouteTable routes,
            ExceptionTable exceptions,
            Map<String, RuleInfo> rules,
            StandIns standIns,
            Predicate<String> runs) {
        this.compiled = other.compiled;
        this.standIns = standIns;
        this.hash = other.hash;
        this.texts = other.texts;
        this.rules = rules;
        this.marks = other.marks;
        this.disabled = Stream.concat(
                        other.disabled.stream().filter(name -> !isStandIn(name)),
                        rules.keySet().stream().filter(name -> !runs.test(name) && !isRow(rules.get(name))))
                .collect(Collectors.toUnmodifiableSet());
        this.onStaleReadings = other.onStaleReadings;
        this.trends = other.trends;
        this.everyTrend = other.everyTrend;
        this.windows = new TreeMap<>(other.windows);
        windows.keySet().removeIf(runs.negate());
        this.events = new TreeMap<>(other.events);
        events.keySet().removeIf(runs.negate());
        this.readMetrics = other.readMetrics;
        this.limits = other.limits.stream()
                .filter(group -> group.rows().stream()
                        .anyMatch(row -> runs.test(row.rule().name())))
                .toList();
        this.rowFilters = other.rowFilters;
        this.groups.putAll(other.groups);
        this.reviewProblems = other.reviewProblems;
        this.factTypes = other.factTypes;
        this.routedReceivers = other.routedReceivers;
        this.addressees = other.addressees;
        this.placesWithHours = other.placesWithHours;
        this.recoveryActions = other.recoveryActions;
        this.drafts = other.drafts;
        this.routes = routes;
        this.exceptions = exceptions;
        this.rowNames = other.rowNames;
        this.closed = other.closed;
        this.drlFiles = other.drlFiles;
        this.graph = other.graph;
        this.functionFiles = other.functionFiles;
    }

    /**
     * The same rules, of which only some run, for simulations. A row of a limit table runs with its {@link #limitGroup}, and the tables
     * of routes and exceptions all apply. Shares what is compiled; close only this one.
     */
    public RuleSet only(Set<String> names) {
        return new RuleSet(this, routes, exceptions, rules, standIns, names::contains);
    }

    /** Whether a rule or row routes or escalates alerts. */
    public boolean isRouting(RuleInfo rule) {
        return isRow(rule)
                ? isRouteRow(rule)
                : ROUTES.matcher(FactGraph.ownText(rule.text())).find();
    }

    /** The same rules, in whose sessions no row of a table of routes applies. Shares what is compiled; close only this one. */
    public RuleSet withoutRouteTables() {
        return routes.rows().isEmpty() ? this : new RuleSet(this, RouteTable.EMPTY, exceptions, rules);
    }

    /** The same rules, in whose sessions no exception applies. Shares what is compiled; close only this one. */
    public RuleSet withoutExceptions() {
        return exceptions.rows().isEmpty() ? this : new RuleSet(this, routes, ExceptionTable.EMPTY, rules);
    }

    /**
     * The same rules with further or changed tables of exceptions, for simulations. Compiles nothing; close both.
     *
     * @param tables their texts by file name
     * @throws RuleProblems with the errors of their rows
     */
    public RuleSet withExceptions(Map<String, String> tables) throws RuleProblems {
        Map<String, String> all = new TreeMap<>(texts);
        all.putAll(tables);
        return edited(all);
    }

    /**
     * The same rules with some of another set in place of some of their own, for simulations. Compiles nothing. Close only this one.
     *
     * @param removed the names of rules in DRL that are left out
     * @param source made by {@link #standIns}
     * @param added the names of its rules that are taken, each in place of any rule with that name
     */
    public RuleSet withStandIns(Set<String> removed, RuleSet source, Set<String> added) {
        Set<String> gone = new HashSet<>(removed);
        gone.addAll(added);
        Map<String, RuleInfo> all = new HashMap<>(rules);
        all.keySet().removeAll(gone);
        added.forEach(name -> all.put(name, source.written(name)));
        MixedNetworks networks = new MixedNetworks(compiled, gone, source.compiled, added);
        return new RuleSet(this, routes, exceptions, all, new StandIns(source, networks), any -> true);
    }

    /**
     * Compiles rules for {@link #withStandIns}. Blocks.
     *
     * @param texts DRL by file name, which asks for no metric, trend, window or declared fact
     * @throws IllegalArgumentException if they do not compile by themselves
     */
    public static RuleSet standIns(Map<String, String> texts) {
        RuleFiles files = new RuleFiles(texts);
        CompiledRules compiled = CompiledRules.uncached(files.compilable());
        if (!files.errors().isEmpty() || compiled.result().failed()) {
            throw new IllegalArgumentException("the rules do not compile: " + files.errors()
                    + compiled.result().errors());
        }
        return new RuleSet(compiled, texts, files, List.of());
    }

    private boolean isStandIn(String rule) {
        return standIns != null && standIns.networks.isAdded(rule);
    }

    /** The rows of all tables of exceptions. */
    public ExceptionTable exceptions() {
        return exceptions;
    }

    /**
     * The same rules with other tables of routes in place of their own, for simulations. Compiles nothing, and keeps the
     * {@link #hash}, the {@link #texts} and the {@link #routedReceivers}. Close only this one.
     */
    public RuleSet withRouteTables(RouteFiles tables) {
        Map<String, RuleInfo> all = new HashMap<>(rules);
        all.values().removeIf(this::isRouteRow);
        tables.rules().forEach(row -> all.put(row.ref().name(), row));
        return new RuleSet(this, tables.table(), exceptions, all);
    }

    /** The rows of all tables of routes. */
    public RouteTable routes() {
        return routes;
    }

    /** Whether a rule is a row of a table of routes. */
    public boolean isRouteRow(RuleInfo rule) {
        return isRow(rule) && !groups.containsKey(rule.ref().name());
    }

    /**
     * Loads every rule file below a folder: {@code .drl}, and {@code .csv} for tables.
     *
     * @throws RuleProblems with all errors of all files
     */
    public static RuleSet load(Path folder) throws RuleProblems {
        RuleFolder read = RuleFolder.read(folder, false);
        return of(read.texts(), new RuleFiles(read), read.problems());
    }

    /**
     * Loads a folder for a running member: without {@linkplain RuleFolder#isDraft drafts}.
     *
     * @throws RuleProblems with all errors of all other files
     */
    public static RuleSet loadWithoutDrafts(Path folder) throws RuleProblems {
        RuleFolder read = RuleFolder.read(folder, false);
        RuleFolder inForce = read.withoutDrafts();
        return of(inForce.texts(), new RuleFiles(inForce), read.problems(), read.drafts());
    }

    /**
     * Loads a folder after an edit of these rules, as {@link #loadWithoutDrafts} does. If only tables have changed, the DRL is not
     * parsed or compiled again. Close both rule sets, in any order.
     *
     * @throws RuleProblems with all errors of all files but drafts
     */
    public RuleSet edited(Path folder) throws RuleProblems {
        return loadWithoutDrafts(folder);
    }

    /**
     * The same for texts by file name.
     *
     * @throws RuleProblems with all errors of all texts
     */
    public RuleSet edited(Map<String, String> edited) throws RuleProblems {
        return of(edited);
    }

    /**
     * Compiles rule texts.
     *
     * @param texts DRL and tables by file name, such as {@code threshold/memory.drl}
     * @throws RuleProblems with all errors of all texts
     */
    public static RuleSet of(Map<String, String> texts) throws RuleProblems {
        Map<String, String> sorted = new TreeMap<>(texts);
        return of(sorted, new RuleFiles(sorted), List.of());
    }

    static RuleSet of(Map<String, String> texts, RuleFiles files, List<RuleProblem> unreadable) throws RuleProblems {
        return of(texts, files, unreadable, List.of());
    }

    private static RuleSet of(
            Map<String, String> texts, RuleFiles files, List<RuleProblem> unreadable, List<String> drafts)
            throws RuleProblems {
        List<RuleProblem> problems = new ArrayList<>(unreadable);
        problems.addAll(files.errors());
        Map<String, String> drl = files.compilable();
        CompiledRules compiled = drl.isEmpty() ? null : CompiledRules.of(drl);
        if (compiled != null && compiled.result().failed()) {
            problems.addAll(CompileErrors.locate(files, compiled.result()));
        }
        if (problems.isEmpty() && !files.hasRuleInDrl() && files.limits().isEmpty()) {
            problems.add(
                    files.rules().isEmpty()
                            ? RuleProblem.error(
                                    ".", 1, 1, "there is no rule in any file", "write one, or a row of a limit table")
                            : RuleProblem.error(
                                    ".",
                                    1,
                                    1,
                                    "there are only tables of routes, and no rule that raises an alert",
                                    "put them beside the shipped rules, which tocsin init writes"));
        }
        if (!problems.isEmpty()) {
            if (compiled != null) {
                compiled.release();
            }
            throw new RuleProblems(problems.stream().sorted().distinct().toList());
        }
        return new RuleSet(compiled, texts, files, drafts);
    }

    /** Identifies the texts: 12 hex digits. */
    public String hash() {
        return hash;
    }

    /** The texts as they were given, by file name; {@link #of(Map)} makes the same rule set of them. */
    public Map<String, String> texts() {
        return texts;
    }

    /** What a check reports although the rules run: errors where one alert would have two meanings, else warnings. */
    public List<RuleProblem> reviewProblems() {
        return reviewProblems;
    }

    /** The names of the files that were left out as drafts. */
    public List<String> drafts() {
        return drafts;
    }

    /** Prepares the first session, so that it opens at once. */
    public void prepare() {
        session(Set.of()).dispose();
    }

    /** All rules, by file and line. */
    public List<RuleInfo> rules() {
        return rules.values().stream()
                .sorted(Comparator.comparing((RuleInfo rule) -> rule.ref().file())
                        .thenComparing(rule -> rule.ref().line()))
                .toList();
    }

    /** A rule in force by its name; null if there is none or it is disabled, which is the same for its alerts. */
    public RuleInfo rule(String name) {
        return disabled.contains(name) ? null : rules.get(name);
    }

    /** A rule that Tocsin has {@linkplain KeepingRules made} to keep the alerts of a type open; null if there is none. */
    public RuleRef keeperOf(String alertType) {
        return rules.values().stream()
                .filter(rule -> KeepingText.keeps(rule, alertType))
                .map(RuleInfo::ref)
                .min(Comparator.comparing(RuleRef::name))
                .orElse(null);
    }

    /** A rule by its name, also a disabled one; null if there is none. */
    public RuleInfo written(String name) {
        return rules.get(name);
    }

    /** Which rules build on which others through declared facts. */
    public RuleGraph graph() {
        return graph;
    }

    /** Whether a file only serves others, with functions, declarations and rules that conclude facts. */
    public boolean onlyServesOthers(String file) {
        return functionFiles.contains(file);
    }

    /** What the annotations of a rule mean; {@link RuleMarks#NONE} for an unknown one. */
    RuleMarks marks(String rule) {
        return isStandIn(rule) ? standIns.source.marks(rule) : marks.getOrDefault(rule, RuleMarks.NONE);
    }

    /** The smallest {@code @outage_size} of the enabled rules; empty if none has one. */
    Optional<Integer> outageSize() {
        return rules.keySet().stream()
                .filter(name -> !disabled.contains(name))
                .map(name -> marks(name).outageSize())
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder());
    }

    /** The rows of all limit tables. */
    public List<LimitGroup> limits() {
        return limits;
    }

    /** A row of a limit table with those that differ from it only in their series and numbers; null for another rule. */
    public LimitGroup limitGroup(String row) {
        return groups.get(row);
    }

    /** Whether a row of a limit table fits one node and not the other. */
    boolean limitsDistinguish(String node, String other) {
        return limits.stream().anyMatch(group -> group.distinguishes(node, other));
    }

    /** Whether a rule matches readings because they are not fresh, so that silence is its evidence. */
    public boolean asksForStaleReadings(String rule) {
        return onStaleReadings.contains(rule);
    }

    /** Whether such a rule may match a trend. */
    boolean asksForStaleTrends() {
        return onStaleReadings.stream().anyMatch(rule -> rules.get(rule).text().contains("Trend"));
    }

    /** The text of a rule in DRL, for a row of a limit table the rules that it stands for, for one of routes its line; null if there is none. */
    public String drl(String rule) {
        RuleInfo info = rules.get(rule);
        if (!groups.containsKey(rule)) {
            return info == null ? null : info.text();
        }
        return groups.get(rule).drl(rule, false).orElseThrow();
    }

    /** Whether a rule is a row of a limit table with the direction {@code absent}. */
    public boolean isAbsentRow(String rule) {
        return groups.containsKey(rule) && groups.get(rule).absence();
    }

    private static boolean isRow(RuleInfo rule) {
        return RuleFolder.isTable(rule.ref().file());
    }

    /** The receivers that routing rules name literally, sorted. */
    public Set<String> routedReceivers() {
        return routedReceivers;
    }

    /** The rules and rows that go by hours in {@code rules.zone}, each as file and line. */
    public List<String> placesWithHours() {
        return placesWithHours;
    }

    /**
     * The names that the routes of rules in DRL have literally, including optional ones.
     *
     * @param withFallbacks whether those rules count that rows of tables of routes replace
     */
    public Set<String> receiversOfRules(boolean withFallbacks) {
        return rules.values().stream()
                .filter(rule -> !isRow(rule) && !disabled.contains(rule.ref().name()))
                .filter(rule -> rule.text().contains("Route"))
                .filter(rule -> withFallbacks || !marks(rule.ref().name()).fallback())
                .flatMap(rule -> RightSide.of(rule.text()).receivers().stream()
                        .flatMap(name -> OlderRules.routedBy(marks(rule.ref().name()), name).stream()))
                .collect(Collectors.toSet());
    }

    /** The names that are written in the steps which enabled rules add. */
    public Set<String> stepNames() {
        if (stepNames == null) {
            stepNames = routingRules()
                    .filter(rule -> !RuleAttributes.isDisabled(rule))
                    .flatMap(rule -> RightSide.of(rule.text()).stepNames().stream())
                    .collect(Collectors.toUnmodifiableSet());
        }
        return stepNames;
    }

    /** Where enabled rules in DRL write the names to which they route and escalate, as far as a site has to have them. */
    public List<ExternalReference> addressees() {
        return addressees;
    }

    /** The rules that route or escalate. */
    public Stream<RuleInfo> routingRules() {
        return rules().stream()
                .filter(rule -> (rule.text().contains("Route") || rule.text().contains("Escalation"))
                        && ROUTES.matcher(rule.text()).find());
    }

    /** Whether a routing or escalation rule names a label. */
    boolean routesByLabel(String label) {
        if (routingTexts == null) {
            routingTexts = routingRules().map(RuleInfo::text).toList();
        }
        String quoted = '"' + label + '"';
        return routingTexts.stream().anyMatch(text -> text.contains(quoted));
    }

    /** The recovery actions that rules name literally, sorted; without those that are tried only if they are configured. */
    public Set<String> recoveryActions() {
        return recoveryActions;
    }

    /** Where a rule is written; file {@code -} for an unknown one. */
    public RuleRef ref(String rule) {
        RuleInfo info = rules.get(rule);
        if (info != null) {
            return info.ref();
        }
        return PageAlert.RULE.name().equals(rule) ? PageAlert.RULE : new RuleRef(rule, "-", 0);
    }

    /** The rule of a match; if that is one of those that stand for all tables, the row that applies to the reading. */
    RuleRef ref(Match match) {
        String name = match.getRule().getName();
        return limits.isEmpty() ? ref(name) : LimitGroup.rule(match).orElseGet(() -> ref(name));
    }

    RowNames rowNames() {
        return rowNames;
    }

    /** The metrics that the rules read. */
    public ReadMetrics readMetrics() {
        return readMetrics;
    }

    boolean wantsTrends() {
        return !trends.isEmpty();
    }

    /** Whether some rule asks for the trend of a metric. */
    boolean wantsTrend(String metric) {
        return metric != null && (everyTrend || trends.contains(metric));
    }

    boolean wantsAllTrendsOf(RuleSet other) {
        return everyTrend || trends.containsAll(other.trends);
    }

    /** What all patterns of windows and totals ask for. */
    public List<WindowNeeds> windowNeeds() {
        return windows.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** What those of one rule ask for, with the rules that it builds on. */
    public List<WindowNeeds> windowNeeds(String rule) {
        if (graph.namesBehind(rule).isEmpty()) {
            return windows.getOrDefault(rule, List.of());
        }
        return Stream.concat(Stream.of(rule), graph.namesBehind(rule).stream())
                .flatMap(one -> windows.getOrDefault(one, List.of()).stream())
                .toList();
    }

    /** What all patterns of events and recurrences ask for. */
    public List<EventSpec> eventSpecs() {
        return Stream.concat(
                        events.values().stream().flatMap(List::stream),
                        standIns == null ? Stream.empty() : standIns.source.eventSpecs().stream())
                .distinct()
                .toList();
    }

    /** Whether some rule matches facts of a type. */
    boolean wants(Class<?> fact) {
        return factTypes.contains(fact) || standIns != null && standIns.source.wants(fact);
    }

    /**
     * A new session with a clock that its user moves, in which every conclusion is a fact. Declared facts are kept as in a {@link RuleSession},
     * because Drools allows all sessions of a network only one way to keep a type.
     */
    public KieSession session(Set<String> excluded) {
        KieSession session = sessionWithoutReceiver(excluded);
        ConcludedFacts declared = new ConcludedFacts(session, MatchedFacts::footing);
        MatchConclusions.receive(
                session, Set.of(), (match, fact, before) -> declared.conclude((ConcludedFact) fact, match, before));
        return session;
    }

    /** A new session whose user has to {@linkplain MatchConclusions#receive receive} its conclusions. */
    KieSession sessionWithoutReceiver(Set<String> excluded) {
        Set<String> rows = new HashSet<>(excluded);
        rows.retainAll(groups.keySet());
        Set<String> others = new HashSet<>(excluded);
        others.removeAll(rows);
        Set<String> without = withDisabled(others);
        return session(standIns == null ? compiled.network(without) : standIns.networks.network(without), rows);
    }

    /** A new session with only some of the rules, for a single use. */
    KieSession sessionOf(Set<String> only) {
        Set<String> without = withDisabled(namesWithout(only));
        return session(
                standIns == null ? compiled.newNetwork(without) : standIns.networks.newNetwork(without), Set.of());
    }

    private KieSession session(KieBase base, Set<String> excludedRows) {
        KieSession session = base.newKieSession(SESSION_SETTINGS, null);
        limits.forEach(group -> session.insert(group.without(excludedRows)));
        if (wants(NamedMetrics.class)) {
            session.insert(new NamedMetrics(readMetrics.names()));
        }
        return session;
    }

    private static KieSessionConfiguration sessionSettings() {
        KieSessionConfiguration settings = KieServices.get().newKieSessionConfiguration();
        settings.setOption(ClockTypeOption.PSEUDO);
        return settings;
    }

    /** The engine would still test the constraints of a disabled rule. */
    private Set<String> withDisabled(Collection<String> excluded) {
        Set<String> removed = new HashSet<>(excluded);
        removed.addAll(disabled);
        return removed;
    }

    /** The names of the engine's rules except some, by file and line. All rows of tables share a few of them. */
    List<String> namesWithout(Set<String> excluded) {
        return Stream.concat(
                        rules().stream()
                                .filter(rule -> !isRow(rule))
                                .map(rule -> rule.ref().name()),
                        LimitDrl.names(limits))
                .filter(name -> !excluded.contains(name))
                .toList();
    }

    /** As {@link LimitGroup#filtersByMetric} returns it for the rows of all tables. */
    Map<String, Predicate<Object>> rowFilters() {
        return rowFilters;
    }

    /** The filter for the facts of a session of this rule set. */
    AlphaFilter alphaFilter(KieSession session) {
        KieBase network = session.getKieBase();
        return standIns == null ? compiled.alphaFilter(network) : standIns.networks.alphaFilter(network);
    }

    /**
     * The rules whose code a thread executes, more than one if their text is the same there; empty if it executes none. The
     * first call takes a moment.
     */
    public Set<String> rulesOnStack(StackTraceElement[] stack) {
        synchronized (compiled) {
            if (runningRules == null) {
                runningRules = new RunningRules(RuleCompiler.rules(compiled.result()));
            }
        }
        return runningRules.on(stack);
    }

    /**
     * Explains why a rule does or does not match; null if there is none of this name, or it is a row of routes. Blocks: the first call for each row of a
     * table compiles.
     */
    public WhyNot whyNot(String name) {
        if (isStandIn(name)) {
            return standIns.source.whyNot(name);
        }
        RuleInfo named = rules.get(name);
        if (groups.containsKey(name)) {
            boolean marked = exceptions.setsLimits() && exceptions.writtenLimit(name) != null;
            return rowExplanations.of(
                    named, () -> groups.get(name).drl(name, marked).orElseThrow());
        }
        synchronized (compiled) {
            if (models == null) {
                models = RuleCompiler.rules(compiled.result());
            }
            if (named == null || !models.containsKey(name)) {
                return null;
            }
            return whyNots.computeIfAbsent(
                    name,
                    any -> new WhyNot(
                            models.get(name),
                            RuleElement.of(named),
                            named.ref().line(),
                            RightSide.of(named.text()).findsAboutCluster()));
        }
    }

    /** Frees the compiled classes, unless another rule set with the same DRL shares them. Close all sessions before. */
    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            compiled.release();
        }
    }

    /** Explains rows of tables by the rules that they stand for; compiles these when asked, and keeps the latest. */
    private static final class RowExplanations {
        private static final int MAX_KEPT = 32;
        private static final String HEADER =
                "package rules; import io.tocsin.model.*; import java.util.List; import static io.tocsin.model.Rules.*; ";

        private final Map<String, WhyNot> latest = new LinkedHashMap<>(MAX_KEPT, 0.75f, true);

        synchronized WhyNot of(RuleInfo row, Supplier<String> drl) {
            String name = row.ref().name();
            WhyNot known = latest.get(name);
            if (known == null) {
                known = compile(row.ref(), drl.get());
                latest.put(name, known);
                if (latest.size() > MAX_KEPT) {
                    latest.remove(latest.keySet().iterator().next());
                }
            }
            return known;
        }

        private static WhyNot compile(RuleRef row, String drl) {
            RuleFiles files = new RuleFiles(Map.of("row.drl", HEADER + drl));
            RuleCompiler.Result compiled = RuleCompiler.compileUncached(files.compilable());
            if (compiled.failed()) {
                throw new IllegalStateException("the rules of a row do not compile: " + compiled.errors());
            }
            List<RuleElement> elements = RuleElement.of(files.rules().get(row.name())).stream()
                    .map(element -> new RuleElement(element.text(), row.line()))
                    .toList();
            return new WhyNot(RuleCompiler.rules(compiled).get(row.name()), elements, row.line(), false);
        }
    }
}
