package io.tocsin.collect.probe;

import io.tocsin.collect.probe.PageJudge.Verdict;
import io.tocsin.collect.probe.ResponseBody.Received;
import io.tocsin.connect.SteppedTimeout;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpClientResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads as much of a page as the checks of one probe need, within the {@link PageMemory}, and has it judged off the event loop. If the
 * probe only looks for a text, a match in the first 64 KiB ends the check, so a download or a stream is not read to its end.
 * Confined to the context of the probe.
 */
final class PageReader {
    /** Bounds the unpacked and decoded pages in the heap. */
    private static final int THREADS = 4;

    /** A check that has queued for its turn makes room for the next one after this time, so a site that hangs delays nobody longer. */
    private static final Duration LONGEST_TURN = Duration.ofSeconds(1);

    /**
     * The outcome for one page.
     *
     * @param atNanos when the last byte that it needed had arrived, by {@link System#nanoTime}
     */
    record Judged(Verdict verdict, long atNanos) {}

    /** The bytes that a verdict needs were not kept, so the page has to be requested again. */
    static final class NotKept extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final int bytes;

        private NotKept(int bytes) {
            super(null, null, false, false);
            this.bytes = bytes;
        }
    }

    private final Vertx vertx;
    private final PageMemory memory;
    private final PageJudge judge;
    private final boolean beginningMayDo;
    private final WorkerExecutor threads;
    private PageMemory.Lease lease;
    private boolean closed;
    private boolean queued;

    /** How many bytes the last verdict needed. */
    private int usualBytes = ResponseBody.BEGINNING_BYTES;

    /** Whether the last page had to be read to its end and has reached it, so that it is no stream. */
    private boolean neededWhole;

    /** Whether the beginning of the last page had the text, so that the next one is probably not needed beyond that. */
    private boolean foundEarly = true;

    PageReader(Vertx vertx, PageMemory memory, ProbeSettings.Http settings) {
        this.vertx = vertx;
        this.memory = memory;
        this.judge = new PageJudge(settings);
        this.beginningMayDo = !settings.checks().needWholePage();
        // the time limit only avoids warnings about blocked threads, as a search has a limit of steps
        this.threads = vertx.createSharedWorkerExecutor("tocsin-probe-search", THREADS, 10, TimeUnit.MINUTES);
    }

    /** Runs a check, and runs it again with reserved memory if its page was not kept. */
    Future<ProbeResult> withMemory(Supplier<Future<ProbeResult>> check) {
        if (!memory.isBusy()) {
            return attempt(check, memory.lease(), 0);
        }
        // this reservation only paces the checks; the page takes shared memory, as the site may hang by now
        return reserve(ResponseBody.roomFor(usualBytes)).compose(turn -> {
            Future<ProbeResult> result = attempt(check, memory.lease(), 0);
            SteppedTimeout.limit(vertx, LONGEST_TURN, result).onComplete(any -> turn.release());
            return result;
        });
    }

    /** Each reservation is at least twice the last, and the largest holds any page, so the attempts end. */
    private Future<ProbeResult> attempt(Supplier<Future<ProbeResult>> check, PageMemory.Lease own, int reserved) {
        lease = own;
        Future<ProbeResult> result = closed
                ? Future.failedFuture(new CancellationException())
                : Future.succeededFuture().compose(any -> check.get());
        return result.andThen(any -> own.release()).recover(cause -> {
            if (!(cause instanceof NotKept needed)) {
                return Future.failedFuture(cause);
            }
            int bytes = Math.min(ResponseBody.MOST_BYTES, Math.max(needed.bytes, 2 * reserved));
            return reserve(bytes).compose(granted -> attempt(check, granted, bytes));
        });
    }

    private Future<PageMemory.Lease> reserve(int bytes) {
        queued = true;
        return memory.reserve(vertx, bytes).andThen(any -> queued = false);
    }

    /** Whether the running check waits for memory. */
    boolean isQueued() {
        return queued;
    }

    /** Begins to receive the page of the running check. */
    ResponseBody receive(HttpClientResponse response) {
        return new ResponseBody(response, lease);
    }

    /** Fails as the body does, or with {@link NotKept}, which the check has to pass on. */
    Future<Judged> read(HttpClientResponse response, ResponseBody body, boolean mayQuote) {
        Page page =
                new Page(response.getHeader("Content-Type"), response.headers().getAll("Content-Encoding"), mayQuote);
        boolean endsUsually = neededWhole;
        boolean beginningUsuallyDoes = foundEarly;
        neededWhole = false;
        foundEarly = false;
        return body.begun().compose(begun -> {
            if (!beginningMayDo || body.whole().isComplete()) {
                return whole(page, body);
            }
            Received beginning = body.soFar();
            if (beginning.blocks() == null) {
                return endsUsually ? whole(page, body) : Future.failedFuture(new NotKept(beginning.size()));
            }
            Future<Judged> early = judged(page.unquoted(), beginning);
            body.holdUntil(early);
            body.farAhead().onSuccess(ahead -> {
                if (beginningUsuallyDoes && !early.isComplete()) {
                    body.fail(new NotKept(ResponseBody.AHEAD_BYTES));
                }
            });
            return early.compose(one -> {
                foundEarly = one.verdict().error() == null;
                return foundEarly ? early : whole(page, body);
            });
        });
    }

    /** What is known of a page beside its bytes. */
    private record Page(String type, List<String> encodings, boolean mayQuote) {
        /** For a verdict whose error nobody will read. */
        Page unquoted() {
            return new Page(type, encodings, false);
        }
    }

    private Future<Judged> whole(Page page, ResponseBody body) {
        return body.whole().compose(all -> {
            neededWhole = !all.cut();
            return all.blocks() == null
                    ? Future.failedFuture(new NotKept(ResponseBody.roomFor(all.size())))
                    : judged(page, all);
        });
    }

    private Future<Judged> judged(Page page, Received bytes) {
        usualBytes = bytes.size();
        return threads.executeBlocking(() -> new Judged(verdict(page, bytes), bytes.atNanos()), false);
    }

    private Verdict verdict(Page page, Received bytes) {
        try {
            return judge.judge(PageText.of(bytes, page.type(), page.encodings()), page.mayQuote());
        } catch (PageText.Unreadable unreadable) {
            return new Verdict(unreadable.getMessage(), List.of(), bytes.cut());
        }
    }

    /** Gives the memory of a running check back, whose search may never run now. */
    void close() {
        closed = true;
        if (lease != null) {
            lease.release();
        }
        threads.close();
    }
}
