package io.tocsin.notify.template;

import java.time.ZoneOffset;

/** Creates values of this package with defaults for what most tests leave open. */
public final class TemplateFixtures {
    private TemplateFixtures() {}

    /** With times in UTC, without the output of jobs. */
    public static WordingSettings wordingSettings(String title, String text) {
        return new WordingSettings(title, text, ZoneOffset.UTC, false, true);
    }
}
