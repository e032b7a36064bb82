package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.collect.probe.ProbeFixtures;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.connect.ProxySettings;
import io.tocsin.connect.ProxySettings.Proxy;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proxies, and the log-in and headers of HTTP probes. */
class OutgoingRequestsConfigTest {
    @TempDir
    Path folder;

    private LoadedConfig load(String yaml, Map<String, String> environment) throws Exception {
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), yaml);
        return ConfigLoader.load(file, Map.of(), environment, Overrides.NONE);
    }

    private static ProbeSettings.Http probe(LoadedConfig config) {
        return (ProbeSettings.Http) config.settings().probes().get(0).target();
    }

    @Test
    void proxiesComeFromTheVariablesThatOtherProgramsRead() throws Exception {
        Map<String, String> environment = Map.of(
                "HTTPS_PROXY", "http://u:SECRETMARK@proxy:3128",
                "http_proxy", "small:1",
                "HTTP_PROXY", "large:2",
                "NO_PROXY", "localhost, .example.org 10.0.0.0/8,");
        LoadedConfig config = load("proxy:\n", environment);

        ProxySettings proxies = config.settings().proxies();
        assertThat(proxies.https()).hasToString("proxy:3128");
        assertThat(proxies.https().login()).isNotNull();
        assertThat(proxies.http()).isEqualTo(new Proxy("small", 1, null));
        assertThat(proxies.direct()).containsExactly("localhost", ".example.org", "10.0.0.0/8");
        assertThat(config.values())
                .contains(new LoadedConfig.Value("proxy.https", "proxy:3128", "HTTPS_PROXY"))
                .asString()
                .doesNotContain("SECRETMARK");
        assertThat(load("", Map.of("HTTPS_PROXY", " ")).settings().proxies()).isEqualTo(ProxySettings.NONE);
    }

    @Test
    void unknownHostInTheVariableForOthersIsSkipped() throws Exception {
        LoadedConfig config = load("proxy:\n", Map.of("NO_PROXY", "localhost,http://n1,10.0.0.0/8"));
        assertThat(config.settings().proxies().direct()).containsExactly("localhost", "10.0.0.0/8");
        assertThat(config.warnings())
                .singleElement()
                .asString()
                .startsWith("NO_PROXY: proxy.no_proxy: \"http://n1\" is neither a host nor a network");
    }

    @Test
    void configurationOverridesTheVariables() throws Exception {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "proxy:3128", "HTTP_PROXY", "proxy:3128");
        Path secret = Files.writeString(folder.resolve("proxy"), "http://u:p@mine:1\n");
        ProxySettings proxies = load("proxy: {https_file: " + secret + ", http: none}", environment)
                .settings()
                .proxies();
        assertThat(proxies.https()).hasToString("mine:1");
        assertThat(proxies.http()).isNull();
    }

    @Test
    void badVariableIsNamed() {
        ConfigProblems problems = catchThrowableOfType(
                ConfigProblems.class, () -> load("", Map.of("https_proxy", "https://u:SECRETMARK@proxy")));
        assertThat(problems.problems())
                .singleElement()
                .asString()
                .startsWith("https_proxy: proxy.https: is an unsupported type of proxy")
                .doesNotContain("SECRETMARK");
    }

    @Test
    void probeLogsInWithTheUserOfItsAddress() throws Exception {
        String entry = "collect: {probes: {p: {node: n, component: c, %s}}}";
        LoadedConfig config = load(entry.formatted("http: \"http://user:p%40ss@n1/x?key=SECRETMARK\""), Map.of());
        assertThat(probe(config).url()).hasToString("http://n1/x?key=SECRETMARK");
        assertThat(probe(config).headers()).containsEntry("authorization", Secret.of("Basic dXNlcjpwQHNz"));
        assertThat(config.values().toString()).contains("http://n1/x?***").doesNotContain("p%40ss", "SECRETMARK");

        LoadedConfig container = load(entry.formatted("http: \"http://user:p%40ss@my_app:8080/x\""), Map.of());
        assertThat(probe(container).url()).hasToString("http://my_app:8080/x");
        assertThat(probe(container).headers()).containsEntry("authorization", Secret.of("Basic dXNlcjpwQHNz"));

        Path secret = Files.writeString(folder.resolve("url"), "http://user:p%40ss@n1/\n");
        assertThat(probe(load(entry.formatted("follow_redirects: false, http_file: " + secret), Map.of())))
                .isEqualTo(ProbeFixtures.http(URI.create("http://user:p%40ss@n1/"), 0, null));
    }

    @Test
    void probeHasHeadersAndTheirSecretsMayBeInFiles() throws Exception {
        Path token = Files.writeString(folder.resolve("token"), "Bearer SECRETMARK\n");
        LoadedConfig config = load(
                "collect: {probes: {p: {node: n, component: c, http: \"http://n1/\", headers: {X-Tenant: shop,"
                        + " Authorization_file: " + token + "}}}}",
                Map.of("TOCSIN__COLLECT__PROBES__P__HEADERS__X_API_KEY", "SECRETMARK2"));
        assertThat(probe(config).headers())
                .isEqualTo(Map.of(
                        "X-Tenant", Secret.of("shop"),
                        "Authorization", Secret.of("Bearer SECRETMARK"),
                        "x-api-key", Secret.of("SECRETMARK2")));
        assertThat(config.values().toString()).doesNotContain("SECRETMARK");
        assertThat(List.of(config.settings().probes()).toString()).doesNotContain("SECRETMARK");
    }
}
