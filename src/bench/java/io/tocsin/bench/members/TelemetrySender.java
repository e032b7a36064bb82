package io.tocsin.bench.members;

import io.tocsin.bench.process.MemberGroup;
import io.tocsin.bench.process.MemberProcess;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;

/** Sends telemetry to members without waiting for their answers. Thread-safe. */
final class TelemetrySender implements AutoCloseable {
    private static final String TELEMETRY = "/api/v1/telemetry";
    private static final int REQUEST_TIMEOUT_MS = 20_000;
    private static final int RETRY_MS = 50;
    private static final int ACCEPTED = 202;

    private final Vertx vertx;
    private final HttpClient http;
    private final MemberGroup<?> members;
    private volatile boolean closed;

    TelemetrySender(Vertx vertx, MemberGroup<?> members) {
        this.vertx = vertx;
        this.members = members;
        this.http = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(2000), new PoolOptions().setHttp1MaxSize(64));
    }

    /** Sends telemetry to one member; true if it was accepted, which means that it was evaluated. */
    Future<Boolean> post(MemberProcess member, Buffer body) {
        RequestOptions options = new RequestOptions()
                .setHost("127.0.0.1")
                .setPort(member.port())
                .setURI(TELEMETRY)
                .setMethod(HttpMethod.POST)
                .setTimeout(REQUEST_TIMEOUT_MS);
        try {
            return http.request(options)
                    .compose(request -> request.send(body)
                            .compose(response -> response.body().map(any -> response.statusCode() == ACCEPTED)));
        } catch (IllegalStateException clientIsClosed) {
            return Future.failedFuture(clientIsClosed);
        }
    }

    /** Sends a message to one member after the other until one accepts it. */
    Future<Void> postUntilAccepted(JsonObject message) {
        Promise<Void> done = Promise.promise();
        attempt(message.toBuffer(), done);
        return done.future();
    }

    private void attempt(Buffer body, Promise<Void> done) {
        post(members.next(), body).onComplete((accepted, fault) -> {
            if (fault == null && accepted) {
                done.complete();
            } else if (!closed) {
                vertx.setTimer(RETRY_MS, any -> attempt(body, done));
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        http.close();
    }
}
