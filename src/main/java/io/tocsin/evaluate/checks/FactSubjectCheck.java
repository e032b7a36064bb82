package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.FactDeclaration;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.FieldValue;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Trend;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Warns where the fields of a declared fact tell alerts apart otherwise than its author will expect. */
final class FactSubjectCheck {
    private final RuleOutline rule;
    private final FactGraph graph;
    private final List<RuleProblem> warnings = new ArrayList<>();

    private FactSubjectCheck(RuleOutline rule, FactGraph graph) {
        this.rule = rule;
        this.graph = graph;
    }

    /** @param all the rules of all files */
    static List<RuleProblem> warnings(RuleOutline rule, List<RuleOutline> all, FactGraph graph) {
        FactSubjectCheck check = new FactSubjectCheck(rule, graph);
        for (FactPattern pattern : rule.patterns()) {
            FactDeclaration fact = rule.functions().declared().declaration(pattern.name());
            if (DeclaredFact.isDeclared(pattern.type()) && fact != null && !RuleAttributes.isDisabled(rule.info())) {
                rule.right().findings().stream()
                        .filter(finding -> finding.first(".subject", ".keepsOpen") == null)
                        .map(finding -> finding.finding().argument(1))
                        .filter(about -> about.written().equals(pattern.tree().getIdentifier()))
                        .forEach(about -> check.checkSubject(fact, about));
                check.checkJoin(fact, pattern, all);
            }
        }
        return check.warnings;
    }

    private void checkSubject(FactDeclaration fact, RightSide.Argument about) {
        List<String> texts = texts(fact);
        for (String field : texts.contains("subject") ? List.of("subject") : texts) {
            if (FieldValue.of(fact, field, graph).stream().anyMatch(FieldValue::containsFigure)) {
                warn(
                        about.at(),
                        "the text " + field + " of " + fact.name()
                                + " contains a figure, so each figure is another alert, and its hold begins again",
                        "keep the figure in a field of the type double, and word it in the message");
            }
        }
        fact.fields().stream()
                .filter(field -> texts.isEmpty() && hasSubject(FactTypes.fieldType(fact.type(), field)))
                .findFirst()
                .ifPresent(field -> warn(
                        about.at(),
                        fact.name() + " has no node and no other text, so all nodes share one alert",
                        "write Finding.of(type, " + about.written() + "." + field
                                + "()), or add a field node : String"));
    }

    /** A field {@code poolName} that holds the label {@code pool} is compared with nothing, unless the finding has that name too. */
    private void checkJoin(FactDeclaration fact, FactPattern pattern, List<RuleOutline> all) {
        KeepingText.JoinedByLabels joined = KeepingText.joinedByLabels(rule.info());
        if (joined == null || rule.patterns().indexOf(pattern) != 1) {
            return;
        }
        List<String> given = all.stream()
                .filter(other -> other.info().ref().name().equals(rule.info().madeOf()))
                .flatMap(FactSubjectCheck::labelsGivenBy)
                .toList();
        for (String field : texts(fact)) {
            if (!field.equals("node") && !given.contains(field) && !joined.names(field)) {
                FieldValue.of(fact, field, graph).stream()
                        .map(FieldValue::label)
                        .filter(label -> label != null && !label.equals(field))
                        .findFirst()
                        .ifPresent(label -> warn(
                                pattern.at(),
                                "the field " + field + " of " + fact.name() + " is not compared with the alert's label "
                                        + label + ", so the fact of any " + label + " keeps the alert open",
                                "call the field " + label));
            }
        }
    }

    private static Stream<String> labelsGivenBy(RuleOutline opening) {
        return Stream.concat(
                opening.right().calls(".label").stream()
                        .map(call -> call.argument(0).literal())
                        .filter(Objects::nonNull),
                opening.patterns().stream()
                        .filter(pattern -> DeclaredFact.isDeclared(pattern.type()))
                        .filter(pattern -> opening.right().calls("Finding.of").stream()
                                .anyMatch(call -> call.argument(1)
                                        .written()
                                        .equals(pattern.tree().getIdentifier())))
                        .flatMap(pattern -> FactTypes.fields(pattern.type()).stream()));
    }

    private static List<String> texts(FactDeclaration fact) {
        return fact.fields().stream()
                .filter(field -> FactTypes.fieldType(fact.type(), field) == String.class)
                .toList();
    }

    private static boolean hasSubject(Class<?> type) {
        return Stream.of(Reading.class, Statistics.class, Trend.class, TimedEvent.class, Source.class)
                .anyMatch(kind -> kind.isAssignableFrom(type));
    }

    private void warn(int at, String what, String hint) {
        warnings.add(rule.problem(at, what, hint).asWarning());
    }
}
