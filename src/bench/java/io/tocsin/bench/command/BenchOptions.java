package io.tocsin.bench.command;

import io.tocsin.cli.output.Exit;
import io.tocsin.model.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks options that several benches have. */
final class BenchOptions {
    private BenchOptions() {}

    /** Ends the command if a number is out of range. */
    static void within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw Exit.failure(option + " " + value + ": allowed: " + min + " to " + max);
        }
    }

    /** Ends the command if an option is given and names no file. */
    static void file(String option, Path file) {
        if (file != null && !Files.isRegularFile(file)) {
            throw Exit.failure(option + " " + Text.clean(file.toString()) + ": no such file");
        }
    }

    /** The parts that {@code --only} names, in the order of the enum; all if it names none. */
    static <E extends Enum<E>> Set<E> only(List<String> words, Class<E> type) {
        E[] all = type.getEnumConstants();
        Set<E> parts = EnumSet.noneOf(type);
        for (String word : words) {
            parts.add(Arrays.stream(all)
                    .filter(part -> name(part).equals(word))
                    .findFirst()
                    .orElseThrow(() -> Exit.failure("--only " + Text.clean(Text.cut(word, 40)) + ": allowed: "
                            + Arrays.stream(all).map(BenchOptions::name).collect(Collectors.joining(", ")))));
        }
        return parts.isEmpty() ? EnumSet.allOf(type) : parts;
    }

    private static String name(Enum<?> part) {
        return part.name().toLowerCase(Locale.ROOT);
    }
}
