package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.CheckResult;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The time limits of requests are real, so this test stalls an event loop for one of them. */
@ExtendWith(VertxExtension.class)
class StalledProbeTest {
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    @Test
    void timeInWhichTocsinStoodStillIsNoTimeoutOfTheTarget(Vertx vertx) {
        Semaphore answer = new Semaphore(0);
        Connector connector = new Connector(vertx, "test", ProxySettings.NONE, name -> {
            answer.acquireUninterruptibly();
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        });
        Promise<ProbeResult> result = Promise.promise();
        vertx.runOnContext(any -> {
            new DnsProbe(connector, new ProbeSettings.Dns("web-1", null), TIMEOUT)
                    .check()
                    .onComplete(result);
            await().pollDelay(TIMEOUT).until(() -> true);
            vertx.setTimer(1, later -> answer.release());
        });
        assertThat(result.future().await().result()).isEqualTo(CheckResult.PASS);
    }
}
