package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.evaluate.rules.RuleFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code check} says when hours are read in another time zone than the configuration suggests. */
class ReferenceCheckTest {
    private static final String HOURS = "hours,zone,receivers,escalate\nmon-fri 09:00-17:00,,log,never\n";
    private static final String IN_UTC = "rules: {zone: UTC}\n";
    private static final String VIENNA = "time_zone: Europe/Vienna\noncall: {zone: Europe/Vienna}\n";
    private static final String NIGHT = """
            package rules;
            import io.tocsin.model.*;
            rule "it is night"
            when $a : Alert() TimeOfDay(hour < 6)
            then insertLogical(new Route($a.id(), "log"));
            end
            """;

    @TempDir
    private Path folder;

    @Test
    void rowsAndRulesThatDependOnTheHourAreWarnedOfIfZonesDisagree() throws Exception {
        assertThat(warnings(VIENNA + IN_UTC, "routing/t.csv", HOURS))
                .singleElement()
                .asString()
                .contains(
                        "routing/t.csv:2:1",
                        "read in UTC",
                        "time_zone is Europe/Vienna",
                        "oncall.zone is Europe/Vienna")
                .contains("set rules.zone: Europe/Vienna");
        assertThat(warnings(VIENNA + IN_UTC, "night.drl", NIGHT))
                .singleElement()
                .asString()
                .contains("night.drl:3:1", "read in UTC");
    }

    @Test
    void nothingIsSaidIfZonesAgreeOrTheRowNamesItsOwn() throws Exception {
        assertThat(warnings(VIENNA + "rules: {zone: Europe/Vienna}\n", "routing/t.csv", HOURS))
                .isEmpty();
        assertThat(warnings("time_zone: UTC\n", "routing/t.csv", HOURS)).isEmpty();
        assertThat(warnings(VIENNA + IN_UTC, "routing/t.csv", HOURS.replace(",,", ",UTC,")))
                .isEmpty();
    }

    @Test
    void metricThatAMappingDropsIsWarnedOfUnderEachOfItsNames() throws Exception {
        Files.writeString(
                Files.createDirectory(folder.resolve("exporters")).resolve("shop.yaml"),
                "drop: [shop_debug_*, visits_total]\nmetric: {shop_debug_sum: {value: shop_debug_a}}\n");
        String rule = NIGHT.replace(
                "TimeOfDay(hour < 6)",
                "exists Metric(name in (\"shop_debug_a\", \"shop_debug_sum\", \"shop_orders\"))");
        assertThat(warnings("time_zone: UTC\n", "a.drl", rule))
                .singleElement()
                .asString()
                .contains("a.drl:4:", "drops the metric shop_debug_a", "the entry shop_debug_*");
        String table =
                "metric,node,direction,limit,clear,hold,severity,runbook\nvisits_per_second,*,max,1,,1m,info,https://example.org\n";
        assertThat(warnings("time_zone: UTC\n", "a.csv", table))
                .singleElement()
                .asString()
                .contains("a.csv:2:1", "the entry visits_total");
    }

    @Test
    void rowWithNobodyIsNotWarnedOf() throws Exception {
        assertThat(warnings("", "routing/t.csv", "labels,receivers\nenv=test,nobody\n"))
                .isEmpty();
    }

    @Test
    void holidayIsWarnedOfUntilADateIsListed() throws Exception {
        String table = "hours,receivers,escalate\nholiday,nobody,never\n";
        assertThat(warnings("time_zone: UTC\n", "routing/t.csv", table))
                .singleElement()
                .asString()
                .contains("no date is one");
        assertThat(warnings("holidays: [2026-12-25]\n", "routing/t.csv", table)).isEmpty();
    }

    private List<String> warnings(String config, String file, String text) throws Exception {
        Path configFile = Files.writeString(folder.resolve("tocsin.yaml"), config);
        LoadedConfig loaded = ConfigLoader.load(configFile, Map.of(), Map.of(), Overrides.NONE);
        return new ReferenceCheck(new RuleFiles(Map.of(file, text)).references(), loaded, configFile)
                .found(folder).stream().map(Object::toString).toList();
    }
}
