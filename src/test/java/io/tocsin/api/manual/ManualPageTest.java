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
    void formerAnchorLeadsToTheHeadingBelowItOrElseToItsSection() {
        ManualPage page = new ManualPage("docs/orders.md", """
                <a id="old-title"></a>
                # Orders

                <a id="a"></a>
                <a id="b"></a>

                <a id="c"></a>
                ## Late

                <a id="d"></a>

                * <a id="e"></a>Wait.

                ## Lost
                """);

        assertThat(page.presentAnchor("old-title")).contains("");
        assertThat(page.presentAnchor("f")).isEmpty();
        for (String anchor : "a b c d e late".split(" ")) {
            assertThat(page.presentAnchor(anchor)).as(anchor).contains("late");
            assertThat(page.html("")).containsOnlyOnce(" id=\"" + anchor + "\"");
        }
        assertThat(page.lines("", name -> name))
                .extracting(ManualPage.Line::text)
                .containsExactly("# Orders", "", "## Late", "", "*  Wait.", "", "## Lost");
    }
}
