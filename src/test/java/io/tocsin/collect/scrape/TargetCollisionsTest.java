package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several targets of one job at the same exporter. */
class TargetCollisionsTest {
    private static final Map<String, String> EXPORTER = Map.of("job", "sites", "instance", "blackbox:9115");

    private final List<String> problems = new ArrayList<>();

    private List<ScrapeTarget> targets(String... paths) {
        List<ScrapeTarget> found = Stream.of(paths)
                .map(path -> TargetAddress.parse("blackbox:9115", "http", path))
                .map(address -> new ScrapeTarget("sites", address, EXPORTER, "default", "blackbox"))
                .toList();
        return TargetCollisions.resolve(found, MappingSettings.DEFAULT, problems::add);
    }

    @ParameterizedTest
    @CsvSource({
        "shop, shop, shop",
        "db-1:5432, db-1:5432, db-1",
        "2001:db8::1, 2001:db8::1, 2001:db8::1",
        "https%3A%2F%2Fshop%2Fhealth%3Ftoken%3DSECRET, https://shop/health, shop",
        "https://shop/cart;jsessionid=SECRET&key=SECRET, https://shop/cart, shop",
        "redis://ann:SEC@RET@cache:6379, redis://cache:6379, cache"
    })
    void targetIsNamedAfterWhatItProbesWithoutSecrets(String probed, String instance, String node) {
        ScrapeTarget target =
                targets("/probe?target=" + probed, "/probe?target=blog").get(0);

        assertThat(target.labels())
                .isEqualTo(Map.of("job", "sites", "instance", instance, "probed_by", "blackbox:9115"));
        assertThat(target.node()).isEqualTo(node);
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"host%3Ddb+password%3DSECRET", "postgres://ann:SECRET/x@db", "ann:SECRET@tcp(db:3306)/"})
    void connectionStringThatIsNoAddressReachesNoLabel(String probed) {
        assertThat(targets("/probe?target=" + probed, "/probe?target=blog")
                        .get(0)
                        .labels())
                .containsAllEntriesOf(EXPORTER)
                .containsOnlyKeys("job", "instance", "metrics_path");
    }

    @Test
    void targetsThatDoNotCollideKeepTheirLabels() {
        assertThat(targets("/probe?target=shop").get(0).labels()).isEqualTo(EXPORTER);
        assertThat(targets("/probe?target=shop", "/metrics").get(0).labels())
                .containsAllEntriesOf(EXPORTER)
                .containsEntry("metrics_path", "/probe");
        assertThat(targets("/metrics", "/probe?target=shop", "/probe?target=blog")
                        .get(0)
                        .labels())
                .containsEntry("metrics_path", "/metrics");
    }

    @Test
    void moduleTellsTwoProbesOfOneAddressApart() {
        assertThat(targets("/probe?target=shop&module=icmp", "/probe?target=shop&module=http_2xx"))
                .extracting(target -> target.identity().get("probe_module"))
                .containsExactly("icmp", "http_2xx");
    }

    @Test
    void targetsThatStillCollideAreScrapedAndReported() {
        assertThat(targets("/metrics?key=SECRET1", "/metrics?key=SECRET2")).hasSize(2);
        assertThat(problems)
                .singleElement()
                .asString()
                .startsWith("2 targets at http://blackbox:9115/metrics have the same labels")
                .doesNotContain("SECRET");
    }
}
