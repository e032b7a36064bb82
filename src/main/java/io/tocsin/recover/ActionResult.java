package io.tocsin.recover;

import io.tocsin.model.Text;
import io.tocsin.tracking.RecoveryLog.Outcome;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How an action ended.
 *
 * @param outcome done, failed or unknown
 * @param detail one line for people, with the first and last lines of the output
 */
record ActionResult(Outcome outcome, String detail) {
    private static final int FIRST_LINES = 3;
    private static final int LAST_LINES = 5;
    private static final int LONGEST_LINE = 200;

    static ActionResult of(Outcome outcome, String what, String output) {
        List<String> lines = output.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .map(line -> Text.cut(line, LONGEST_LINE))
                .toList();
        return new ActionResult(outcome, lines.isEmpty() ? what : what + ": " + shorten(lines));
    }

    private static String shorten(List<String> lines) {
        return lines.size() <= FIRST_LINES + LAST_LINES
                ? String.join(" | ", lines)
                : lines.stream().limit(FIRST_LINES).collect(Collectors.joining(" | ")) + " | … | "
                        + lines.stream().skip(lines.size() - LAST_LINES).collect(Collectors.joining(" | "));
    }
}
