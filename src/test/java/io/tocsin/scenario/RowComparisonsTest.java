package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.tables.LimitTable;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows with the directions {@code >=}, {@code <=} and {@code !=}. */
class RowComparisonsTest {
    private static final String HEADER = "metric,node,direction,limit,clear,hold,severity,runbook,window\n";

    @Test
    void rowsFireClearAndExcludeOneAnotherAsTheStrictOnesDo(@TempDir Path rules) throws Exception {
        Files.writeString(rules.resolve("own.csv"), HEADER + """
                pool,big,max,200,,,warning,none: a test
                pool,*,>=,90,80,,warning,none: a test
                spare,*,<=,1,,,warning,none: a test
                ring,big,!=,5,,,warning,none: a test
                ring,*,!=,3,,,warning,none: a test
                load,*,>=,8,,2m,warning,none: a test,mean over 2m
                errors_total,*,>=,2,,,warning,none: a test,increase over 1h
                """);
        try (ScenarioFixture fixture = new ScenarioFixture(rules)) {
            assertThat(fixture.runFile("""
                    cases:
                    - name: values at their limits
                      scraped:
                        pool{node=big}: 200x6
                        ring{node=big}: 5x6
                        pool{node=n1}: 89 90 81 80x3
                        spare{node=n1}: 2 1 0 1.1x3
                        ring{node=n1}: 3 2 4 3x3
                        load{node=n1}: 8x6
                        errors_total{node=n1}: 0x4 1 2
                      timeline:
                      - {at: 0s, expect: {alerts: []}}
                      - at: 1m
                        expect:
                          alerts:
                          - {alert_type: pool_high, limit: 90}
                          - {alert_type: spare_low}
                          - {alert_type: ring_not_equals, message: "ring is 2, not 3"}
                      - {at: 2m, expect: {alerts: []}}
                      - {at: 3m, expect: {alerts: [{state: resolved}, {state: resolved}, {state: resolved}]}}
                      - {at: 5m, expect: {alerts: [{alert_type: load_mean_high, state: firing}]}}
                      - {at: 6m, expect: {alerts: [{alert_type: errors_total_increase_high, state: firing}]}}
                    """).failures()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,*,>=,7,,,warning       | duplicate row
            a,n1,>=,7,,,warning      | the row has no effect
            a,*,>=,4,,,critical      | warning 5 is not before critical 4
            b,*,>=,5,6,,warning      | with >= it is at or below the limit
            b,*,!=,5,6,,warning      | clear 6 with !=
            age of b,*,!=,5,,,info   | != with the age of a timestamp
            b,*,>,5,,,warning        | max for >
            b,*,at least,5,,,warning | say which values are bad
            """)
    void mistakeIsNamed(String row, String message) {
        String table = HEADER + "a,*,max,5,,,warning,none: a test\n" + row + ",none: a test\n";
        assertThat(new LimitTable("own.csv", table).problems())
                .singleElement()
                .asString()
                .contains(message);
    }
}
