package io.tocsin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JVM flags that the script {@code tocsin} sets, for tests whose result depends on them. */
public final class LauncherFlags {
    private static final Pattern FLAG = Pattern.compile("-XX:[\\w+=-]+");

    private LauncherFlags() {}

    /** Those of a command that has its own, such as {@code run}. */
    public static List<String> of(String command) {
        try {
            Matcher branch =
                    Pattern.compile("(?ms)^  " + command + "\\)(.*?);;").matcher(Files.readString(Path.of("tocsin")));
            if (!branch.find()) {
                throw new AssertionError("the launcher has no flags for " + command);
            }
            return FLAG.matcher(branch.group(1))
                    .results()
                    .map(MatchResult::group)
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
