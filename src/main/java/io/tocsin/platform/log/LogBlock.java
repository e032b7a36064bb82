package io.tocsin.platform.log;

import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * A log message of several lines: a title and aligned fields, for parts that start or stop.
 * {@code LogBlock.of("★ session active").with("Cluster", "main").with("Lane", 0).toString()} gives
 *
 * <pre>
 * ★ session active
 * Cluster: main
 * Lane:    0
 * </pre>
 *
 * Values are cleaned, so every line break in the text is intended.
 */
public final class LogBlock {
    private record Field(String name, String value) {}

    private final String title;
    private final List<Field> fields = new ArrayList<>();

    private LogBlock(String title) {
        this.title = Text.clean(title);
    }

    /** A block with this title, which begins with a symbol. */
    public static LogBlock of(String title) {
        return new LogBlock(title);
    }

    /** Adds a field, unless its value is null. */
    public LogBlock with(String name, Object value) {
        if (value != null) {
            fields.add(new Field(Text.clean(name), Text.clean(value.toString())));
        }
        return this;
    }

    /** The title and one line per field, with aligned values. */
    @Override
    public String toString() {
        int width = fields.stream().mapToInt(f -> f.name().length()).max().orElse(0);
        StringBuilder text = new StringBuilder(title);
        for (Field field : fields) {
            text.append('\n').append(field.name()).append(':');
            text.append(" ".repeat(width - field.name().length() + 1)).append(field.value());
        }
        return text.toString();
    }
}
