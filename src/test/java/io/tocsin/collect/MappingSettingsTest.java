package io.tocsin.collect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MappingSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "web-1:9100, web-1",
        "web-1, web-1",
        "web-1.example.org:443, web-1.example.org",
        "10.0.0.7:9100, 10.0.0.7",
        "[::1]:9100, ::1",
        "fe80::1, fe80::1",
        "https://shop.example.org/health, shop.example.org",
        "https://shop.example.org:8443/health, shop.example.org",
        "tcp(db-1:3306)/, db-1",
        "tcp([::1]:3306)/shop, ::1",
        "postgresql://db-1:5432/shop, db-1",
        "a b:c d, a b:c d"
    })
    void takesTheHostOfAnInstance(String instance, String node) {
        assertThat(MappingSettings.DEFAULT.nodeOf(Map.of("instance", instance))).isEqualTo(node);
    }

    @Test
    void prefersTheFirstLabelThatIsPresent() {
        Map<String, String> labels =
                Map.of("instance", "10.0.0.7:9100", "node", "web-1", "cluster", "shop", "job", "node");

        assertThat(MappingSettings.DEFAULT.nodeOf(labels)).isEqualTo("web-1");
        assertThat(MappingSettings.DEFAULT.clusterOf(labels)).isEqualTo("shop");
        assertThat(MappingSettings.DEFAULT.others(labels)).isEqualTo(Map.of("job", "node"));
    }

    @Test
    void probeOfAlloyIsNamedAfterItsTarget() {
        Map<String, String> labels =
                Map.of("instance", "prometheus.exporter.blackbox.sites", "job", "integrations/blackbox/shop");

        assertThat(MappingSettings.DEFAULT.nodeOf(labels)).isEqualTo("shop");
    }

    @Test
    void nameThatASiteHasGivenToAnInstanceOfAlloyStays() {
        MappingSettings mapping =
                new MappingSettings(List.of("instance"), List.of(), Map.of("tcp(db-1:3306)/", "shop-db"));

        assertThat(mapping.nodeOf(Map.of("instance", "tcp(db-1:3306)/"))).isEqualTo("shop-db");
    }

    @Test
    void findsNothingInOtherLabels() {
        assertThat(MappingSettings.DEFAULT.nodeOf(Map.of("job", "node", "node", " ")))
                .isNull();
        assertThat(MappingSettings.DEFAULT.clusterOf(Map.of())).isNull();
    }
}
