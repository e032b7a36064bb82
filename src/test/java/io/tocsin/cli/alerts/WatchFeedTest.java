package io.tocsin.cli.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.FakeApi;
import io.tocsin.cli.command.ApiClient;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events of {@code watch}, from the stream and from polling. */
class WatchFeedTest {
    private static final String EVENTS = """
            retry: 1000
            id: a-0

            id: a-1
            event: alert
            data: {"id":"x","state":"firing"}

            : alive

            id: a-2
            event: cluster
            data: {"cluster":"main"}

            id: a-3
            event: tally
            data: {"critical":1}

            """;

    private final FakeApi api = new FakeApi();
    private final BlockingQueue<WatchEvent> news = new LinkedBlockingQueue<>();

    @BeforeEach
    void answer() {
        api.answer("/api/v1/alerts", 200, "{\"alerts\":[],\"next_cursor\":null}")
                .answer("/api/v1/clusters", 200, "[]");
    }

    @AfterEach
    void close() {
        api.close();
    }

    @Test
    void streamSendsChangesAndItsEndReloadsTheState() throws InterruptedException {
        api.answer("/api/v1/stream", 200, EVENTS);
        try (WatchFeed feed = feed()) {
            feed.start();
            assertThat(next()).isInstanceOf(WatchEvent.Snapshot.class);
            assertThat(next()).isInstanceOf(WatchEvent.Snapshot.class);
            assertThat(next()).isEqualTo(new WatchEvent.Connected(true));
            assertThat(next())
                    .isInstanceOfSatisfying(
                            WatchEvent.AlertChange.class,
                            changed -> assertThat(changed.alert().path("id").asText())
                                    .isEqualTo("x"));
            assertThat(next()).isInstanceOf(WatchEvent.ClusterChange.class);
            assertThat(next()).isEqualTo(new WatchEvent.Disconnected("the live stream ended"));
            assertThat(next()).isInstanceOf(WatchEvent.Snapshot.class);
            assertThat(next()).isEqualTo(new WatchEvent.Connected(true));
        }
    }

    @Test
    void manyAlertsAreTruncatedBySeverity() throws InterruptedException {
        String thousand = IntStream.range(0, 1000)
                .mapToObj(i -> "{\"id\":\"w" + i + "\"}")
                .collect(Collectors.joining(",", "{\"alerts\":[", "],\"next_cursor\":\"next\"}"));
        // critical alerts are requested first, and there are none
        api.answer("/api/v1/alerts", 200, thousand)
                .answer("/api/v1/alerts", 200, "{\"alerts\":[{\"id\":\"one more\"}],\"next_cursor\":null}")
                .answer("/api/v1/alerts", 200, "{\"alerts\":[],\"next_cursor\":null}");
        try (WatchFeed feed = feed()) {
            feed.start();
            assertThat(next()).isInstanceOfSatisfying(WatchEvent.Snapshot.class, whole -> {
                assertThat(whole.alerts()).hasSize(1000);
                assertThat(whole.truncated()).containsExactly("warning");
            });
            assertThat(api.requests.get(0)).contains("severity=critical");
        }
    }

    @Test
    void memberWithoutStreamIsPolled() throws InterruptedException {
        try (WatchFeed feed = feed()) {
            feed.start();
            for (int i = 0; i < 3; i++) {
                assertThat(next()).isInstanceOf(WatchEvent.Snapshot.class);
                assertThat(i == 0 ? new WatchEvent.Connected(false) : next())
                        .isEqualTo(new WatchEvent.Connected(false));
            }
        }
    }

    @Test
    void lostConnectionIsRetried() throws InterruptedException {
        api.answer("/api/v1/stream", 503, "{}");
        try (WatchFeed feed = feed()) {
            feed.start();
            assertThat(next()).isInstanceOf(WatchEvent.Snapshot.class);
            api.close();
            while (!(next() instanceof WatchEvent.Disconnected)) {
                assertThat(news.size()).isLessThan(10_000);
            }
            assertThat(next()).isInstanceOf(WatchEvent.Disconnected.class);
        }
    }

    private WatchFeed feed() {
        return new WatchFeed(new ApiClient(api.url(), null, null), new AlertFilter(), Duration.ofMillis(1), 0, news);
    }

    private WatchEvent next() throws InterruptedException {
        WatchEvent one = news.poll(60, TimeUnit.SECONDS);
        assertThat(one).as("no event").isNotNull();
        return one;
    }
}
