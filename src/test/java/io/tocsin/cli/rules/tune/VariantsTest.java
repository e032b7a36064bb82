package io.tocsin.cli.rules.tune;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.AlertTypeRules;
import io.tocsin.model.RuleRef;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.SharedRulesFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariantsTest {
    private static final Map<String, String> DEFAULT_RULES =
            RuleFolder.read(Path.of("rules"), false).texts();

    private static final String TABLE = "site/exceptions.csv";

    /** The variants for a false page about the memory of db1, with a table of exceptions unless that is null. */
    private static Variants variants(String table) throws Exception {
        Map<String, String> texts = new HashMap<>(Map.of("memory.drl", DEFAULT_RULES.get("threshold/memory.drl")));
        texts.compute(TABLE, (name, none) -> table);
        try (MonitorFixture fixture = new MonitorFixture(SharedRulesFixture.shipped())) {
            fixture.put(0, SampleTelemetry.memory("db1", 0, 90));
            return new Variants(new AlertTypeRules(texts, "memory_usage").advice(), fixture.alerts(), List.of());
        }
    }

    @Test
    void holdOfARuleThatOnlyKeepsAnOpenAlertDoesNotCount() throws Exception {
        assertThat(variants(null).hold(Duration.ofMinutes(5)).title()).isEqualTo("hold 5m instead of 30s");
    }

    @Test
    void markedLimitGetsARowInANewTable() throws Exception {
        assertThat(variants(null).limit(92).change().tables())
                .isEqualTo(Map.of(
                        TABLE, "alert,severity,node,labels,limit,hold,becomes\nmemory_usage,warning,db1,,92,,\n"));
    }

    @Test
    void rowThatSetsTheValueIsChanged() throws Exception {
        RuleVariant variant = variants("limit;alert;severity;node;comment\n88;memory_usage;warning;db1;\"a;b\"")
                .limit(92);
        assertThat(variant.title()).isEqualTo("limit 92 instead of 88");
        assertThat(variant.change().tables().get(TABLE))
                .isEqualTo("limit;alert;severity;node;comment\n92;memory_usage;warning;db1;\"a;b\"\n");
    }

    @Test
    void rowGoesAboveAMoreGeneralOneWithTheColumnsThatItNeeds() throws Exception {
        assertThat(variants("severity,hold\ncritical,1h\n,1m\n")
                        .hold(Duration.ofMinutes(5))
                        .change()
                        .tables()
                        .get(TABLE))
                .isEqualTo("alert,node,severity,hold\n,,critical,1h\nmemory_usage,db1,warning,5m\n,,,1m\n");
    }

    @Test
    void rulesThatConnectOtherAlertsAreNamed() {
        assertThat(new AlertTypeRules(DEFAULT_RULES, "cpu_usage").dependents()).isEmpty();
        assertThat(new AlertTypeRules(DEFAULT_RULES, "quorum_lost").dependents())
                .extracting(RuleRef::file)
                .contains("cause/quorum_lost.drl");
        assertThat(new AlertTypeRules(DEFAULT_RULES, "redis_down").dependents())
                .extracting(RuleRef::file)
                .contains("program/down.drl");
    }
}
