package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.notify.NotificationText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A rule adds a step, which keeps its own time and replaces nothing. The label {@code team} of an alert chooses the rule. */
class RuleStepsTest extends SchedulesFixture {
    private static final String HEAD = "labels,receivers,escalate\n";
    private static final String NO_ROW = HEAD + "team=other,chat,never\n";
    private static final String STEPS = MonitorFixture.HEADER + """
            rule "the DBAs hear of it"
            when $a : Alert(label(this, "team") in ("db", "twice"), severity == Severity.CRITICAL, state == AlertState.FIRING)
            then insertLogical(Escalation.step($a).to("dba").after("10m").every("30m")); end
            rule "they do so twice"
            when $a : Alert(label(this, "team") == "twice")
            then insertLogical(Escalation.step($a).every("30m").after("600s").to("dba", "dba")); end
            rule "the chat is reminded"
            when $a : Alert(label(this, "team") == "reminded")
            then insertLogical(Escalation.step($a).to("chat").after("3m").every("3m")); end
            rule "it is concluded late"
            when $a : Alert(label(this, "team") == "late") exists Metric(name == "load", value < 0)
            then insertLogical(Escalation.step($a).to("dba").after("10m")); end
            rule "it waits for a level"
            when $a : Alert(label(this, "team") == "level", level >= 1)
            then insertLogical(Escalation.step($a).to("dba").after("10m")); end
            rule "a ladder of the site"
            when $a : Alert(node == "own", level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(10), List.of("boss"), "late")); end
            rule "it backs off"
            when $a : Alert(label(this, "team") == "computed")
            then insertLogical(Escalation.step($a).to("dba").every(($a.level() + 2) + "m")); end
            rule "it is hasty"
            when $a : Alert(label(this, "team") == "hasty")
            then insertLogical(Escalation.step($a).to("dba", "unknown").every("1s")); end
            rule "it says why"
            when $a : Alert(label(this, "team") == "why")
            then insertLogical(Escalation.step($a).to("dba").because("it is back\\nfor the third time"));
                insertLogical(Escalation.step($a).to("dba"));
                insertLogical(Escalation.step($a).because("orders are lost").to("chat").after("5m").every("1h"));
                insertLogical(Escalation.step($a).to("boss").after("7m").because(null)); end
            rule "a cache explains its sites"
            @likely
            when $c : Alert(alertType == "cache", $in : cluster) $a : Alert(alertType == "site", cluster == $in)
            then insertLogical(new Consequence($a.id(), $c.id())); end
            """;

    @Override
    public RuleSet rules() throws Exception {
        return withSteps(STEPS);
    }

    @Override
    void discard() {
        rules.close();
    }

    private RuleSet withSteps(String steps) throws Exception {
        Map<String, String> texts = new HashMap<>(super.rules().texts());
        texts.put("steps.drl", steps);
        return RuleSet.of(texts);
    }

    private void fire(String table, String team) {
        start(table, "dba", "chat");
        put(0, "app", "n1", team, CRITICAL);
    }

    private List<String> sentTo(String receivers, double until) {
        return sent(until).stream()
                .filter(one -> one.split(" ")[1].matches(receivers))
                .toList();
    }

    @Test
    void peopleReadTheReasonOfAStepAlsoIfAnotherLevelIsDueWithIt() {
        fire(NO_ROW, "why");
        at(8);

        assertThat(firstText("dba")).contains("for the third time").doesNotContain("does not wait", "back\nfor");
        assertThat(firstText("chat")).contains("No acknowledgment after 5 minutes; orders are lost");
        assertThat(firstText("boss")).contains("No acknowledgment after 7 minutes");
        assertThat(fixture.alert("app").level()).isEqualTo(3);
    }

    private String firstText(String receiver) {
        return NotificationText.preview(fixture.notifications.stream()
                .filter(one -> one.receiver().equals(receiver))
                .findFirst()
                .orElseThrow());
    }

    @Test
    void stepAndDefaultEscalationKeepTheirTimesAcrossARestart() {
        fire(NO_ROW, "db");
        fixture.restart(at(12));

        assertThat(sentTo("dba|manager", 44))
                .containsExactly(
                        "10 dba ESCALATED app",
                        "15 manager ESCALATED app",
                        "30 manager ESCALATED app",
                        "40 dba ESCALATED app");
    }

    @Test
    void reminderChangesNothingForAnybodyElse() {
        fire(NO_ROW, "reminded");

        assertThat(sent(16))
                .containsExactly(
                        "0 slack FIRED app",
                        "3 chat ESCALATED app",
                        "5 oncall ESCALATED app",
                        "5 slack ESCALATED app",
                        "6 chat ESCALATED app",
                        "9 chat ESCALATED app",
                        "12 chat ESCALATED app",
                        "15 chat ESCALATED app",
                        "15 manager ESCALATED app",
                        "15 oncall ESCALATED app",
                        "15 slack ESCALATED app");
    }

    @Test
    void neverDoesNotRemoveItAndTwoEqualStepsAreOne() {
        fire(HEAD + "team=twice,chat,never\n", "twice");

        assertThat(sent(20)).containsExactly("0 chat FIRED app", "10 dba ESCALATED app");
    }

    @Test
    void stepUsesUpNoLevelOfTheLadderOfASite() {
        start(HEAD + "team=reminded,chat,never\n", "dba", "chat");
        put(0, "app", "own", "reminded", CRITICAL);

        assertThat(sentTo("boss", 20)).containsExactly("10 boss ESCALATED app");
    }

    @Test
    void timesThatDependOnTheLevelMakeNoLoop() {
        fire(HEAD + "team=computed,chat,boss after 1h\n", "computed");

        assertThat(sentTo("dba", 2)).containsExactly("0 dba FIRED app");
        assertThat(fixture.alert("app").level()).isEqualTo(1);
    }

    @Test
    void lateStepUnderACauseIsNeitherDelayedNorRepeated() {
        fire(NO_ROW, "late");
        put(0, "server", "n1", "ops", CRITICAL);
        put(20, "load", "n1", "late", -1);
        put(21, "load", "n1", "late", 0);
        put(50, "load", "n1", "late", -1);

        assertThat(sentTo("dba", 70)).containsExactly("20 dba FIRED server");
    }

    @Test
    void newTitleRepeatsNothing() throws Exception {
        fire(NO_ROW, "db");
        try (RuleSet retitled = withSteps(STEPS.replace("hear of it", "are notified"))) {
            fixture.reload(at(12), retitled);

            assertThat(sentTo("dba", 41)).containsExactly("10 dba ESCALATED app", "40 dba ESCALATED app");
        }
    }

    @Test
    void lateStepCountsFromTheFiringAndIsNotRepeatedWhenItIsConcludedAgain() {
        fire(NO_ROW, "late");
        put(12, "load", "n1", "late", -1);
        put(13, "load", "n1", "late", 0);
        fixture.restart(at(14));
        put(16, "load", "n1", "late", -1);

        assertThat(sentTo("dba", 60)).containsExactly("12 dba ESCALATED app");
    }

    @Test
    void stepCountsFromARiseAndWaitsAnewAfterAnAcknowledgement() {
        start(NO_ROW, "dba", "chat");
        put(0, "app", "n1", "db", WARNING);
        put(20, "app", "n1", "db", CRITICAL);
        ack(35, "app", "ann", null, Duration.ofMinutes(10));

        assertThat(sentTo("dba", 80))
                .containsExactly(
                        "30 dba ESCALATED app",
                        "35 dba ACKNOWLEDGED app",
                        "45 dba ACK_EXPIRED app",
                        "75 dba ESCALATED app");
    }

    @Test
    void problemThatReturnsKeepsTheTime() {
        fire(NO_ROW, "db");
        put(4, "app", "n1", "db", 0);
        put(6, "app", "n1", "db", CRITICAL);

        assertThat(sentTo("dba", 20)).containsExactly("10 dba ESCALATED app");
    }

    @Test
    void pendingAlertHasNoStepAndNoneComesMoreThanOnceAMinute() {
        start(NO_ROW, "dba", "chat");
        put(0, "slow", "n1", "hasty", CRITICAL);

        assertThat(sentTo("dba|unknown", 3.5))
                .containsExactly("1 dba FIRED slow", "2 dba ESCALATED slow", "3 dba ESCALATED slow");
    }

    @Test
    void causeTakesTheStepOfItsConsequence() {
        fire(NO_ROW, "db");
        put(2, "server", "n1", "ops", CRITICAL);

        assertThat(sentTo("dba|manager", 20)).containsExactly("10 dba ESCALATED server", "17 manager ESCALATED server");
    }

    @Test
    void stepThatDependsOnTheLevelDoesNotStopItsTeam() {
        start(HEAD + "team=ops,chat,never\n", "dba", "chat");
        put(0, "server", "n1", "ops", CRITICAL);
        put(0, "app", "n1", "level", CRITICAL);

        assertThat(sentTo("dba|manager", 20)).containsExactly("10 dba ESCALATED server", "15 manager ESCALATED server");
    }

    @Test
    void leaderTakesTheStepOfThreeHundredFollowersOnce() {
        start(NO_ROW, "dba", "chat");
        put(0, "cache", "n0", "ops", CRITICAL);
        for (int i = 1; i <= 300; i++) {
            put(0.5, "site", "n" + i, "db", CRITICAL);
        }
        fixture.restart(at(7));

        assertThat(sentTo("dba|manager", 20)).containsExactly("10 dba ESCALATED cache", "15 manager ESCALATED cache");
    }
}
