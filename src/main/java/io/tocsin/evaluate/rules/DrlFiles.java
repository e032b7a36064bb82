package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.checks.AggregateCheck;
import io.tocsin.evaluate.checks.CommentCheck;
import io.tocsin.evaluate.checks.FunctionCheck;
import io.tocsin.evaluate.checks.HeaderCheck;
import io.tocsin.evaluate.checks.PastCheck;
import io.tocsin.evaluate.checks.PatternCheck;
import io.tocsin.evaluate.checks.RuleLint;
import io.tocsin.evaluate.checks.SelectionCheck;
import io.tocsin.evaluate.checks.SurpriseCheck;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.SharedByText;
import io.tocsin.evaluate.parse.ShownLimit;
import io.tocsin.evaluate.tables.RaisedAlert;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The DRL files of a folder, parsed and checked by themselves. Nothing here depends on a table or changes later, so the edit of a
 * table keeps them. The edit of one DRL file keeps the others, unless they use one of its functions or declarations.
 */
public final class DrlFiles {
    private static final SharedByText<DrlFiles> SHARED = new SharedByText<>();

    private final RuleFunctions functions;
    private final Map<String, CheckedFile> checked = new TreeMap<>();
    private final Map<String, RuleFile> files = new TreeMap<>();
    private final List<RaisedAlert> raised = new ArrayList<>();
    private final List<RuleProblem> errors = new ArrayList<>();
    private final List<RuleProblem> reviewProblems = new ArrayList<>();

    /** Null until a folder without errors has asked for it. */
    private CompilerInput whole;

    /** @param former other files, of which those with the same text are taken over; null if there are none */
    private DrlFiles(Map<String, String> texts, DrlFiles former) {
        Map<String, CheckedFile> known = former == null ? Map.of() : former.checked;
        List<DrlText> drl = new ArrayList<>();
        texts.forEach((name, text) -> {
            String normal = RuleFolder.normal(text);
            DrlText before = known.containsKey(name) ? known.get(name).written : null;
            drl.add(before != null && before.text().equals(normal) ? before : new DrlText(name, normal));
        });
        functions = new RuleFunctions(drl);
        functions.all().forEach(this::add);
        errors.addAll(functions.declared().problems());
        Set<String> changed = former == null ? Set.of() : changedNames(former.functions, functions);
        for (DrlText text : drl) {
            CheckedFile before = known.get(text.file());
            boolean kept = before != null && before.written == text && !before.dependsOn(changed);
            add(kept ? before : new CheckedFile(text, functions));
        }
    }

    /** The names of the functions and facts of edited, new and deleted files, and of the functions that mention these in turn. */
    private static Set<String> changedNames(RuleFunctions before, RuleFunctions after) {
        Set<String> names = new HashSet<>();
        inOnlyOne(before.all(), after.all()).forEach(function -> names.add(function.name()));
        inOnlyOne(before.declared().all(), after.declared().all()).forEach(fact -> names.add(fact.name()));
        for (boolean grown = true; grown; ) {
            grown = names.addAll(after.all().stream()
                    .filter(function -> names.stream().anyMatch(function.written()::contains))
                    .map(RuleFunction::name)
                    .toList());
        }
        return names;
    }

    private static <T> Stream<T> inOnlyOne(List<T> these, List<T> those) {
        return Stream.concat(these.stream(), those.stream()).filter(one -> these.contains(one) != those.contains(one));
    }

    /** The DRL files among some texts by file name; they are not parsed again while others use the same. */
    static DrlFiles among(Map<String, String> texts) {
        Map<String, String> drl = new TreeMap<>(texts);
        drl.keySet().removeIf(RuleFolder::isTable);
        return SHARED.find(drl)
                .orElseGet(() ->
                        SHARED.add(drl, new DrlFiles(drl, SHARED.nearest(drl).orElse(null))));
    }

    private void add(RuleFunction function) {
        RuleProblem error = FunctionCheck.problem(function, functions);
        if (error != null) {
            errors.add(error);
        } else {
            reviewProblems.addAll(SurpriseCheck.warnings(function, functions));
        }
    }

    private void add(CheckedFile one) {
        checked.put(one.file.name(), one);
        files.put(one.file.name(), one.file);
        raised.addAll(one.raised);
        errors.addAll(one.errors);
        reviewProblems.addAll(one.reviewProblems);
    }

    Map<String, RuleFile> byName() {
        return files;
    }

    /**
     * What the compiler gets of these files. Without errors that does not depend on the tables, so it is made only once.
     *
     * @param graph that of the rules in these files
     * @param allErrors those of the whole folder
     */
    synchronized CompilerInput input(FactGraph graph, List<RuleProblem> allErrors) {
        if (!allErrors.isEmpty()) {
            return new CompilerInput(files.values(), functions, graph, allErrors);
        }
        if (whole == null) {
            whole = new CompilerInput(files.values(), functions, graph, List.of());
        }
        return whole;
    }

    /** Whether a file has a function or a declaration. */
    boolean hasDefinitions(String file) {
        return checked.get(file).hasDefinitions();
    }

    RuleFunctions functions() {
        return functions;
    }

    /** What the enabled rules raise. */
    List<RaisedAlert> raised() {
        return raised;
    }

    List<RuleProblem> errors() {
        return errors;
    }

    List<RuleProblem> reviewProblems() {
        return reviewProblems;
    }

    /** One file, parsed and checked. The result depends only on its text and on the functions of all files. */
    private static final class CheckedFile {
        private final DrlText written;
        private final RuleFile file;
        private final List<RaisedAlert> raised = new ArrayList<>();
        private final List<RuleProblem> errors = new ArrayList<>();
        private final List<RuleProblem> reviewProblems = new ArrayList<>();

        CheckedFile(DrlText written, RuleFunctions functions) {
            this.written = written;
            this.file = RuleFile.parse(written, functions);
            check(hasDefinitions(), functions);
        }

        /** Whether other definitions of these names can change the result. The hint of an error may suggest any name. */
        boolean dependsOn(Set<String> names) {
            return names.stream()
                    .anyMatch(name -> !errors.isEmpty() || written.text().contains(name));
        }

        boolean hasDefinitions() {
            return !written.functions().isEmpty() || !written.declarations().isEmpty();
        }

        private void check(boolean hasDefinitions, RuleFunctions functions) {
            errors.addAll(file.problems());
            if (RuleFolder.isDraft(file.text().text())) {
                reviewProblems.add(RuleProblem.error(
                                file.name(),
                                1,
                                1,
                                "the file is a draft, which running members ignore",
                                "set its numbers, then delete this line")
                        .asWarning());
            }
            boolean empty = !hasDefinitions && file.text().text().isBlank();
            if (empty) {
                errors.add(RuleProblem.error(
                        file.name(),
                        1,
                        1,
                        "the file is empty",
                        "if its rules are not wanted, delete it and its scenario"));
            } else if (!hasDefinitions
                    && file.text().rules().isEmpty()
                    && file.problems().isEmpty()) {
                reviewProblems.add(RuleProblem.error(
                                file.name(), 1, 1, "contains no rule", "delete it and its scenario, or write a rule")
                        .asWarning());
            }
            if (file.tree() != null
                    && file.header() != null
                    && !file.text().code().toString().isBlank()) {
                errors.addAll(HeaderCheck.problems(file));
            }
            LimitMarks marks = new LimitMarks(file, functions);
            errors.addAll(marks.problems());
            for (RuleOutline rule : file.rules()) {
                if (!RuleAttributes.isDisabled(rule.info())) {
                    raised.addAll(RaisedAlert.of(rule, marks));
                }
                boolean made = rule.info().madeOf() != null;
                for (RuleProblem problem : RuleLint.problems(rule)) {
                    add(problem, problem.warning() ? reviewProblems : errors, made);
                }
                Stream.of(
                                CommentCheck.problems(rule),
                                SurpriseCheck.warnings(rule),
                                PastCheck.warnings(rule),
                                PatternCheck.warnings(rule),
                                SelectionCheck.warnings(rule))
                        .flatMap(List::stream)
                        .forEach(problem -> add(problem, reviewProblems, made));
                for (RuleProblem problem : AggregateCheck.problems(rule)) {
                    add(problem, problem.warning() ? reviewProblems : errors, made);
                }
                ShownLimit.of(rule).forEach(limit -> reviewProblems.add(limit.problem()));
            }
        }

        /** @param made whether it is in a rule that Tocsin has made, which repeats lines of another one with their problems */
        private static void add(RuleProblem problem, List<RuleProblem> known, boolean made) {
            if (!made || known.stream().noneMatch(other -> other.line() == problem.line())) {
                known.add(problem);
            }
        }
    }
}
