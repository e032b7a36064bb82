package io.tocsin.cli.run.check;

import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleProblem;
import java.util.List;

/** Advises {@code watchdog.needs_delivery}, which is off by default so that an upgrade stops nobody's heartbeats. */
public final class WatchdogCheck {
    private static final String KEY = "watchdog.needs_delivery";

    private WatchdogCheck() {}

    /** One warning if there is a watchdog and the key is set to neither value; otherwise none. */
    public static List<RuleProblem> found(LoadedConfig loaded) {
        boolean unset = loaded.values().stream()
                .anyMatch(value -> value.key().equals(KEY) && value.from().equals("default"));
        return loaded.settings().watchdog() == null || !unset
                ? List.of()
                : List.of(ReferenceCheck.warning(
                        loaded,
                        "watchdog.url",
                        "the heartbeats go on while a critical alert reaches nobody",
                        "set " + KEY + " to true, or to false if that is intended"));
    }
}
