package io.tocsin.cli.run.importer.scrape;

import io.tocsin.cli.run.importer.SourceNode;
import java.util.regex.Pattern;

/** Leaves a job in Prometheus. The message is the reason, and repeats no value that can be a secret. */
final class Untranslatable extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A placeholder of Helm, Jinja or envsubst. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[{%]|\\$\\{[A-Z_]");

    Untranslatable(String reason) {
        super(reason, null, false, false);
    }

    Untranslatable(SourceNode value, String what) {
        this(value.key() + " in line " + value.line() + " " + what);
    }

    /** A single value, unless it has a placeholder. */
    static String text(SourceNode value) {
        if (PLACEHOLDER.matcher(value.text()).find()) {
            throw new Untranslatable(value, "has a placeholder; import the file that the template renders");
        }
        return value.text();
    }

    /** Throws if a mapping has a key that no one has asked for; the key is the reason. */
    static void ifUnread(SourceNode mapping) {
        if (!mapping.unread().isEmpty()) {
            throw new Untranslatable(mapping.unread().getFirst().key());
        }
    }
}
