package io.tocsin.collect;

import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import java.time.Duration;

/** Reads the key {@code timeout} of a source that polls at the interval {@code every}. */
public final class TimeoutReader {
    private TimeoutReader() {}

    /**
     * Reads the time limit of one poll, and reports one that is longer than the interval.
     *
     * @param usual the default, unless the interval is shorter
     */
    public static Duration read(ConfigSection entry, Duration usual) {
        Duration every = entry.value("every");
        Duration timeout = entry.byDefault("timeout", every.compareTo(usual) < 0 ? every : usual)
                .value("timeout");
        if (timeout.compareTo(every) > 0) {
            entry.problem("timeout", "is longer than every; allowed: up to " + Text.duration(every));
        }
        return timeout;
    }
}
