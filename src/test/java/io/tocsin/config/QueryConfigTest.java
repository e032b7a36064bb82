package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.collect.query.QuerySettings;
import io.vertx.core.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code collect.queries}. */
class QueryConfigTest {
    @TempDir
    Path folder;

    private LoadedConfig load(String name, String keys) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "collect: {queries: {" + name + ": {" + keys + "}}}\n");
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
    }

    private String warnings(String expression) throws Exception {
        return load("q", "url: 'http://p:9090', expr: " + Json.encode(expression))
                .warnings()
                .toString();
    }

    @Test
    void urlAndExpressionAreEnough() throws Exception {
        QuerySettings query = load("orders", "url: 'http://p:9090', expr: \"sum(\\n\\tup)\\n\"")
                .settings()
                .sources()
                .queries()
                .get(0);
        assertThat(query.name()).isEqualTo("orders");
        assertThat(query.expr()).isEqualTo("sum(\n\tup)");
        assertThat(query.every()).isEqualTo(Duration.ofMinutes(1));
        assertThat(query.timeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(query.offset()).isZero();
        assertThat(query.limits().resultLimit()).isEqualTo(1000);
    }

    @Test
    void logInAndQueryStringAreNeverShown() throws Exception {
        LoadedConfig config = load("q", "url: 'https://p/?key=SECRETMARK', expr: up, token: SECRETMARK");
        assertThat(config.values().toString()).contains("https://p/?…").doesNotContain("SECRETMARK");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            q   | expr: up                                            | url: is missing
            q   | url: 'http://p'                                     | expr: is missing
            q   | expr: up, url: 'http://u:SECRETMARK@p'              | write them in username and password
            q   | expr: up, url: 'http://u:1/SECRETMARK@p'            | write them in username and password
            q   | expr: up, url: 'u:SECRETMARK@p:9090'                | write them in username and password
            q   | expr: up, url: 'http://u:SECRETMARK?@p'             | write it in username
            q   | expr: up, url: 'p:9090'                             | is not a URL
            q   | expr: up, url: 'http://p', every: 10s, timeout: 11s | is longer than every
            q   | expr: up, url: 'http://p', offset: 7d               | allowed: 0s to 1h
            q   | expr: up, url: 'http://p', result_limit: 1000000    | allowed: 1 to 10000
            q   | expr: up, url: 'http://p', password: SECRETMARK     | username: is missing
            5xx | expr: up, url: 'http://p'                           | begin it with a letter
            """)
    void mistakeSaysWhatIsAllowed(String name, String keys, String problem) {
        assertThat(catchThrowableOfType(ConfigProblems.class, () -> load(name, keys))
                        .problems()
                        .toString())
                .contains(problem)
                .doesNotContain("SECRETMARK");
    }

    @Test
    void nameThatALimitTableWouldMisreadIsWarnedAbout() throws Exception {
        assertThat(load("latency_p99", "url: 'http://p', expr: up").warnings().toString())
                .contains("no row applies to these results");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up == 0",
                "rate(errors{code=~\"5..\"}[5m]) / rate(all[5m])>=0.05",
                "sum by (a) (x) < on (a) group_left limit * 2",
                "((x != 1))",
                "x > boolean_metric",
                "x > bool 1 == 1",
                "x\n  <= 5 # the limit",
                "(x > 1) or on (a) (y > 2)",
                "(x > 1) and (y > 2)",
                "x AND y > 10",
                "x{a=\"\\\\\"} > 1"
            })
    void thresholdIsWarnedAbout(String expression) throws Exception {
        assertThat(warnings(expression)).contains("collect.queries.q.expr", "ends in a comparison");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "x > bool 5",
                "x >= BOOL 5",
                "x ==bool(5)",
                "count(up == 0)",
                "count(up == 0) or vector(0)",
                "x{code!=\"200\", path=\"a > b\"}",
                "x{a=\"\\\"} > 1\"}",
                "x / (y > 0)",
                "x and on (service) (y > 10)",
                "x # > 5",
                "label_replace(x, \"a\", \"$1\", \"b\", `(.*)) > 1`)",
                "sum(count_over_time({app=\"shop\"} != \"debug\" | json | status >= 500 [5m]))",
                "x)) + ("
            })
    void otherComparisonsAreNot(String expression) throws Exception {
        assertThat(warnings(expression)).doesNotContain("comparison");
    }
}
