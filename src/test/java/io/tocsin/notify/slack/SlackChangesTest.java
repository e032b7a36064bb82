package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.Wording;
import io.tocsin.notify.template.WordingSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlackChangesTest {
    private static final String MARKUP = "deployed <!channel> <https://example.org|here>";

    /** The line about changes is in a section that Slack reads as markup. */
    @Test
    void changeWithMarkupStaysTextInAMessageAboutSeveralAlerts() {
        Digest digest = new Digest(
                List.of(SampleNotifications.afterChange("n1", MARKUP), SampleNotifications.afterChange("n2", MARKUP)),
                SampleNotifications.T0);
        Wording wording = new Wording("slack", WordingSettings.BUILT_IN, MessageLinks.of(null));

        assertThat(List.of(SlackDigest.of(digest, wording), SlackDigest.fallback(digest, wording)))
                .allSatisfy(message -> assertThat(message.encode())
                        .contains("Before this: deployed &lt;!channel&gt;", "on both servers")
                        .doesNotContain("<!channel>", "<https://example.org"));
    }
}
