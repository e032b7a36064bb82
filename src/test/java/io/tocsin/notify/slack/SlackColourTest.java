package io.tocsin.notify.slack;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.Digest;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Green says that something is repaired. */
class SlackColourTest {
    @Test
    void oneUnconfirmedEndKeepsAMessageAboutSeveralFromBeingGreen() {
        Notification repaired = SampleNotifications.notification(
                "slack",
                SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.RESOLVED, 2),
                ChangeKind.RESOLVED);
        Digest both = new Digest(
                List.of(repaired, SampleNotifications.closedUnconfirmed("slack", "a")), SampleNotifications.T0);

        assertThat(SlackMessage.colour(repaired.alert())).isEqualTo("good");
        assertThat(SlackMessage.colour(both.notifications().get(0).alert())).isEqualTo("#2f81f7");
        assertThat(both.title(ZoneOffset.UTC)).isEqualTo("2 alerts closed, 1 of them unconfirmed");
    }
}
