package io.tocsin.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tocsin.collect.probe.ProbeKind;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Kinds;
import io.tocsin.config.Overrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kinds of probes and discovery. */
class SourceKindsTest {
    @Test
    void jobHasEachKindOfDiscoveryThatItNames(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect: {scrape: {app: {files: [a.yaml], dns: ['web:80'], http_sd: {url: 'http://cmdb/'}}}}");
        ScrapeSettings job = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .sources()
                .scrape()
                .get(0);

        assertThat(List.of(job.files(), job.dns(), job.httpSd().urls()))
                .containsExactly(List.of("a.yaml"), List.of("web:80"), List.of("http://cmdb/"));
    }

    @Test
    void targetOfNoKindIsRefusedWithTheNameOfItsProbe() {
        Duration time = Duration.ofSeconds(1);
        ProbeSettings probe =
                new ProbeSettings("odd", "main", "n1", "store", new ProbeSettings.Target() {}, time, time, Map.of());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ProbeKind.of(probe, Kinds.PROBES))
                .withMessageStartingWith("probe odd has a target of no known kind; allowed: http, tcp, dns");
    }
}
