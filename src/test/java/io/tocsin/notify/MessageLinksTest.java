package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageLinksTest {
    private static final Notification NOTIFICATION =
            SampleNotifications.notification("mail", "n1", 1, ChangeKind.FIRED);

    private static Optional<String> answer(String base) {
        return new MessageLinks(base, any -> Optional.of("/answer/a.b")).answer(NOTIFICATION);
    }

    @Test
    void answerIsBelowThePage() {
        assertThat(answer("https://tocsin.example.org/")).contains("https://tocsin.example.org/answer/a.b");
        assertThat(answer("http://10.0.0.5:8626/alerts")).contains("http://10.0.0.5:8626/alerts/answer/a.b");
        assertThat(answer(null)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://127.0.0.1:8626", "https://localhost", "http://[::1]:8626", "http://127.1.2.3"})
    void addressOfThisHostAloneHasNoAnswer(String base) {
        assertThat(answer(base)).isEmpty();
    }
}
