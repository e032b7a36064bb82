package io.tocsin.api;

import static io.tocsin.api.ApiFixture.ID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.SessionKey;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Failure;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.store.StoreException;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerRoutesTest {
    private static final AlertKey KEY = new AlertKey("main", "memory_usage", "n1");

    private final ApiFixture api = new ApiFixture();

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private static AlertBuilder alert() {
        return AlertBuilder.of(KEY, ApiFixture.NOW.minusSeconds(720))
                .id(ID)
                .says(Severity.CRITICAL, "memory at 96 %")
                .state(AlertState.FIRING)
                .revision(2, ApiFixture.NOW);
    }

    /** Stores the alert; returns the path of the link in a notification about it. */
    private final Queue<JsonObject> silences = new ConcurrentLinkedQueue<>();

    private String link(AlertBuilder stored) {
        Alert alert = stored.alert();
        api.history.lives.put(ID, stored.life());
        return api.links
                .path(SampleNotifications.notification("mail", alert, ChangeKind.FIRED))
                .orElseThrow();
    }

    /** Answers commands as the owner of the cluster does. */
    private void carryOut(AlertBuilder alert) {
        api.ports.commands.serve(api.vertx.getOrCreateContext(), command -> {
            api.commands.add(command);
            Ack ack = new Ack(api.now, ((Command.Acknowledge) command).by(), "", null, false);
            return Future.succeededFuture(AlertJson.encode(
                    alert.ack(ack).state(AlertState.ACKNOWLEDGED).alert()));
        });
        TestPorts.answerSilences(api.vertx, api.ports, request -> {
            silences.add(request);
            return JsonObject.of("id", "s1");
        });
    }

    private HttpResponse<Buffer> answer(String link, String answer, String... headers) throws Exception {
        return api.call(HttpMethod.POST, link, Buffer.buffer("answer=" + answer), headers);
    }

    private void assertPage(HttpResponse<Buffer> response, int status, String... texts) {
        assertThat(response.statusCode()).as(response.bodyAsString()).isEqualTo(status);
        assertThat(response.getHeader("content-type")).isEqualTo("text/html; charset=utf-8");
        assertThat(response.bodyAsString()).contains(texts);
    }

    @Test
    void pressForSeveralAlertsThatFindsNoOwnerOfTheirGroupsSaysSoAndCanBeRepeated() throws Exception {
        api.start();
        api.answerQueries(new JsonArray());
        carryOut(alert());
        api.history.lives.put(ID, alert().life());
        String link = api.links
                .path(new NamedAlerts("mail", api.now, Map.of(ID, Severity.CRITICAL)))
                .orElseThrow();

        assertPage(api.get(link), 200, "cannot reach all alerts", "Acknowledge 1 critical alert");
        assertThat(api.commands).isEmpty();
        assertPage(
                answer(link, "ack"), 503, "mail has acknowledged 1 alert.", "Try again", "value=\"ack\">Acknowledge");
        assertThat(answer(link, "ack", "Accept", "application/json")
                        .bodyAsJsonObject()
                        .getString("notice"))
                .endsWith("Try again; repeating is safe.");
        assertThat(api.commands).hasSize(2);
    }

    @Test
    void ofTwoDevicesThatAnswerAtOnceOneCountsAndTheOtherLearnsOfIt() throws Exception {
        api.start();
        Promise<JsonObject> firstAnswer = Promise.promise();
        api.ports.commands.serve(api.vertx.getOrCreateContext(), command -> {
            api.commands.add(command);
            return firstAnswer.future();
        });
        String link = link(alert());
        Future<HttpResponse<Buffer>> phone =
                api.client.post(link).putHeader("Accept", "application/json").sendBuffer(Buffer.buffer("answer=ack"));
        await().until(() -> !api.commands.isEmpty());

        var laptop = answer(link, "silence", "Accept", "application/json");
        Ack ack = new Ack(api.now, "mail", "", null, false);
        firstAnswer.complete(
                AlertJson.encode(alert().ack(ack).state(AlertState.ACKNOWLEDGED).alert()));

        assertThat(laptop.statusCode()).isEqualTo(409);
        assertThat(laptop.bodyAsJsonObject().getString("notice")).contains("was used", "acknowledged");
        assertThat(phone.await().bodyAsJsonObject())
                .isEqualTo(JsonObject.of("notice", "Acknowledged by mail. Escalation has stopped."));
        assertThat(api.commands).hasSize(1);
    }

    /** Stores an alert as one of the episode that begins with the alert of the link. */
    private void storeInEpisode(AlertBuilder alert, long number) {
        StoredAlert life = alert.life();
        Episode.Interruption kept = life.alert().open()
                ? null
                : new Episode.Interruption(api.now, 0, api.now, EscalationSchedule.NONE, Set.of(), Map.of());
        api.history.lives.put(
                life.alert().id(),
                AlertBuilder.inEpisode(life, number, Episode.of(ID).with(kept)));
    }

    private static AlertBuilder resolved() {
        return alert().state(AlertState.RESOLVED).resolution(new Resolution(ApiFixture.NOW, "back to normal", null));
    }

    @Test
    void linkAcknowledgesBetweenTwoReturns() throws Exception {
        api.start();
        String link = link(alert());
        storeInEpisode(resolved(), 1);
        Alert after = resolved().ack(new Ack(api.now, "mail", "", null, false)).alert();
        api.ports.commands.serve(
                api.vertx.getOrCreateContext(), command -> Future.succeededFuture(AlertJson.encode(after)));

        assertPage(api.get(link), 200, "This alert is resolved", "its escalation goes on", "value=\"ack\"");
        assertPage(answer(link, "next_person"), 409, "This alert is resolved");
        assertPage(answer(link, "ack"), 200, "its escalation starts from the beginning");
    }

    @Test
    void linkOfAnEarlierAlertRespondsToTheOneThatHasTakenOver() throws Exception {
        api.start();
        String link = link(alert());
        AlertBuilder back = alert().id(AlertKey.idPrefix(ID) + "99");
        // the history lists the newest first
        api.history.lives.clear();
        storeInEpisode(back, 99);
        storeInEpisode(resolved(), 1);
        carryOut(back);

        assertPage(api.get(link), 200, "The problem has come back since this message.");
        assertPage(answer(link, "ack"), 200, "Escalation has stopped");
        assertThat(api.commands)
                .extracting(Command::alertId)
                .containsExactly(back.alert().id());
    }

    @Test
    void linkEscalatesOnceAndNamesNobody() throws Exception {
        api.start();
        api.ports.commands.serve(api.vertx.getOrCreateContext(), command -> {
            api.commands.add(command);
            return Future.succeededFuture(AlertJson.encode(alert().alert()));
        });
        String link = link(alert());
        assertPage(api.get(link), 200, "value=\"next_person\">Escalate now<");

        assertPage(answer(link, "next_person&to=eve"), 400, "Nothing was changed");
        assertPage(answer(link + "?to=eve", "next_person"), 200, "Escalated by mail.");
        assertPage(answer(link, "next_person"), 200, "This link was used", "the alert was escalated");

        assertThat(api.commands).containsExactly(PortFixtures.nextPerson(ID, "mail"));
        await().untilAsserted(() -> assertThat(entries())
                .extracting(AuditLog.Entry::action, AuditLog.Entry::actor)
                .contains(tuple("next_person", "mail")));
    }

    @Test
    void refusedEscalationLeavesTheLinkToAcknowledge() throws Exception {
        api.start();
        api.answerCommands(409, "there is no one else to escalate to");
        String link = link(alert());
        assertPage(answer(link, "next_person"), 409, "Nothing was changed: there is no one else", "value=\"ack\"");

        carryOut(alert());
        await().untilAsserted(() -> assertPage(answer(link, "ack"), 200, "Acknowledged by mail"));
    }

    @Test
    void readingThePageChangesNothing() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());
        for (int i = 0; i < 3; i++) {
            assertThat(api.call(HttpMethod.HEAD, link, null).statusCode()).isEqualTo(200);
            assertPage(
                    api.get(link),
                    200,
                    "<h1>main/n1: memory at 96 %</h1>",
                    "12m ago (<time datetime=\"2026-03-01T11:48:00Z\">11:48 UTC</time>)",
                    "not yet",
                    "value=\"ack\"",
                    "value=\"silence\"",
                    "value=\"resolve\"");
        }
        assertThat(api.commands).isEmpty();
        assertThat(silences).isEmpty();
        var headers = api.get(link);
        assertThat(headers.getHeader("Referrer-Policy")).isEqualTo("no-referrer");
        assertThat(headers.getHeader("Cache-Control")).isEqualTo("no-store");
        assertThat(headers.getHeader("Content-Security-Policy"))
                .startsWith("default-src 'none'; style-src 'sha256-")
                .contains("frame-ancestors 'none'", "form-action 'self'");
    }

    @Test
    void failedJobIsShownWithTheEndOfItsOutputAboveTheButtonsAndItsRunbookBelow() throws Exception {
        api.start();
        String link = link(AlertBuilder.of(new AlertKey("main", "checkin", "db1"), ApiFixture.NOW)
                .id(ID)
                .says(Severity.WARNING, "backup failed")
                .context(Map.of("output", "first line\n" + "copying\n".repeat(20) + "<disk> is full"))
                .runbook("docs/runbooks/checkin.md")
                .state(AlertState.FIRING));
        assertThat(api.get(link).bodyAsString())
                .containsSubsequence(
                        "&lt;disk&gt; is full</pre>", "value=\"ack\"", "first line", "<h3>A job has not checked in");
        assertPage(api.get(link + "?runbook=disk_full.md"), 200, "<h3>A disk will be full soon");
        assertPage(api.get(link + "?runbook=../../README.md"), 200, "README.md is refused", "value=\"ack\"");
    }

    @Test
    void runbookUrlOfTheAlertComesBeforeTheRunbookOfItsRule() throws Exception {
        api.start();
        String url = "https://wiki.example.org/memory";
        String link = link(alert().runbook("docs/runbooks/memory.md").context(Map.of("runbook_url", url)));
        assertThat(api.get(link).bodyAsString())
                .contains("<a href=\"" + url + "\">Runbook</a>")
                .doesNotContain("<section");
        assertThat(api.get("/api/v1/alerts/" + ID + "/runbook")
                        .bodyAsJsonObject()
                        .getMap())
                .containsEntry("url", url)
                .containsEntry("html", null);
    }

    @Test
    void linkAnswersOnceInTheNameOfTheReceiver() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());

        assertPage(answer(link, "ack"), 200, "Acknowledged by mail");
        assertThat(api.commands).containsExactly(new Command.Acknowledge(ID, "mail", "", null, null, false, "mail"));
        api.now = api.now.plusSeconds(300);
        assertPage(
                answer(link, "resolve"), 409, "This link was used 5m ago: the alert was acknowledged. A newer message");
        assertThat(api.get(link).bodyAsString()).contains("was used 5m ago").doesNotContain("<button");
        assertPage(answer(link, "ack"), 200, "This link was used 5m ago: the alert was acknowledged.");
        assertThat(api.commands).hasSize(1);
        assertThat(entries())
                .extracting(AuditLog.Entry::action, AuditLog.Entry::outcome, AuditLog.Entry::actor)
                .containsExactly(tuple("resolve", "refused", "mail"), tuple("ack", "ok", "mail"));
    }

    @Test
    void linkThatHasAcknowledgedRevisesThatAndNothingElse() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());
        assertPage(answer(link, "ack"), 200, "Withdraw acknowledgement", "Escalate now", "for 30 min");
        link(alert().ack(new Ack(api.now, "mail", "", null, false)).state(AlertState.ACKNOWLEDGED));
        assertThat(api.get(link).bodyAsString())
                .contains("Withdraw acknowledgement")
                .doesNotContain("Silence 2 h");
        assertPage(answer(link, "ack"), 200, "This link was used", "Withdraw acknowledgement");

        assertPage(answer(link, "ack&for=soon"), 400, "is not a duration");
        assertPage(answer(link, "ack&for=0s"), 400, "more than 0s");
        assertPage(answer(link, "ack&for=30m"), 200, "Acknowledged by mail");
        assertThat(api.commands)
                .last()
                .isEqualTo(new Command.Acknowledge(ID, "mail", "", null, null, false, "mail")
                        .lasting(Duration.ofMinutes(30)));
        api.answerCommands(409, "there is no one else to escalate to");
        assertPage(answer(link, "next_person"), 409, "no one else", "Withdraw acknowledgement");
        assertPage(answer(link, "silence"), 409, "This link was used");

        link(alert().revision(4, api.now.plusSeconds(1)));
        assertPage(answer(link, "ack"), 409, "That acknowledgement has ended");
        link(alert().ack(new Ack(api.now, "ann", "", null, false)).state(AlertState.ACKNOWLEDGED));
        assertPage(answer(link, "unack"), 409, "This link was used");
        assertThat(api.commands).hasSize(3);
    }

    @Test
    void silenceIsForTheAlertAlone() throws Exception {
        api.start();
        carryOut(alert());
        assertPage(answer(link(alert()), "silence"), 200, "Silenced for 2h");
        assertThat(silences.peek().getJsonArray("matchers"))
                .containsExactly("alertname=\"memory_usage\"", "cluster=\"main\"", "subject=\"n1\"");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void silenceOfACauseIsOnlyAnAcknowledgementForATeamThatItAffects(boolean affected) throws Exception {
        api.start();
        api.ports.commands.serve(api.vertx.getOrCreateContext(), command -> {
            api.commands.add(command);
            return affected
                    ? Future.succeededFuture(AlertJson.encode(alert().alert()).put("acknowledged_for", List.of("db")))
                    : Refusals.failed(Failure.CONFLICT, "the answer is not that of an affected team");
        });
        TestPorts.answerSilences(api.vertx, api.ports, request -> {
            silences.add(request);
            return JsonObject.of("id", "s1");
        });
        String link = link(alert());
        StoredAlert life = alert().life();
        api.history.lives.put(ID, life.with(life.alert().in(new Incident(ID, List.of("node_failure n2"), 0))));

        assertPage(answer(link, "silence"), 200, affected ? "Acknowledged for your team for 2h" : "Silenced for 2h");
        assertThat(silences).hasSize(affected ? 0 : 1);
        assertThat(api.commands)
                .containsExactly(new Command.AcknowledgeForTeam(
                        new Command.Acknowledge(ID, "mail", "", Duration.ofHours(2), null, false, "mail")));
    }

    @Test
    void pageSaysWhatSuppressesTheAlert() throws Exception {
        api.start();
        String link = link(alert());
        Instant end = api.now.plusSeconds(60);
        suppress(new Suppression(Suppression.Kind.SILENCE, "s1", "ann", "", api.now, end));
        assertPage(
                api.get(link),
                200,
                "<dt>Silenced</dt><dd>until <time datetime=\"2026-03-01T12:01:00Z\">12:01 UTC</time></dd>");

        suppress(new Suppression(Suppression.Kind.POSSIBLE_CONSEQUENCE, "b-1", null, "node_failure n1", api.now, end));
        assertPage(api.get(link), 200, "<dt>Not notified</dt><dd>waits until", "for node_failure n1, which is pending");
        assertThat(api.get(link).bodyAsString()).doesNotContain("Silenced");
    }

    private void suppress(Suppression suppression) {
        StoredAlert life = alert().life();
        api.history.lives.put(ID, life.with(life.alert().suppressed(suppression)));
    }

    @Test
    void lateAnswerIsToldWhatHappenedMeanwhile() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());

        link(alert().ack(new Ack(api.now.minusSeconds(60), "ann", "on it", null, false))
                .state(AlertState.ACKNOWLEDGED));
        assertPage(answer(link, "ack"), 409, "ann already acknowledged the alert. Nothing was changed.");
        assertThat(api.get(link).bodyAsString())
                .contains("by ann, 1m ago (", ">11:59 UTC</time>): on it", "value=\"resolve\"")
                .doesNotContain(">Acknowledge</button>");

        api.history.lives.put(
                ID,
                alert().state(AlertState.RESOLVED)
                        .resolution(new Resolution(api.now, "back to normal for 15s", null))
                        .life());
        assertPage(answer(link, "ack"), 409, "This alert is resolved: back to normal for 15s.");
        assertPage(api.get(link), 200, "This alert is resolved");

        api.now = api.now.plus(Duration.ofHours(25));
        assertPage(answer(link, "ack"), 410, "This link expired 1h ago. A newer message has another link.");
        assertThat(api.commands).isEmpty();
        assertThat(silences).isEmpty();
    }

    @Test
    void refusedAnswerLeavesTheLinkUsable() throws Exception {
        api.start();
        api.answerCommands(Failure.CONFLICT, "a fresh reading supports the alert");
        String link = link(alert());
        for (int i = 0; i < 2; i++) {
            assertPage(
                    answer(link, "resolve"),
                    409,
                    "Not resolved, the problem is still there: memory at 96 %. Acknowledge or silence the alert.",
                    "value=\"ack\"");
        }
        assertThat(api.commands).hasSize(2);
        assertPage(answer(link, "explode"), 400, "expected answer=ack");
        assertPage(api.call(HttpMethod.POST, link, Buffer.buffer()), 400, "expected answer=ack");
    }

    @Test
    void forgedLinksAreRefusedAndLimited() throws Exception {
        api.start();
        String link = link(alert());
        AnswerLinks other = new AnswerLinks(
                SessionKey.of(AccountsSettings.NONE), Duration.ofHours(24), () -> api.now, name -> name);
        String forged = other.path(SampleNotifications.notification("mail", alert().alert(), ChangeKind.FIRED))
                .orElseThrow();
        assertPage(answer(forged, "ack"), 404, "This link is incomplete");
        assertPage(api.get(link.substring(0, link.length() - 1)), 404, "This link is incomplete");
        for (int i = 0; i < 20; i++) {
            api.get(forged);
        }
        HttpResponse<Buffer> late = api.get(forged);
        assertPage(late, 429, "Too many attempts");
        assertThat(late.getHeader("Retry-After")).isEqualTo("5");
        assertPage(api.get(link), 200, "memory at 96 %");
    }

    @Test
    void answerThatNeverReachedTheAlertCanBeRepeated() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());
        api.now = api.now.plusSeconds(1);
        api.usedLinks.add(new UsedLink(ID + "|2|mail", "ack", api.now, api.now.plusSeconds(3600)));
        assertPage(answer(link, "resolve"), 409, "This link was used just now");
        api.now = api.now.plusSeconds(21);
        assertPage(api.get(link), 200, "value=\"ack\"");
        assertPage(answer(link, "ack"), 200, "Acknowledged by mail");
    }

    @Test
    void mailScannersDoNotKeepPeopleFromAnswering() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());
        for (int i = 0; i < 30; i++) {
            api.get(link);
        }
        assertPage(api.get(link), 200, "memory at 96 %");
        assertPage(answer(link, "ack"), 200, "Acknowledged");
    }

    @Test
    void linksOfEarlierMessagesAreTurnedOffToo() throws Exception {
        String link = link(alert());
        api.links = new AnswerLinks(SessionKey.of(AccountsSettings.NONE), Duration.ZERO, () -> api.now, name -> name);
        api.start();
        assertPage(answer(link, "ack"), 404, "Answers by link are turned off here (http.answer_links)");
    }

    @Test
    void answersWorkWithoutTheStore() throws Exception {
        api.start();
        carryOut(alert());
        String link = link(alert());
        api.history.fault = new StoreException("down", null);
        api.usedLinks.unavailable = true;

        assertPage(api.get(link), 200, "The store is unavailable, so the alert is not shown", "value=\"ack\"");
        assertPage(answer(link, "ack"), 200, "Acknowledged by mail");
        assertPage(answer(link, "resolve"), 409, "This link was used just now");
        assertThat(api.commands).hasSize(1);
    }

    @Test
    void alertThatCannotBeStoredCanBeAnswered() throws Exception {
        api.start();
        String link = link(alert());
        api.history.lives.clear();
        assertPage(api.get(link), 200, "This alert is no longer stored");

        api.readiness = new Readiness(true, false, true, true, null, 0);
        assertPage(api.get(link), 200, "The store is unavailable, so the alert is not shown", "value=\"ack\"");
    }

    @Test
    void textsOfAlertsStayText() throws Exception {
        api.start();
        String evil = "</p><script>alert(1)</script>\u202e<img src=x onerror='x'>\"&amp;";
        String page = api.get(link(alert().says(Severity.CRITICAL, evil))).bodyAsString();
        assertThat(page)
                .contains("&lt;/p&gt;&lt;script&gt;alert(1)&lt;/script&gt;\\u202e&lt;img src=x onerror=&#39;x&#39;&gt;")
                .containsOnlyOnce("<script")
                .doesNotContain("<script>alert", "<img");
    }

    @Test
    void linkNeedsNoAccountAndNoParticularNameOfTheServer(@TempDir Path folder) throws Exception {
        api.start(new TestAccounts(folder).http());
        carryOut(alert());
        // a form on a page without referrer has the origin null
        assertPage(answer(link(alert()), "ack", "Host", "tocsin.example.org", "Origin", "null"), 200, "Acknowledged");
    }

    @Test
    void tokenReachesNoLogAuditEntryOrMetric() throws Exception {
        try (LogCapture log = LogCapture.open()) {
            api.start();
            carryOut(alert());
            String link = link(alert());
            String token = link.substring(AnswerLinks.PATH.length());
            api.get(link);
            answer(link, "ack");
            answer(link, "ack");
            api.get(link + "0");
            String broken = api.links
                    .path(SampleNotifications.notification("phone", alert().alert(), ChangeKind.FIRED))
                    .orElseThrow();
            // how it ended is missing
            api.history.lives.put(ID, alert().state(AlertState.RESOLVED).life());
            assertThat(api.get(broken).statusCode()).isEqualTo(500);
            assertThat(log.lines())
                    .noneMatch(line -> line.contains(broken))
                    .anyMatch(line -> line.contains("GET /answer/{token}"));
            api.now = api.now.plus(Duration.ofHours(25));
            answer(link, "ack");
            assertThat(log.lines()).isNotEmpty().noneMatch(line -> line.contains(token));
            assertThat(entries())
                    .isNotEmpty()
                    .allMatch(entry -> !entry.toString().contains(token));
            assertThat(api.metrics.scrape()).doesNotContain(token);
        }
    }

    private List<AuditLog.Entry> entries() {
        return api.audit.entries(new AuditLog.Query(null, null, null, null, 50)).entries();
    }
}
