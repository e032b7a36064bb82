package io.tocsin.evaluate.engine;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.Alternatives;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.LabelComparisons;
import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleSymbols;
import io.tocsin.evaluate.rules.RuleFiles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the rule, line and column of compiler errors, most of which have none: rules are compiled in ever smaller groups until
 * each that fails is alone. Files that are known to compile are left out, so after an edit only the edited ones are searched.
 */
public final class CompileErrors {
    private static final int MOST_PER_RULE = 3;

    private final RuleFiles files;
    private final Map<String, RuleProblem> problems = new LinkedHashMap<>();

    private CompileErrors(RuleFiles files) {
        this.files = files;
    }

    /**
     * The errors with their places. What uses a function that does not compile is not examined.
     *
     * @param files the files that were compiled
     * @param result their compilation, which has failed
     */
    public static List<RuleProblem> locate(RuleFiles files, RuleCompiler.Result result) {
        Predicate<RuleInfo> suspect =
                part -> result.suspects().contains(part.ref().file());
        CompileErrors located = new CompileErrors(files);
        Map<RuleInfo, List<RuleCompiler.Error>> failed = located.isolate(
                files.compilableFunctions().stream().filter(suspect).toList());
        Set<String> broken =
                failed.keySet().stream().map(one -> one.ref().name()).collect(Collectors.toSet());
        failed.forEach((function, own) -> {
            if (files.functionsUsedBy(function).stream()
                    .noneMatch(used ->
                            broken.contains(used) && !used.equals(function.ref().name()))) {
                located.add(function, own);
            }
        });
        Map<RuleInfo, List<RuleCompiler.Error>> rules = located.isolate(files.compilableRules().stream()
                .filter(suspect)
                .filter(rule -> Collections.disjoint(files.functionsUsedBy(rule), broken))
                .toList());
        Set<String> names = rules.keySet().stream().map(one -> one.ref().name()).collect(Collectors.toSet());
        rules.forEach((rule, own) -> {
            // a rule that Tocsin has made would repeat the errors of the one that it is made of
            if (!names.contains(rule.madeOf())) {
                located.add(rule, own);
            }
        });
        if (located.problems.isEmpty()) {
            String file = result.suspects().iterator().next();
            result.errors()
                    .forEach(error -> located.problems.putIfAbsent(
                            error.text(),
                            RuleProblem.error(
                                    file,
                                    1,
                                    1,
                                    CompileError.readable(error.text()),
                                    "only together with other files")));
        }
        return new ArrayList<>(located.problems.values());
    }

    /** Those of some rules or functions that do not compile, with their errors. */
    private Map<RuleInfo, List<RuleCompiler.Error>> isolate(List<RuleInfo> parts) {
        Map<RuleInfo, List<RuleCompiler.Error>> failed = new LinkedHashMap<>();
        if (parts.isEmpty()) {
            return failed;
        }
        RuleCompiler.Result result = RuleCompiler.compileUncached(files.compilable(parts));
        if (!result.errors().isEmpty() && parts.size() == 1) {
            failed.put(parts.get(0), result.errors());
        } else if (!result.errors().isEmpty()) {
            failed.putAll(isolate(parts.subList(0, parts.size() / 2)));
            failed.putAll(isolate(parts.subList(parts.size() / 2, parts.size())));
        }
        return failed;
    }

    private void add(RuleInfo part, List<RuleCompiler.Error> errors) {
        errors.stream()
                .limit(MOST_PER_RULE)
                .map(error -> new CompileError(part, error, files.callable(), files.declared()).problem())
                .forEach(problem -> problems.putIfAbsent(problem.file() + ":" + problem.line(), problem));
    }

    /** An error of the compiler in one rule or function, translated into the words of the rule's author. */
    private static final class CompileError {
        private static final Pattern QUOTED = Pattern.compile(
                "[\"'`]([^\"'`\\n]{2,60})[\"'`]|(?:symbol|class|method|field|part of expression)[: ]+([\\w.$]{2,60})|(?<![\\w$])([\\w$]++)(?:\\([^()]*+\\))? (?:cannot be resolved|is undefined)");
        private static final Pattern OUT_OF_BOUNDS = Pattern.compile("null|Index 0 out of bounds for length 0");
        private static final Pattern UNBOUND = Pattern.compile("Unable to Analyse Expression.*?(\\$\\w+)");
        private static final Pattern PARSE_ERROR =
                Pattern.compile("\\(line (\\d+),col (\\d+)\\) Parse error\\. Found +(\"(?:\\\\.|[^\"\\\\])*+\")");
        private static final Pattern NO_VARIABLE = Pattern.compile("\\b(\\w++) cannot be resolved");
        private static final Pattern NO_METHOD =
                Pattern.compile("The method (\\w+)\\([^)]*\\) is undefined for the type (\\w+)"
                        + "|Method (\\w+) on class [\\w.]*?(\\w+) with arguments");
        private static final Pattern ARGUMENTS = Pattern.compile(
                "The (?:method|constructor) (\\w+\\([^)]*\\))(?: in the type \\w+)? is (?:not applicable for the arguments \\(([^)]*)\\)|undefined)");
        private static final Pattern HIDDEN_FIELD = Pattern.compile("The field (\\w+)\\.(\\w+) is not visible");
        private static final Pattern CONSTRUCTOR = Pattern.compile("The constructor (\\w+)\\(");
        private static final Pattern NO_FUNCTION = Pattern.compile("Unknown accumulate function: '(\\w+)'");
        private static final Set<String> FUNCTIONS =
                Set.of("average", "collectList", "collectSet", "count", "max", "min", "sum", "standardDeviation");
        /** {@code limit()} is one word, because a plain number in {@code .max(85)} is compiled to it too. */
        private static final Pattern TOKEN = Pattern.compile("limit\\(\\)|[\\w$]+|\"(?:\\\\.|[^\"\\\\])*+\"|\\S");

        private final RuleInfo rule;
        private final RuleCompiler.Error error;
        private final DrlText drl;
        private final int then;
        private final boolean isFunction;
        private final Set<String> callable;
        private final DeclaredTypes declared;

        CompileError(RuleInfo rule, RuleCompiler.Error error, Set<String> callable, DeclaredTypes declared) {
            this.declared = declared;
            this.isFunction = rule.text().stripLeading().startsWith("function");
            this.callable = callable;
            this.rule = rule;
            this.error = error;
            this.drl = new DrlText(rule.ref().file(), rule.text());
            this.then = Math.max(0, drl.find("then", 0, rule.text().length()));
        }

        RuleProblem problem() {
            String message = error.text();
            Optional<String> reserved = OUT_OF_BOUNDS.matcher(message).matches() ? reservedField() : Optional.empty();
            if (reserved.isPresent()) {
                return problem(
                        find(reserved.get()),
                        "Drools cannot read a field that is called \"" + reserved.get() + "\"",
                        "give it another name in its declaration, such as " + reserved.get() + "Value");
            }
            Matcher unbound = UNBOUND.matcher(message);
            if (unbound.find()) {
                String name = unbound.group(1);
                return problem(find(name), name + " is not bound", "bind it before: " + name + " : field");
            }
            Matcher parse = PARSE_ERROR.matcher(message);
            if (!isFunction && parse.find()) {
                return parseError(Integer.parseInt(parse.group(1)), Integer.parseInt(parse.group(2)), parse.group(3));
            }
            if (message.contains("Variables can not be used inside bindings")) {
                return problem(
                        findQuoted(message),
                        "a variable cannot be bound to a calculation that uses another variable",
                        "bind the field alone, $v : value, and calculate where you need the result");
            }
            if (message.contains("Legacy accumulate")) {
                return problem(
                        find("init"),
                        "Drools cannot compile this init and action",
                        "use a function instead, such as sum($v * $w); see ./tocsin help guides/windows#functions");
            }
            Matcher function = NO_FUNCTION.matcher(message);
            if (function.find()) {
                String name = function.group(1);
                String what = "accumulate has no \"" + name + "\"";
                return problem(
                        find(name),
                        what,
                        FactTypes.hint(name, FUNCTIONS.stream().sorted().toList()));
            }
            Matcher method = NO_METHOD.matcher(message);
            if (method.find()) {
                return method.group(1) != null
                        ? noMethod(method.group(1), method.group(2))
                        : noMethod(method.group(3), method.group(4));
            }
            Matcher variable = NO_VARIABLE.matcher(message);
            if (variable.find()) {
                return noVariable(variable.group(1));
            }
            Matcher hidden = HIDDEN_FIELD.matcher(message);
            if (hidden.find()) {
                String field = hidden.group(2);
                String what = hidden.group(1) + "." + field + " is read by a call here";
                return problem(placeOr(field), what, "write " + field + "()");
            }
            if (isFunction && message.contains("Parse error")) {
                return problem(find("return"), "the expression or the signature is no valid Java", inRule());
            }
            int place = placeInRightSide();
            return problem(place < 0 ? findQuoted(message) : place, described(message), components(message));
        }

        /**
         * A field that the rule reads, and whose method Drools 10.2.0 takes for a call that it has generated itself. That happens to
         * {@code bind}, and to any part of {@code alphaIndexedBy} and {@code betaIndexedBy}, such as {@code x} or {@code eta}.
         */
        private Optional<String> reservedField() {
            return declared.names().stream()
                    .flatMap(type -> FactTypes.fields(declared.factType(type)).stream())
                    .filter(field -> field.equals("bind") || "alphaIndexedBy betaIndexedBy".contains(field))
                    .filter(field -> drl.find(field, 0, drl.text().length()) >= 0
                            || drl.code().toString().contains("." + field + "("))
                    .findFirst();
        }

        /** What the error is about, in the words of DRL where the message is known. */
        private static String described(String message) {
            Matcher arguments = ARGUMENTS.matcher(message);
            if (!arguments.find()) {
                return readable(message);
            }
            String found = arguments.group(2);
            return found == null
                    ? "there is no " + arguments.group(1)
                    : "the arguments do not fit: " + arguments.group(1) + " is called with "
                            + (found.isEmpty() ? "none" : found);
        }

        /** A hint with the components of the record whose constructor was called wrongly. */
        private String components(String message) {
            if (message.contains("The method of(") && message.contains("type Finding")) {
                return "give Finding.of the alert's type, and then a reading, window, total, trend, source or declared fact, or the name of a node";
            }
            Matcher constructor = CONSTRUCTOR.matcher(message);
            return constructor.find()
                    ? RuleSymbols.components(constructor.group(1))
                            .or(() -> declaredFields(constructor.group(1)))
                            .map(components -> "it is made of " + components)
                            .orElse(inRule())
                    : inRule();
        }

        /** As they are written, on one line; empty if no such fact is declared. */
        private Optional<String> declaredFields(String type) {
            return Optional.ofNullable(declared.declaration(type))
                    .map(one -> one.text().compact(one.section()))
                    .map(line -> line.substring(line.indexOf(type) + type.length(), line.lastIndexOf("end"))
                            .strip());
        }

        private Collection<String> methods(String type) {
            return declared.names().contains(type)
                    ? FactTypes.fields(declared.factType(type))
                    : RuleSymbols.methods(type);
        }

        private RuleProblem noVariable(String name) {
            int at = placeOr(name);
            if (name.equals("_this")) {
                // the compiler's own name of the fact, which it lacks where it computes the right side of a comparison
                // apart
                return problem(
                        at,
                        "this comparison cannot have fields of its own pattern on both sides",
                        "move all fields to the left, as in size - $down - quorum < 0");
            }
            boolean text =
                    at > 0 && drl.text().charAt(at - 1) == '"' || drl.text().startsWith("\"" + name + "\"", at);
            return text
                    ? problem(at, "the field is not text, but it is compared with \"" + name + "\"", inRule())
                    : problem(at, "there is no \"" + name + "\"", unknownNameHint(name));
        }

        private String unknownNameHint(String name) {
            if (callable.contains(name)) {
                return "call it: " + name + "()";
            }
            return (isFunction ? "make it a parameter" : "bind it in the left side") + ", or put a text into quotes";
        }

        private RuleProblem noMethod(String name, String type) {
            boolean helper = type.startsWith("Lambda") || type.startsWith("Rules");
            Collection<String> known = helper ? callable : methods(type);
            String field = Alternatives.fieldOfGetter(name);
            if (!helper && field != null && (known.contains(field) || isFieldOfFact(type, field))) {
                return problem(placeOr(name), type + " has no getters", "write " + field + "() for " + name + "()");
            }
            String what = helper ? "there is no helper \"" + name + "\"" : type + " has no \"" + name + "\"";
            return problem(placeOr(name), what, known.isEmpty() ? inRule() : FactTypes.hint(name, known));
        }

        private static boolean isFieldOfFact(String type, String field) {
            return FactTypes.type(type) != null
                    && FactTypes.fields(FactTypes.type(type)).contains(field);
        }

        /**
         * A syntax error in the right side. The parser calls its first line 2 and counts without the space before it; the
         * unexpected text stands behind the place that it reports.
         */
        private RuleProblem parseError(int line, int column, String quoted) {
            String right = rule.text().substring(then + "then".length());
            int first = rule.text().length() - right.stripLeading().length();
            int before = line <= 2 ? first + column - 1 : drl.offset(drl.line(first) + line - 2, column);
            String found = quoted.substring(1, quoted.length() - 1);
            int behind =
                    rule.text().indexOf(found, Math.min(before + 1, rule.text().length()));
            int at = behind < 0 ? before : behind;
            boolean duration = found.matches("ms|s|m|h|d")
                    && at > 0
                    && Character.isDigit(rule.text().charAt(at - 1));
            return problem(at, "unexpected " + quoted, duration ? "put a duration into quotes" : inRule());
        }

        private int placeOr(String word) {
            int place = placeInRightSide();
            return place < 0 ? find(word) : place;
        }

        /**
         * The error's place in the right side, found by counting the words from {@code insertLogical} on in the Java that the
         * compiler generated; -1 if the error is not about a right side.
         */
        private int placeInRightSide() {
            int body = error.source().indexOf("insertLogical");
            if (body < 0 || error.at() < body || error.source().contains(".build(")) {
                return -1;
            }
            String upToError = error.source()
                    .substring(body, Math.min(error.at() + 1, error.source().length()));
            int number = tokens(LimitMarks.asWritten(LabelComparisons.asWritten(upToError)), 0)
                            .size()
                    - 1;
            int begin = drl.find("insertLogical", then, rule.text().length());
            List<Integer> written = begin < 0 ? List.of() : tokens(drl.uncommented(), begin);
            return number < written.size() ? written.get(number) : -1;
        }

        private static List<Integer> tokens(CharSequence text, int from) {
            List<Integer> starts = new ArrayList<>();
            Matcher token = TOKEN.matcher(text).region(from, text.length());
            while (token.find()) {
                starts.add(token.start());
            }
            return starts;
        }

        /** Where the first name that a message quotes stands in the rule; -1 if none does. */
        private int findQuoted(String message) {
            Matcher quoted = QUOTED.matcher(message);
            while (quoted.find()) {
                for (int group = 1; group <= 3; group++) {
                    int found = quoted.group(group) == null ? -1 : find(quoted.group(group));
                    if (found >= 0) {
                        return found;
                    }
                }
            }
            return -1;
        }

        /** Where a word first stands below the first line of the rule; -1 if it does not. */
        private int find(String word) {
            Matcher place = Pattern.compile("(?<![\\w$])" + Pattern.quote(word) + "(?!\\w)")
                    .matcher(drl.text());
            return place.find(isFunction ? 0 : Math.max(0, drl.text().indexOf('\n'))) ? place.start() : -1;
        }

        private RuleProblem problem(int offset, String what, String hint) {
            RuleProblem inRule = drl.problem(Math.max(0, offset), what, hint);
            if (rule.madeOf() != null) {
                return RuleProblem.error(inRule.file(), rule.ref().line(), 1, what, hint);
            }
            int line = rule.ref().line() + inRule.line() - 1;
            return RuleProblem.error(inRule.file(), line, inRule.column(), what, hint);
        }

        private String inRule() {
            return (isFunction ? "in function \"" : "in rule \"") + rule.ref().name() + "\"";
        }

        /** The first line of a message without the names of generated classes and packages. */
        static String readable(String message) {
            return RuleProblem.firstLine(message)
                    .replaceAll("Rule Compilation error ?:? ?", "")
                    .replaceAll("\\bDialect\\b.*", "")
                    .replaceAll("_this\\.", "")
                    .replaceAll(" for the type Lambda\\w+", "")
                    .replaceAll("\\b(?:class |interface )?(?:[a-z]\\w*\\.)++([A-Z])", "$1")
                    .replaceAll("\\b[A-Z]\\w*[0-9A-F]{32}\\b", "the rule")
                    .replaceAll("\\s+", " ")
                    .strip();
        }
    }
}
