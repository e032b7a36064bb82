package io.tocsin.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** Different names give different series and different subjects, whatever characters they contain. */
@Tag(Slow.TAG)
class SeriesNamesProperties {
    @Provide
    Arbitrary<String> names() {
        return Arbitraries.strings().withChars("ab/|\\,= ").ofMinLength(1).ofMaxLength(5);
    }

    @Provide
    Arbitrary<Map<String, String>> labels() {
        return Arbitraries.maps(names(), names()).ofMaxSize(2);
    }

    private static Head head(String cluster, String node, Map<String, String> labels) {
        return Head.of(cluster, node, Instant.EPOCH, null).labelled(labels);
    }

    private static ComponentHealth component(List<String> names, Map<String, String> labels) {
        Map<String, Object> details = names.size() < 4 ? Map.of() : Map.of("store_id", names.get(3));
        return new ComponentHealth(
                head(names.get(0), names.get(1), labels), names.get(2), HealthStatus.HEALTHY, details, null);
    }

    @Provide
    Arbitrary<List<String>> parts() {
        return names().list().ofMinSize(3).ofMaxSize(4);
    }

    @Property
    void componentsWithDifferentNamesDiffer(
            @ForAll("parts") List<String> some,
            @ForAll("labels") Map<String, String> labels,
            @ForAll("parts") List<String> others,
            @ForAll("labels") Map<String, String> otherLabels) {
        ComponentHealth one = component(some, labels);
        ComponentHealth other = component(others, otherLabels);
        boolean same = some.equals(others) && labels.equals(otherLabels);
        assertThat(one.key().equals(other.key())).isEqualTo(same);
        AlertKey key = new AlertKey(one.cluster(), "type", one.subject());
        AlertKey otherKey = new AlertKey(other.cluster(), "type", other.subject());
        assertThat(key.equals(otherKey)).isEqualTo(same);
        assertThat(key.toString().equals(otherKey.toString())).isEqualTo(same);
        assertThat(key.id(1).equals(otherKey.id(1))).isEqualTo(same);
    }

    @Property
    void checksWithDifferentLabelsDiffer(
            @ForAll("names") String node,
            @ForAll("names") String name,
            @ForAll("labels") Map<String, String> labels,
            @ForAll("names") String otherNode,
            @ForAll("names") String otherName,
            @ForAll("labels") Map<String, String> otherLabels) {
        HealthCheck one = new HealthCheck(head("c", node, labels), name, CheckResult.PASS, null, null, null);
        HealthCheck other =
                new HealthCheck(head("c", otherNode, otherLabels), otherName, CheckResult.PASS, null, null, null);
        boolean same = node.equals(otherNode) && name.equals(otherName) && labels.equals(otherLabels);
        assertThat(one.key().equals(other.key())).isEqualTo(same);
        assertThat(one.subject().equals(other.subject())).isEqualTo(same);
        assertThat(one.kind().equals(other.kind())).isEqualTo(name.equals(otherName));
    }
}
