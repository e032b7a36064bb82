package io.tocsin.evaluate.rules;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.checks.ConflictCheck;
import io.tocsin.evaluate.checks.DeclaredFactCheck;
import io.tocsin.evaluate.earlier.DefaultFacts;
import io.tocsin.evaluate.earlier.OlderRules;
import io.tocsin.evaluate.earlier.SplitDefaults;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleMarks;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.StaleReadings;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.evaluate.tables.ExceptionFiles;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.LimitDrl;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.evaluate.tables.LimitTable;
import io.tocsin.evaluate.tables.RaisedAlert;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.evaluate.tables.RowNames;
import io.tocsin.evaluate.tables.SpellingCheck;
import io.tocsin.model.Statistics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All rule files of a folder, parsed and checked as far as that is possible without the compiler. */
public final class RuleFiles {
    private final List<String> names;
    private final DrlFiles drlFiles;
    private final List<LimitTable> tables = new ArrayList<>();
    private final List<RuleSummary> summaries = new ArrayList<>();
    private final Map<String, RuleInfo> rules = new TreeMap<>();
    private final List<RuleProblem> errors = new ArrayList<>();
    private final List<RuleProblem> reviewProblems = new ArrayList<>();
    private final Set<String> routeTables;
    private final RouteFiles routes;
    private final List<RaisedAlert> raised = new ArrayList<>();
    private final Map<String, String> exceptionTexts = new HashMap<>();
    private final ExceptionFiles exceptions;
    private final RowNames rowNames = new RowNames();
    private final ConflictCheck conflicts;
    private final RuleGraph graph;

    /** Null until asked for. */
    private CompilerInput input;

    /** Parses and checks the files of a folder. */
    public RuleFiles(RuleFolder folder) {
        this(folder.texts());
        reviewProblems.addAll(folder.warnings());
    }

    /** Parses and checks texts by file name. */
    public RuleFiles(Map<String, String> written) {
        names = List.copyOf(written.keySet());
        SplitDefaults split = new SplitDefaults(written);
        reviewProblems.addAll(split.warnings());
        DefaultFacts completed = new DefaultFacts(split.texts());
        Map<String, String> texts = completed.texts();
        reviewProblems.addAll(completed.warnings());
        drlFiles = DrlFiles.among(texts);
        DrlSummary drl = drlFiles.summary();
        errors.addAll(drl.errors());
        reviewProblems.addAll(drl.reviewProblems());
        drl.rules()
                .filter(RuleSummary::enabled)
                .forEach(rule -> rule.raised()
                        .forEach(one -> raised.add(one.by(rule.info().ref()))));
        Map<String, String> routeTexts = new HashMap<>();
        texts.forEach((name, text) -> {
            if (ExceptionFiles.isTable(name, text)) {
                exceptionTexts.put(name, text);
            } else if (RouteFiles.isTable(name, text)) {
                routeTexts.put(name, text);
            } else if (RuleFolder.isTable(name)) {
                add(new LimitTable(name, RuleFolder.normal(text)));
            } else {
                for (RuleSummary rule : drl.files().get(name).rules()) {
                    summaries.add(rule);
                    add(rule.info());
                }
            }
        });
        graph = new RuleGraph(drl, drlFiles.declared());
        drl.links()
                .withRulesBehind()
                .forEach(whole -> rules.computeIfPresent(
                        whole.ref().name(), (name, own) -> own.ref().equals(whole.ref()) ? whole : own));
        // a built-in copy of a file concludes facts that the folder has never asked for
        drl.factProblems().stream()
                .filter(problem ->
                        written.containsKey(problem.file()) || !DeclaredFactCheck.isAboutUnmatchedFact(problem))
                .forEach(problem -> (problem.warning() ? reviewProblems : errors).add(problem));
        routeTables = Set.copyOf(routeTexts.keySet());
        routes = new RouteFiles(routeTexts);
        routes.problems().forEach(problem -> (problem.warning() ? reviewProblems : errors).add(problem));
        routes.rules().forEach(this::add);
        limits().forEach(group -> group.rows().forEach(row -> raised.add(RaisedAlert.of(row))));
        exceptions = new ExceptionFiles(exceptionTexts, raised);
        exceptions.problems().forEach(problem -> (problem.warning() ? reviewProblems : errors).add(problem));
        Set<WindowSpec> ofCounters = windows().values().stream()
                .flatMap(List::stream)
                .filter(WindowNeeds::namesCounter)
                .map(WindowNeeds::spec)
                .collect(Collectors.toSet());
        tables.forEach(table -> table.addNames(rowNames, ofCounters));
        routes.addNames(rowNames);
        exceptions.addNames(rowNames);
        reviewProblems.addAll(misspellings());
        // only for a running session, as the check of DRL has its own warnings about built-in metrics
        enabled()
                .forEach(rule -> rowNames.addMetrics(
                        rule.readingNames(ofCounters), rule.info().ref()));
        conflicts = new ConflictCheck(enabled().map(RuleSummary::claims).toList(), tables);
        reviewProblems.addAll(conflicts.problems());
    }

    /** The rules themselves know the types of their alerts, and the built-in metrics. */
    private List<RuleProblem> misspellings() {
        SpellingCheck check = new SpellingCheck();
        check.use(rowNames);
        raised.forEach(one -> check.see(RowNames.TYPE, one.alertType()));
        LimitDrl.typedMetrics().forEach(metric -> check.see(RowNames.METRIC, metric));
        check.see(RowNames.METRIC, Statistics.HEALTH_CHECK);
        return check.warningsBeside(reviewProblems);
    }

    /** The names by which the rows of all tables select series and alerts, and the metrics that rules ask for. */
    public RowNames rowNames() {
        return rowNames;
    }

    private Stream<RuleSummary> enabled() {
        return summaries.stream().filter(RuleSummary::enabled);
    }

    private void add(LimitTable table) {
        tables.add(table);
        table.problems().forEach(problem -> (problem.warning() ? reviewProblems : errors).add(problem));
        table.rules().forEach(this::add);
    }

    private void add(RuleInfo rule) {
        RuleInfo other = rules.putIfAbsent(rule.ref().name(), rule);
        if (other != null) {
            errors.add(RuleProblem.error(
                    rule.ref().file(),
                    rule.ref().line(),
                    1,
                    "rule \"" + rule.ref().name() + "\" is defined twice",
                    "the first is at " + other.ref().place()));
        }
    }

    /** The errors that keep rules from running. */
    public List<RuleProblem> errors() {
        return errors;
    }

    /** The errors and warnings of a check for rules that can run. */
    public List<RuleProblem> reviewProblems() {
        return reviewProblems;
    }

    /** The same for rules that are to run now: errors only where one alert would have two meanings. */
    public List<RuleProblem> reviewProblemsWhileRunning() {
        return reviewProblems.stream()
                .map(one -> conflicts.twoMeanings().contains(one) ? one : one.asWarning())
                .toList();
    }

    /** The checked DRL. Whoever holds it spares others parsing the same texts. */
    public DrlFiles drlFiles() {
        return drlFiles;
    }

    /** Which rules build on which others. */
    public RuleGraph graph() {
        return graph;
    }

    /** The fact types that the files declare. */
    public DeclaredTypes declared() {
        return drlFiles.declared();
    }

    /** The names of the files. */
    public List<String> names() {
        return names;
    }

    /** The rules of all DRL files that can be parsed. */
    List<RuleSummary> summaries() {
        return summaries;
    }

    /** The same with their syntax trees, by file and line. Blocks, as it may have to parse all files. */
    List<RuleOutline> outlines() {
        return drlFiles.parsed().outlines();
    }

    /** The names of the rules and rows that ask for readings which are not fresh; only without errors. */
    public Set<String> onStaleReadings() {
        FactGraph none = new FactGraph(List.of());
        return Stream.concat(
                        drlFiles.summary().onStaleReadings().stream(),
                        rules.values().stream()
                                .filter(rule ->
                                        RuleFolder.isTable(rule.ref().file()) && StaleReadings.areAskedBy(rule, none))
                                .map(rule -> rule.ref().name()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The rules that can be parsed and the rows of tables, by name. */
    public Map<String, RuleInfo> rules() {
        return rules;
    }

    /** The marks of the rules that have any, by name; only without errors. */
    public Map<String, RuleMarks> marks() {
        return new OlderRules(rules).marks();
    }

    /** The DRL that each row of a limit table stands for, by the name of the row. */
    public Map<String, String> drl() {
        Map<String, String> drl = new HashMap<>();
        limits().forEach(group -> drl.putAll(group.drl()));
        return drl;
    }

    /** The receivers, runbooks, recovery actions, metrics and nodes that rules name. */
    public List<ExternalReference> references() {
        return Stream.of(
                        enabled().flatMap(rule -> rule.names().references().stream()),
                        tables.stream().flatMap(table -> table.references().stream()),
                        limits().stream()
                                .flatMap(group -> group.rows().stream())
                                .map(ExternalReference::toMetric),
                        routes.references().stream(),
                        exceptions.references().stream())
                .flatMap(references -> references)
                .toList();
    }

    /** The recovery actions that rules need, as far as they are written as text; sorted. */
    public Set<String> recoveryActions() {
        return enabled()
                .flatMap(rule -> rule.names().actions().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The receivers that rules route alerts to, as far as they are written as text and are not optional; sorted. */
    public Set<String> routedReceivers() {
        return Stream.concat(
                        enabled()
                                .flatMap(rule -> rule.names().references().stream())
                                .filter(one -> one.kind() == ExternalReference.Kind.ROUTE
                                        && !one.name().isEmpty())
                                .map(ExternalReference::name),
                        routes().rows().stream().flatMap(row -> row.target().receivers().stream()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Where rules write the names to which they route and escalate, as far as a site has to have them. */
    public List<ExternalReference> addressees() {
        return enabled().flatMap(rule -> rule.names().addressees().stream()).toList();
    }

    /** The rules and rows that go by hours in {@code rules.zone}, each as file and line. */
    public List<String> placesWithHours() {
        return Stream.concat(
                        enabled().flatMap(rule -> rule.names().references().stream()),
                        Stream.concat(routes.references().stream(), exceptions.references().stream()))
                .filter(one -> one.kind() == ExternalReference.Kind.HOUR)
                .map(one -> one.file() + ":" + one.line())
                .toList();
    }

    /** The types of the alerts that rules and rows raise, as far as they are written as text. */
    public Set<String> alertTypes() {
        return Stream.concat(
                        summaries.stream().flatMap(rule -> rule.names().alertTypes().stream()),
                        limits().stream().map(LimitGroup::alertType))
                .collect(Collectors.toSet());
    }

    /** The types of the facts that rules match. */
    public Set<Class<?>> factTypes() {
        return summaries.stream()
                .flatMap(rule -> rule.patterns().stream())
                .<Class<?>>map(pattern -> declared().factType(pattern.type()))
                .collect(Collectors.toSet());
    }

    /** The metrics that rules need a {@code Trend} of; {@code *} stands for all. */
    public Set<String> trends() {
        return summaries.stream()
                .flatMap(rule -> rule.needs().trends().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What the patterns of windows and totals ask for, by the names of the enabled rules and rows that have some; only without errors. */
    public Map<String, List<WindowNeeds>> windows() {
        Map<String, List<WindowNeeds>> windows = new TreeMap<>();
        enabled()
                .filter(rule -> !rule.needs().windows().isEmpty())
                .forEach(rule -> windows.put(rule.name(), rule.needs().windows()));
        limits().stream()
                .filter(LimitGroup::windowed)
                .flatMap(group -> group.rows().stream())
                .forEach(row -> windows.put(row.rule().name(), List.of(row.needs())));
        return windows;
    }

    /** What the patterns of events and recurrences ask for, by the names of the enabled rules that have some; only without errors. */
    public Map<String, List<EventSpec>> events() {
        Map<String, List<EventSpec>> events = new TreeMap<>();
        enabled()
                .filter(rule -> !rule.needs().events().isEmpty())
                .forEach(rule -> events.put(rule.name(), rule.needs().events()));
        return events;
    }

    /** The rows of all limit tables, as facts for the rules that evaluate them. */
    public List<LimitGroup> limits() {
        return tables.stream().flatMap(table -> table.groups().stream()).toList();
    }

    /** The names of the files that are tables of routes. */
    public Set<String> routeTables() {
        return routeTables;
    }

    /** The names of the files that only serve others, with functions, declarations and rules that conclude facts. They need no scenario. */
    public Set<String> functionFiles() {
        return drlFiles.summary().files().entrySet().stream()
                .filter(file -> file.getValue().onlyServesOthers())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The rows of all tables of exceptions. */
    public ExceptionTable exceptions() {
        return exceptions.table();
    }

    /** The names of the files that are tables of exceptions. */
    public Set<String> exceptionTables() {
        return exceptionTexts.keySet();
    }

    /** What the enabled rules and the rows of limit tables raise. */
    List<RaisedAlert> raised() {
        return raised;
    }

    /** The rows of all tables of routes. */
    public RouteTable routes() {
        return routes.table();
    }

    /** The DRL to compile, by file name: the rules and functions without an error, see {@link CompilerInput}. */
    public Map<String, String> compilable() {
        Map<String, String> texts =
                errors.isEmpty() ? new TreeMap<>(drlFiles.summary().compilable()) : input().all();
        if (!limits().isEmpty()) {
            texts.put(LimitDrl.FILE, LimitDrl.rules(limits()));
        }
        if (new OlderRules(rules).lacksDiskCause(names, alertTypes(), factTypes())) {
            texts.put(OlderRules.FILE, OlderRules.DISK_CAUSE);
        }
        return texts;
    }

    private synchronized CompilerInput input() {
        if (input == null) {
            input = drlFiles.parsed().input(errors);
        }
        return input;
    }

    /** Whether a DRL file has a rule. */
    public boolean hasRuleInDrl() {
        return !summaries.isEmpty();
    }

    /** The DRL of only some of the {@link #compilableRules} and {@link #compilableFunctions}, with all that they need. */
    public Map<String, String> compilable(List<RuleInfo> parts) {
        return input().only(parts.stream().map(RuleInfo::ref).collect(Collectors.toSet()));
    }

    /** The rules in {@link #compilable()} that stand in a file. */
    public List<RuleInfo> compilableRules() {
        return input().rules().stream().map(RuleOutline::info).toList();
    }

    /** The functions in {@link #compilable()}, each with its own text only. */
    public List<RuleInfo> compilableFunctions() {
        return input().functions().stream().map(RuleFunction::info).toList();
    }

    /** The names of the functions that a rule or function calls, directly or through others. */
    public List<String> functionsUsedBy(RuleInfo part) {
        DrlText text = new DrlText("", part.text());
        return drlFiles.parsed().functions().usedBy(text, 0, part.text().length()).stream()
                .map(RuleFunction::name)
                .toList();
    }

    /** The names of the helpers and functions, sorted. */
    public Set<String> callable() {
        return drlFiles.parsed().functions().withHelpers();
    }
}
