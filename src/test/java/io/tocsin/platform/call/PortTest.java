package io.tocsin.platform.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.bus.Failure;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class PortTest {
    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final Port<Echo> port = new Port<>(Echo.class, clock);

    interface Echo {
        Future<Object> call(Object argument);
    }

    private String serve(Vertx vertx, Echo echo) throws TimeoutException {
        return result(vertx.deployVerticle(context -> {
            port.serve(context, echo);
            return Future.succeededFuture();
        }));
    }

    private static <T> T result(Future<T> future) throws TimeoutException {
        return future.await(60, TimeUnit.SECONDS);
    }

    private static ReplyException failure(Future<?> future) {
        return catchThrowableOfType(ReplyException.class, () -> result(future));
    }

    @Test
    void callsRunInOrderOnTheContextOfTheServerAndCompleteOnThatOfTheCaller(Vertx vertx) throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        Promise<Object> answer = Promise.promise();
        Promise<Void> both = Promise.promise();
        String server = serve(vertx, argument -> {
            events.add(argument + " in " + Vertx.currentContext().deploymentID());
            if (events.size() == 2) {
                both.complete();
            }
            return answer.future();
        });
        Promise<String> completedIn = Promise.promise();
        String caller = result(vertx.deployVerticle(context -> {
            port.caller().call(1);
            port.caller()
                    .call(2)
                    .onSuccess(
                            any -> completedIn.complete(Vertx.currentContext().deploymentID()));
            return Future.succeededFuture();
        }));

        result(both.future());
        answer.complete();

        assertThat(events).containsExactly("1 in " + server, "2 in " + server);
        assertThat(result(completedIn.future())).isEqualTo(caller);
    }

    @Test
    void callFailsAtOnceBeforeTheStartAndAfterTheEndOfTheServer(Vertx vertx) throws Exception {
        Echo echo = port.caller();
        assertThat(Refusals.isUnserved(echo.call(1).cause())).isTrue();

        String server = serve(vertx, Future::succeededFuture);
        assertThat(result(echo.call(2))).isEqualTo(2);
        assertThat(clock.next()).as("timer of a call that has ended").isEmpty();

        result(vertx.undeploy(server));
        assertThat(Refusals.isUnserved(echo.call(3).cause())).isTrue();
    }

    @Test
    void callEndsAtTheLimitOfItsCaller(Vertx vertx) throws Exception {
        serve(vertx, argument -> Promise.promise().future());
        Future<Object> hasty = port.caller(Duration.ofSeconds(2)).call(1);
        Future<Object> usual = port.caller().call(2);

        clock.advance(Duration.ofSeconds(2));
        assertThat(failure(hasty).failureType()).isEqualTo(ReplyFailure.TIMEOUT);
        assertThat(usual.isComplete()).isFalse();

        clock.advance(Duration.ofSeconds(8));
        assertThat(failure(usual).failureType()).isEqualTo(ReplyFailure.TIMEOUT);
    }

    @Test
    void clockOfATestCanWaitForACall(Vertx vertx) throws Exception {
        Promise<Object> answer = Promise.promise();
        serve(vertx, argument -> answer.future());
        Future<Object> call = port.caller().call(1);

        assertThat(clock.advanceUnlessDue(Duration.ofSeconds(5), Port.class)).isTrue();
        assertThat(clock.advanceUnlessDue(Duration.ofSeconds(5), Port.class)).isFalse();
        answer.complete("late");

        assertThat(result(call)).isEqualTo("late");
        assertThat(clock.advanceUnlessDue(Duration.ofSeconds(5), Port.class)).isTrue();
    }

    @Test
    void refusalKeepsItsReasonAndOtherFailuresMeanTryAgain(Vertx vertx) throws Exception {
        serve(vertx, argument -> Future.failedFuture((Throwable) argument));

        assertThat(refusal(Refusals.of(Failure.CONFLICT, "it is over"))).isEqualTo("409 it is over");
        assertThat(refusal(Refusals.of(Failure.ELSEWHERE, "no owner"))).isEqualTo("503 no owner");
        assertThat(refusal(new ReplyException(ReplyFailure.NO_HANDLERS, "tocsin.member.query.a:1")))
                .isEqualTo("503 no response, try again in a second");
        assertThat(refusal(new IllegalStateException("disk full")))
                .isEqualTo("503 no response, try again in a second: disk full");
        assertThat(refusal(new CompletionException(new IllegalStateException("disk full"))))
                .isEqualTo("503 no response, try again in a second: disk full");
    }

    @Test
    void invalidArgumentIsRefusedAndABugEndsItsCall(Vertx vertx) throws Exception {
        serve(vertx, argument -> {
            throw (RuntimeException) argument;
        });

        assertThat(refusal(new IllegalArgumentException("for: is missing"))).isEqualTo("400 for: is missing");
        assertThat(failure(port.caller().call(new IllegalStateException())).failureType())
                .isEqualTo(ReplyFailure.ERROR);
    }

    private String refusal(Throwable thrown) {
        ReplyException failure = failure(port.caller().call(thrown));
        return failure.failureCode() + " " + failure.getMessage();
    }
}
