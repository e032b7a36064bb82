package io.tocsin.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.tocsin.Slow;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.silence.MatcherSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedRegexTest {
    private static final String[] TOKENS =
            ("a b 😀 . ^ | - ( ( ( ) ) ) (?: (?i) (?P<n> [ [^ ] ] [:alpha:] [: :] * + ? { } {7} {9} {2,8} {6,} {0} {07}"
                            + " \\ \\Q \\E \\( \\) \\[ \\] \\d \\pL \\p{Greek} \\x{41}")
                    .split(" ");

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12} 123e4567-e89b-12d3-a456-426614174000",
                "[a-z]{2,20}-[a-z0-9]{1,63}\\.[a-z]{2,6} db-1.test",
                "([0-9a-f]{1,4}:){7}[0-9a-f]{1,4}|(\\d{1,3}\\.){3}\\d{1,3}(:\\d{1,5})? 10.0.0.1:9100",
                "\\x{1000}\\x{1001}\\x{1002} \u1000\u1001\u1002",
                "\\Q{1000}{1000}\\E[{1000}] {1000}{1000}0",
            })
    void repetitionsThatFollowOneAnotherAreAdded(String expression, String value) {
        MatcherSet matchers = MatcherSet.of(List.of(LabelMatcher.parse("volume=~" + expression)));

        assertThat(matchers.matches(name -> value)).isTrue();
        assertThat(matchers.matches(name -> value + "!")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((a{100}){100}){100}",
                "(a{1000}|b){1000}",
                "a{1000}(?i){1000}",
                "a{1000}\\Q\\E{1000}",
                "(a{1000}[)]){1000}",
                "(a{1000}[])]){1000}",
                "(a{1000}[[:alpha:])]){1000}",
                "[+-[:alpha:](a{1000}){1000}]",
                "(a{1000}\\)){1000}",
                "(a{1000}\\Q)\\E){1000}",
                "((((((((a{1000}){1000}){1000}){1000}){1000}){1000}){1000}){1000}){1000}",
            })
    void nestedRepetitionsAreMultiplied(String expression) {
        assertThatThrownBy(() -> BoundedRegex.compile(expression))
                .hasMessageStartingWith("the expression is too large; allowed: 50000 characters");
    }

    @Test
    void sumOfRepetitionsIsLimitedToo() {
        assertThat(BoundedRegex.compile("a{1000}".repeat(50)).matches("a")).isFalse();
        assertThatThrownBy(() -> BoundedRegex.compile("a{1000}".repeat(51))).hasMessageContaining("too large");
    }

    @Test
    @Slow
    void sizeBoundsTheCompiledProgramAndIsNeverAboveThatOfEarlierVersions() {
        Random random = new Random(1);
        int valid = 0;
        for (int round = 0; round < 60_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(12), 0, TOKENS.length).forEach(token -> text.append(TOKENS[token]));
            String expression = "(" + text + "){5}";
            long size = RegexScan.of(expression).size();
            try {
                assertThat((long) Pattern.compile(expression).programSize())
                        .as(expression)
                        .isLessThanOrEqualTo(3 * size + 4);
            } catch (PatternSyntaxException invalid) {
                continue;
            }
            assertThat(size).as(expression).isLessThanOrEqualTo(earlierSize(expression));
            valid++;
        }
        assertThat(valid).isGreaterThan(5000);
    }

    private static long earlierSize(String expression) {
        return java.util.regex.Pattern.compile("\\{(?:\\d+,)?(\\d+),?}")
                .matcher(expression)
                .results()
                .mapToLong(count -> Math.max(1, Long.parseLong(count.group(1))))
                .reduce(expression.length(), Math::multiplyExact);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?i)[\\x{80}-\\x{10ffff}]",
                "(?si:a|[^\u0100-\u2000])",
                "(?i)(\u1c80)",
                "(?i)\\Q\u1c88",
                "(?i)[\\t-\\x{ffff}]"
            })
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void expressionThatWouldCompileForeverIsRefused(String expression) {
        assertThatThrownBy(() -> BoundedRegex.compile(expression)).hasMessageStartingWith("(?i) cannot be applied to");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(?i:d)[\\x{80}-\\x{ffff}]",
                "((?i)d)[\\x{80}-\\x{ffff}]",
                "(?i)d(?-i)[ä-\uffff]",
                "(?i)d[^\\x00-\\x7f]",
                "(?i)d[\\x20-\\x{10ffff}]",
                "(?i)dÄ"
            })
    void otherExpressionsMayIgnoreCase(String expression) {
        assertThat(BoundedRegex.compile(expression).matches("Dä")).isTrue();
    }

    @Test
    void thousandsOfOptionalPartsDoNotOverflowTheStack() {
        BoundedRegex optional = BoundedRegex.compile("(a?){1000}".repeat(12));

        assertThat(optional.matches("aaa")).isTrue();
        assertThat(optional.matches("aab")).isFalse();
    }

    @Test
    void longValueDoesNotOverflowTheStack() {
        assertThat(BoundedRegex.compile("(.|\\s)*slow").matches("a\n".repeat(2000) + "slow"))
                .isTrue();
    }

    @Test
    void matcherWithManyBlanksIsRefusedForItsLength() {
        LabelMatcher matcher = LabelMatcher.parse(" a = x" + " ".repeat(60_000) + "y \n");

        assertThatThrownBy(() -> MatcherSet.of(List.of(matcher)))
                .hasMessage("a: 60002 characters; allowed: at most 1000");
    }
}
