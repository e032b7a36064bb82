package io.tocsin.night;

import static io.tocsin.night.ThreePromises.LAST_WORD;
import static io.tocsin.night.ThreePromises.NOT_SHOWN;
import static io.tocsin.night.ThreePromises.UNTOLD;

import io.tocsin.Slow;
import io.tocsin.night.Chains.Layer;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each exception to the three promises excuses what the manual says, and not the lost page beside it. */
@Slow
class ExceptionsToPromisesTest extends BrokenTranscripts {
    @Test
    void silenceExcusesNothingAfterItsEnd() {
        events.add(new Event.Silence(new Span(500, 900), Match.of("node", "n1")));
        die(600, END, "n1");
        assertFinds(UNTOLD, later(120, Message::calls));
    }

    @Test
    void silencedCauseExcusesNothingAfterItsRepair() {
        events.add(new Event.Silence(new Span(500, END), Match.of("alertname", "node_failure")));
        die(600, 900, "n1");
        fires(700, END, "AppDown", "db");
        assertFinds(UNTOLD, without(about("AppDown")));
    }

    @Test
    void waveLastsFiveMinutes() {
        row("db", "db-chat");
        die(600, END, "n1", "n2", "n3", "n4", "n5");
        die(660, END, "n6");
        die(1200, END, "n7");
        assertFinds(UNTOLD, without(about("node_failure n7")));
    }

    @Test
    void responseCoversTheRestOfAWaveOnlyForTheSamePeople() {
        row("db", "db-chat");
        row("shop", "shop-chat");
        die(600, END, "n1", "n2", "n3", "n4", "n5");
        acknowledges(650, "db-chat", 0);
        die(660, END, "n6", "n20");
        assertFinds(UNTOLD, without(to("shop-chat")));
    }

    @Test
    void limitedAccountRespondsOnlyForItsTeam() {
        row("db", "db-chat");
        row("shop", "shop-chat", step("shop-lead", 300, 0));
        die(600, END, "n1", "n2", "n3", "n4", "n20");
        events.add(new Event.OutageResponse(new Span(700, 700), Event.OutageResponse.Kind.ACKNOWLEDGE_FOR_A_TEAM, 0));
        assertFinds("a step is missed", without(to("shop-lead-phone")));
    }

    @Test
    void whoeverCoversAShiftOfAnAffectedTeamRespondsOnlyForThatTeam() {
        row("db", "db-chat", step("db-lead", 300, 0));
        row("shop", "shop-oncall", step("manager", 900, 0));
        events.add(new Event.Takeover(new Span(500, 700), "shop-oncall", "manager"));
        die(600, END, "n1");
        fires(650, END, "AppDown", "shop");
        acknowledges(750, "manager-phone", 0);
        assertFinds("a step is missed", without(to("db-lead-phone")));
    }

    @Test
    void causeOnTheSameNodeStandsForAnAlertOnlyWhereItIsHeard() {
        row("shop", "shop-chat");
        die(600, END, "n1");
        fires(700, END, "AppDown", "shop");
        assertFinds(UNTOLD, without(to("shop-chat")));
    }

    @Test
    void lostQuorumStandsOnlyForItsOwnNodes() {
        quorum = List.of("n1", "n2", "n3");
        die(600, END, "n1", "n2");
        die(1200, END, "n3", "n4");
        assertFinds(UNTOLD, without(about("node_failure n4")));
    }

    @Test
    void switchBelowNoWiderAlertReachesItsOwnRoute() {
        row("db", "db-chat");
        row("shop", "shop-chat");
        die(600, END, "n12", "n13");
        assertFinds(UNTOLD, without(to("pagerduty")));
    }

    @Test
    void acknowledgedConsequenceReachesItsNewRouteWhenTheWaitAfterTheRepairIsOver() {
        assertFinds(
                KeptNights.read("hours-route-an-acknowledged-consequence-before-the-repair"),
                UNTOLD,
                later(120, to("shop-chat").and(about("haproxy_backend_down"))));
    }

    @Test
    void acknowledgementExcusesNoNewRouteOnceAFlappingAlertHasReturnedOnIt() {
        assertFinds(
                KeptNights.read("flapping-alert-is-acknowledged-after-its-new-route-is-due"),
                ThreePromises.LAST_WORD,
                without(to("shop-chat").and(one -> one.at() >= 35 * Span.MINUTE)));
    }

    @Test
    void defaultChannelAnswersForAllOnlyIfTheAlertItselfWasPassedToIt() {
        assertFinds(
                whereTheRotaWaits("default-channel-answers-for-an-unreachable-team"),
                NOT_SHOWN,
                without(to("slack").and(one -> one.at() < 22 * Span.MINUTE)));
    }

    @Test
    void anotherTeamDoesNotAnswerForOneThatCannotBeReached() {
        assertFinds(
                KeptNights.read("other-team-answers-for-an-unreachable-team"),
                NOT_SHOWN,
                played -> played.messages.addAll(played.messages.stream()
                        .filter(to("shop-chat").and(one -> one.change() == ChangeKind.ACKNOWLEDGED))
                        .map(ack -> played.messages.stream()
                                .filter(to("db-pager"))
                                .findFirst()
                                .map(page -> new Message(
                                        ack.at(),
                                        ack.decidedAt(),
                                        page.receiver(),
                                        page.alert(),
                                        ack.sent(),
                                        page.thread(),
                                        true))
                                .orElseThrow())
                        .toList()));
    }

    @Test
    void deadServerWaitsOnlyAMinuteAfterALeaderOfWhichAChannelNeverHeard() {
        assertFinds(
                KeptNights.read("disk-is-repaired-as-its-window-ends"),
                "a separate fault is hidden",
                later(60, to("slack")));
    }

    @Test
    void memberOfAnotherTeamAnswersForAllOnlyOnceItsConsequenceIsAcknowledged() {
        assertFinds(
                KeptNights.read("colleague-answers-after-the-consequence-was-acknowledged"),
                NOT_SHOWN,
                played -> played.alerts.values().stream()
                        .filter(alert -> alert.type().equals("LoginFails"))
                        .forEach(alert ->
                                alert.revisions.removeIf(one -> one.alert().acknowledged())));
    }

    @Test
    void expiredAcknowledgementLeavesATeamAloneOnlyIfItHasItsOwn() {
        assertFinds(
                KeptNights.read("team-stays-acknowledged-after-the-whole-outage-expires"),
                NOT_SHOWN,
                played -> played.acknowledgements.removeIf(one -> one.sight().team() != null));
    }

    @Test
    void nextShiftNeedsNoMessageAboutAFollowerOnlyIfItsLeaderPagesThemInTime() {
        assertFinds(
                KeptNights.read("next-shift-reads-of-a-follower-in-its-page"),
                "the new person is not notified",
                later(300, to("shop-b-phone")));
    }

    @Test
    void pauseOfLessThanASecondExcusesNoLevel() {
        assertFinds(KeptNights.read("pause-ends-within-its-second"), "a step is missed", without(to("ops-a-phone")));
    }

    @Test
    void pauseOfLessThanASecondDoesNotLeaveThePagerAcknowledged() {
        assertFinds(
                KeptNights.read("pause-ends-within-its-second"),
                NOT_SHOWN,
                without(to("pagerduty").and(between(500, 1800))));
    }

    @Test
    void passedAlertTellsARotaOnlyIfItsPageHasCome() {
        assertFinds(
                KeptNights.read("rota-is-routed-after-its-person-was-paged"),
                ThreePromises.UNTOLD,
                without(to("db-b-phone")));
    }

    @Test
    void pageForAnotherRotaTellsARotaOnlyIfItWentToItsPerson() {
        assertFinds(
                KeptNights.read("paged-person-takes-over-a-second-rota"),
                UNTOLD,
                again(to("ops-b-phone"), "ops-a-phone", 0).andThen(without(to("ops-b-phone"))));
    }

    @Test
    void causeMayPauseWithoutAServerOnlyWhileAnotherOnePagesForThat() {
        assertFinds(
                KeptNights.read("wider-cause-pauses-beside-a-switch"),
                NOT_SHOWN,
                played -> played.alerts.values().stream()
                        .filter(one -> one.toString().equals("nodes_unreachable switch sw1"))
                        .forEach(one -> one.endedAt = 1700));
    }

    @Test
    void causeMayPauseWithoutAnApplicationOnlyWhileItsServerPagesForThat() {
        assertFinds(
                KeptNights.read("lost-network-pauses-beside-an-earlier-death"),
                NOT_SHOWN,
                played -> played.alerts.values().stream()
                        .filter(one -> one.toString().equals("node_failure n1"))
                        .forEach(one -> one.endedAt = 55 * Span.MINUTE));
    }

    @Test
    void unnamedFollowerLeavesAnIncidentOpenOnlyUntilItsWaitAfterTheRepairIsOver() {
        assertFinds(
                KeptNights.read("repair-comes-before-a-follower-is-named"),
                NOT_SHOWN,
                later(120, to("pagerduty").and(about("haproxy"))));
    }

    @Test
    void delayedRowWaitsOnlyUntilTheWaitAfterTheRepairIsOver() {
        assertFinds(
                KeptNights.read("delay-of-a-second-row-ends-after-the-repair"),
                UNTOLD,
                without(to("db-a-phone").or(to("db-b-phone"))));
    }

    @Test
    void flappingServerHasOnlyAMinuteAfterARestart() {
        assertFinds(
                KeptNights.read("flapping-server-dies-just-before-a-restart"),
                UNTOLD,
                later(120, between(60 * Span.MINUTE + 40, 61 * Span.MINUTE)));
    }

    @Test
    void releasedFollowerWaitsOnlyFiveMinutesForItsIncident() {
        assertFinds(
                KeptNights.read("follower-leaves-its-silence-on-a-dead-server"),
                NOT_SHOWN,
                later(120, to("pagerduty").and(about("haproxy"))));
    }

    @Test
    void openIncidentOfItsGroupDoesNotStandForAnAlertThatIsStillHeldBack() {
        assertFinds(
                KeptNights.read("server-dies-behind-a-switch-beside-an-open-incident"),
                UNTOLD,
                without(to("shop-pager").and(about("nodes_unreachable"))));
    }

    @Test
    void channelThatNeverHeardOfTheLeaderWaitsOnlyUntilTheWaitAfterTheRepairIsOver() {
        assertFinds(
                KeptNights.read("leader-is-repaired-while-its-message-waits-for-a-group"),
                UNTOLD,
                later(180, to("slack").and(about("haproxy"))));
    }

    @Test
    void personWithTwoRotasCountsAsToldOnlyIfTheyWerePagedForTheCause() {
        assertFinds(
                KeptNights.read("person-on-call-takes-over-the-rota-of-a-later-consequence"),
                UNTOLD,
                played -> played.messages.replaceAll(one -> to("db-a-phone")
                                .and(about("node_failure"))
                                .test(one)
                        ? new Message(
                                one.at(), one.decidedAt(), "db-b-phone", one.alert(), one.sent(), one.thread(), true)
                        : one));
    }

    @Test
    void pagerWaitsOnlyForTheNextLevelAfterOneTeamHandsBackAsAnotherAcknowledges() {
        assertFinds(
                KeptNights.read("team-passes-on-as-the-last-one-acknowledges"),
                NOT_SHOWN,
                without(to("pagerduty").and(one -> one.change() == ChangeKind.ESCALATED)));
    }

    @Test
    void incidentEndsBesideADeadServerOnlyIfItsTeamHasAcknowledgedThat() {
        assertFinds(
                KeptNights.read("lost-network-ends-beside-an-outage-that-its-team-has-taken"),
                LAST_WORD,
                played -> played.acknowledgements.replaceAll(ack -> ack.ending(50 * Span.MINUTE, 50 * Span.MINUTE)));
    }

    @Test
    void causeMayPauseBesideOtherDeadServersOnlyIfAButtonHasSilencedThem() {
        assertFinds(
                KeptNights.read("switch-pauses-beside-a-silenced-outage"),
                "a step is missed",
                played -> played.pressedSilences.clear());
    }

    @Test
    void defaultRotaWaitsAfterAPauseOnlyForTheNextLevel() {
        assertFinds(
                KeptNights.read("default-rota-waits-after-the-pause-of-a-quorum"),
                NOT_SHOWN,
                without(to("ops-a-phone").and(between(2800, 4200))));
    }

    @Test
    void pagerOfADeadServerWaitsAfterAPauseOnlyForTheNextLevel() {
        row("shop", "shop-chat");
        die(600, END, "n1");
        fires(700, END, "QueueStuck", "shop");
        acknowledges(760, "shop-chat", 200);
        assertFinds(NOT_SHOWN, without(to("pagerduty").and(between(800, END))));
    }

    @Test
    void pauseBesideAnotherCauseEndsWithItsAcknowledgement() {
        assertFinds(
                KeptNights.read("wider-cause-pauses-beside-a-switch"),
                NOT_SHOWN,
                without(to("slack").and(between(1800, 1810))));
    }

    @Test
    void stepOfALeaderCountsForALaterConsequenceOnlyIfItWasSent() {
        assertFinds(
                KeptNights.read("server-follows-a-site-that-has-escalated"),
                "a step is missed",
                without(to("ops-a-phone").and(between(0, 1800))));
    }

    @Test
    void defaultPagerWaitsAfterAPauseOnlyForTheNextLevel() {
        row("db", "db-chat");
        row("shop", "shop-chat");
        die(600, END, "n12", "n13");
        acknowledges(700, "db-chat", 0);
        acknowledges(710, "shop-chat", 200);
        assertFinds(NOT_SHOWN, without(to("pagerduty").and(between(800, END))));
    }

    @Test
    void ownRuleHidesAnAlertOnlyUntilPrometheusRepeatsItAfterItsCause() {
        row("shop", "shop-chat");
        events.add(new Event.SteadyScrapes(ALL_NIGHT, 30));
        fires(600, 1200, "QueueBlocked", "db");
        fires(700, END, "MailIsLate", "shop");
        assertFinds(UNTOLD, later(180, about("MailIsLate")));
    }

    @Test
    void waitAfterARepairEnds() {
        row("db", "db-chat");
        fails(600, 900, "n1", Layer.CACHE);
        fails(610, END, "n1", Layer.PROBE);
        assertFinds(UNTOLD, later(180, about("component_unhealthy")));
    }

    @Test
    void routeThatBeginsAfterARepairIsPagedWhenTheWaitEnds() {
        assertFinds(KeptNights.read("hours-end-while-a-proxy-waits-after-a-repair"), UNTOLD, later(150, to("slack")));
    }

    @Test
    void waitAfterARepairExcusesNoRouteThatWasDueBefore() {
        row("db", "db-chat db-lead");
        fails(600, 690, "n1", Layer.DISK);
        fails(600, END, "n1", Layer.PROXY);
        assertFinds(UNTOLD, without(to("db-chat").and(between(0, 800))));
    }

    @Test
    void incidentStandsForAnUnnamedFollowerOnlyFiveMinutes() {
        row("db", "db-pager");
        fails(600, END, "n1", Layer.PROBE);
        fails(700, END, "n1", Layer.CACHE);
        assertFinds(UNTOLD, without(between(700, END)));
    }

    @Test
    void incidentStandsForNoUnrelatedFault() {
        row("db", "db-pager");
        fails(600, END, "n1", Layer.PROBE);
        fails(700, END, "n2", Layer.CACHE);
        assertFinds(UNTOLD, later(180, about("redis_down")));
    }

    @Test
    void buttonOfAReusedMessageCoversOnlyTheFollowersThatWereNamed() {
        assertFinds(
                KeptNights.read("button-of-a-reused-message"),
                NOT_SHOWN,
                without(about("node_failure").and(between(800, 900))));
    }

    @Test
    void acknowledgementThatHasEndedIsNoLastWord() {
        row("db", "db-chat");
        die(600, END, "n1");
        acknowledges(700, "db-chat", 200);
        assertFinds(NOT_SHOWN, without(between(800, END)));
    }

    @Test
    void onlyWhoeverPassesAnAlertOnIsNotToldOfThat() {
        row("db", "db-chat db-lead");
        die(600, END, "n1");
        acknowledges(700, "db-lead-phone", 0);
        events.add(new Event.HandBack(new Span(900, 900), Event.HandBack.Kind.PASS_ON, 0, 0));
        assertFinds(NOT_SHOWN, without(to("db-chat").and(between(900, END))));
    }

    @Test
    void incidentMayEndOnlyForAServerThatWasAcknowledgedItself() {
        die(600, END, "n12");
        die(600, 1200, "n13");
        acknowledges(700, "slack", 0);
        assertFinds(LAST_WORD, without(to("pagerduty").and(about("node_failure"))));
    }

    @Test
    void acknowledgedCauseExcusesNoChatFromReadingWhatStillFails() {
        assertFinds(KeptNights.read("wider-cause-ends-above-an-acknowledged-switch"), LAST_WORD, played -> {
            Message plainEnd = played.messages.get(played.messages.size() - 1);
            played.messages.removeIf(to("slack").and(about("nodes_unreachable switch")));
            played.messages.replaceAll(one -> to("slack").test(one) && !one.tells()
                    ? new Message(one.at(), one.decidedAt(), "slack", one.alert(), plainEnd.sent(), one.thread(), true)
                    : one);
        });
    }

    @Test
    void responseToALostQuorumCoversOnlyALikelyConsequenceThatWasShown() {
        assertFinds(
                KeptNights.read("second-cause-appears-during-a-repair"),
                NOT_SHOWN,
                without(about("quorum_lost").and(to("db-chat"))));
    }

    @Test
    void flappingOutageMayBeResolvedOnlyWhileTheLossesOfItsServersGoOn() {
        assertFinds(
                KeptNights.read("outage-is-resolved-after-its-servers-have-left"),
                "an outage is resolved against its readings",
                played -> {
                    int at = played.resolvedByHand.iterator().next().endedAt;
                    played.alerts.values().stream()
                            .filter(one -> one.isOpen(at))
                            .forEach(one -> one.endedAt = at);
                });
    }

    @Test
    void responseToTwoCausesCoversAConsequenceOnlyUntilBothAreRepaired() {
        assertFinds(
                KeptNights.read("two-causes-are-taken-together"),
                UNTOLD,
                later(120, about("haproxy_backend_down").and(between(3600, 3800))));
    }

    @Test
    void warningDoesNotStandForARiseOutsideTheHours() {
        assertFinds(KeptNights.read("rise-outside-the-hours"), UNTOLD, without(Message::isCritical));
    }

    @Test
    void refusalExcusesNoLaterPage() {
        row("db", "db-lead");
        events.add(new Event.DeadMethod(new Span(0, 1000), "db-lead-phone"));
        die(600, 900, "n1");
        die(2000, END, "n2");
        assertFinds(UNTOLD, without(about("node_failure n2")));
    }

    @Test
    void pageForASlowReceiverIsPlannedInTime() {
        row("db", "db-chat");
        events.add(new Event.SlowReceiver(new Span(0, END), "db-chat", 200, 0));
        die(600, END, "n1");
        assertFinds(UNTOLD, played -> played.planned.clear());
    }

    @Test
    void acknowledgedStandInExcusesOnlyTheNamesThatAnEditBrings() {
        assertFinds(KeptNights.read("edit-follows-an-acknowledged-stand-in"), UNTOLD, without(to("shop-chat")));
    }

    @Test
    void responseOfTheFormerEscalationExcusesNoEarlierPage() {
        assertFinds(KeptNights.read("manager-responds-after-a-new-label"), UNTOLD, without(to("web-b-phone")));
    }

    @Test
    void silenceThatHasEndedExcusesANewRouteOnlyAfterAResponse() {
        assertFinds(
                KeptNights.read("former-route-responds-during-a-silence"),
                UNTOLD,
                played -> played.acknowledgements.clear());
    }

    @Test
    void notBackYetStandsForAnAlertOnlyDuringTheWaitAfterTheRepair() {
        assertFinds(KeptNights.read("only-an-end-names-the-proxy"), UNTOLD, without(about("haproxy_backend_down")));
    }

    @Test
    void prolongedDelayExcusesNothingAfterItsEnd() {
        assertFinds(KeptNights.read("edit-prolongs-a-running-delay"), UNTOLD, later(120, Message::calls));
    }

    @Test
    void delayOfARowExcusesNoOtherRow() {
        rows.add(new Row(
                Match.of("team", "shop"),
                null,
                null,
                List.of("shop-chat"),
                List.of(),
                30,
                false,
                600,
                "",
                List.of(),
                null));
        die(600, END, "n1", "n20");
        assertFinds(UNTOLD, later(120, to("slack")));
    }
}
