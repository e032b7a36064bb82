package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.ILoggingEvent;
import com.hazelcast.config.Config;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.notify.LogCapture;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageProducer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class UnhandledExceptionLogTest {
    private static final String CLUSTER = "broken-bus";
    private static final String ADDRESS = "shop.orders";
    private static final String WARNING =
            "❌ a connection of the event bus broke: the messages that waited for it are lost";

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T12:00:00Z"));
    private final Membership member = new Membership(
            MembershipFixtures.hazelcastSettings(true, CLUSTER, "127.0.0.1", FreePorts.free(), List.of()),
            MembershipFixtures.localMember("here", "1", true, clock::instant).withNanos(clock::nanos),
            new VertxOptions(),
            new SimpleMeterRegistry());
    private Vertx vertx;
    private Vertx application;
    private LogCapture log;

    @BeforeEach
    void start() {
        vertx = member.start().await();
        log = LogCapture.of(vertx);
    }

    @AfterEach
    void stop() {
        log.close();
        if (application != null) {
            application.close().await();
        }
        member.stop().await();
    }

    @Test
    void brokenConnectionsGiveOneWarningAMinuteAndNoStackTrace() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            frozen.setSoTimeout(60_000);
            subscribeBehind(frozen);

            breakConnectionWhileMessagesWait(frozen);
            breakConnectionWhileMessagesWait(frozen);
            assertThat(log.lines()).doesNotContain("Unhandled exception").containsOnlyOnce(WARNING);

            clock.advance(Duration.ofMinutes(1));
            breakConnectionWhileMessagesWait(frozen);
            assertThat(log.lines())
                    .doesNotContain("Unhandled exception")
                    .filteredOn(WARNING::equals)
                    .hasSize(2);
        }
    }

    /** A lane that writes to a connection which has just closed gets a future of the event loop that has failed already. */
    @Test
    void failureThatChangesThreadsIsRecognisedToo() {
        Future<Void> write = ((ContextInternal) vertx.getOrCreateContext()).failedFuture(new ClosedChannelException());
        Promise<Void> refusing = Promise.promise();
        refusing.complete();

        write.onComplete(refusing);

        await().untilAsserted(() -> assertThat(log.lines()).contains(WARNING));
        assertThat(log.lines()).doesNotContain("Unhandled exception");
    }

    @Test
    void directCallThatFailsACompletedPromiseKeepsItsStackTrace() {
        Promise<Void> completed = Promise.promise();
        completed.complete();

        vertx.runOnContext(any -> completed.fail("too late"));

        await().untilAsserted(() -> assertThat(log.events())
                .filteredOn(event -> event.getMessage().equals("Unhandled exception"))
                .extracting(ILoggingEvent::getThrowableProxy)
                .singleElement()
                .satisfies(thrown -> assertThat(thrown.getMessage()).isEqualTo("Promise already completed")));
        assertThat(log.lines()).doesNotContain(WARNING);
    }

    /** Joins an application that names this socket as the port of its event bus. */
    private void subscribeBehind(ServerSocket socket) {
        Config config = ConfigUtil.loadConfig()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setClusterName(CLUSTER);
        config.getNetworkConfig().setPort(FreePorts.free());
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember(member.address());
        VertxOptions options = new VertxOptions();
        options.getEventBusOptions().setHost("127.0.0.1").setClusterPublicPort(socket.getLocalPort());
        application = Vertx.builder()
                .with(options)
                .withClusterManager(new HazelcastClusterManager(config))
                .buildClustered()
                .await();
        application.eventBus().consumer(ADDRESS, message -> {}).completion().await();
    }

    private void breakConnectionWhileMessagesWait(ServerSocket frozen) throws IOException {
        MessageProducer<Buffer> producer = vertx.eventBus().sender(ADDRESS);
        // a write fails until Vert.x has replaced the connection that broke before
        await().untilAsserted(() ->
                assertThat(producer.write(Buffer.buffer()).toCompletionStage()).succeedsWithin(Duration.ofSeconds(30)));
        // together they are more than the kernel takes for a socket that nobody reads
        Buffer large = Buffer.buffer(new byte[256 * 1024]);
        List<Future<Void>> writes =
                Stream.generate(() -> producer.write(large)).limit(100).toList();
        try (Socket connection = frozen.accept()) {
            connection.setSoLinger(true, 0);
        }
        await().until(() -> writes.stream().allMatch(Future::isComplete));
        assertThat(writes).filteredOn(Future::failed).hasSizeGreaterThan(1);
    }
}
