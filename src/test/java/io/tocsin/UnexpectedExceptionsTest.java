package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.tocsin.UncaughtExceptions.Scope;
import io.tocsin.monitor.lane.ClusterDirectory;
import java.net.ConnectException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The test support: an unexpected exception fails its own test, and does so at once. */
class UnexpectedExceptionsTest {
    private final IllegalStateException thrown = new IllegalStateException("a bug");

    @Test
    void bugOfTheProductEndsAWaitAtTheFirstLook() {
        AtomicInteger looks = new AtomicInteger();
        assertThatThrownBy(() -> await().until(() -> looks.incrementAndGet() > 1 || dividesByZeroLanes()))
                .isInstanceOf(ArithmeticException.class);
        assertThat(looks).hasValue(1);
    }

    @Test
    void bugOfTheProductOnAnotherThreadEndsAWaitThatGetsItsResult() {
        assertThatThrownBy(() -> await().untilAsserted(
                                () -> OwnThread.supply(this::dividesByZeroLanes).get()))
                .hasRootCauseInstanceOf(ArithmeticException.class);
    }

    @Test
    void nullThatTheProductFailsOnIsABugOnceItHasLasted() {
        AtomicLong nanos = new AtomicLong();
        ProductBugs bugs = new ProductBugs(nanos::get);
        Throwable ofTheProduct = catchThrowable(() -> new ClusterDirectory(1, null));
        assertThat(bugs).rejects(ofTheProduct);
        nanos.set(ProductBugs.NULL_ARGUMENT_FOR.toNanos());
        assertThat(bugs).accepts(ofTheProduct).rejects(new NullPointerException("of the test"));
    }

    @Test
    void waitGoesOnWhileWhatItReadsIsIncomplete() {
        Iterator<Callable<Boolean>> looks = List.<Callable<Boolean>>of(
                        () -> {
                            throw new ConnectException("refused");
                        },
                        () -> List.<Boolean>of().get(0),
                        () -> Map.<String, String>of().get("state").isEmpty(),
                        () -> Optional.<Boolean>empty().orElseThrow(),
                        () -> true)
                .iterator();
        await().until(() -> looks.next().call());
        assertThat(looks).isExhausted();
    }

    @Test
    void threadThatDiesEndsTheWaitOfItsTestAndFailsNoOther() throws InterruptedException {
        Scope own = Scope.begin("own", null);
        // as an appliance does, one thread starts another
        Thread outer = new Thread(() -> dying().start());
        Scope neighbour = Scope.begin("neighbour", null);
        outer.start();
        outer.join();
        await().until(() -> true);
        neighbour.end();

        assertThatThrownBy(() -> await().until(() -> false)).hasRootCause(thrown);
        assertThatThrownBy(own::end)
                .hasMessage("uncaught in thread dying, started by own")
                .hasCause(thrown);
    }

    @Test
    void threadOfAClassFailsTheTestThatIsRunning() throws InterruptedException {
        Scope wholeClass = Scope.begin("class", null);
        Thread shared = dying();
        Scope test = Scope.begin("test", wholeClass);
        shared.start();
        shared.join();
        assertThatThrownBy(test::end).hasCause(thrown);
        wholeClass.end();
    }

    @Test
    void threadThatOutlivesItsTestFailsTheClassAndNotTheNextTest() throws InterruptedException {
        Scope wholeClass = Scope.begin("class", null);
        Scope first = Scope.begin("first", wholeClass);
        Thread late = dying();
        first.end();
        Scope next = Scope.begin("next", wholeClass);
        late.start();
        late.join();
        next.end();
        assertThatThrownBy(wholeClass::end).hasMessage("uncaught in thread dying, started by first");
    }

    private boolean dividesByZeroLanes() {
        return new ClusterDirectory(0, Set.of()).laneOf("main") >= 0;
    }

    private Thread dying() {
        return new Thread(
                () -> {
                    throw thrown;
                },
                "dying");
    }
}
