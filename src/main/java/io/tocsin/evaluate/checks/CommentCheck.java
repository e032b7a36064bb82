package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks what a person on call needs to read. The comment above a rule begins with its meaning and ends with {@code Runbook:}
 * and a file or address, or {@code none} and a reason; a finding has a severity and the same runbook.
 */
public final class CommentCheck {
    private static final Pattern LABEL =
            Pattern.compile("(?<![\\w])(Input|Withdrawn|Why[^:.]{0,80}|Noise|Runbook):(?=\\s|$)");
    private static final Pattern RUNBOOK = Pattern.compile("(?<![\\w])Runbook:\\s*(\\S+)(?s:(.*))");
    private static final String[] SEVERITIES = {".info", ".warning", ".critical", ".severity", ".change", ".keepsOpen"};

    private final RuleOutline rule;
    private final String comment;
    private final List<RuleProblem> problems = new ArrayList<>();

    private CommentCheck(RuleOutline rule) {
        this.rule = rule;
        this.comment = rule.info().doc();
    }

    /** What is wrong with the comment of a rule; empty if nothing is. */
    public static List<RuleProblem> problems(RuleOutline rule) {
        if (rule.concludesOnlyFacts() || rule.info().madeOf() != null) {
            return List.of();
        }
        CommentCheck check = new CommentCheck(rule);
        check.checkMeaning();
        String runbook = check.runbook();
        for (RightSide conclusion : rule.right().findings()) {
            check.checkSeverity(conclusion);
            check.checkRunbook(conclusion, runbook);
        }
        return check.problems;
    }

    private void add(int at, String what, String hint) {
        problems.add(rule.problem(at, what, hint));
    }

    private void checkMeaning() {
        int start = rule.section().start();
        if (comment.isBlank()) {
            add(
                    start,
                    rule.name() + " has no comment above it",
                    "write /** what it means. Runbook: docs/runbooks/x.md */, or Runbook: none, and why");
            return;
        }
        Matcher label = LABEL.matcher(comment);
        if (label.find() && comment.substring(0, label.start()).isBlank()) {
            add(
                    start,
                    "the comment above " + rule.name() + " does not begin with its meaning",
                    "say first what is wrong");
        }
    }

    /** The runbook that the comment names; empty if it says that there is none, null if it names none. */
    private String runbook() {
        int start = rule.section().start();
        Matcher runbook = RUNBOOK.matcher(comment);
        if (!runbook.find()) {
            if (!comment.isBlank()) {
                add(
                        start,
                        "the comment above " + rule.name() + " names no runbook",
                        "end it with Runbook: docs/runbooks/x.md, or Runbook: none, and why");
            }
            return null;
        }
        String named = runbook.group(1).replaceAll("(?<![,;:.])[,;:.]+$", "");
        if (!named.equals("none")) {
            return named;
        }
        if (runbook.group(2).isBlank()) {
            add(
                    start,
                    "the comment above " + rule.name() + " gives no reason for Runbook: none",
                    "add one, such as Runbook: none, it only keeps what another rule opened");
        }
        return "";
    }

    private void checkSeverity(RightSide conclusion) {
        RightSide.Call finding = conclusion.finding();
        if (conclusion.first(SEVERITIES) == null
                && conclusion.calls().stream().noneMatch(CommentCheck::isMisspeltSeverity)) {
            add(
                    finding.at(),
                    "the finding of " + rule.name() + " has no severity",
                    "add .info(…), .warning(…), .critical(…) or .severity(…, …)");
        }
    }

    /** The compiler reports a misspelt call, so that no second problem is needed. */
    private static boolean isMisspeltSeverity(RightSide.Call call) {
        return call.name().length() > 5
                && call.name().startsWith(".")
                && Text.nearest(call.name(), List.of(SEVERITIES), 2).isPresent();
    }

    private void checkRunbook(RightSide conclusion, String runbook) {
        RightSide.Call finding = conclusion.finding();
        RightSide.Call call = conclusion.first(".runbook");
        String named = call == null ? null : call.argument(0).literal();
        boolean several = rule.right().findings().size() > 1;
        if (runbook == null || several && named != null && comment.indexOf(named, comment.indexOf("Runbook:")) >= 0) {
            return;
        }
        if (named != null && !runbook.equals(named)) {
            add(
                    call.argument(0).at() + 1,
                    "the finding names the runbook " + named + ", the comment "
                            + (runbook.isEmpty() ? "none" : runbook),
                    several ? "list the runbook of each finding after Runbook:" : "one rule has one runbook");
        } else if (call == null && !runbook.isEmpty() && conclusion.first(".keepsOpen") == null) {
            add(
                    finding.at(),
                    "the finding of " + rule.name() + " names no runbook, though the comment does",
                    "add .runbook(\"" + runbook + "\")");
        }
    }
}
