package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.RuleRef;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.DrlParser;
import org.drools.drl.parser.DroolsError;
import org.drools.drl.parser.DroolsParserException;
import org.kie.internal.builder.conf.LanguageLevelOption;

/**
 * A rule file as parsed. A rule with a syntax error is left out, so that the other rules are checked nevertheless.
 *
 * @param name its path below the rules folder, such as {@code threshold/memory.drl}
 * @param text the whole file, with its functions and declarations blank, and with the {@linkplain KeepingRules rules that its findings ask for}
 * @param tree the syntax tree without what has a syntax error; null if nothing can be parsed
 * @param header the section before the first rule; null if it has a syntax error
 * @param rules the rules without a syntax error
 * @param problems the syntax errors, at most one for each section
 */
public record RuleFile(
        String name,
        DrlText text,
        PackageDescr tree,
        DrlText.Section header,
        List<RuleOutline> rules,
        List<RuleProblem> problems) {

    /** Parses a file section by section, with the functions that its rules may call. */
    public static RuleFile parse(DrlText written, RuleFunctions functions) {
        return new SectionParser(written, functions).file();
    }

    /** The family of the rules in a file: the folder it lies in. */
    public static String family(String file) {
        int slash = file.indexOf('/');
        return slash < 0 ? "" : file.substring(0, slash);
    }

    /** Parses a file, and section by section where it has a syntax error: after the first error the rest is rarely right. */
    private static final class SectionParser {
        private final DrlText written;
        private final RuleFunctions functions;
        private final DrlText text;
        private final List<DrlText.Section> sections;
        private final List<DrlText.Section> rejected = new ArrayList<>();
        private final List<RuleProblem> problems = new ArrayList<>();

        SectionParser(DrlText written, RuleFunctions functions) {
            this.written = KeepingRules.appendedTo(written, functions, problems);
            this.functions = functions;
            this.text = this.written.withoutDefinitions();
            this.sections = text.sections();
        }

        RuleFile file() {
            DrlText.Section header = sections.get(0);
            for (DrlText.Section section : sections) {
                RuleProblem lexical = text.lexicalError(section);
                reject(
                        section,
                        lexical == null && section != header
                                ? new StructureCheck(text, section, functions.declared()).problem()
                                : lexical);
            }
            List<RuleProblem> errors = new ArrayList<>();
            PackageDescr tree = parse(text.without(rejected), errors);
            if (!errors.isEmpty()) {
                for (DrlText.Section section : sections) {
                    if (!rejected.contains(section)) {
                        List<RuleProblem> own = new ArrayList<>();
                        parse(text.only(section), own);
                        reject(section, own.isEmpty() ? null : own.get(0));
                    }
                }
                if (problems.isEmpty()) {
                    problems.add(errors.get(0));
                }
                tree = parse(text.without(rejected), new ArrayList<>());
            }
            return new RuleFile(
                    text.file(), text, tree, rejected.contains(header) ? null : header, outlines(tree), problems);
        }

        private void reject(DrlText.Section section, RuleProblem problem) {
            if (problem != null) {
                rejected.add(section);
                // a rule that Tocsin has made would repeat the errors of the one that it is made of
                if (problems.isEmpty() || !text.isAppended(section)) {
                    problems.add(problem);
                }
            }
        }

        private List<RuleOutline> outlines(PackageDescr tree) {
            List<RuleOutline> outlines = new ArrayList<>();
            for (DrlText.Section section : text.rules()) {
                int line = text.line(section.start());
                List<RuleDescr> rules = tree == null || rejected.contains(section) ? List.of() : tree.getRules();
                rules.stream()
                        .filter(rule -> rule.getLine() == line)
                        .findFirst()
                        .ifPresent(rule ->
                                outlines.add(RuleOutline.of(info(rule, section), text, section, rule, functions)));
            }
            return outlines;
        }

        /** The text of a rule ends with the functions that it uses, so that a change of them is a change of the rule. */
        private RuleInfo info(RuleDescr rule, DrlText.Section section) {
            int from = text.offset(rule.getLine(), 1);
            int to = text.offset(Math.max(rule.getLine(), rule.getEndLine()) + 1, 1);
            String body = text.text().substring(from, to).stripTrailing()
                    + functions.usedBy(text, section.start(), section.end()).stream()
                            .map(function -> "\n\n" + function.written())
                            .collect(Collectors.joining());
            RuleRef ref = new RuleRef(rule.getName(), text.file(), text.origin(rule.getLine()));
            return new RuleInfo(ref, family(text.file()), comment(from), body, text.madeOf(rule.getLine()));
        }

        /** The text of the comment right above a rule, without its asterisks; empty if there is none. */
        private String comment(int rule) {
            String above = written.text().substring(0, rule).stripTrailing();
            int start = above.indexOf("/*", above.lastIndexOf("*/", above.length() - 3) + 1);
            while (start >= 0 && written.uncommented().charAt(start) != ' ') {
                start = above.indexOf("/*", start + 1);
            }
            if (start < 0 || !above.endsWith("*/")) {
                return "";
            }
            return above.substring(start)
                    .replaceFirst("^/\\*+", "")
                    .replaceFirst("(?<!\\*)\\*++/$", "")
                    .replaceAll("(?m)^[ \\t]*+\\*?[ \\t]*+|[ \\t]++$", "")
                    .strip();
        }

        private PackageDescr parse(String drl, List<RuleProblem> errors) {
            DrlParser parser = new DrlParser(LanguageLevelOption.DRL6);
            PackageDescr tree = null;
            int begin = drl.length() - drl.stripLeading().length();
            try {
                tree = parser.parse(false, drl);
            } catch (DroolsParserException | RuntimeException fault) {
                errors.add(text.problem(begin, "cannot be read: " + RuleProblem.firstLine(fault.getMessage()), ""));
            } catch (StackOverflowError fault) {
                errors.add(text.problem(begin, "brackets are nested too deeply", "leave some out"));
            }
            parser.getErrors().forEach(error -> errors.add(new SyntaxError(text, error).problem()));
            return tree;
        }
    }

    /** An error of the parser in the words of a rule's author. */
    private record SyntaxError(DrlText text, DroolsError error) {
        private static final Pattern PLACE = Pattern.compile("Line (\\d+):(\\d+) ");
        private static final Pattern INPUT = Pattern.compile("(?:mismatched|at|extraneous) input '(.*?)'(?= |$)");

        RuleProblem problem() {
            String message = error.getMessage();
            Matcher place = PLACE.matcher(message);
            int line = error.getLines().length > 0 ? error.getLines()[0] : 1;
            int column = place.find() ? Integer.parseInt(place.group(2)) + 1 : 1;
            int at = text.offset(line, column);
            Matcher input = INPUT.matcher(RuleProblem.firstLine(message));
            String found = input.find() ? input.group(1) : "";
            String what = found.isEmpty()
                    ? RuleProblem.firstLine(
                            message.replaceFirst("^\\[ERR \\d+] ", "").replaceFirst(PLACE.pattern(), ""))
                    : "unexpected \"" + found + "\"";
            boolean start = message.contains("'[package");
            return text.problem(at, what, start ? atStart(found) : hint(found, at));
        }

        private static String atStart(String found) {
            return found.equals("@")
                    ? "write annotations below the name of their rule"
                    : Alternatives.to(found, "expected package, import or rule");
        }

        private String hint(String found, int at) {
            if (found.startsWith("$")
                    && text.code().toString().substring(0, at).stripTrailing().endsWith(")")) {
                return "is a ; missing after the pattern of accumulate?";
            }
            if (Pattern.compile("\\b(?:not|exists)\\s+(?:accumulate|acc|groupby)\\s*\\(")
                    .matcher(text.code())
                    .region(text.offset(text.line(at), 1), at)
                    .find()) {
                return "put the aggregate into brackets: not (accumulate(…))";
            }
            return switch (found) {
                case "=" -> "use == to compare";
                case "or" -> "write || between constraints";
                case "and" -> "write , or && between constraints";
                case "then" -> "is the pattern before it complete, with its brackets?";
                default -> found.matches("[$\\w]+") ? "is a comma missing before it?" : "";
            };
        }
    }
}
