package io.tocsin.config;

import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingValue;
import java.util.List;

/**
 * A valid configuration.
 *
 * @param settings the settings
 * @param warnings settings that are allowed but probably not intended
 * @param values every key with the value in force, secrets as stars, in the order in which they are read
 */
public record LoadedConfig(Settings settings, List<ConfigProblem> warnings, List<Value> values) {
    public LoadedConfig {
        warnings = List.copyOf(warnings);
        values = List.copyOf(values);
    }

    /** The settings with the warnings and values that were collected while they were read. */
    static LoadedConfig of(Settings settings, ProblemCollector report) {
        return new LoadedConfig(settings, ConfigProblem.of(report.warnings()), Value.of(report.values()));
    }

    /**
     * One value in force.
     *
     * @param key the dotted key
     * @param shown the value as it may be shown
     * @param from where it was set, {@code default} if nowhere
     */
    public record Value(String key, String shown, String from) {
        static List<Value> of(List<SettingValue> read) {
            return read.stream()
                    .map(one -> new Value(one.key(), one.shown(), one.from()))
                    .toList();
        }
    }
}
