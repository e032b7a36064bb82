package io.tocsin.collect.scrape;

import io.tocsin.connect.ConnectError;
import io.tocsin.connect.GetRequest;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.SecretFilter;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.Text;
import io.tocsin.platform.process.ProductVersion;
import io.tocsin.platform.secret.Secret;
import io.tocsin.serve.BodyLimit;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;

/** Requests the metrics of one target, a list of targets or the results of a query, within limits of time and size. */
public final class ScrapeRequest {
    /** The plain format first, as the other one contains more that is not used. */
    private static final String ACCEPT =
            "text/plain;version=0.0.4,application/openmetrics-text;version=1.0.0;q=0.5,*/*;q=0.1";

    /** Each thread reuses an array for the text of bodies up to this size, which would be most of what a scrape allocates. */
    private static final int REUSED_BYTES = 256 * 1024;

    private static final ThreadLocal<byte[]> REUSED = ThreadLocal.withInitial(() -> new byte[REUSED_BYTES]);

    /** About how much longer a page of metrics is than its gzip. */
    private static final int COMPRESSION = 8;

    private HttpTarget target;
    private final Wanted wanted;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final SecretFilter filter;
    private final AtomicLong bodyBytes;
    private long heldBytes;
    private boolean reading;
    private volatile String address;
    private GetRequest<Answer> running;

    /** The length of the last body, as the next one will be much the same. */
    private int lastLength;

    /**
     * What is requested.
     *
     * @param headers those of the protocol
     * @param secrets headers of the configuration, which replace the others
     * @param bodyLimit bytes of the body, decompressed
     * @param limitName what follows "the limit" in an error
     * @param isReadable tests the content type, which is in lower case, or empty
     * @param expected what follows "expected" in an error about the content type
     * @param statuses those whose body is read; any other one is a failure
     */
    public record Wanted(
            Map<String, String> headers,
            Map<String, Secret> secrets,
            Duration timeout,
            int bodyLimit,
            String limitName,
            Predicate<String> isReadable,
            String expected,
            Set<Integer> statuses) {

        /** The metrics of a target of a job. */
        static Wanted metrics(ScrapeSettings job) {
            return new Wanted(
                    Map.of(
                            "Accept",
                            ACCEPT,
                            "X-Prometheus-Scrape-Timeout-Seconds",
                            Text.number(job.timeout().toMillis() / 1000.0)),
                    job.headers(),
                    job.timeout(),
                    job.limits().body(),
                    "body_size_limit",
                    type -> ScrapeProtocol.of(type, job.fallbackProtocol()) != null,
                    "text/plain or application/openmetrics-text; does the path serve metrics?"
                            + (job.fallbackProtocol() == null ? " If so, set fallback_scrape_protocol" : ""),
                    Set.of(200));
        }

        /** The metrics of what may be an exporter, within the limits that a job has by default. */
        static Wanted sample(Duration timeout) {
            return new Wanted(
                    Map.of("Accept", ACCEPT),
                    Map.of(),
                    timeout,
                    ScrapeSettings.Limits.DEFAULT.body(),
                    "of a scrape",
                    type -> ScrapeProtocol.of(type, null) != null,
                    "metrics",
                    Set.of(200));
        }
    }

    /** A body as it was received, with its content type in lower case. */
    public record Answer(int status, Buffer body, boolean zipped, String type) {
        /** An estimate of the bytes of its text. */
        long textBytes() {
            return (long) body.length() * (zipped ? COMPRESSION : 1);
        }
    }

    /** The decompressed text, in the first bytes of an array. */
    public record Body(byte[] bytes, int length) {}

    /** A scrape that failed; the message says why. */
    public static class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;

        final CheckResult result;

        /** How far it got if nothing was heard from the target; else null. */
        final Connection connection;

        Failed(CheckResult result, String message) {
            this(result, message, null);
        }

        private Failed(CheckResult result, String message, Connection connection) {
            super(message, null, false, false);
            this.result = result;
            this.connection = connection;
        }
    }

    /** A request to a name that has no address, or whose resolver does not answer. */
    static final class Unresolved extends Failed {
        private static final long serialVersionUID = 1;

        private Unresolved(CheckResult result, String message, Connection connection) {
            super(result, message, connection);
        }
    }

    /** A body that exceeds a limit of its own. */
    public static final class TooLarge extends Failed {
        private static final long serialVersionUID = 1;

        private TooLarge(String message) {
            super(CheckResult.FAIL, message);
        }
    }

    /** A scrape that was given up because of other bodies in memory. The target had begun to send its metrics. */
    public static final class Skipped extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Skipped() {
            super("the latest scrape was skipped: too many bodies are being read", null, false, false);
        }
    }

    /** @param bodyBytes the bytes of all bodies that are being read or decoded */
    public ScrapeRequest(Wanted wanted, HttpTarget target, AtomicLong bodyBytes) {
        this.wanted = wanted;
        this.bodyBytes = bodyBytes;
        this.target = target;
        headers.putAll(wanted.headers());
        headers.put("Accept-Encoding", "gzip");
        headers.put("User-Agent", "tocsin/" + ProductVersion.running().version());
        List<String> secrets = new ArrayList<>();
        wanted.secrets().forEach((name, value) -> {
            headers.put(name, value.reveal());
            secrets.add(value.reveal());
        });
        this.filter = new SecretFilter(secrets);
    }

    /** Sends the following requests in another way. */
    void use(HttpTarget other) {
        target.close();
        target = other;
    }

    /** {@code host:port} of the proxy; null for none. */
    String proxy() {
        return target.proxy();
    }

    /** The address that the last request reached; null if that is unknown or the one of a proxy. */
    String address() {
        return address;
    }

    /** Closes its client; it cannot be sent again. */
    public void close() {
        if (running != null) {
            running.cancel();
        }
        target.close();
    }

    /** Sends the request; fails with {@link Failed} or {@link Skipped}. */
    public Future<Answer> send() {
        reading = true;
        GetRequest<Answer> request = new GetRequest<>(target, headers, wanted.timeout(), this::read);
        running = request;
        return request.send().transform(done -> {
            running = null;
            if (request.address() != null) {
                address = target.proxy() == null ? request.address() : null;
            }
            if (done.failed()) {
                return Future.failedFuture(failed(done.cause(), request.connected()));
            }
            lastLength = done.result().body().length();
            return Future.succeededFuture(done.result());
        });
    }

    /** Ends the use of the last answer. */
    public void release() {
        reading = false;
        bodyBytes.addAndGet(-heldBytes);
        heldBytes = 0;
    }

    private RuntimeException failed(Throwable cause, boolean connected) {
        if (cause instanceof Failed || cause instanceof Skipped) {
            return (RuntimeException) cause;
        }
        Connection connection = target.connection(cause, connected);
        if (ConnectError.isUnresolved(cause)) {
            return ConnectError.isLate(cause)
                    ? new Unresolved(CheckResult.TIMEOUT, ConnectError.late(cause, wanted.timeout()), connection)
                    : new Unresolved(CheckResult.FAIL, ConnectError.words(cause), connection);
        }
        return ConnectError.isLate(cause)
                ? new Failed(
                        CheckResult.TIMEOUT,
                        "no complete response within " + Text.duration(wanted.timeout()),
                        connection)
                : new Failed(CheckResult.FAIL, filter.quote(ConnectError.words(cause), 300), connection);
    }

    private Future<Answer> read(HttpClientResponse response) {
        String type = Objects.requireNonNullElse(response.getHeader("Content-Type"), "")
                .strip()
                .toLowerCase(Locale.ROOT);
        String problem = problem(response, type);
        String length = response.getHeader("Content-Length");
        String announced = problem != null || length == null ? null : tooLarge(Long.parseLong(length));
        if (problem != null || announced != null) {
            // the connection is closed on purpose, which is not worth a log line
            response.exceptionHandler(closed -> {});
            return Future.failedFuture(
                    problem == null
                            ? new TooLarge(announced)
                            : new Failed(CheckResult.FAIL, problem, HttpTarget.connection(response.statusCode())));
        }
        Promise<Answer> read = Promise.promise();
        Buffer body = Buffer.buffer(Math.min(REUSED_BYTES, lastLength + lastLength / 16));
        boolean zipped = "gzip".equalsIgnoreCase(response.getHeader("Content-Encoding"));
        response.exceptionHandler(read::tryFail);
        response.endHandler(end -> read.tryComplete(new Answer(response.statusCode(), body, zipped, type)));
        response.handler(chunk -> {
            String tooLarge = tooLarge((long) body.length() + chunk.length());
            if (tooLarge != null) {
                response.pause();
                read.tryFail(new TooLarge(tooLarge));
            } else if (!hasRoom(chunk.length())) {
                response.pause();
                read.tryFail(new Skipped());
            } else if (reading) {
                bodyBytes.addAndGet(chunk.length());
                heldBytes += chunk.length();
                body.appendBuffer(chunk);
            }
        });
        return read.future();
    }

    /** A large body goes on only while the others leave half of the room, so that a few of them cannot keep all small ones out. */
    private boolean hasRoom(int more) {
        long all = bodyBytes.get() + more;
        long own = heldBytes + more;
        return all <= BodyLimit.MOST_HELD && (own <= BodyLimit.SMALL || all - own <= BodyLimit.MOST_HELD / 2);
    }

    private String problem(HttpClientResponse response, String type) {
        int status = response.statusCode();
        if (status >= 300 && status < 400) {
            // a redirect often repeats the query of the request
            String location = HttpDiscoverySettings.shown(String.valueOf(response.getHeader("Location")));
            return "returned status " + status + ", a redirect to " + filter.quote(location, 100)
                    + "; expected 200, redirects are not followed";
        }
        if (!wanted.statuses().contains(status)) {
            String through = target.proxy() == null ? "" : " through proxy " + target.proxy();
            return "returned status " + status + through + ", expected 200";
        }
        String encoding = response.getHeader("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("gzip") && !encoding.equalsIgnoreCase("identity")) {
            return "returned the encoding " + filter.quote(encoding, 40) + ", expected gzip or none";
        }
        if (!wanted.isReadable().test(type)) {
            return "returned " + (type.isEmpty() ? "no Content-Type" : filter.quote(type, 60)) + ", expected "
                    + wanted.expected();
        }
        return null;
    }

    /** Which limit a body of this length exceeds, whatever else is in memory; null for none. */
    private String tooLarge(long length) {
        if (length > wanted.bodyLimit()) {
            return "more than " + wanted.bodyLimit() + " bytes, the limit " + wanted.limitName();
        }
        return length <= BodyLimit.MOST_HELD
                ? null
                : "more than " + BodyLimit.MOST_HELD
                        + " bytes, the limit of all bodies in memory (an eighth of the heap, at least 64 MiB)";
    }

    /** The text of an answer, which is valid until this thread asks for another. Blocks for as long as a large one takes. */
    public Body text(Answer answer) {
        int most = (int) Math.min(wanted.bodyLimit(), BodyLimit.MOST_HELD);
        int expected = (int) Math.min(most + 1L, answer.textBytes());
        byte[] bytes = expected <= REUSED_BYTES ? REUSED.get() : new byte[expected];
        if (!answer.zipped) {
            answer.body.getBytes(bytes);
            return new Body(bytes, answer.body.length());
        }
        int length = 0;
        try (GZIPInputStream unzipped = new GZIPInputStream(new ByteArrayInputStream(answer.body.getBytes()), 4096)) {
            for (int read = 0; read >= 0; length += Math.max(0, read)) {
                if (length > most) {
                    throw new TooLarge(tooLarge(length));
                }
                if (length == bytes.length) {
                    bytes = Arrays.copyOf(bytes, (int) Math.min(most + 1L, 2L * length));
                }
                read = unzipped.read(bytes, length, bytes.length - length);
            }
        } catch (IOException e) {
            throw new Failed(CheckResult.FAIL, "returned a body that is not valid gzip: " + e.getMessage());
        }
        return new Body(bytes, length);
    }
}
