package io.tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.notify.slack.SlackSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code http.link} is the address in the links of all receivers. */
class HttpLinkTest {
    private static List<String> links(Map<String, String> more) throws ConfigProblems {
        Map<String, String> sets = new HashMap<>(more);
        sets.put("receivers.slack.url", "https://hooks.example.org/a");
        return ConfigLoader.load(null, sets, Map.of(), Overrides.NONE).settings().receivers().stream()
                .filter(SlackSettings.class::isInstance)
                .map(receiver -> ((SlackSettings) receiver).link())
                .toList();
    }

    @Test
    void replacesTheBoundAddressUnlessAReceiverHasItsOwn() throws ConfigProblems {
        assertThat(links(Map.of())).containsExactly("http://127.0.0.1:8626");
        assertThat(links(Map.of("http.link", "https://example.org/tocsin/")))
                .containsExactly("https://example.org/tocsin");
        assertThat(links(Map.of("http.link", "none"))).singleElement().isNull();
        assertThat(links(Map.of("http.link", "none", "receivers.slack.link", "https://own.example.org")))
                .containsExactly("https://own.example.org");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tocsin.example.org", "https://ann:secret@example.org", "https://example.org/?a=b"})
    void mistakeIsReportedOnceAtItsOwnKey(String link) {
        assertThatThrownBy(() -> links(Map.of("http.link", link)))
                .hasMessageContaining("http.link")
                .hasMessageContaining("is not a web address")
                .hasMessageNotContaining("receivers")
                .hasMessageNotContaining("secret");
    }
}
