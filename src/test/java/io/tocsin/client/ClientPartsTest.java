package io.tocsin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client's settings, its signs of a lost connection, and its queue. {@code TocsinClientTest} has it with an appliance. */
class ClientPartsTest {
    private static final Set<String> ONE = Set.of("m1");

    private final ConnectionWatch watch = new ConnectionWatch(ONE, 0);

    private static long seconds(long count) {
        return Duration.ofSeconds(count).toNanos();
    }

    @Test
    void connectionIsLostWithTheLastMemberButNotWithAnother() {
        assertThat(watch.observe(Set.of("m2"), true, seconds(1))).isEmpty();
        assertThat(watch.membersChanged()).isTrue();
        assertThat(watch.observe(Set.of(), true, seconds(2))).contains("no member of Tocsin is left");
    }

    @Test
    void connectionIsLostAfterALongPause() {
        assertThat(watch.observe(ONE, true, seconds(8))).isEmpty();
        assertThat(watch.observe(ONE, true, seconds(17))).contains("this process was paused for 9 s");
    }

    @Test
    void connectionIsLostThirtySecondsAfterTheLastAnswer() {
        for (int second = 1; second <= 35; second++) {
            assertThat(watch.observe(ONE, second == 5, seconds(second))).isEmpty();
        }
        assertThat(watch.observe(ONE, false, seconds(36)).orElseThrow()).contains("no member has answered");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a:5701,b:5701", "http://a:5701", "a:0", "a:70000", "a:", "::1"})
    void malformedMemberIsRefusedAtOnce(String member) {
        assertThatThrownBy(() -> TocsinClient.builder(member))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("members: found \"" + member + "\"", "allowed: host or host:port");
    }

    @Test
    void portOfAMemberIsOptional() {
        assertThat(MemberProbe.parse("tocsin-0.tocsin")).hasToString("tocsin-0.tocsin:5701");
        assertThat(MemberProbe.parse(" [::1]:5702")).hasToString("[::1]:5702");
    }

    @Test
    void probeSaysWhyEachMemberDoesNotAnswer() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String silent = "127.0.0.1:" + frozen.getLocalPort();
            String down = "127.0.0.1:" + FreePorts.free();
            assertThatThrownBy(
                            () -> MemberProbe.reach(List.of(MemberProbe.parse(silent), MemberProbe.parse(down)), null))
                    .hasMessageContainingAll(
                            silent + " does not respond: Read timed out",
                            down + " does not respond: Connection refused");
        }
    }

    @Test
    void anotherMinorVersionOfHazelcastIsRefused() {
        Libraries.checkVersion("5.7.1", false);
        Libraries.checkVersion("5.7.0", true);
        assertThatThrownBy(() -> Libraries.checkVersion("5.7.1", true))
                .hasMessageContaining("a key works only with 5.7.0");
        assertThatThrownBy(() -> Libraries.checkVersion("5.6.0", false))
                .hasMessageContainingAll("Hazelcast 5.6.0 is on the class path", "com.hazelcast:hazelcast:5.7.0");
    }

    @Test
    void queueIsBoundedKeepsItsOrderAndSurvivesAFailingHandler() {
        ArrayDeque<Runnable> turns = new ArrayDeque<>();
        HandlerQueue queue = new HandlerQueue(turns::add);
        List<Integer> called = new ArrayList<>();
        queue.add(() -> {
            throw new IllegalStateException("a mistake of the application");
        });
        IntStream.range(1, 12_000).filter(any -> queue.admit()).forEach(number -> queue.add(() -> called.add(number)));
        while (!turns.isEmpty()) {
            turns.poll().run();
        }
        assertThat(called).isEqualTo(IntStream.range(1, 10_000).boxed().toList());
        assertThat(queue.admit()).isTrue();
    }
}
