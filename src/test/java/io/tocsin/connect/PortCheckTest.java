package io.tocsin.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Port checks of a stand-in that greets, switches the method of the log-in and counts as MySQL 9.6 does. */
@ExtendWith(VertxExtension.class)
class PortCheckTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);

    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final AtomicInteger logins = new AtomicInteger();
    private final AtomicInteger broken = new AtomicInteger();
    private Vertx vertx;
    private Context context;
    private int port;
    private volatile Consumer<NetSocket> server;

    @BeforeEach
    void listen(Vertx vertx) throws Exception {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        port = vertx.createNetServer()
                .connectHandler(socket -> {
                    accepted.incrementAndGet();
                    server.accept(socket.exceptionHandler(reset -> {}).closeHandler(any -> closed.incrementAndGet()));
                })
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS)
                .actualPort();
    }

    /** Other clients take numbers in between, so no trial succeeds. Each of the three may break a handshake. */
    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void busyMysqlOnAnyPortHasItsGreetingsAnswered(int delayMs) throws Exception {
        server = socket -> vertx.setTimer(delayMs, any -> mysql(socket, 7 * logins.get() + 100 * accepted.get()));
        PortCheck check = check();
        run(check);
        await().until(() -> logins.get() > 0);
        for (int i = 0; i < 120; i++) {
            run(check);
        }
        await().until(() -> logins.get() > 120);
        assertThat(broken.get()).isLessThanOrEqualTo(3);
    }

    @Test
    void mysqlIsSoonCheckedWithoutSeeingAConnection() throws Exception {
        assumeTrue(systemHoldsTheHandshakeBack());
        server = socket -> mysql(socket, accepted.get());
        halfOpenCheck();
    }

    /** Its system goes on accepting connections. */
    @Test
    void frozenMysqlFailsUntilItGreetsAgain() throws Exception {
        assumeTrue(systemHoldsTheHandshakeBack());
        server = socket -> mysql(socket, accepted.get());
        PortCheck check = halfOpenCheck();
        List<NetSocket> waiting = new CopyOnWriteArrayList<>();
        server = waiting::add;

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 40; i++) {
                        run(check);
                    }
                })
                .hasMessageContaining("MySQL does not respond");

        server = socket -> mysql(socket, accepted.get());
        await().untilAsserted(() -> {
            waiting.forEach(server);
            waiting.clear();
            assertThatCode(() -> run(check)).doesNotThrowAnyException();
        });
    }

    /** A check of which the server has seen none of the last 20 connections. */
    private PortCheck halfOpenCheck() {
        AtomicReference<PortCheck> found = new AtomicReference<>();
        // a stall of the test's machine spoils an attempt
        await().untilAsserted(() -> {
            int before = logins.get();
            PortCheck check = check();
            run(check);
            await().until(() -> logins.get() >= before + 2);
            int seen = accepted.get();
            for (int i = 0; i < 20; i++) {
                run(check);
            }
            assertThat(accepted).hasValue(seen);
            found.set(check);
        });
        return found.get();
    }

    @Test
    void mysqlBehindAProxyThatHasHungUpAtFirstIsFound() throws Exception {
        server = NetSocket::close;
        PortCheck check = check();
        run(check);
        await().until(() -> closed.get() == 1);
        server = socket -> mysql(socket, 100 * accepted.get());
        run(check);
        await().until(() -> logins.get() > 0);
    }

    @Test
    void silentPortPassesAtOnceAndIsNotHeldByLaterChecks() throws Exception {
        List<Buffer> got = new CopyOnWriteArrayList<>();
        server = socket -> socket.handler(got::add);
        PortCheck check = check();
        run(check);
        assertThat(closed).as("the check has passed while it still listens").hasValue(0);

        await().pollDelay(Duration.ofMillis(600)).until(() -> accepted.get() == 1);
        server = socket -> {
            socket.handler(got::add);
            vertx.setTimer(3000, late -> socket.write(greeting(1)));
        };
        run(check);
        await().until(() -> closed.get() == 2);
        assertThat(got).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SSH-2.0-OpenSSH_9.2\r\n", "220 mail ESMTP\r\n", "\5\0\0\0\13\10\5\32\0"})
    void otherServersAreSentNothing(String greeting) throws Exception {
        List<Buffer> got = new CopyOnWriteArrayList<>();
        server = socket -> socket.handler(got::add).write(greeting);
        run(check());
        await().until(() -> closed.get() == 1);
        assertThat(got).isEmpty();
    }

    private void mysql(NetSocket socket, int number) {
        AtomicInteger packets = new AtomicInteger();
        socket.closeHandler(any -> {
            if (packets.get() < 2) {
                broken.incrementAndGet();
            }
        });
        socket.handler(bytes -> {
            boolean whole = bytes.getUnsignedMediumLE(0) == bytes.length() - 4;
            if (whole && bytes.getByte(3) == 1 && bytes.getString(36, 49).equals("tocsin_probe\0")) {
                packets.incrementAndGet();
                socket.write(packet(2, Buffer.buffer().appendByte((byte) 0xfe).appendString("sha256_password\0")));
            } else if (whole && bytes.getByte(3) == 3 && packets.incrementAndGet() == 2) {
                logins.incrementAndGet();
                socket.end(packet(4, Buffer.buffer().appendByte((byte) 0xff).appendString("\25\4#28000Access denied")));
            }
        });
        Buffer greeting = greeting(number);
        socket.write(greeting.slice(0, 7)).onSuccess(any -> socket.write(greeting.slice(7, greeting.length())));
    }

    private static Buffer greeting(int number) {
        return packet(0, Buffer.buffer("\n9.6.0\0").appendIntLE(number).appendString("12345678\0"));
    }

    private static Buffer packet(int sequence, Buffer content) {
        return Buffer.buffer()
                .appendMediumLE(content.length())
                .appendByte((byte) sequence)
                .appendBuffer(content);
    }

    private PortCheck check() {
        return new PortCheck(ConnectFixtures.connector(vertx), "127.0.0.1", port, PATIENT);
    }

    private void run(PortCheck check) throws Exception {
        Promise<Void> passed = Promise.promise();
        context.runOnContext(turn -> check.run().onComplete(passed));
        passed.future().await(60, TimeUnit.SECONDS);
    }

    /** Linux does, but not each sandbox that looks like it. */
    private static boolean systemHoldsTheHandshakeBack() throws IOException {
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket()) {
            client.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
            client.connect(listening.getLocalSocketAddress());
            listening.setSoTimeout(50);
            listening.accept().close();
            return false;
        } catch (SocketTimeoutException unseen) {
            return true;
        } catch (UnsupportedOperationException otherSystem) {
            return false;
        }
    }
}
