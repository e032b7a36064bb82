package io.tocsin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JVM flags that the script {@code tocsin} sets, for tests whose result depends on them. */
public final class LauncherFlags {
    private static final Pattern FLAG = Pattern.compile("(-X|--sun-)[\\w:+=-]+");

    private LauncherFlags() {}

    /** Those that every command gets. */
    public static List<String> common() {
        return find("(?m)^flags=\"\\$flags (.*)");
    }

    /** Those of a command that has its own, such as {@code replay}. */
    public static List<String> of(String command) {
        return find("(?ms)^  " + command + "\\)(.*?);;");
    }

    /** Those of {@code run} with the collector {@code g1} or {@code serial}. */
    public static List<String> ofRun(String collector) {
        return Stream.concat(of("run").stream(), find("(?m)^" + collector + "_flags='([^']*)").stream())
                .toList();
    }

    private static List<String> find(String place) {
        try {
            Matcher branch = Pattern.compile(place).matcher(Files.readString(Path.of("tocsin")));
            if (!branch.find()) {
                throw new AssertionError("the launcher has no flags at " + place);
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
