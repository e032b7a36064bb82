package io.tocsin.api;

import io.tocsin.oncall.service.TestMessages;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;

/** Lists receivers with their state, says whether a page would arrive, and sends test messages. */
final class ReceiverRoutes {
    /** A little longer than the test waits for an answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(14);

    /** The way of a person has a longer name than the person. */
    private static final int MAX_NAME_LENGTH = 80;

    private final StatusReport receivers;
    private final StatusReport paging;
    private final TestMessages tests;

    ReceiverRoutes(StatusReport receivers, StatusReport paging, Port<TestMessages> testMessages) {
        this.receivers = receivers;
        this.paging = paging;
        this.tests = testMessages.caller(TIMEOUT);
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/receivers", Access.VIEWER, ctx -> Responses.send(ctx, receivers.get())),
                HttpRoute.get("/api/v1/paging", Access.VIEWER, ctx -> Responses.send(ctx, paging.get())),
                HttpRoute.postWithoutBody("/api/v1/receivers/:name/test", Access.ADMIN, this::test)
                        .audited("test_receiver"));
    }

    private void test(RoutingContext ctx) {
        String name = RequestParameters.path(ctx, "name", "receiver", MAX_NAME_LENGTH);
        Caller caller = Caller.of(ctx);
        caller.auditDetails(name, null);
        Responses.send(ctx, tests.send(name).map(report -> {
            if (!report.getBoolean("accepted")) {
                caller.auditFailure(report.getString("answer"));
            }
            return report;
        }));
    }
}
