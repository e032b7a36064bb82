package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.checks.HeaderCheck;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.EndedPatterns;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleSymbols;
import io.tocsin.evaluate.parse.ShownLimit;
import io.tocsin.evaluate.parse.TextEdit;
import io.tocsin.model.RuleRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.drools.drl.ast.descr.ImportDescr;

/**
 * Makes the DRL that the compiler gets from the rule files. All files are in the package {@code rules}, annotations and parts
 * with errors are blank, left sides have the values of constants, and findings show the {@linkplain ShownLimit limits} that
 * their rules compare with. Everything stays on its line, unless a file begins with a rule. A file that needs none of this
 * stays as it is.
 */
final class CompilerInput {
    private static final String PACKAGE = "package rules;";
    private static final Pattern ANY_PACKAGE =
            Pattern.compile("\\s*+(package\\s++[\\w$]++(?:\\s*+\\.\\s*+[\\w$]++)*+)");

    /** The salience of a rule that concludes facts from readings alone. All other rules have less, and those that conclude no fact have 0. */
    private static final int FIRST = 1_000_000;

    private final Collection<RuleFile> files;
    private final RuleFunctions functions;
    private final FactGraph graph;
    private final List<RuleOutline> soundRules = new ArrayList<>();
    private final List<RuleFunction> soundFunctions = new ArrayList<>();
    /** The functions that left sides call. The compiler does not find one there that returns a {@code List<String>}. */
    private final Set<String> inLeftSides = new HashSet<>();

    /** Of files with these errors. A rule or function is left out if it, its header or a function that it uses has one. */
    CompilerInput(Collection<RuleFile> files, RuleFunctions functions, FactGraph graph, List<RuleProblem> errors) {
        this.graph = graph;
        this.files = files;
        this.functions = functions;
        for (RuleFile file : files) {
            List<Integer> lines = errors.stream()
                    .filter(error -> error.file().equals(file.name()))
                    .map(RuleProblem::line)
                    .toList();
            Predicate<DrlText.Section> sound =
                    section -> lines.stream().noneMatch(line -> file.text().contains(section, line));
            if (sound.test(file.text().sections().get(0))) {
                file.rules().stream().filter(rule -> sound.test(rule.section())).forEach(soundRules::add);
                functions.all().stream()
                        .filter(one -> one.text().file().equals(file.name()) && sound.test(one.section()))
                        .forEach(soundFunctions::add);
            }
        }
        Set<RuleFunction> usable = new HashSet<>(soundFunctions);
        soundRules.removeIf(rule -> !usable.containsAll(rule.usedFunctions()));
        Set<String> facts = functions.declared().names();
        soundRules.removeIf(
                rule -> !facts.containsAll(rule.matchedFacts()) || !facts.containsAll(rule.concludedFacts()));
        soundFunctions.removeIf(function -> !usable.containsAll(usedBy(function)));
        soundRules.forEach(rule -> inLeftSides.addAll(functions.called(rule.text(), rule.when(), rule.then())));
    }

    private List<RuleFunction> usedBy(RuleFunction function) {
        return functions.usedBy(
                function.text(), function.section().start(), function.section().end());
    }

    List<RuleOutline> rules() {
        return soundRules;
    }

    List<RuleFunction> functions() {
        return soundFunctions;
    }

    /** All that is sound, by file name. */
    Map<String, String> all() {
        return texts(soundRules, Set.copyOf(soundFunctions));
    }

    /** Some rules and functions, with the functions that they use and the imports that all files share. */
    Map<String, String> only(Set<RuleRef> parts) {
        List<RuleOutline> rules = soundRules.stream()
                .filter(rule -> parts.contains(rule.info().ref()))
                .toList();
        Set<RuleFunction> used = new HashSet<>();
        rules.forEach(rule -> used.addAll(rule.usedFunctions()));
        soundFunctions.stream().filter(one -> parts.contains(one.ref())).forEach(one -> used.addAll(usedBy(one)));
        Map<String, String> texts = texts(rules, used);
        Set<String> imports = new TreeSet<>();
        for (RuleFile file : files) {
            if (file.tree() != null) {
                file.tree().getImports().stream()
                        .map(ImportDescr::getTarget)
                        .filter(HeaderCheck::isAllowed)
                        .forEach(type -> imports.add("import " + type + ";\n"));
                if (file.tree().getFunctionImports().stream()
                        .anyMatch(one -> one.getTarget().equals(HeaderCheck.ALL_HELPERS))) {
                    imports.add(withoutReplacedHelpers("import static " + HeaderCheck.ALL_HELPERS + ";\n"));
                }
            }
        }
        texts.put("(imports)", PACKAGE + "\n" + String.join("", imports));
        return texts;
    }

    private Map<String, String> texts(List<RuleOutline> rules, Set<RuleFunction> used) {
        Map<String, String> texts = new TreeMap<>();
        for (RuleFile file : files) {
            List<RuleOutline> own =
                    rules.stream().filter(rule -> rule.text() == file.text()).toList();
            List<RuleFunction> defined = used.stream()
                    .filter(one -> one.text().file().equals(file.name()))
                    .toList();
            if (!own.isEmpty() || !defined.isEmpty()) {
                texts.put(file.name(), withoutReplacedHelpers(text(file, own, defined)));
            }
        }
        if (!texts.isEmpty() && !functions.declared().names().isEmpty()) {
            texts.put(DeclaredTypes.FILE, functions.declared().imports());
        }
        return texts;
    }

    /** The compiler finds a call ambiguous if a function has the name of a helper, so the other helpers are then imported one by one. */
    private String withoutReplacedHelpers(String drl) {
        if (RuleSymbols.helpers().stream().allMatch(name -> functions.get(name) == null)) {
            return drl;
        }
        String others = RuleSymbols.helpers().stream()
                .filter(name -> functions.get(name) == null)
                .map(name -> HeaderCheck.ALL_HELPERS.replace("*", name))
                .collect(Collectors.joining("; import static "));
        return drl.replace(HeaderCheck.ALL_HELPERS, others);
    }

    private String text(RuleFile file, List<RuleOutline> rules, List<RuleFunction> defined) {
        DrlText text = file.text();
        LimitMarks marks = new LimitMarks(file, functions);
        List<DrlText.Section> others = new ArrayList<>(text.rules());
        others.removeAll(Set.copyOf(rules.stream().map(RuleOutline::section).toList()));
        StringBuilder kept = new StringBuilder(text.without(others));
        defined.forEach(one -> kept.replace(
                one.section().start(),
                one.section().end(),
                inLeftSides.contains(one.name()) ? one.withRawType() : one.written()));
        List<TextEdit> edits = new ArrayList<>();
        for (RuleOutline rule : rules) {
            if (!rule.concludedFacts().isEmpty()) {
                // facts are complete before any rule counts them or finds one missing
                edits.add(new TextEdit(rule.when(), rule.when(), " salience " + (FIRST - graph.rank(rule)) + " "));
            }
            edits.addAll(functions.inlining(text, rule.when(), rule.then()));
            edits.addAll(EndedPatterns.completions(rule));
            ShownLimit.of(rule).forEach(limit -> edits.add(limit.correction()));
            marks.compile(rule, edits);
        }
        Matcher named = ANY_PACKAGE.matcher(text.code());
        if (!named.lookingAt()) {
            edits.add(new TextEdit(
                    0, 0, PACKAGE + (text.line(text.sections().get(0).end()) == 1 ? "\n" : " ")));
        } else if (!named.group(1).equals("package rules")) {
            String lineEnds = named.group(1).replaceAll("[^\n]", "");
            int spare = named.group(1).length() - "package rules".length() - lineEnds.length();
            edits.add(new TextEdit(
                    named.start(1), named.end(1), "package rules" + " ".repeat(Math.max(0, spare)) + lineEnds));
        }
        return TextEdit.apply(kept, 0, kept.length(), edits);
    }
}
