package io.tocsin.evaluate.why;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The constraints that say which series a pattern is about, such as {@code resourceType == ResourceType.CPU}. A reading of
 * another series is no near miss: its value says nothing about the rule.
 */
public final class SeriesSelector {
    private static final Pattern SELECTOR =
            Pattern.compile("(?<![\\w$.])(?:resourceType|name|operation|percentile|checkName"
                    + "|component|analysisType|metricName|metric|check|type|where|by|over)\\s*==\\s*"
                    + "(?:\"(?:[^\"\\\\]|\\\\.)*+\"|[A-Z]\\w*\\.[A-Z]\\w*)(?![\\w.(])");

    private SeriesSelector() {}

    /** Whether a constraint only selects series. */
    static boolean is(String constraint) {
        return SELECTOR.matcher(constraint).matches();
    }

    /** The selectors of a pattern as written; none if it has alternatives. */
    public static List<String> in(String pattern) {
        return pattern.contains("||")
                ? List.of()
                : SELECTOR.matcher(pattern).results().map(MatchResult::group).toList();
    }
}
