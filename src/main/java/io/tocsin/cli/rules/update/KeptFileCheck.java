package io.tocsin.cli.rules.update;

import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.evaluate.checks.DeclaredFactCheck;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.tables.ExternalReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the rules that do nothing, or less than they should, because another default file is older than they are. */
public final class KeptFileCheck {
    private static final Pattern CONCLUDED = Pattern.compile("insertLogical\\s*\\(\\s*new\\s+([A-Z]\\w*)\\s*\\(");
    private static final Pattern DECLARED = Pattern.compile("(?m)^declare\\s+(\\w+)");

    /** The entries below the key {@code metric} of a default mapping. */
    private static final Pattern METRICS = Pattern.compile("(?m)^metric:\\n((?:(?:[ #].*+)?+\\n)*+)");

    private static final Pattern METRIC = Pattern.compile("(?m)^  (\\w+):");

    private final DefaultFiles defaults;

    /** Compares with the defaults of this build. */
    public KeptFileCheck(DefaultFiles defaults) {
        this.defaults = defaults;
    }

    /**
     * The warnings, with the names of files below the rules folder.
     *
     * @param rules the texts of the rule files, by those names
     * @param references what their enabled rules name
     * @param mappings those in force; null if the configuration does not load
     */
    public List<RuleProblem> warnings(
            Map<String, String> rules, List<ExternalReference> references, ExporterSettings mappings) {
        List<RuleProblem> warnings = new ArrayList<>(unreadFacts(rules));
        if (mappings != null) {
            warnings.addAll(missingMetrics(references, mappings));
        }
        return warnings;
    }

    /** The same for a rules folder, with the facts that no rule matches at all, which {@code check} finds by itself. Blocks. */
    public List<RuleProblem> idleRules(Path folder, ExporterSettings mappings) {
        RuleFolder rules = RuleFolder.read(folder, false);
        RuleFiles files = new RuleFiles(rules.texts());
        return Stream.concat(
                        files.reviewProblems().stream().filter(DeclaredFactCheck::isAboutUnmatchedFact),
                        warnings(rules.texts(), files.references(), mappings).stream())
                .sorted()
                .toList();
    }

    /**
     * The site concludes a fact of ours for a rule that its folder lacks. Beside the former {@code quorum/quorum_lost.drl}, a
     * {@code NodeWithoutVote} is still matched by the rule that names causes, but nothing counts it.
     */
    private List<RuleProblem> unreadFacts(Map<String, String> rules) {
        Map<String, String> drl = new TreeMap<>(rules);
        drl.keySet().removeIf(RuleFolder::isTable);
        drl.entrySet().removeIf(file -> file.getValue().equals(shipped(file.getKey())));
        Set<String> ourFacts = drl.isEmpty() ? Set.of() : ourFacts();
        List<RuleProblem> warnings = new ArrayList<>();
        drl.forEach((file, text) -> {
            DrlText parsed = new DrlText(file, text);
            Set<String> seen = new HashSet<>();
            for (MatchResult concluded :
                    CONCLUDED.matcher(parsed.code()).results().toList()) {
                String fact = concluded.group(1);
                if (ourFacts.contains(fact) && isOfSite(file, text) && seen.add(fact)) {
                    drl.keySet().stream()
                            .filter(kept -> matches(shipped(kept), fact) && !matches(drl.get(kept), fact))
                            .forEach(kept -> warnings.add(parsed.problem(
                                            concluded.start(1),
                                            fact + " has no effect on " + kept
                                                    + ", as only the newer default of that file matches it",
                                            advice(Area.RULES.prefix + kept))
                                    .asWarning()));
                }
            }
        });
        return warnings;
    }

    private Set<String> ourFacts() {
        return defaults.names().stream()
                .filter(name -> name.endsWith(".drl") && defaults.text(name) != null)
                .flatMap(name -> DECLARED.matcher(defaults.text(name)).results())
                .map(declared -> declared.group(1))
                .collect(Collectors.toSet());
    }

    private boolean isOfSite(String file, String text) {
        return defaults.releaseOf(Area.RULES.prefix + file, DefaultFiles.hash(text)) == DefaultFiles.NO_RELEASE;
    }

    private static boolean matches(String drl, String fact) {
        return drl != null
                && drl.contains(fact)
                && Pattern.compile("(?<!new )\\b" + fact + "\\s*\\(")
                        .matcher(new DrlText("", drl).code())
                        .find();
    }

    /** One warning for each default rule file and mapping. A folder without any default mapping has a warning of its own. */
    private List<RuleProblem> missingMetrics(List<ExternalReference> references, ExporterSettings mappings) {
        Map<String, String> missing = computedByDefaults();
        if (!missing.keySet()
                .removeAll(mappings.computed().stream()
                        .map(ExporterSettings.Computed::name)
                        .collect(Collectors.toSet()))) {
            return List.of();
        }
        return references.stream()
                .filter(one -> one.kind() == ExternalReference.Kind.METRIC && missing.containsKey(one.name()))
                .filter(one -> shipped(one.file()) != null)
                .collect(Collectors.groupingBy(
                        one -> List.of(one.file(), missing.get(one.name())), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(places -> missingMetric(places, missing.get(places.get(0).name())))
                .toList();
    }

    private static RuleProblem missingMetric(List<ExternalReference> places, String mapping) {
        ExternalReference first = places.get(0);
        String metrics = places.stream().map(ExternalReference::name).distinct().collect(Collectors.joining(" or "));
        return new RuleProblem(
                first.file(),
                first.line(),
                first.column(),
                "no mapping gives " + metrics + ", which this rule reads, but the present default of " + mapping
                        + " does",
                advice(mapping),
                true);
    }

    /** By the name of a metric, the first default mapping that computes it. */
    private Map<String, String> computedByDefaults() {
        Map<String, String> mappings = new TreeMap<>();
        for (String name : defaults.names()) {
            if (Area.of(name) == Area.MAPPINGS && defaults.text(name) != null) {
                METRICS.matcher(defaults.text(name))
                        .results()
                        .flatMap(section -> METRIC.matcher(section.group(1)).results())
                        .forEach(metric -> mappings.putIfAbsent(metric.group(1), name));
            }
        }
        return mappings;
    }

    private static String advice(String name) {
        return "\"tocsin rules update\" merges that file, or takes its default with --take " + name;
    }

    private String shipped(String file) {
        return defaults.text(Area.RULES.prefix + file);
    }
}
