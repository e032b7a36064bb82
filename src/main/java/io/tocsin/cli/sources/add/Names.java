package io.tocsin.cli.sources.add;

import java.util.function.Predicate;

/** Makes names for jobs, probes, receivers and files. */
final class Names {
    /** Leaves room for a number within the 64 characters that the configuration allows. */
    private static final int LONGEST = 56;

    private Names() {}

    /** A text with only what a name may have: {@code api-health} for {@code /api/health}. Empty if nothing is left. */
    static String of(String text) {
        String name = text.replaceAll("[^A-Za-z0-9_.]+", "-").replaceAll("^[-_.]+", "");
        return name.substring(0, Math.min(LONGEST, name.length())).replaceAll("-$", "");
    }

    /** The name itself, or else the first of {@code NAME-2}, {@code NAME-3} and so on that is not taken. */
    static String free(String name, Predicate<String> taken) {
        String free = name;
        for (int number = 2; taken.test(free); number++) {
            free = name + "-" + number;
        }
        return free;
    }
}
