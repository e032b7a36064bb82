package io.tocsin.platform.settings;

import io.tocsin.model.Text;

/**
 * One problem that a reader of settings has found.
 *
 * @param place where it is
 * @param key the dotted key, {@code receivers.slack.url}; empty for the file as a whole
 * @param what what was found and what is allowed
 */
public record SettingProblem(SettingPlace place, String key, String what) {
    /** {@code config/tocsin.yaml:12:5: receivers.slack.url: set either url or url_file, not both}. */
    @Override
    public String toString() {
        return Text.clean(place.text()) + ": " + message();
    }

    /** The key and the problem, without the place. */
    public String message() {
        boolean placeHasKey = place.source() == SettingPlace.Source.COMMAND_LINE
                && place.text().equals("--set " + key);
        return Text.clean((key.isEmpty() || placeHasKey ? "" : key + ": ") + what);
    }
}
