package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.web.Browser;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The three outages reach the right people and the web UI, which is what the other cases of the fleet start from. */
class FleetOutageCases extends FleetCases {
    @Test
    void eachTeamHearsOfItsOwnOutages() {
        await().untilAsserted(() -> {
            fleet.deliverSms();
            assertThat(fleet.slack.get("db-chat").messages().toString()).contains("db-primary-01");
            assertThat(fleet.slack.get("web-chat").messages().toString()).contains("sw1", "app-1");
            assertThat(fleet.ntfy.get("ann").received().toString()).contains("db-primary-01");
            assertThat(fleet.ntfy.get("cem").received().toString()).contains("sw1");
            assertThat(smsTo("+436601000001")).contains("db-primary-01");
            assertThat(smsTo("+436601000003")).contains("sw1");
            assertThat(fleet.mail.messages().toString()).contains("db-primary-01");
        });
        assertThat(fleet.slack.get("db-chat").messages().toString()).doesNotContain("web-1", "app-1");
        assertThat(fleet.ntfy.get("bob").received()).isEmpty();
        assertThat(fleet.run("alerts").out()).contains("sw1");
    }

    private static String smsTo(String number) {
        return fleet.twilio.messages().stream()
                .filter(sms -> sms.to().equals(number))
                .map(FakeTwilio.Sms::body)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void alertsAreOnTheFirstView() {
        try (Browser.Tab tab = open("now")) {
            assertThat(tab.page().getByText("may be down").first()).isVisible();
            FleetBrowser.inspect(tab, "outages");
        }
    }
}
