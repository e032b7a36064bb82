package io.tocsin.platform.call;

import io.tocsin.api.ApiPorts;
import io.tocsin.api.RuleReloads;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.MonitorPorts;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.notify.Callback;
import io.tocsin.notify.NotifyPorts;
import io.tocsin.notify.ReceiverAnswers;
import io.tocsin.notify.webpush.PushDevices;
import io.tocsin.notify.webpush.WebPushKind;
import io.tocsin.oncall.service.OnCallPorts;
import io.tocsin.oncall.service.OnCallRequests;
import io.tocsin.oncall.service.TestMessages;
import io.tocsin.oncall.service.WayRequests;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.replay.Replays;
import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.function.Function;

/** Ports for tests, and stand-ins for the parts that serve them. */
public final class TestPorts {
    public final Port<Commands> commands;
    public final Port<Queries> queries;
    public final Port<SilenceRequests> silences;
    public final Port<StatusReport> members;
    public final Port<OnCallRequests> onCall;
    public final Port<Ways> ways;
    public final Port<WayRequests> wayRequests;
    public final Port<TestMessages> testMessages;
    public final Port<Callback> slack;
    public final Port<Callback> pagerDuty;
    public final Port<Callback> phone;
    public final Port<ReceiverAnswers> answers;
    public final Port<StatusReport> receivers;
    public final Port<PushDevices> pushDevices;
    public final Port<StatusReport> targets;
    public final Port<RuleReloads> rules;

    /** The same ports as the API takes them. */
    public final ApiPorts all;

    /** Ports whose calls end by the time limits of this clock. */
    public TestPorts(TimerClock clock) {
        all = new ApiPorts(
                new MonitorPorts(clock),
                new OnCallPorts(clock),
                new NotifyPorts(clock),
                new Port<>(StatusReport.class, clock),
                new Port<>(RuleReloads.class, clock),
                new Port<>(Replays.class, clock));
        commands = all.monitor().commands();
        queries = all.monitor().queries();
        silences = all.monitor().silences();
        members = all.monitor().members();
        onCall = all.onCall().requests();
        ways = all.onCall().ways();
        wayRequests = all.onCall().wayRequests();
        testMessages = all.onCall().testMessages();
        slack = all.notifiers().callback("slack");
        pagerDuty = all.notifiers().callback("pagerduty");
        phone = all.notifiers().callback("phone");
        answers = all.notifiers().answers();
        receivers = all.notifiers().receivers();
        pushDevices = WebPushKind.devices(all.notifiers());
        targets = all.targets();
        rules = all.rules();
    }

    /** Ports whose calls wait without a limit, as their clock stands still. */
    public static TestPorts create() {
        return new TestPorts(new ManualClock(Instant.EPOCH));
    }

    /** Answers each query with a copy of what a function returns for its JSON; an exception of the function is the failure. */
    public static void answerQueries(Vertx vertx, TestPorts ports, Function<JsonObject, Object> results) {
        ports.queries.serve(vertx.getOrCreateContext(), new Queries() {
            @Override
            public <R> Future<R> ask(Query<R> query) {
                return Future.succeededFuture(query.json())
                        .map(json -> JsonArray.of(results.apply(json)).copy().getValue(0))
                        .map(query.result()::cast);
            }
        });
    }

    /** Ends each reload of rules with this result; no scenarios run. */
    public static void answerReloads(Vertx vertx, TestPorts ports, RuleReloads.Result result) {
        ports.rules.serve(vertx.getOrCreateContext(), new RuleReloads() {
            @Override
            public Future<Result> reload(boolean force) {
                return Future.succeededFuture(result);
            }

            @Override
            public Future<Result> reloadOnSignal() {
                return reload(false);
            }

            @Override
            public Future<JsonObject> last() {
                return Future.succeededFuture(result.document());
            }

            @Override
            public Future<JsonArray> scenarios(String ruleHash, String file) {
                return Future.succeededFuture();
            }
        });
    }

    /**
     * Answers each request about silences.
     *
     * @param results gets the request, with the name of the method in {@code what} and an id in {@code silence_id}
     */
    public static void answerSilences(Vertx vertx, TestPorts ports, Function<JsonObject, JsonObject> results) {
        ports.silences.serve(vertx.getOrCreateContext(), new SilenceRequests() {
            @Override
            public Future<JsonObject> list() {
                return answer("list", new JsonObject());
            }

            @Override
            public Future<JsonObject> add(JsonObject request, AccountScope scope) {
                return answer("add", request);
            }

            @Override
            public Future<JsonObject> preview(JsonObject request, AccountScope scope) {
                return answer("preview", request);
            }

            @Override
            public Future<JsonObject> edit(String id, JsonObject changes, AccountScope scope) {
                return answer("edit", changes.copy().put("silence_id", id));
            }

            @Override
            public Future<JsonObject> expire(String id, String by, AccountScope scope) {
                return answer("expire", JsonObject.of("silence_id", id));
            }

            private Future<JsonObject> answer(String what, JsonObject request) {
                return Future.succeededFuture(results.apply(request.copy().put("what", what)));
            }
        });
    }
}
