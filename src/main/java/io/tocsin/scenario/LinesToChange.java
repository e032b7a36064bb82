package io.tocsin.scenario;

import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Quotes the lines of a scenario that decide its first failed expectation: the last readings before it, its time, and what it expects.
 * Whoever has moved a limit changes the first, and whoever has changed a duration the second.
 */
public final class LinesToChange {
    private static final Pattern TIME = Pattern.compile("\\bat:");
    private static final int MAX_ITEMS = 3;
    private static final int MAX_LENGTH = 140;

    private final List<String> lines;

    /** Indexes of {@link #lines}. */
    private final Set<Integer> quoted = new TreeSet<>();

    private LinesToChange(List<String> lines) {
        this.lines = lines;
    }

    /** Each as {@code line 7: - at: 4m59s}; empty if no comparison has failed, or the file can no longer be read. Blocks. */
    public static List<String> of(CaseResult result) {
        if (result.passed() || result.mismatches().get(0).rows().isEmpty()) {
            return List.of();
        }
        try {
            String text = FileText.beginning(Files.readAllBytes(Path.of(result.file())));
            return new LinesToChange(text.lines().toList())
                    .quote(inputLine(result, text), result.mismatches().get(0));
        } catch (IOException | ScenarioFault changedMeanwhile) {
            // the failure itself still names its line
            return List.of();
        }
    }

    /** Where the last readings before the first mismatch are written; 0 if there are none. */
    private static int inputLine(CaseResult result, String text) throws ScenarioFault {
        return ScenarioReader.read(result.file(), text).cases().stream()
                .filter(one -> one.line() == result.line())
                .flatMap(one -> one.timeline().stream())
                .takeWhile(action ->
                        action.at().compareTo(result.mismatches().get(0).at()) <= 0)
                .filter(action ->
                        action.action() instanceof Scenario.Send || action.action() instanceof Scenario.Scrape)
                .mapToInt(Scenario.TimedAction::line)
                .reduce(0, (earlier, later) -> later);
    }

    private List<String> quote(int inputLine, ExpectationMismatch mismatch) {
        if (mismatch.line() > lines.size()) {
            return List.of();
        }
        if (inputLine > 0) {
            addWithItems(inputLine - 1);
        }
        int expect = mismatch.line() - 1;
        IntStream.iterate(expect, at -> at >= 0, at -> at - 1)
                .filter(at -> TIME.matcher(lines.get(at)).find())
                .findFirst()
                .ifPresent(quoted::add);
        addWithItems(IntStream.range(expect, lines.size())
                .filter(at -> lines.get(at).contains(mismatch.list() + ":"))
                .findFirst()
                .orElse(expect));
        return quoted.stream()
                .map(at -> "line " + (at + 1) + ": "
                        + Text.clean(Text.cut(lines.get(at).strip(), MAX_LENGTH)))
                .toList();
    }

    /** A key that stands alone on its line, such as {@code send:}, says nothing without the lines below it. */
    private void addWithItems(int key) {
        quoted.add(key);
        if (lines.get(key).stripTrailing().endsWith(":")) {
            IntStream.range(key + 1, lines.size())
                    .takeWhile(at -> depth(at) > depth(key))
                    .limit(MAX_ITEMS)
                    .forEach(quoted::add);
        }
    }

    private long depth(int at) {
        return lines.get(at).chars().takeWhile(c -> c == ' ' || c == '-').count();
    }
}
