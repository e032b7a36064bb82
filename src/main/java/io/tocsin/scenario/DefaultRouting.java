package io.tocsin.scenario;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleFolder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a default scenario the routing and escalation that it was written for. The default rules for these stand in for the site's,
 * except in the file that the scenario tests. Rules in the site's own files that only conclude a default fact are left out too, as they
 * adjust the defaults as an exception does. All other rules stay the site's. Thread-safe.
 *
 * <p>A scenario gets them only after it has failed with the site's routing, as the site may have adapted its cases. The stand-ins are
 * compiled alone, so they must use no function or declared fact of another file.
 */
final class DefaultRouting {
    /** Makes an alert of a {@code system_alert}, which default scenarios send as their sample. */
    private static final String SAMPLES = "threshold/external.drl";

    /** Stands for each scenario that tests no rule for which another would stand in. They all share one network. */
    private static final String OTHER_TOPIC = "";

    private final RuleSet site;
    private final Map<String, Optional<RuleSet>> byScenario = new HashMap<>();

    /** Null until the first call. */
    private List<RuleInfo> replaceable;

    DefaultRouting(RuleSet site) {
        this.site = site;
    }

    /**
     * The rules for a default scenario; empty if they would be the site's. Blocks, as the first use in a process compiles the stand-ins.
     *
     * @param scenario its name below the rules folder
     */
    synchronized Optional<RuleSet> rulesFor(String scenario) {
        if (replaceable == null) {
            replaceable =
                    site.rules().stream().filter(DefaultRouting::isReplaceable).toList();
        }
        boolean testsRouting = files().anyMatch(file -> isTestedBy(file, scenario));
        return byScenario.computeIfAbsent(testsRouting ? scenario : OTHER_TOPIC, this::withStandIns);
    }

    /** Whether any scenario can get other rules than the site's. */
    boolean isEdited() {
        return defaultFiles().anyMatch(file -> !ShippedRules.isUnedited(site, file))
                || site.rules().stream()
                        .anyMatch(rule ->
                                !ShippedRules.isUnedited(site, rule.ref().file()) && isReplaceable(rule));
    }

    private Optional<RuleSet> withStandIns(String scenario) {
        if (files().allMatch(file -> isTestedBy(file, scenario) || ShippedRules.isUnedited(site, file))) {
            return Optional.empty();
        }
        RuleSet rules = site.withStandIns(
                untested(replaceable, scenario),
                Compiled.rules(),
                untested(Compiled.rules().rules(), scenario));
        rules.prepare();
        return Optional.of(rules);
    }

    /** The files that route or escalate at the site or by default. */
    private Stream<String> files() {
        return Stream.concat(
                defaultFiles(), replaceable.stream().map(rule -> rule.ref().file()));
    }

    private static Stream<String> defaultFiles() {
        return ShippedRules.texts().keySet().stream()
                .filter(file -> file.startsWith("routing/") || file.startsWith("escalation/") || file.equals(SAMPLES));
    }

    private static boolean isReplaceable(RuleInfo rule) {
        if (RuleFolder.isTable(rule.ref().file())) {
            return false;
        }
        RightSide right = RightSide.of(rule.text());
        boolean routes = right.escalates() || right.first("new Route", "new FlapDetection") != null;
        boolean doesMore = right.finding() != null || right.first("new Consequence", "new Recovery") != null;
        boolean inOwnFile = !ShippedRules.texts().containsKey(rule.ref().file());
        return rule.ref().file().equals(SAMPLES) || (routes || inOwnFile && concludesDefaultFact(right)) && !doesMore;
    }

    /** A default rule matches a fact of the site's own only after an edit, which its scenario has to see. */
    private static boolean concludesDefaultFact(RightSide right) {
        return right.calls().stream()
                .filter(call -> call.name().startsWith("new "))
                .map(call -> call.name().replace("new ", "\ndeclare ") + "\n")
                .anyMatch(declaration ->
                        ShippedRules.texts().values().stream().anyMatch(text -> text.contains(declaration)));
    }

    private static Set<String> untested(List<RuleInfo> rules, String scenario) {
        return rules.stream()
                .filter(rule -> !isTestedBy(rule.ref().file(), scenario))
                .map(rule -> rule.ref().name())
                .collect(Collectors.toSet());
    }

    private static boolean isTestedBy(String file, String scenario) {
        return ScenarioFile.beside(file).equals(scenario);
    }

    /** About a dozen rules, which are kept for the life of the process. */
    private static final class Compiled {
        private static RuleSet rules;

        /** A class whose initializer has failed stays unusable, whereas this is tried again. */
        static synchronized RuleSet rules() {
            if (rules == null) {
                rules = RuleSet.standIns(new TreeMap<>(
                        defaultFiles().collect(Collectors.toMap(file -> file, ShippedRules.texts()::get))));
            }
            return rules;
        }
    }
}
