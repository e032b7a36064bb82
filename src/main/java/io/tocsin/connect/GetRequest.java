package io.tocsin.connect;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * One GET request with a timeout, whose outcome does not depend on whether its connection was kept from an earlier one.
 *
 * <p>A kept connection proves nothing: the server may have closed it, a firewall may have forgotten it, or the machine may be dead.
 * If it fails, or gives no response in a fifth of the timeout, the request is therefore hedged on a new connection, and the first
 * response wins. Only a connection that responded in a tenth of the timeout is kept, so a slow server is not asked twice each time.
 * An error of the second request waits for the first, because a server that allows one request at a time refuses the second.
 *
 * <p>The timeout is a {@link SteppedTimeout}. Confined to one context.
 *
 * @param <T> what is read from the response
 */
public final class GetRequest<T> {
    private static final int HEDGE_AT_STEP = 2;

    /** Some servers send this status when they close an idle connection. */
    private static final int REQUEST_TIMEOUT = 408;

    private static final int FIRST_ERROR = 400;

    private final Vertx vertx;
    private final HttpTarget target;
    private final Map<String, String> headers;
    private final Duration timeout;
    private final Function<HttpClientResponse, Future<T>> reader;
    private final Promise<T> result = Promise.promise();
    private final List<HttpConnection> connections = new ArrayList<>(2);
    private int steps;
    private boolean mayHedge;
    private boolean awaitsKept;

    /** The error of the second request, while the first may still succeed; else null. */
    private Future<T> refusal;

    private boolean connected;
    private boolean responded;
    private String address;

    /**
     * Nothing happens before {@link #send}.
     *
     * @param timeout for the lookup, the connection and the whole response
     * @param reader reads the response; succeeds only once that has ended
     */
    public GetRequest(
            HttpTarget target,
            Map<String, String> headers,
            Duration timeout,
            Function<HttpClientResponse, Future<T>> reader) {
        this.vertx = target.vertx();
        this.target = target;
        this.headers = headers;
        this.timeout = timeout;
        this.reader = reader;
    }

    /** Sends it; call this once. Fails as the connection or the reader does, or with {@link TimeoutException}. */
    public Future<T> send() {
        attempt();
        SteppedTimeout.start(vertx, timeout, result.future(), this::step);
        return result.future().andThen(any -> connections.forEach(HttpConnection::close));
    }

    /** Fails the request and closes its connections, unless it is over. */
    public void cancel() {
        result.tryFail(new CancellationException());
    }

    /** Whether the server has accepted a new connection or has responded, which shows that its machine is up. */
    public boolean connected() {
        return connected || responded;
    }

    /** The IP address of its last connection, which may be that of a proxy; null if it had none. */
    public String address() {
        return address;
    }

    private void step(int passed) {
        steps = passed;
        if (steps == SteppedTimeout.STEPS) {
            giveUpKept();
            result.tryFail(new TimeoutException());
        } else if (steps >= HEDGE_AT_STEP) {
            hedge();
        }
    }

    private boolean awaitsResponse() {
        return !responded && !result.future().isComplete();
    }

    private void attempt() {
        target.request(HttpMethod.GET, headers).onComplete(this::write, this::fail);
    }

    private void hedge() {
        if (mayHedge && awaitsResponse()) {
            mayHedge = false;
            attempt();
        }
    }

    private void giveUpKept() {
        awaitsKept = false;
        if (refusal != null && awaitsResponse()) {
            refusal.onComplete(result::tryComplete, result::tryFail);
        }
    }

    private void fail(Throwable cause) {
        if (awaitsKept) {
            refusal = Future.failedFuture(cause);
        } else if (awaitsResponse()) {
            result.tryFail(cause);
        }
    }

    private void write(HttpClientRequest request) {
        HttpConnection connection = request.connection();
        // failures arrive through the response, and need no line in the log
        request.exceptionHandler(reported -> {});
        if (!awaitsResponse()) {
            connection.close();
            return;
        }
        connections.add(connection);
        address = connection.remoteAddress().hostAddress();
        boolean reused = target.wasKeptLast(connection);
        // one that is still idle leads to an address which the name no longer prefers
        target.closeIdle();
        mayHedge = reused;
        awaitsKept |= reused;
        connected |= !reused;
        request.send().onComplete(sent -> {
            if (sent.succeeded()) {
                respond(sent.result(), reused);
            } else if (reused) {
                giveUpKept();
                hedge();
            } else {
                fail(sent.cause());
            }
        });
    }

    /** The body is read in the same turn as the head, because a later turn could find the response already over. */
    private void respond(HttpClientResponse response, boolean reused) {
        if (!awaitsResponse() || reused && response.statusCode() == REQUEST_TIMEOUT) {
            response.exceptionHandler(closedOnPurpose -> {});
            giveUpKept();
            hedge();
            return;
        }
        if (!reused && awaitsKept && response.statusCode() >= FIRST_ERROR) {
            refusal = reader.apply(response);
            return;
        }
        responded = true;
        // a proxy looks the name up only for a new tunnel
        boolean worthKeeping = steps == 0 && target.keepsAlive() && target.proxy() == null;
        Future.succeededFuture(response)
                .compose(reader)
                .onComplete(
                        read -> {
                            if (worthKeeping && !result.future().isComplete()) {
                                connections.remove(response.request().connection());
                                target.keep(response);
                            }
                            result.tryComplete(read);
                        },
                        result::tryFail);
    }
}
