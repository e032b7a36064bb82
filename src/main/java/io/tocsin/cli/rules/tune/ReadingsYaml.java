package io.tocsin.cli.rules.tune;

import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Writes readings for a scenario as a guard has them, with a placeholder for what looks like a secret, a mail address or a phone number. */
public final class ReadingsYaml {
    private final SensitiveValues sensitive = new SensitiveValues(true);

    /**
     * The items of {@code readings} of a case.
     *
     * @param readings in the order of their receipt; of those before the beginning, it takes what is still fresh
     * @param exact false to even out times and round numbers
     */
    public String items(List<Telemetry> readings, Instant begin, Duration defaultTtl, boolean exact) {
        GuardText text = new GuardText(begin, exact);
        GuardReadings.from(readings, begin).forEach(one -> text.add(one, defaultTtl, sensitive));
        return text.readings();
    }

    /** A text as a value of YAML, with the same placeholders as the readings so far. */
    public String text(String text) {
        return GuardText.value(sensitive.derived(text));
    }
}
