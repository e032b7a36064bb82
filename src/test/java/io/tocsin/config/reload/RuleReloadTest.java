package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.store.SqlStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuleReloadTest {
    @TempDir
    Path folder;

    @Test
    void shippedRulesThatWereInForceAreThoseOfThisVersion() throws Exception {
        Path wrong = Files.createDirectory(folder.resolve("rules"));
        Files.writeString(wrong.resolve("memory.drl"), "rule");
        Settings settings = ConfigLoader.load(null, Map.of(), Map.of(), new Overrides(wrong, folder.resolve("data")))
                .settings();
        try (SqlStore store = SqlStore.open(settings.store(), new SimpleMeterRegistry(), Clock.systemUTC());
                RuleReload reload = new RuleReload(settings, Clock.systemUTC())) {
            store.saveRules("former", List.of(), Map.of(RuleReload.SHIPPED, ""));
            RuleProblems errors = catchThrowableOfType(RuleProblems.class, reload::load);
            RuleSet rules = reload.fallBack(store, errors);
            assertThat(rules.texts()).containsKey("threshold/memory.drl");
            assertThat(reload.stored(rules)).containsOnlyKeys(RuleReload.SHIPPED);
            assertThat(reload.source()).isEqualTo("this version, as " + wrong + " has errors");
        }
    }
}
