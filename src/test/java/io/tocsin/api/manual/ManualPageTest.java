package io.tocsin.api.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's own runbook becomes a page of the manual when the jar is built in a clone. */
class ManualPageTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[log in](ssh://db-1)",
                "[log in](sms:+15550100)",
                "[log in](<db notes.md>)",
                "[log in](//db-1)",
                "![log in](https://grafana.example.org)"
            })
    void linkToNoPageStaysText(String link) {
        ManualPage page = new ManualPage(
                "docs/runbooks/our orders.md", "# Orders\n\nFirst " + link + ", then [silence](../guides/silence.md).");

        assertThat(page.html("images/")).contains("First log in, then ", "#/manual/guides/silence");
        assertThat(page.links()).extracting(ManualPage.Reference::page).containsExactly("guides/silence");
    }

    @Test
    void anchorsAreThoseOfTheTitleAndTheHeadings() {
        ManualPage page = new ManualPage("docs/orders.md", "# Orders\n\n## Too late\n\nLost ones.\n");

        assertThat(page.hasHeading("orders")).isTrue();
        assertThat(page.hasHeading("too-late")).isTrue();
        assertThat(page.hasHeading("lost-ones")).isFalse();
        assertThat(page.html("")).containsOnlyOnce(" id=\"too-late\"");
    }
}
