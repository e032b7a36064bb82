package io.tocsin.cli.admin;

import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --match}: the matchers of a new account. */
final class MatchOption {
    @Option(
            names = "--match",
            paramLabel = "MATCHER",
            description =
                    "Let it change only what matches, such as team=web. If repeated, all must match. Default: no limit.")
    private List<String> matchers = List.of();

    List<String> matchers() {
        return matchers;
    }

    /** Matchers as the end of a sentence about an account; empty without any. */
    static String limit(List<String> matchers) {
        return matchers.isEmpty() ? "" : " for " + String.join(" ", matchers);
    }
}
