package io.tocsin.it;

import static org.awaitility.Awaitility.await;

import io.tocsin.model.Text;
import java.time.Duration;

/** Durations that a system property can extend. */
public final class TestDuration {
    private TestDuration() {}

    /** The value of {@code -Dkey=60s}, or else a default that is short enough for every build. */
    public static Duration of(String key, Duration usual) {
        String configured = System.getProperty(key);
        return configured == null ? usual : Text.duration(configured);
    }

    /** Waits until a duration has passed since an instant of {@code System.nanoTime}. */
    public static void until(long beganNanos, Duration lasts) {
        await().atMost(lasts.plusMinutes(2)).until(() -> System.nanoTime() - beganNanos >= lasts.toNanos());
    }
}
