package io.tocsin.notify;

import io.tocsin.fake.SignedRequest;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.TestPorts;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Stands in for the API: passes the requests of a service to its receiver and records the answers in them. */
public final class FakeAnswers {
    private final TestPorts ports;
    private final List<ReceiverAnswer> taken = new CopyOnWriteArrayList<>();
    private volatile JsonObject reply = new JsonObject();
    private volatile int failure;
    private volatile String reason;

    public FakeAnswers(Vertx vertx, TestPorts ports) {
        this.ports = ports;
        ports.answers.serve(vertx.getOrCreateContext(), answer -> {
            taken.add(answer);
            return failure > 0 ? Refusals.failed(failure, reason) : Future.succeededFuture(reply);
        });
    }

    /** The answers so far. */
    public List<ReceiverAnswer> taken() {
        return List.copyOf(taken);
    }

    /** Replies this from now on. */
    public void reply(JsonObject other) {
        failure = 0;
        reply = other;
    }

    /** Refuses all from now on. */
    public void refuse(int code, String why) {
        reason = why;
        failure = code;
    }

    /** Passes a request on; returns {@code 200}, or the status and reason of a failure. */
    public String send(String service, SignedRequest request) throws Exception {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().addAll(request.headers());
        Future<?> received = ports.all
                .notifiers()
                .callback(service)
                .caller()
                .receive(new Callback.Request(null, headers, request.body()));
        try {
            received.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
            return "200";
        } catch (ExecutionException fault) {
            return ((ReplyException) fault.getCause()).failureCode() + " "
                    + fault.getCause().getMessage();
        }
    }
}
