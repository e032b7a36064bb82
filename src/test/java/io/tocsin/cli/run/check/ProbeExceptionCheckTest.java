package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeExceptionCheckTest {
    @TempDir
    private Path folder;

    @Test
    void rowForOneTypeIsNamedWithTheTypesThatItLeaves() throws Exception {
        for (String change : List.of(",off", "30m,")) {
            assertThat(warnings("component_unhealthy,subject=shop/site," + change))
                    .singleElement()
                    .asString()
                    .contains("exceptions.csv:2", "probe front", "health_check_failed (subject=shop/front)");
        }
    }

    @Test
    void rowsForAllTypesAndHarmlessOnesPass() throws Exception {
        assertThat(warnings("component_*,subject=shop/site,,off\nhealth_check_*,subject=shop/front,,off"))
                .isEmpty();
        assertThat(warnings("component_unhealthy,,2m,\ncomponent_degraded,,,off"))
                .isEmpty();
        assertThat(warnings("component_unhealthy,subject=shop/db,,off")).isEmpty();
    }

    private List<String> warnings(String rows) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect: {probes: {front: {node: shop, component: site, http: 'https://shop.example.org'}}}");
        var probes = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .probes();
        return ProbeExceptionCheck.found(Map.of("exceptions.csv", "alert,labels,hold,becomes\n" + rows), probes)
                .stream()
                .map(Object::toString)
                .toList();
    }
}
