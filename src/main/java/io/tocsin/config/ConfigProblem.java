package io.tocsin.config;

import io.tocsin.platform.settings.SettingProblem;
import java.util.List;

/**
 * One problem of the configuration.
 *
 * @param place where it is
 * @param key the dotted key, {@code receivers.slack.url}; empty for the file as a whole
 * @param what what was found and what is allowed
 */
public record ConfigProblem(ConfigPlace place, String key, String what) {
    /** {@code config/tocsin.yaml:12:5: receivers.slack.url: set either url or url_file, not both}. */
    @Override
    public String toString() {
        return asRead().toString();
    }

    /** The key and the problem, without the place. */
    public String message() {
        return asRead().message();
    }

    /** The problems that readers have found, as programs that load a configuration get them. */
    static List<ConfigProblem> of(List<SettingProblem> found) {
        return found.stream()
                .map(one -> new ConfigProblem(ConfigPlace.of(one.place()), one.key(), one.what()))
                .toList();
    }

    private SettingProblem asRead() {
        return new SettingProblem(place.asRead(), key, what);
    }
}
