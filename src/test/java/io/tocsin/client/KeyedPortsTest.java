package io.tocsin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.membership.Membership;
import io.tocsin.membership.MembershipFixtures;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the two ports of one member with a key answer to whom. */
class KeyedPortsTest {
    private static final int PATIENCE_MS = 120_000;
    private static final MemberKey FORMER = MemberKey.generate();
    private static final MemberKey CHANGING = FORMER.rotated();
    private static final MemberKey KEY = CHANGING.withoutFormer();
    private static final SimpleMeterRegistry REGISTRY = new SimpleMeterRegistry();

    private static Membership member;

    private enum Port {
        HAZELCAST(MemberGreeting.BYTES, MemberGreeting.BYTES),
        BUS(ping(), new byte[] {1});

        final int number = FreePorts.free();
        final byte[] question;
        final byte[] answer;

        Port(byte[] question, byte[] answer) {
            this.question = question;
            this.answer = answer;
        }

        /** The message by which Vert.x checks a connection: version, codec, send, address, no reply, sender, no headers. */
        private static byte[] ping() {
            Buffer message = Buffer.buffer()
                    .appendBytes(new byte[] {2, 1, 0})
                    .appendInt(4)
                    .appendString("ping")
                    .appendInt(0)
                    .appendInt(1)
                    .appendString("s")
                    .appendInt(4);
            return Buffer.buffer()
                    .appendInt(message.length())
                    .appendBuffer(message)
                    .getBytes();
        }

        Socket connect() throws IOException {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), number);
            socket.setSoTimeout(PATIENCE_MS);
            return socket;
        }

        SSLSocket connect(SSLContext context) throws IOException {
            return (SSLSocket) context.getSocketFactory().createSocket(connect(), "127.0.0.1", number, true);
        }

        /** False if the member ends the connection instead. */
        boolean answers(Socket socket) throws IOException {
            try (socket) {
                socket.getOutputStream().write(question);
                return Arrays.equals(socket.getInputStream().readNBytes(answer.length), answer);
            } catch (SocketTimeoutException neither) {
                throw neither;
            } catch (IOException refused) {
                return false;
            }
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("members.pem"), KEY.fileText());
        member = new Membership(
                new HazelcastSettings(
                        true, "ports", "127.0.0.1", Port.HAZELCAST.number, List.of(), null, Port.BUS.number, file),
                MembershipFixtures.localMember("here", "1", true, Instant::now),
                new VertxOptions(),
                REGISTRY);
        member.start().await(PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    @AfterAll
    static void stop() throws Exception {
        member.stop().await(PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private static SSLContext with(MemberKey key) {
        return MemberTls.context(key, () -> {});
    }

    @ParameterizedTest
    @EnumSource
    void holderOfTheKeyGetsAnAnswer(Port port) throws IOException {
        assertThat(port.answers(port.connect(with(KEY)))).isTrue();
        assertThat(port.answers(port.connect(with(CHANGING)))).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void peerWithoutTlsGetsNone(Port port) throws IOException {
        assertThat(port.answers(port.connect())).isFalse();
    }

    /** The former key has signed the member's, so its holder trusts the member, and only the member's check refuses it. */
    @ParameterizedTest
    @EnumSource
    void peerWithAnotherKeyGetsNone(Port port) throws IOException {
        assertThat(port.answers(port.connect(with(FORMER)))).isFalse();
        assertThat(port.answers(port.connect(with(FORMER.rotated())))).isFalse();
        assertThat(port.answers(port.connect(with(MemberKey.generate())))).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void peerThatShowsNoCertificateGetsNone(Port port) throws Exception {
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("member", KEY.certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext anonymous = SSLContext.getInstance("TLSv1.3");
        anonymous.init(new KeyManager[0], trust.getTrustManagers(), null);

        assertThat(port.answers(port.connect(anonymous))).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void olderTlsIsRefusedAlsoWithTheKey(Port port) throws IOException {
        SSLSocket socket = port.connect(with(KEY));
        socket.setSSLParameters(new SSLParameters(null, new String[] {"TLSv1.2"}));
        assertThat(port.answers(socket)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void garbageEndsItsConnectionAndNoOther(Port port) throws IOException {
        Random random = new Random(1);
        // another protocol, and what looks like a handshake with a short record, with the longest one, and with longer
        // ones
        for (String beginning : List.of("474554202f20", "1603030040", "1603034000", "1603037fff", "160303ffff")) {
            byte[] rest = new byte[70_000];
            random.nextBytes(rest);
            try (Socket socket = port.connect()) {
                assertEnds(
                        socket,
                        Buffer.buffer(HexFormat.of().parseHex(beginning))
                                .appendBytes(rest)
                                .getBytes());
            }
        }
        assertThat(port.answers(port.connect(with(KEY)))).isTrue();
    }

    @Test
    @Slow
    void peerThatSendsNothingOrStopsHalfWayIsDisconnected() throws IOException {
        try (Socket hazelcast = Port.HAZELCAST.connect();
                Socket bus = Port.BUS.connect();
                Socket halfWay = Port.HAZELCAST.connect()) {
            assertEnds(halfWay, new byte[] {22, 3, 3});
            assertEnds(hazelcast, new byte[0]);
            assertEnds(bus, new byte[0]);
        }
    }

    @Test
    void protocolOfHazelcastsClientsIsRefusedAlsoWithTheKeyAndCounted() throws IOException {
        double before = REGISTRY.get("tocsin_members_refused_total").counter().count();
        try (Socket socket = Port.HAZELCAST.connect(with(KEY))) {
            assertEnds(socket, "CP2".getBytes(StandardCharsets.US_ASCII));
        }
        await().until(() ->
                REGISTRY.get("tocsin_members_refused_total").counter().count() > before);
    }

    /** After the handshake, a further one makes TLS 1.3 renew the keys of both directions. */
    @Test
    void greetingArrivesByteByByteWhileKeysAreRenewed() throws IOException {
        try (SSLSocket socket = Port.HAZELCAST.connect(with(KEY))) {
            socket.startHandshake();
            for (byte one : MemberGreeting.BYTES) {
                socket.startHandshake();
                socket.getOutputStream().write(one);
            }
            assertThat(socket.getInputStream().readNBytes(3)).isEqualTo(MemberGreeting.BYTES);
        }
    }

    @Test
    void clientSaysWhyItCannotJoin() {
        List<MemberProbe.Place> members = List.of(MemberProbe.parse(member.address()));
        // on a busy machine, an answer can come too late for one attempt
        await().untilAsserted(() -> {
            assertThat(MemberProbe.reach(members, KEY).members()).containsExactly(member.address());
            assertThatThrownBy(() -> MemberProbe.reach(members, null))
                    .hasMessageStartingWith(
                            member.address() + " requires a key, and this process has none; keyFile must");
            for (MemberKey other : List.of(FORMER, MemberKey.generate())) {
                assertThatThrownBy(() -> MemberProbe.reach(members, other))
                        .hasMessageStartingWith(member.address() + " has another key; keyFile must");
            }
        });
    }

    /** Sends some bytes, and reads until the member has closed the connection. */
    private static void assertEnds(Socket socket, byte[] sent) throws SocketTimeoutException {
        try {
            socket.getOutputStream().write(sent);
            assertThat(socket.getInputStream().readAllBytes())
                    .as("at most an alert of TLS")
                    .hasSizeLessThan(50);
        } catch (SocketTimeoutException stillOpen) {
            throw stillOpen;
        } catch (IOException reset) {
            return;
        }
    }
}
