package io.tocsin.scenario;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Guesses from the text of a rule which alerts it matches. A wrong guess does no harm, as the rule then concludes nothing about the sample.
 *
 * @param rules all rules, which tell how severe a type of alert can be
 */
record SampleAlerts(RuleSet rules, RuleInfo rule) {
    /** From {@code == "db"}, {@code in ("db", …)} or {@code .startsWith("db")}, the text. */
    private static final String IS = "\\s*+(?:==|in|matches|contains|str\\[\\w++]|\\.\\w++)[\\s(]*+\"([^\"]*+)\"";

    private static final Pattern LABEL =
            Pattern.compile("\\blabels?(?:\\.get)?[(\\[](?:this,)?\\s*+\"(\\w++)\"[)\\]]" + IS);

    String cluster() {
        return value("cluster", Head.DEFAULT_CLUSTER);
    }

    /** One for each severity that the type can have, the most severe first. */
    List<Finding> findings() {
        String type = value("alertType", "test");
        Finding labelled = Finding.of(type, value("node", "node"));
        for (MatchResult label : LABEL.matcher(rule.text()).results().toList()) {
            labelled = labelled.label(label.group(1), example(label.group(2)));
        }
        Finding finding = labelled;
        return severities(type)
                .map(severity -> finding.severity(severity, "a sample"))
                .toList();
    }

    private Stream<Severity> severities(String type) {
        List<Severity> raised = rules.rules().stream()
                .filter(other -> other.text().contains(type) && !rules.isRouteRow(other))
                .flatMap(other -> RightSide.of(rules.drl(other.ref().name())).findings().stream())
                .filter(finding -> finding.raises(type))
                .map(RightSide::severity)
                .toList();
        boolean isKnown = !raised.isEmpty() && raised.stream().allMatch(Objects::nonNull);
        return Stream.of(Severity.CRITICAL, Severity.WARNING, Severity.INFO)
                .filter(one -> !isKnown || raised.contains(one));
    }

    private String value(String field, String otherwise) {
        return Pattern.compile("(?<![\\w!])" + field + "(?:\\(\\))?" + IS)
                .matcher(rule.text())
                .results()
                .map(found -> example(found.group(1)))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse(otherwise);
    }

    /** A text that a simple expression such as {@code (db|web)_.*} matches. A plain text stays as it is. */
    private static String example(String expression) {
        return expression.replaceAll("\\|[^)]*+|[()^$]", "").replaceAll("\\.[*+]", "x");
    }
}
