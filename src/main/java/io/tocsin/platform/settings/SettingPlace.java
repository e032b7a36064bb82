package io.tocsin.platform.settings;

/**
 * The place where a value was written; printed before a problem.
 *
 * @param source the kind of place
 * @param text {@code config/tocsin.yaml:12:5}, {@code --set http.port} or {@code TOCSIN__HTTP__PORT}
 * @param line the line in the file, from 1; 0 outside files and for a whole file
 * @param column the column in the file, from 1; 0 outside files and for a whole file
 */
public record SettingPlace(Source source, String text, int line, int column) {
    /** The kinds of places, in ascending priority. */
    public enum Source {
        /** The value is not set. */
        DEFAULT,
        /** The YAML file. */
        FILE,
        /** An environment variable. */
        ENVIRONMENT,
        /** The command line. */
        COMMAND_LINE
    }

    /** The place of a default. */
    public static final SettingPlace NOWHERE = new SettingPlace(Source.DEFAULT, "default", 0, 0);

    /** A place in a file; line and column from 1. */
    public static SettingPlace file(String file, int line, int column) {
        return new SettingPlace(Source.FILE, file + ":" + line + ":" + column, line, column);
    }

    /** A file as a whole, such as one that is missing. */
    public static SettingPlace file(String file) {
        return new SettingPlace(Source.FILE, file, 0, 0);
    }

    /** The option {@code --set} with a dotted key. */
    public static SettingPlace set(String key) {
        return new SettingPlace(Source.COMMAND_LINE, "--set " + key, 0, 0);
    }

    /** The environment variable of this name. */
    public static SettingPlace variable(String name) {
        return new SettingPlace(Source.ENVIRONMENT, name, 0, 0);
    }

    /** The place some lines further down; this one outside files. */
    SettingPlace below(int lines) {
        return source == Source.FILE ? file(text.replaceFirst(":\\d+:\\d+$", ""), line + lines, column) : this;
    }

    /** Whether the value is outside the file, where a list is one text. */
    boolean inline() {
        return source == Source.ENVIRONMENT || source == Source.COMMAND_LINE;
    }
}
