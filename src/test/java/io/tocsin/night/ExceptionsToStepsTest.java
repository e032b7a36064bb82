package io.tocsin.night;

import io.tocsin.Slow;
import io.tocsin.night.Chains.Layer;
import io.tocsin.night.Transcript.Message;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the manual allows of steps and further calls excuses neither a missed step nor a surplus call beside it. */
@Slow
class ExceptionsToStepsTest extends BrokenTranscripts {
    private static final String MISSED = "a step is missed";
    private static final String REPEATED = "a call is repeated";
    private static final String NOT_DUE = "a call is not due";
    private static final String OFF_THE_ROUTE = "somebody off the route is called";
    private static final String INFORMED = "somebody off the route is informed";
    private static final String LEAD = "db-lead-phone";

    @Test
    void stepIsJudgedBesideSlowAndFailingReceivers() {
        row("db", "db-chat db-oncall", step("db-lead", 300, 0));
        events.add(new Event.SlowReceiver(new Span(0, END), "db-chat", 50, 30));
        events.add(new Event.DeadMethod(new Span(0, END), "db-a-phone"));
        die(600, END, "n1");
        assertFinds(MISSED, without(to(LEAD)));
    }

    @Test
    void nextPersonWhoCannotBeReachedExcusesNoOtherName() {
        events.add(new Event.DeadMethod(new Span(0, END), "ops-b-phone"));
        die(600, END, "n1");
        assertFinds(MISSED, without(to("manager-phone")));
    }

    @Test
    void onlyAWarningIsPassedOnWithoutAWordToTheTeam() {
        row("db", "db-chat db-oncall");
        events.add(new Event.DeadMethod(new Span(0, END), "db-a-phone"));
        die(600, END, "n1");
        assertFinds(
                "the team is not told why",
                without(to("db-chat").and(one -> one.sent().detail().contains("cannot be reached"))));
    }

    @Test
    void callOfANewCauseStandsForTheNextStepOnlyForItsOwnPeople() {
        assertFinds(KeptNights.read("quorum-returns-above-an-escalated-site"), MISSED, without(to("manager-phone")));
    }

    @Test
    void stepIsOnlyTakenEarlyIfItReachesItsNewName() {
        assertFinds(
                KeptNights.read("step-for-a-dead-rota-and-its-lead-comes-at-once"),
                MISSED,
                without(to("shop-lead-phone")));
    }

    @Test
    void releaseAfterALongCauseStillHasItsSteps() {
        assertFinds(
                KeptNights.read("cause-holds-an-alert-back-for-over-fifteen-minutes"),
                "a returning problem misses a step",
                without(to("ops-a-phone")));
    }

    @Test
    void stepWaitsOnlyForTheDelayOfItsRow() {
        rows.add(new Row(
                Match.of("team", "db"),
                null,
                null,
                List.of("db-chat"),
                List.of(step("db-lead", 300, 0)),
                30,
                false,
                300,
                "",
                List.of(),
                null));
        die(600, END, "n1");
        assertFinds(MISSED, later(90, to(LEAD)));
    }

    @Test
    void delayWaitsOnlyForTheNextBadReading() {
        assertFinds(
                KeptNights.read("delay-ends-between-two-returns"),
                "a returning problem misses a step",
                later(90, to("shop-lead-phone")));
    }

    @Test
    void siteThatOutlastsItsLeaderTakesTheStepsOfTheNextOneInTime() {
        assertFinds(
                KeptNights.read("site-outlasts-its-disk-beside-a-later-outage"), MISSED, later(90, to("ops-a-phone")));
    }

    @Test
    void releasedConsequenceStartsItsStepsOnce() {
        row("shop", "shop-chat", step("db-lead", 600, 0));
        die(600, 900, "n1");
        fires(700, END, "AppDown", "shop");
        assertFinds(MISSED, later(90, to(LEAD)));
    }

    @Test
    void alertThatWasOnlyAConsequenceStartsItsStepsWithItsReturn() {
        row("shop", "shop-chat", step("db-lead", 600, 0));
        die(600, 900, "n1");
        events.add(new Event.SteadyScrapes(ALL_NIGHT, 30));
        fires(700, 850, "AppDown", "shop");
        fires(1200, 1500, "AppDown", "shop");
        fires(1600, END, "AppDown", "shop");
        assertFinds("a returning problem misses a step", later(90, to(LEAD)));
    }

    @Test
    void stepOfARuleIsJudgedUnderALeader() {
        events.add(new Event.RulesAddSteps(ALL_NIGHT));
        events.add(new Event.LayerFault(new Span(600, END), "n1", Chains.Layer.CACHE));
        events.add(new Event.LayerFault(new Span(660, END), "n1", Chains.Layer.DISK));
        assertFinds(MISSED, without(to("shop-lead-phone")));
    }

    @Test
    void stepThatATeamHasTakenExcusesOnlyIfItWasSent() {
        Night night = KeptNights.read("alert-joins-a-team-that-has-taken-its-step");
        assertFinds(night, "a returning problem misses a step", without(to("shop-a-phone")));
    }

    @Test
    void teamKeepsItsClockUnderAWiderCause() {
        row("shop", "shop-chat", step("db-lead", 600, 0));
        quorum = List.of("n1", "n2", "n3");
        die(600, END, "n1");
        fires(700, END, "AppDown", "shop");
        die(900, END, "n2");
        assertFinds(MISSED, later(90, to(LEAD)));
        assertFinds(NOT_DUE, later(-90, to(LEAD)));
    }

    @Test
    void alertThatOutlastsARepairStartsItsStepsOnce() {
        row("db", "db-chat", step("db-lead", 600, 0));
        fails(600, 900, "n1", Layer.CACHE);
        fails(610, END, "n1", Layer.PROBE);
        assertFinds(MISSED, later(120, to(LEAD)));
    }

    @Test
    void stepsCountFromThePageAfterARepair() {
        assertFinds(whereTheRotaWaits("steps-wait-for-the-end-of-a-repair"), MISSED, later(90, to("ops-b-phone")));
    }

    @Test
    void stepOfAnUnreachableRotaIsUsedUpOnlyForALaterOne() {
        assertFinds(
                whereTheRotaWaits("steps-are-used-up-for-an-unreachable-rota"),
                MISSED,
                without(to("shop-lead-phone").and(between(2800, 2900))));
    }

    @Test
    void stepOfAPhoneThatWorksAgainIsUsedUpOnlyForALaterOne() {
        assertFinds(
                whereTheRotaWaits("step-is-used-up-as-a-phone-works-again"),
                MISSED,
                without(to(LEAD).and(between(1300, 1400))));
    }

    @Test
    void incidentOfAFollowerLeavesOtherMethodsOutOnlyIfTheyWereToldQuietly() {
        assertFinds(
                KeptNights.read("pager-gets-a-cause-that-was-told-quietly"),
                "a method is left out",
                without(to("web-a-call").and(between(1500, 1600))));
    }

    @Test
    void delayOfAReleasedFollowerCountsFromItsOwnPageAndNoLater() {
        assertFinds(
                KeptNights.read("follower-is-released-after-its-incident"),
                "a method is left out",
                later(90, to("db-a-call").and(about("redis_down"))));
    }

    @Test
    void stepsCountFromTheFirstReleaseAfterASilenceAndNoLater() {
        assertFinds(
                KeptNights.read("cause-releases-an-alert-after-its-silence"),
                "a returning problem misses a step",
                later(90, to("ops-a-phone")));
    }

    @Test
    void followerNeedsNoIncidentAfterItsSilenceOnlyIfItsLeaderHasOne() {
        assertFinds(
                KeptNights.read("site-joins-an-incident-after-its-silence"),
                "a separate fault is hidden",
                without(to("pagerduty").and(between(900, 1100))));
    }

    @Test
    void lastStepOfAnUnreachableRotaIsUsedUpOnlyIfTheDefaultEscalationCalls() {
        assertFinds(
                KeptNights.read("last-step-is-used-up-for-an-unreachable-rota"),
                MISSED,
                without(to("ops-a-phone").and(between(1400, 1500))));
    }

    @Test
    void stepOfANewCauseStandsForThatOfATeamOnlyIfItCallsTheSamePerson() {
        assertFinds(
                KeptNights.read("cause-fires-with-the-step-of-a-team"),
                MISSED,
                again(to("ops-b-phone"), "manager-phone", 0)
                        .andThen(without(to("ops-b-phone").and(between(1100, 1200)))));
    }

    @Test
    void teamInheritsNoLevelBeforeItsTime() {
        assertFinds(
                KeptNights.read("inherited-level-comes-early"),
                NOT_DUE,
                again(to("ops-b-phone"), "manager-phone", 540));
    }

    @Test
    void chatIsNotPagedAgainForAFirstCriticalConsequence() {
        row("shop", "shop-chat");
        die(600, END, "n1");
        events.add(new Event.Firing(new Span(700, END), "Slow", "n1", Map.of("team", "shop", "severity", "warning")));
        fires(1200, END, "AppDown", "shop");

        assertFinds(REPEATED, again(to("shop-chat"), "shop-chat", 500));
    }

    @Test
    void endLeavesTheRouteOnlyForThoseWhoHaveReadThatItIsNotBackYet() {
        row("db", "db-chat");
        row("shop", "shop-chat");
        events.add(new Event.DependsOn(ALL_NIGHT, "n20", List.of("n1")));
        fails(600, 900, "n1", Layer.CACHE);
        fails(610, END, "n20", Layer.PROBE);

        assertFinds(INFORMED, without(to("db-chat").and(about("redis_down")).and(one -> !one.tells())));
    }

    @Test
    void pendingCauseIsNamedOnlyToThoseWhoWerePaged() {
        row("db", "db-chat");
        fails(600, END, "n1", Layer.CACHE);
        fails(660, END, "n1", Layer.DISK);

        assertFinds(INFORMED, again(about("redis_down").and(one -> one.sent().isQuiet()), "shop-chat", 0));
    }

    @Test
    void furtherAlertOfAGroupRestartsNoStep() {
        row("db", "db-chat", step("db-lead", 600, 0));
        fails(600, END, "n1", Layer.CACHE);
        fails(800, END, "n1", Layer.PROBE);
        assertFinds(MISSED, later(90, to(LEAD)));
    }

    @Test
    void repetitionIsSkippedOnlyForANameThatTeamsShare() {
        row("db", "db-chat", step("db-lead", 300, 300));
        row("shop", "shop-chat");
        die(600, END, "n12", "n13");
        assertFinds(MISSED, without(to(LEAD).and(between(1200, 1300))));
    }

    @Test
    void teamAcknowledgesOnlyItsOwnSteps() {
        row("db", "db-chat", step("db-lead", 300, 0));
        row("shop", "shop-chat", step("shop-lead", 300, 0));
        die(600, END, "n12", "n13");
        acknowledges(700, "shop-chat", 0);
        assertFinds(MISSED, without(to(LEAD)));
    }

    @Test
    void stepsRunAgainOnTheSecondMorning() {
        row("db", "db-chat", step("db-lead", 300, 0));
        rows.replaceAll(row -> row.during(new Span(1200, 1800).restOfTheDay()));
        die(600, END, "n1");
        assertFinds(MISSED, without(to(LEAD).and(between(1800, END))));
        assertFinds(NOT_DUE, later(-90, to(LEAD).and(between(1800, END))));
    }

    @Test
    void reminderKeepsTheIntervalOfItsMethod() {
        row("db", "db-chat db-lead");
        events.add(new Event.ContactMethod(ALL_NIGHT, LEAD, 0, 300, false));
        die(600, END, "n1");
        assertFinds(REPEATED, again(Message::reminds, LEAD, 100));
        assertFinds(REPEATED, again(Message::reminds, "db-chat", 0));
    }

    @Test
    void waitingCallGoesOnlyToThePersonWhoHasTakenOver() {
        row("db", "db-oncall db-lead");
        events.add(new Event.LaterCall(ALL_NIGHT, "db-a", 300));
        events.add(new Event.Takeover(new Span(700, 2 * END), "db-oncall", "db-b"));
        die(600, END, "n1");
        assertFinds(REPEATED, again(to("db-b-phone"), LEAD, 0));
    }

    @Test
    void otherTeamStandsInForNobody() {
        row("db", "db-oncall");
        events.add(new Event.DeadMethod(new Span(0, END), "db-a-phone"));
        die(600, END, "n1");
        assertFinds(OFF_THE_ROUTE, again(to("db-b-phone"), "shop-chat", 0));
    }

    @Test
    void alertThatIsPassedOnCallsOnlyThatColleague() {
        row("db", "db-chat");
        die(600, END, "n1");
        acknowledges(700, "db-chat", 0);
        events.add(new Event.HandBack(new Span(900, 900), Event.HandBack.Kind.PASS_ON, 0, 0));
        assertFinds(OFF_THE_ROUTE, again(to("db-a-phone"), LEAD, 0));
    }

    @Test
    void rotaDoesNotStandInForAColleagueOnlyIfTheAlertWasPassedToThem() {
        assertFinds(
                KeptNights.read("colleague-off-duty-cannot-be-reached"),
                "the next person is not tried",
                played -> played.passedOn.clear());
    }

    @Test
    void teamIsNotToldWhyOnlyIfItsLeadWasAskedToTakeOverTheCause() {
        assertFinds(
                KeptNights.read("switch-is-passed-to-a-lead-who-cannot-be-reached"),
                "the team is not told why",
                played -> played.passedOn.clear());
    }

    @Test
    void phoneIsLeftOutBesideAnIncidentOnlyIfTheLeaderHasNamedTheAlertThere() {
        assertFinds(
                KeptNights.read("quorum-has-named-a-proxy-that-gets-its-own-incident"),
                "a method is left out",
                without(to("db-lead-phone").and(about("quorum_lost"))));
    }

    @Test
    void laterMethodKeepsItsTurnOnlyIfItHasFailedToo() {
        assertFinds(
                KeptNights.read("both-methods-of-a-person-are-known-to-fail"),
                "a failed method is waited for",
                played -> played.refusals.removeIf(to("shop-b-call").and(between(0, 40 * Span.MINUTE))));
    }

    @Test
    void passIsRefusedOnlyForAColleagueWhoCannotBeReached() {
        assertFinds(
                KeptNights.read("flapping-outage-is-passed-to-a-dead-phone"),
                "a flapping alert cannot be passed on",
                played -> played.refusedPasses.replaceAll(
                        pass -> new Transcript.PassedOn(pass.at(), pass.alert(), pass.by(), "db-a")));
    }

    @Test
    void teamIsNotifiedAgainOnlyForItsFirstCriticalConsequence() {
        row("shop", "shop-chat");
        die(600, END, "n1");
        fires(700, END, "AppDown", "shop");
        fires(1200, END, "QueueStuck", "shop");
        assertFinds(REPEATED, again(to("shop-chat"), "shop-chat", 500));
    }

    @Test
    void endOfASilenceCallsOnce() {
        row("db", "db-chat");
        die(600, END, "n1");
        events.add(new Event.Silence(new Span(700, 900), Match.of("node", "n1")));
        assertFinds(
                REPEATED, again(between(900, END), "db-chat", 200).andThen(again(between(900, END), "db-chat", 400)));
    }

    @Test
    void quietHoursHoldBackNoWarningOfAChat() {
        row("db", "db-chat db-lead");
        events.add(new Event.QuietHours(new Span(0, END), "db-lead"));
        die(600, 900, "n1");
        events.add(new Event.Firing(new Span(700, END), "Slow", "n1", Map.of("team", "db", "severity", "warning")));
        assertFinds("a separate fault is hidden", without(about("Slow")));
    }

    @Test
    void stepsCountFromTheFirstReleaseAtTheLatest() {
        assertFinds(
                KeptNights.read("first-release-follows-a-wait"),
                "a returning problem misses a step",
                without(to("shop-a-phone")));
    }

    @Test
    void stepOfAWarningCountsForItsCauseOnlyIfTheStandInIsCalled() {
        assertFinds(
                KeptNights.read("stand-in-takes-the-step-of-a-warning"),
                MISSED,
                without(to("web-b-phone").and(about("node_failure"))));
    }

    @Test
    void unreachableRowIsExcusedFromItsStepOnlyIfTheDefaultRoutingPages() {
        assertFinds(
                KeptNights.read("hours-begin-again-for-an-unreachable-rota"),
                MISSED,
                without(to("ops-a-phone").or(to("ops-b-phone"))));
    }

    @Test
    void stepsOfAReleasedCauseCountFromItsReleaseAtTheLatest() {
        assertFinds(
                KeptNights.read("outage-is-released-by-a-short-loss-of-the-network"),
                MISSED,
                later(90, to("ops-a-phone")));
    }

    @Test
    void colleagueOfACauseHasAStandInWhenTheStepOfTheirTeamIsDue() {
        assertFinds(
                KeptNights.read("levels-of-a-switch-call-an-unreachable-colleague"),
                "the next person is not tried",
                without(to("shop-b-phone")));
    }

    @Test
    void stepToUnreachablePeopleCountsOnlyIfTheDefaultRoutingPages() {
        assertFinds(whereTheRotaWaits("unreachable-rota-beside-a-chat"), "a step is missed", without(to("pagerduty")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"paged-alert-joins-a-cause-on-its-route", "paged-alert-shares-the-default-escalation"})
    void causeWithTheSameStepsExcusesOneOnlyUntilItsOwnIsDue(String night) {
        assertFinds(whereTheRotaWaits(night), MISSED, later(90, to("ops-a-phone")));
    }

    @Test
    void stepsCountFromTheEndOfTheSilenceOfACauseAtTheLatest() {
        assertFinds(
                KeptNights.read("silence-of-a-cause-ends-above-a-paged-alert"), MISSED, later(90, to("shop-a-phone")));
    }

    @Test
    void responseToAnAlertOfPrometheusCoversOnlyALikelyConsequenceThatItHasShown() {
        assertFinds(
                KeptNights.read("alert-of-prometheus-names-a-site"),
                "a route is not told",
                played -> played.planned.removeIf(one -> "n4".equals(one.alert().node())));
    }

    @Test
    void causeOfAnotherTeamDoesNotRestartTheStepsOfAnAlertThatHasPaged() {
        row("shop", "shop-chat", step("shop-lead", 600, 0));
        row("db", "db-chat");
        fires(600, END, "HighErrorRate", "shop");
        die(900, END, "n1");
        assertFinds(MISSED, later(90, to("shop-lead-phone")));
    }

    @Test
    void leaderTakesTheStepForAConsequenceOfItsFollower() {
        assertFinds(
                KeptNights.read("returning-cause-follows-a-site"),
                "a returning problem misses a step",
                without(to("ops-a-phone").and(about("component_unhealthy"))));
    }

    @Test
    void onlyAStaleAlertKeepsItsTeam() {
        row("db", "db-chat");
        fails(600, END, "n1", Layer.CACHE);
        events.add(new Event.Relabel(new Span(900, 900), "n1", "shop"));
        assertFinds(OFF_THE_ROUTE, again(to("db-chat"), "db-chat", 600));
    }

    @Test
    void deadServiceAffectsTheRouteOfItsCheckOnlyOnceThatFails() {
        assertFinds(
                KeptNights.read("failed-check-of-a-dead-service"),
                OFF_THE_ROUTE,
                later(-120, to("slack").and(about("redis_down"))));
    }
}
