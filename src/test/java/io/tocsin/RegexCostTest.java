package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No pattern of the product takes quadratic time or overflows the stack, unless it is listed as a known exception. */
@Slow
class RegexCostTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Path KNOWN = Path.of("src/test/resources/costly-patterns.txt");
    private static final Pattern INLINE = Pattern.compile(
            "(?<!=\\s{1,30}Pattern)\\.(matches|replaceAll|replaceFirst|split|compile)\\(\\s*+\"((?:[^\"\\\\]++|\\\\.)*+)\"\\s*+([,)])");

    private record Use(String place, Pattern pattern, boolean searches) {}

    @ParameterizedTest
    @ValueSource(strings = {"\\s*x", "/+$", "(a|b)*", "a=(.*?)\\s*;", "\\{\\{\\s*(.*?)\\s*}}"})
    void costlyPatternIsFound(String pattern) {
        assertThat(RegexCost.fault(Pattern.compile(pattern), true)).isPresent();
    }

    /** Possessive repetitions such as {@code (?:a|b)*+} do not recurse, and {@code (?<!\s)\s++x} tries each run of blanks once. */
    @Test
    void patternsOfTheProductAreLinear() throws Exception {
        Set<String> known = new TreeSet<>(Files.readAllLines(KNOWN));
        Set<String> faults = new TreeSet<>();
        List<Use> uses = uses();
        for (Use use : uses) {
            if (!known.contains(use.place)) {
                RegexCost.fault(use.pattern, use.searches)
                        .ifPresent(fault ->
                                faults.add((use.place + " ## " + use.pattern + " ## " + fault).replace("\n", "\\n")));
            }
        }
        assertThat(uses).hasSizeGreaterThan(300);
        assertThat(String.join("\n", faults)).isEmpty();
    }

    /** Constants, and patterns that are written as one literal where they are used. */
    private static List<Use> uses() throws IOException, ReflectiveOperationException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(SOURCES)) {
            files = all.filter(file ->
                            file.toString().endsWith(".java") && !file.startsWith(SOURCES.resolve("io/tocsin/bench")))
                    .toList();
        }
        List<Use> uses = new ArrayList<>();
        for (Path file : files) {
            String source = Files.readString(file);
            String name = file.getFileName().toString().replace(".java", "");
            Matcher inline = INLINE.matcher(source);
            while (inline.find()) {
                String pattern = inline.group(2)
                        .replaceAll("(?<!\\\\)\\\\u", "\\\\\\\\u")
                        .translateEscapes();
                boolean isReplacement =
                        inline.group(1).startsWith("replace") && inline.group(3).equals(")");
                if (!isReplacement && pattern.matches("(?s).*[*+}].*")) {
                    uses.add(new Use(
                            name + " " + inline.group(2),
                            Pattern.compile(pattern),
                            !inline.group(1).equals("matches")));
                }
            }
            if (source.contains("final Pattern ")) {
                String type =
                        SOURCES.relativize(file).toString().replace(".java", "").replaceAll("[/\\\\]", ".");
                for (Class<?> member : Class.forName(type).getNestMembers()) {
                    addConstants(member, name, source, uses);
                }
            }
        }
        return uses;
    }

    private static void addConstants(Class<?> type, String name, String source, List<Use> uses)
            throws IllegalAccessException {
        for (Field field : type.getDeclaredFields()) {
            if (field.getType() == Pattern.class && Modifier.isStatic(field.getModifiers())) {
                field.setAccessible(true);
                uses.add(new Use(
                        name + "." + field.getName(), (Pattern) field.get(null), isSearched(field.getName(), source)));
            }
        }
    }

    /** Whether the first thing that the source does with a matcher of a constant is anywhere a search. */
    private static boolean isSearched(String constant, String source) {
        return Pattern.compile(
                        "(?s)\\b" + constant
                                + "(?=\\s*\\.).*?\\.(matches|lookingAt|asMatchPredicate|find|results|replaceAll|replaceFirst|split\\w*)\\(")
                .matcher(source)
                .results()
                .anyMatch(use ->
                        !Set.of("matches", "lookingAt", "asMatchPredicate").contains(use.group(1)));
    }
}
