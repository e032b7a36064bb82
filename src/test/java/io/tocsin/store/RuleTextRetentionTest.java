package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.display.RuleInfo;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rule set is stored as long as an alert refers to it, also if the alert was resolved under a later one. */
class RuleTextRetentionTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final RuleInfo RULE =
            new RuleInfo(new RuleRef("memory is high", "threshold/memory.drl", 7), "threshold", "", "rule as it was");

    @TempDir
    Path data;

    private static Instant day(int days) {
        return T0.plus(Duration.ofDays(days));
    }

    private Store at(int day) {
        SqliteTemplate.copyTo(data);
        return SqlStore.open(
                StoreSettings.sqlite("sqlite:" + data.resolve("tocsin.db"), data),
                new SimpleMeterRegistry(),
                Clock.fixed(day(day), ZoneOffset.UTC));
    }

    @Test
    void ruleSetIsStoredAsLongAsAnAlertRefersToIt() {
        try (Store store = at(0)) {
            store.saveRules("aaaaaaaaaaaa", List.of(RULE), Map.of());
            store.saveRules("cccccccccccc", List.of(RULE), Map.of());
        }
        try (Store store = at(95)) {
            store.saveRules("bbbbbbbbbbbb", List.of(RULE), Map.of());
            long epoch = store.claim("main").epoch();
            store.commit(StoreFixtures.transaction(
                            "main",
                            epoch,
                            day(95),
                            List.of(new Transaction.Change(over(), List.of(), false)),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            0))
                    .toCompletableFuture()
                    .join();
            store.purge(day(100));
            assertThat(store.history().rule("aaaaaaaaaaaa", "memory is high")).contains(RULE);
            assertThat(store.history().rule("cccccccccccc", "memory is high"))
                    .as("no alert refers to it")
                    .isEmpty();
            store.purge(day(200));
            assertThat(store.history().rule("aaaaaaaaaaaa", "memory is high")).isEmpty();
        }
    }

    private static StoredAlert over() {
        AlertKey key = new AlertKey("main", "memory_usage", "n1");
        StoredFinding because = ModelFixtures.because(
                        RULE.ref(), Severity.WARNING, "high", Duration.ZERO, Duration.ZERO, List.of("a fact"), 0)
                .under("aaaaaaaaaaaa");
        return AlertBuilder.of(key, day(0))
                .says(Severity.WARNING, "high")
                .value(90.0, null, null)
                .rules(RULE.ref())
                .state(AlertState.RESOLVED)
                .resolution(new Resolution(day(95), "policy changed", null))
                .revision(2, day(95))
                .ruleHash("bbbbbbbbbbbb")
                .life(because);
    }
}
