package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * No test falls between the tiers. Maven finds its class, nothing switches it off, and its tags are those of one tier: none for
 * {@code mvn -B verify}, slow for {@code .ci/run}, and both slow and release for {@code .ci/release}.
 */
class TiersTest {
    private static final Path SOURCES = Path.of("src/test/java");

    /** What Surefire and Failsafe include. */
    private static final Pattern FOUND_BY_MAVEN = Pattern.compile(".*(Test|Properties|IT)");

    /** These measure or draw, and run when somebody wants their result. So do the drills, which break real servers. */
    private static final Set<String> ON_REQUEST = Set.of("tocsin.figures", "tocsin.pictures");

    private static final List<Class<?>> CLASSES = new ArrayList<>();

    @BeforeAll
    static void load() throws IOException, ClassNotFoundException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.toList()) {
                String name = SOURCES.relativize(file).toString().replaceAll("[/\\\\]", ".");
                if (name.matches("[\\w.]+\\.java")) {
                    String type = name.substring(0, name.lastIndexOf('.'));
                    CLASSES.add(Class.forName(type, false, TiersTest.class.getClassLoader()));
                }
            }
        }
    }

    private static List<Method> tests(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> AnnotationSupport.isAnnotated(method, Testable.class))
                .toList();
    }

    /** A class, and those whose tests run with it: its supertypes and its nested classes. */
    private static Stream<Class<?>> runWith(Class<?> type) {
        if (type == null || !type.getName().startsWith("io.tocsin.")) {
            return Stream.empty();
        }
        Stream<Class<?>> supertypes = Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()));
        Stream<Class<?>> nested = Stream.of(type.getDeclaredClasses())
                .filter(inner -> inner.isAnnotationPresent(Nested.class) && !Modifier.isStatic(inner.getModifiers()));
        return Stream.concat(Stream.of(type), Stream.concat(supertypes, nested).flatMap(TiersTest::runWith));
    }

    private static Stream<Class<?>> withInner(Class<?> type) {
        return Stream.concat(
                Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(TiersTest::withInner));
    }

    /** All classes and their tests. */
    private static Stream<AnnotatedElement> marked() {
        return CLASSES.stream()
                .flatMap(TiersTest::withInner)
                .flatMap(type -> Stream.concat(Stream.of(type), tests(type).stream()));
    }

    @Test
    void mavenFindsEveryTest() {
        Set<Class<?>> found = CLASSES.stream()
                .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                .filter(type -> FOUND_BY_MAVEN.matcher(type.getName()).matches())
                .flatMap(TiersTest::runWith)
                .collect(Collectors.toSet());

        assertThat(found).hasSizeGreaterThan(500);
        assertThat(CLASSES.stream()
                        .filter(type -> !type.getName().matches("io\\.tocsin\\.drill\\.\\w*Drill"))
                        .flatMap(TiersTest::withInner)
                        .filter(type -> !found.contains(type) && !tests(type).isEmpty()))
                .as("classes with tests, whose names must end with Test, Properties or IT")
                .isEmpty();
    }

    @Test
    void everyTagIsThatOfATier() {
        List<Set<String>> tiers = List.of(Set.of(), Set.of(Slow.TAG), Set.of(Slow.TAG, Release.TAG));
        assertThat(marked().filter(one -> !tiers.contains(tags(one)))).isEmpty();
    }

    private static Set<String> tags(AnnotatedElement element) {
        return Stream.concat(
                        all(element, Tag.class).map(Tag::value),
                        all(element, net.jqwik.api.Tag.class).map(net.jqwik.api.Tag::value))
                .collect(Collectors.toSet());
    }

    private static <A extends Annotation> Stream<A> all(AnnotatedElement element, Class<A> type) {
        return AnnotationSupport.findRepeatableAnnotations(element, type).stream();
    }

    @Test
    void noTestIsSwitchedOff() {
        assertThat(marked().filter(one -> one.isAnnotationPresent(Disabled.class)
                        || one.isAnnotationPresent(net.jqwik.api.Disabled.class)
                        || all(one, EnabledIfEnvironmentVariable.class)
                                .findAny()
                                .isPresent()
                        || all(one, EnabledIfSystemProperty.class).anyMatch(on -> !ON_REQUEST.contains(on.named()))))
                .isEmpty();
    }

    @Test
    void commandsTakeEachTagAndTheWorkflowEachPart() throws IOException {
        String release = Files.readString(Path.of(".ci/release"));
        assertThat(Path.of("pom.xml")).content().contains("<excludedGroups>slow</excludedGroups>");
        assertThat(Path.of(".ci/run")).content().contains("mvn -B verify\n", "-Dgroups=slow -DexcludedGroups=release ");
        assertThat(release).contains("-Pall -Dgroups=release ");

        List<String> parts =
                List.of(found("(?m)^parts=\\((.*)\\)", release).get(0).split(" "));
        assertThat(found("owner=(\\w+) ;;", release)).hasSameElementsAs(parts);
        assertThat(Path.of(".github/workflows/release-check.yml")).content().contains("part: " + parts);
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void slowestClassesAreThoseOfThisRunWithTheSumOfTheirTiers(@TempDir Path target) throws IOException {
        Instant began = Instant.parse("2026-01-05T03:00:00Z");
        report(target.resolve("surefire-reports"), "ATest", 2, began);
        report(target.resolve("surefire-reports"), "ATest(slow)", 3.5, began);
        report(target.resolve("surefire-reports"), "EarlierTest", 60, began.minusSeconds(1));
        report(target.resolve("failsafe-reports"), "BIT", 4, began);

        assertThat(SlowestClasses.lines(target, began)).containsExactly("    5.5 s  ATest", "    4.0 s  BIT");
    }

    private static void report(Path folder, String name, double seconds, Instant written) throws IOException {
        Path file = Files.createDirectories(folder).resolve("TEST-" + name + ".xml");
        Files.writeString(file, "<testsuite name=\"io.tocsin." + name + "\" time=\"" + seconds + "\"/>");
        Files.setLastModifiedTime(file, FileTime.from(written));
    }
}
