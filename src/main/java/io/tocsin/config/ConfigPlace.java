package io.tocsin.config;

import io.tocsin.platform.settings.SettingPlace;

/**
 * The place where a value was written; printed before a problem.
 *
 * @param source the kind of place
 * @param text {@code config/tocsin.yaml:12:5}, {@code --set http.port} or {@code TOCSIN__HTTP__PORT}
 * @param line the line in the file, from 1; 0 outside files and for a whole file
 * @param column the column in the file, from 1; 0 outside files and for a whole file
 */
public record ConfigPlace(Source source, String text, int line, int column) {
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

    static ConfigPlace of(SettingPlace place) {
        return new ConfigPlace(Source.valueOf(place.source().name()), place.text(), place.line(), place.column());
    }

    SettingPlace asRead() {
        return new SettingPlace(SettingPlace.Source.valueOf(source.name()), text, line, column);
    }
}
