package io.tocsin.monitor.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tocsin.OwnThread;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LabelledGaugeTest {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final LabelledGauge gauge = new LabelledGauge(registry, "members", "Members");

    @Test
    void exposesTheLatestValuesOnly() {
        gauge.set("member", Map.of("a", 1, "b", 2));
        gauge.set("member", Map.of("b", 3));
        assertThat(registry.scrape()).contains("members{member=\"b\"} 3.0").doesNotContain("member=\"a\"");
    }

    @Test
    void scrapeSucceedsWhileValuesAreReplaced() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> replacing = OwnThread.run(() -> {
            for (int i = 0; !done.get(); i++) {
                gauge.set("member", Map.of("a", i, "b", i, "c", i, "d", i));
            }
        });
        try {
            await().until(() -> registry.scrape().contains("member=\"d\""));
            for (int i = 0; i < 3000; i++) {
                registry.scrape();
            }
        } finally {
            done.set(true);
        }
        replacing.get();
        assertThat(registry.scrape()).contains("member=\"a\"", "member=\"d\"");
    }

    @Test
    void laterGaugeOfTheSameNameReplacesTheRowsOfAnEarlierOne() {
        gauge.set("member", Map.of("a", 1));
        new LabelledGauge(registry, "members", "Members").set("member", Map.of("a", 2));
        assertThat(registry.scrape()).contains("members{member=\"a\"} 2.0");
    }
}
