package io.tocsin.config;

import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.InitialValues;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which value of {@code defaults} routes alerts. apt and git replace a file that nobody has edited, so its value is nobody's
 * decision. If the rota comes from variables or options, that value must therefore not change who is called.
 */
final class RoutingDefaults {
    private static final Set<String> ESCALATED_TO = Set.of(DefaultRoute.ROTA, "manager");

    private RoutingDefaults() {}

    /** Whether {@code defaults} is the only key that the file sets, and no variable or option overrides it. */
    static boolean areOfUneditedFile(YamlNode.Mapping tree) {
        YamlNode value = tree.get(InitialValues.KEY);
        if (value == null || value.place().source() != SettingPlace.Source.FILE) {
            return false;
        }
        // the initial values have the place of the key
        SettingPlace own = tree.place(InitialValues.KEY);
        return tree.entries().values().stream()
                .map(YamlNode.Entry::key)
                .noneMatch(place -> file(place).equals(file(own)) && !place.equals(own));
    }

    /** The files of exporters add keys too. */
    private static String file(SettingPlace place) {
        return place.text().replaceFirst(":\\d+:\\d+$", "");
    }

    /** The settings with the value that counts. Warns if that is not the one in the file. */
    static OnCallSettings applied(OnCallSettings onCall, Set<String> receivers, ConfigSection root, boolean unedited) {
        int defaults = root.value(InitialValues.KEY);
        boolean callsPeople = Stream.of(
                        receivers,
                        onCall.rotas().keySet(),
                        onCall.people().keySet(),
                        onCall.routedLike().values())
                .anyMatch(names -> names.stream().anyMatch(ESCALATED_TO::contains));
        if (defaults < OnCallSettings.ROTA_DEFAULTS || !unedited || !callsPeople) {
            return onCall.withDefaults(defaults);
        }
        int former = OnCallSettings.ROTA_DEFAULTS - 1;
        root.warning(
                InitialValues.KEY,
                "routes alerts as " + former + " does, because an upgrade may have replaced this unedited file;"
                        + " set TOCSIN__DEFAULTS=" + defaults + " to page oncall at once, or TOCSIN__DEFAULTS=" + former
                        + " to keep it so");
        return onCall.withDefaults(former);
    }
}
