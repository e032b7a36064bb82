package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverTest {
    /** The second receiver of a person waits for an acknowledgement; one that comes in time is no news there. */
    @ParameterizedTest
    @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
    void acknowledgementThatCameInTimeIsNotSent(boolean first, boolean routed, boolean skipped) {
        Notification one = SampleNotifications.notification("ann-mail", "n1", 3, ChangeKind.ACKNOWLEDGED);
        Notification planned = new Notification(
                one.alert(),
                one.receiver(),
                one.change(),
                null,
                one.detail(),
                first,
                false,
                routed,
                false,
                one.createdAt(),
                one.state(),
                null,
                one.createdAt(),
                one.attempts(),
                null);
        assertThat(Receiver.skipsMessage(planned, "unknown").isPresent()).isEqualTo(skipped);
    }
}
