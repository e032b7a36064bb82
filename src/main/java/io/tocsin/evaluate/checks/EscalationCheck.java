package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Escalation;
import io.tocsin.model.Text;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Warns of an escalation whose text shows that it cannot happen as it is written. */
final class EscalationCheck {
    private static final Set<String> ACKNOWLEDGED = Set.of(
            "state==AlertState.ACKNOWLEDGED",
            "state!=AlertState.FIRING",
            "acknowledged",
            "acknowledged==true",
            "ack!=null");

    private EscalationCheck() {}

    static List<RuleProblem> warnings(RuleOutline rule) {
        return rule.right().conclusions().stream()
                .filter(RightSide::escalates)
                .flatMap(
                        one -> Stream.of(afterAcknowledgement(rule, one), withoutNames(rule, one), tooOften(rule, one)))
                .flatMap(some -> some)
                .map(RuleProblem::asWarning)
                .distinct()
                .toList();
    }

    private static Stream<RuleProblem> afterAcknowledgement(RuleOutline rule, RightSide conclusion) {
        String alert = conclusion
                .first("new Escalation", "Escalation.step")
                .argument(0)
                .code()
                .split("\\.", 2)[0]
                .strip();
        return rule.patterns().stream()
                .filter(pattern -> pattern.role() == FactPattern.Role.EACH && binds(pattern, alert))
                .flatMap(pattern -> pattern.constraints().stream())
                .filter(one -> ACKNOWLEDGED.contains(one.written().replaceAll("\\s|\\(\\)", "")))
                .map(one -> rule.problem(
                        one.at(),
                        "this escalation never happens, as an acknowledged alert does not escalate",
                        "remove the condition, and let acknowledgements expire, as with ./tocsin ack --for 1h"));
    }

    /** Whether a variable is the alert of a pattern, or its id. */
    private static boolean binds(FactPattern pattern, String variable) {
        return variable.equals(pattern.tree().getIdentifier())
                || pattern.constraints().stream()
                        .anyMatch(one -> one.written().replace(" ", "").equals(variable + ":id"));
    }

    private static Stream<RuleProblem> withoutNames(RuleOutline rule, RightSide conclusion) {
        return conclusion.calls("Escalation.step").stream()
                .filter(step -> conclusion.calls(".to").stream()
                        .flatMap(to -> to.arguments().stream())
                        .allMatch(name -> name.code().isEmpty() || "".equals(name.literal())))
                .map(step -> rule.problem(
                        step.at(), "this step notifies nobody", "name a receiver, rota or person, as in .to(\"dba\")"));
    }

    private static Stream<RuleProblem> tooOften(RuleOutline rule, RightSide conclusion) {
        return conclusion.calls(".every").stream()
                .map(call -> call.argument(0))
                .filter(text -> text.literal() != null && isTooShort(text.literal()))
                .map(text -> rule.problem(
                        text.at() + 1,
                        "every " + text.literal() + " is too often, so the step is repeated every minute",
                        "allowed: 1m or more"));
    }

    private static boolean isTooShort(String interval) {
        try {
            return Text.duration(interval).compareTo(Escalation.Step.SHORTEST_INTERVAL) < 0;
        } catch (IllegalArgumentException noDuration) {
            // RuleLint reports that
            return false;
        }
    }
}
