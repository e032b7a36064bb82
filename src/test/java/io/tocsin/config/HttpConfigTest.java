package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.api.HttpSettings;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpConfigTest {
    @TempDir
    private Path data;

    @Test
    void eachOfSeveralProxiesIsChecked() {
        assertThatThrownBy(() -> load(Map.of("http.trusted_proxies", "[10.0.0.0/8, 10.0.0.0/99]")))
                .isInstanceOf(ConfigProblems.class)
                .hasMessageContaining("10.0.0.0/99");
    }

    @Test
    void intakeLimitIsTheDefaultBeyondLoopback() throws ConfigProblems {
        HttpSettings http = load(Map.of("http.host", "0.0.0.0", "http.allow_anonymous", "true"));
        assertThat(http.intakeLimit()).isEqualTo(HttpSettings.INTAKE_LIMIT);
    }

    private HttpSettings load(Map<String, String> sets) throws ConfigProblems {
        return ConfigLoader.load(null, sets, Map.of(), new Overrides(Path.of("rules"), data))
                .settings()
                .http();
    }
}
