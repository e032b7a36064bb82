package io.tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * One burst stays in a window for its whole period, so it fulfils any hold that is no longer: a write of two minutes would page
 * as a disk that keeps filling. A hold that is only a minute longer is fulfilled by a burst of a minute. A default alert therefore
 * needs a hold of one and a half windows, or a condition on the newest value. An alert without a hold is about single events,
 * such as a kill.
 */
class HoldsAndWindowsTest {
    private static final Duration OF_A_TREND = Duration.ofMinutes(5);
    private static final Pattern HOLD = Pattern.compile("holdFor\\(\"(\\w+)\"\\)");
    private static final Pattern PERIOD = Pattern.compile("over == \"(\\w+)\"");
    private static final Pattern ADDS_UP =
            Pattern.compile("\\b(increase|rate|sum|mean|changes|failures|failureShare|slopePerMinute)\\b");
    private static final Pattern NEWEST =
            Pattern.compile("\\bMetric\\([^\\n]*\\b(value|ageSeconds) [<>=]|\\bvalue (==|[<>] baseline)");

    @Test
    void everyRowHoldsForLongerThanItsWindow() {
        assertThat(new RuleFiles(RuleFolder.read(ShippedRuleFolder.ROOT, false))
                        .limits().stream().flatMap(group -> group.rows().stream()))
                .filteredOn(row -> row.window() != null && !row.hold().isZero())
                .isNotEmpty()
                .filteredOn(row -> ADDS_UP.matcher(row.figureName()).find())
                .filteredOn(
                        row -> isTooShort(row.hold(), Text.duration(row.window().over())))
                .extracting(row -> row.rule().place())
                .isEmpty();
    }

    @Test
    void everyRuleHoldsForLongerThanItsShortestWindow() {
        assertThat(ShippedRuleFolder.rules())
                .filteredOn(rule -> oneBurstFulfilsTheHold(rule.body()))
                .isEmpty();
    }

    @Test
    void aSlopeAloneIsFoundOut() {
        assertThat(oneBurstFulfilsTheHold("""
                when Trend(metric == "disk_usage", value > 80, slopePerMinute > 1)
                then insertLogical(Finding.of("disk_full", $t).holdFor("5m"));
                """)).isTrue();
    }

    private static boolean oneBurstFulfilsTheHold(String rule) {
        String left = rule.substring(0, rule.indexOf("\nthen"));
        List<Duration> periods = Stream.concat(
                        durations(PERIOD, left), left.contains("Trend(") ? Stream.of(OF_A_TREND) : Stream.empty())
                .toList();
        return !periods.isEmpty()
                && ADDS_UP.matcher(left).find()
                && !NEWEST.matcher(left).find()
                && durations(HOLD, rule).anyMatch(hold -> periods.stream().allMatch(one -> isTooShort(hold, one)));
    }

    private static boolean isTooShort(Duration hold, Duration period) {
        return hold.multipliedBy(2).compareTo(period.multipliedBy(3)) < 0;
    }

    private static Stream<Duration> durations(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> Text.duration(found.group(1)));
    }
}
