package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Text;
import io.tocsin.sources.HeapBudget;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid input in both formats, and mistakes of targets. */
class ExpositionParserTest {
    private static final long NOW = 1_767_225_600_000L;

    /** A series is its type, name and labels as text. */
    private final ExpositionParser<String> parser = new ExpositionParser<>(
            (name, type, labels) -> name.startsWith("go_")
                    ? null
                    : type.name().toLowerCase(java.util.Locale.ROOT) + " " + name + Text.labels(labels),
            HeapBudget.unlimited(),
            new SharedLines(),
            1000,
            (series, timestamp, now, limit) -> false);

    private final List<String> ended = new ArrayList<>();
    private ParsedScrape result;

    private List<String> parse(boolean open, String text) {
        return parse(open, text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> parse(boolean open, byte[] text) {
        List<String> samples = new ArrayList<>();
        ended.clear();
        result = parser.parse(text, text.length, open, NOW, (series, value, at) -> {
            if (Double.doubleToRawLongBits(value) == Double.doubleToRawLongBits(SampleBatch.END)) {
                ended.add(series);
            } else {
                samples.add(series + " " + value + (at == 0 ? "" : " @" + at));
            }
        });
        return samples;
    }

    private List<String> text(String... lines) {
        return parse(false, String.join("\n", lines) + "\n");
    }

    private List<String> openMetrics(String... lines) {
        return parse(true, String.join("\n", lines) + "\n# EOF\n");
    }

    @Test
    void typeAppliesToAllSeriesOfItsMetric() {
        assertThat(text(
                        "# HELP rpc_seconds The \\\\ time\\n of calls.",
                        "# \tTYPE rpc_seconds summary",
                        "rpc_seconds{quantile=\"0.25\",} 7.424100000000001e-05",
                        "rpc_seconds_count 99",
                        "# TYPE size histogram",
                        "size_bucket{le=\"+Inf\"} 1",
                        "size_sum 12",
                        "# TYPE threads gauge",
                        "threads 33  \t123123",
                        "# TYPE calls_total counter",
                        "calls_total 7",
                        "job:calls:rate5m{a_b=\"c\"}\t1"))
                .containsExactly(
                        "summary rpc_seconds{quantile=0.25} 7.424100000000001E-5",
                        "summary rpc_seconds_count{} 99.0",
                        "histogram size_bucket{le=+Inf} 1.0",
                        "histogram size_sum{} 12.0",
                        "gauge threads{} 33.0 @123123",
                        "counter calls_total{} 7.0",
                        "unknown job:calls:rate5m{a_b=c} 1.0");
        assertThat(result.problem()).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "m{a=\"1\",b=\"2\"} 5",
                "m{ a=\"1\", b=\"2\"} 5",
                "m { a = \"1\", b= \"2\", } 5",
                "m{a=\"1\" b=\"2\"} 5",
                "  m{a=\"1\",b=\"2\"} 5 \r",
                "{\"m\",a=\"1\",\"b\"=\"2\"} 5",
                "{a=\"1\",\"m\",b=\"2\"}\t5"
            })
    void blanksBetweenThePartsOfASeriesDoNotMatter(String line) {
        assertThat(text(line)).containsExactly("unknown m{a=1, b=2} 5.0");
        assertThat(text(line)).as("as a known series").containsExactly("unknown m{a=1, b=2} 5.0");
    }

    @Test
    void textInQuotesIsAnything() {
        assertThat(text(
                        "m{a=\"\\\"b\\\" \\\\ } , # {\"} 1",
                        "m{a=\"\\x\"} 2",
                        "m{a=\"line\\nend\u0000\"} 3",
                        "# TYPE \"http.größe\" gauge",
                        "{\"http.größe\",\"l{\"=\"10€\"} 10.0"))
                .containsExactly(
                        "unknown m{a=\"b\" \\ } , # {} 1.0",
                        "unknown m{a=\\x} 2.0",
                        "unknown m{a=line\\nend\\u0000} 3.0",
                        "gauge http.größe{l{=10€} 10.0");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0.0",
        "-0.0, -0.0",
        "+12.5, 12.5",
        ".5, 0.5",
        "5., 5.0",
        "1.7976931348623157e308, 1.7976931348623157E308",
        "1e400, Infinity",
        "9007199254740993, 9.007199254740992E15",
        "123456789012345678901234567890, 1.2345678901234568E29",
        "1.616161616161616161616E+10, 1.6161616161616161E10",
        "4.9e-324, 4.9E-324",
        "NaN, NaN",
        "+Inf, Infinity",
        "-inf, -Infinity"
    })
    void numbersAreReadExactly(String written, String value) {
        assertThat(text("m " + written)).containsExactly("unknown m{} " + value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            a                     | the end of the line, expected a number
            a{b='c'} 1            | "'c'}", expected the value of label b in double quotes
            a{b=                  | the end of the line, expected the value of label b in double quotes
            a{b="c                | "\\"c", expected a closing quote before the end of the line
            a{b="c"               | the end of the line, expected the name of a label
            a{="c"} 0             | "=\\"c\\"}", expected the name of a label
            a{b="1",b="2"} 0      | label b twice, expected each label once
            a{"b","c"} 0          | ",\\"c\\"}", expected = after label b
            {a="ok"} 1            | the end of the line, expected the name of a metric, such as up or http_requests_total
            a true                | "true", expected a number
            a 1_2                 | "1_2", expected a number
            a 0x1p-3              | "0x1p-3", expected a number
            a 1e                  | "1e", expected a number
            a 1d                  | "1d", expected a number
            a 0 1_2               | "1_2", expected a time stamp in milliseconds
            a 0 NaN               | "NaN", expected a time stamp in milliseconds
            a 0 1 2               | "2", expected the end of the line
            9a 1                  | "9a", expected the name of a metric, such as up or http_requests_total
            <html>                | "<html>", expected the name of a metric, such as up or http_requests_total
            # TYPE a countr       | type "countr", expected counter, gauge, histogram, summary or untyped
            a 1 1767229200000     | a time stamp that is 3600 s ahead, expected one at most 600 s ahead
            """)
    void problemNamesTheLineAndTheOthersAreTaken(String line, String problem) {
        assertThat(text("before 1", line, "after 2")).containsExactly("unknown before{} 1.0", "unknown after{} 2.0");
        assertThat(result.problem()).isEqualTo("line 2: found " + problem.replace("\\\"", "\""));
    }

    @Test
    void invalidEncodingCostsOneLine() {
        assertThat(parse(false, "a{b=\"\u00ff\"} 1\nc 2".getBytes(StandardCharsets.ISO_8859_1)))
                .containsExactly("unknown c{} 2.0");
        assertThat(result.problem()).isEqualTo("line 1: found bytes that are not UTF-8 text, expected UTF-8");
    }

    @Test
    void openMetricsHasSecondsExemplarsAndAnEnd() {
        assertThat(openMetrics(
                        "# TYPE calls counter",
                        "# UNIT calls seconds",
                        "calls_total{a=\"b\"} 17.0 1520879607.789 # {id=\"x # y\"} 5",
                        "calls_created{a=\"b\"} 1520872607.123",
                        "# TYPE size gaugehistogram",
                        "size_bucket{le=\"+Inf\"} 1 # {id=\"x\"} 4",
                        "# TYPE build info",
                        "build_info{version=\"1\"} 1",
                        "# TYPE made_created gauge",
                        "made_created 17"))
                .containsExactly(
                        "counter calls_total{a=b} 17.0 @1520879607789",
                        "gauge size_bucket{le=+Inf} 1.0",
                        "gauge build_info{version=1} 1.0",
                        "gauge made_created{} 17.0");
        assertThat(result.problem()).isNull();
    }

    @Test
    void openMetricsWithoutItsEndEndsNoSeries() {
        openMetrics("a 1", "b 2");
        assertThat(parse(true, "a 1\n")).containsExactly("unknown a{} 1.0");
        assertThat(ended).isEmpty();
        assertThat(result.problem())
                .isEqualTo("line 1: found the end of the text, expected # EOF; the rest may be missing");
    }

    @Test
    void missingSeriesEnds() {
        text("# TYPE m gauge", "m{a=\"1\"} 1", "m{a=\"2\"} 2", "m{a=\"3\"} 3");
        assertThat(text("# TYPE m gauge", "m{a=\"3\"} 3", "m{a=\"1\"} 1"))
                .containsExactly("gauge m{a=3} 3.0", "gauge m{a=1} 1.0");
        assertThat(ended).containsExactly("gauge m{a=2}");
        text("# TYPE m gauge", "m{a=\"3\"} 3", "m{a=\"2\"} 1", "m{a=\"1\"} 1");
        assertThat(ended).isEmpty();
        parser.end((series, value, at) -> ended.add(series));
        assertThat(ended).containsExactlyInAnyOrder("gauge m{a=1}", "gauge m{a=2}", "gauge m{a=3}");
    }

    @Test
    void seriesIsReadAgainWhenItsTypeChanges() {
        assertThat(text("m_total 1")).containsExactly("unknown m_total{} 1.0");
        assertThat(text("# TYPE m_total counter", "m_total 1")).containsExactly("counter m_total{} 1.0");
        assertThat(ended).containsExactly("unknown m_total{}");
        assertThat(text("# TYPE m_total gauge", "m_total 1")).containsExactly("gauge m_total{} 1.0");
        assertThat(text("# TYPE m_total gauge", "m_total 1")).containsExactly("gauge m_total{} 1.0");
    }

    @Test
    void firstOfTwoEqualSeriesCounts() {
        assertThat(text("a 1", "a 2", "#", "b 3", "#")).containsExactly("unknown a{} 1.0", "unknown b{} 3.0");
        assertThat(result.problem()).isEqualTo("line 2: found \"a\" a second time, expected each series once");
        assertThat(result.rejected()).containsEntry("duplicate", 1);
    }

    @Test
    void samplesBeyondTheLimitAreLeftOutAndUnwantedOnesDoNotCount() {
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 1002; i++) {
            many.append("go_").append(i).append(" 1\nm").append(i).append(" 1\n");
        }
        assertThat(parse(false, many.toString())).hasSize(1000);
        assertThat(result.limit()).isEqualTo("more than 1000 samples, the limit sample_limit");
    }

    @Test
    void manyProblemsAreCounted() {
        text("<1", "<2", "<3", "<4", "<5");
        assertThat(result.problem()).startsWith("line 1: ").endsWith("; and 2 more");
    }
}
