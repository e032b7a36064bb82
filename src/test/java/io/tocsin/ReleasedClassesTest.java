package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tocsin.api.HttpSettings;
import io.tocsin.api.access.Role;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.oncall.OnCallSettings.Cadence;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.Order;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program that was written for a release still compiles and links, as the client jar keeps its signatures. Each release kept those of
 * the ones before it, so one list stands for all.
 */
class ReleasedClassesTest {
    private static Set<String> present;

    @BeforeAll
    static void list() throws Exception {
        present = ClassSurface.ofTocsin(Path.of(Appliance.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()));
    }

    @Test
    void releasedSignaturesAreKept() throws IOException {
        List<String> released = Releases.names("class");
        assertThat(released)
                .contains("io.tocsin.client.TocsinClient is a class", "io.tocsin.model.Severity is a class");
        assertThat(ClassSurface.breaks(released, present)).isEmpty();
    }

    @Test
    void changedSignatureIsFoundAlsoInAClassThatIsOnlyReached() {
        Set<String> released = listed(Before.class);
        assertThat(ClassSurface.breaks(released, released)).isEmpty();
        assertThat(ClassSurface.breaks(released, listed(After.class)))
                .containsExactlyInAnyOrder(
                        "gone: Part public new(int)",
                        "gone: Part public int size()",
                        "gone: Entry public java.util.List<java.lang.String> names()",
                        "gone: Entry public static void start(java.lang.String)",
                        "gone: Entry can be extended",
                        "new: Listener requires void ended()");
    }

    @Test
    void roleIncludesTheRolesWithFewerPermissions() {
        assertThat(Stream.of(Role.values()).filter(Role.ADMIN::includes)).containsExactly(Role.values());
        assertThat(Stream.of(Role.values()).filter(Role.RESPONDER::includes))
                .containsExactly(Role.VIEWER, Role.RESPONDER);
        assertThat(Stream.of(Role.values()).filter(Role.VIEWER::includes)).containsExactly(Role.VIEWER);
        assertThat(Stream.of(Role.values()).filter(Role.INGEST::includes)).containsExactly(Role.INGEST);
    }

    @Test
    void layerHasTheLengthOfItsShifts() {
        LocalDateTime first = LocalDateTime.parse("2026-01-05T09:00");
        Layer weekly = new Layer(List.of("ann"), first, Duration.ofDays(7), false, List.of());
        Layer monthly = new Layer(
                List.of("ann"), first, new Cadence.Monthly(2, 0, null), false, List.of(), Order.Counted.BY_TURNS);
        assertThat(weekly.length()).hasDays(7);
        assertThat(monthly.length()).isBetween(Duration.ofDays(60), Duration.ofDays(61));
    }

    @Test
    void eachOfSeveralProxiesIsChecked() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HttpSettings.checkProxies(List.of("10.0.0.0/8", "10.0.0.0/99")))
                .withMessageContaining("10.0.0.0/99");
    }

    @Test
    void intakeLimitIsTheDefaultBeyondLoopback(@TempDir Path data) throws Exception {
        Settings settings = load(data, Map.of("http.host", "0.0.0.0", "http.allow_anonymous", "true"));
        assertThat(settings.http().intakeLimit()).isEqualTo(HttpSettings.INTAKE_LIMIT);
    }

    @Test
    void isolatedSettingsStayOnThisHostAndInOneFolder(@TempDir Path data) throws Exception {
        Settings settings = load(data, Map.of("http.host", "0.0.0.0", "http.allow_anonymous", "true"));
        Path other = data.resolve("other");
        for (Settings isolated : List.of(settings.isolated(other, List.of()), settings.inside(other, List.of()))) {
            assertThat(isolated.http().host()).isEqualTo("127.0.0.1");
            assertThat(isolated.hazelcast().enabled()).isFalse();
            assertThat(isolated.store().data()).isEqualTo(other);
            assertThat(isolated.rules()).isEqualTo(settings.rules());
        }
    }

    private static Settings load(Path data, Map<String, String> sets) throws Exception {
        return ConfigLoader.load(null, sets, Map.of(), new Overrides(Path.of("rules"), data))
                .settings();
    }

    /** Lists the class {@code Entry} of one version of the sample, with names that both versions share. */
    private static Set<String> listed(Class<?> version) {
        return ClassSurface.of(List.of(version == Before.class ? Before.Entry.class : After.Entry.class)).stream()
                .map(line -> line.replace(version.getName() + "$", ""))
                .collect(Collectors.toSet());
    }

    private interface Before {
        record Part(int size) {}

        interface Listener {
            void started();
        }

        class Entry {
            public static void start(String name) {}

            public List<String> names() {
                return List.of();
            }

            public void listen(Map<String, ? extends Part[]> parts, Listener listener) {}
        }
    }

    private interface After {
        record Part(long size) {}

        interface Listener {
            void started();

            void ended();

            default void paused() {}
        }

        final class Entry {
            public static void start(String name) throws IOException {}

            public List<Path> names() {
                return List.of();
            }

            public void listen(Map<String, ? extends Part[]> parts, Listener listener) {}

            public void stop() {}
        }
    }
}
