package io.tocsin.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.connect.ProxySettings.Proxy;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxySettingsTest {
    private static final Proxy HTTP = new Proxy("http.proxy", 3128, null);
    private static final Proxy HTTPS = new Proxy("https.proxy", 3128, null);

    @ParameterizedTest(name = "{0} with NO_PROXY {1}: direct is {2}")
    @CsvSource(delimiter = '|', textBlock = """
            http://www.example.com        | example.com          | true
            http://www.example.com        | .example.com         | true
            http://www.example.com        | *.example.com        | true
            http://example.com            | .example.com         | true
            http://EXAMPLE.com.           | example.com          | true
            http://example.com            | Example.com.         | true
            http://nonexample.com         | example.com          | false
            http://example.com            | www.example.com      | false
            http://anything               | *                    | true
            http://example.com:8080       | example.com:8080     | true
            http://example.com            | example.com:8080     | false
            http://example.com            | example.com:80       | true
            https://example.com           | example.com:443      | true
            http://192.168.0.1            | 192.168.0.1          | true
            http://192.168.0.1            | 192.168.0.0          | false
            http://192.168.0.1            | 192.168.0.0/16       | true
            http://192.168.1.1            | 192.168.0.0/24       | false
            http://192.168.0.1            | 192.168.0.0/31       | true
            http://192.168.0.2            | 192.168.0.0/31       | false
            http://192.168.0.1            | 0.0.0.0/0            | true
            http://192.168.0.1:81         | 192.168.0.1:80       | false
            http://www.192.168.0.1.org    | 192.168.0.1          | false
            http://[2001:db8::1]          | 2001:db8::/65        | true
            http://[2001:db8:8000::1]     | 2001:db8::/32        | true
            http://[2001:db8:8000::1]     | 2001:db8::/33        | false
            http://[2001:db8::1]          | [2001:db8::1]        | true
            http://[2001:db8::1]:90       | [2001:db8::1]:90     | true
            http://[2001:db8::1]          | [2001:db8::1]:90     | false
            http://[2001:db8::1]          | 192.168.0.0/16       | false
            """)
    void noProxyIsReadAsCurlReadsIt(URI target, String direct, boolean reachedDirectly) {
        assertThat(ProxySettings.problem(direct)).isEmpty();
        ProxySettings settings = new ProxySettings(HTTP, HTTPS, List.of("other.example", direct));
        assertThat(settings.toReach(target).isEmpty()).isEqualTo(reachedDirectly);
    }

    @Test
    void schemeDecidesAboutTheProxy() {
        ProxySettings both = new ProxySettings(HTTP, HTTPS, List.of());
        assertThat(both.toReach(URI.create("http://n1/"))).contains(HTTP);
        assertThat(both.toReach(URI.create("HTTPS://n1/"))).contains(HTTPS);
        assertThat(new ProxySettings(HTTP, null, List.of()).toReach(URI.create("https://n1/")))
                .isEmpty();
    }

    /** The proxy's localhost is another one, and a secret sent there in plain text would leave this host. */
    @ParameterizedTest
    @ValueSource(strings = {"http://localhost:8080/", "http://127.0.0.1/", "http://[::1]/", "https://a.localhost/"})
    void loopbackIsReachedThroughAProxyOnThisHostOnly(URI target) {
        Proxy here = new Proxy("127.0.0.1", 3128, null);
        assertThat(new ProxySettings(HTTP, HTTPS, List.of()).toReach(target)).isEmpty();
        assertThat(new ProxySettings(here, here, List.of()).toReach(target)).contains(here);
    }

    @Test
    void proxyMayHaveALogin() {
        assertThat(Proxy.parse("http://user:p%40ss@proxy:3128"))
                .isEqualTo(new Proxy("proxy", 3128, Secret.of("Basic dXNlcjpwQHNz")));
        assertThat(Proxy.parse("proxy:3128/")).isEqualTo(new Proxy("proxy", 3128, null));
        assertThat(Proxy.parse("http://a_user:p%40ss@squid_1:3128"))
                .isEqualTo(new Proxy("squid_1", 3128, Secret.of("Basic YV91c2VyOnBAc3M=")));
        assertThat(Proxy.parse("http://[::1]:3128")).hasToString("[::1]:3128");
        assertThat(Proxy.parse("http://u:SECRETMARK@proxy:1").toString()).isEqualTo("proxy:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "socks5://u:SECRETMARK@proxy:1080",
                "https://u:SECRETMARK@proxy:3128",
                "http://u:SECRETMARK@proxy",
                "http://u:SECRET@MARK@proxy:3128",
                "u:SECRETMARK",
                "http://proxy:99999",
                "http://pro xy:3128"
            })
    void badProxyIsRefusedWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> Proxy.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("write http://host:port")
                .hasMessageNotContaining("SECRET");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.0/33",
                "10.0.0.0/a8",
                "10.0.0.0/",
                "::1/129",
                "example.org/8",
                ".",
                "a:b:c",
                "10.0.0.7:99999"
            })
    void badExceptionIsNamed(String text) {
        assertThat(ProxySettings.problem(text).orElseThrow())
                .startsWith("\"" + text + "\" is neither a host nor a network");
    }
}
