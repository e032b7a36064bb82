package io.tocsin.cli.run.check;

import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.plugin.PluginJar;
import io.tocsin.plugin.PluginReader;
import io.tocsin.plugin.PluginSettings;
import java.util.ArrayList;
import java.util.List;

/** Finds the verticles that a member could not deploy from their jars. It runs none of their code. */
public final class VerticleCheck {
    private VerticleCheck() {}

    /** The errors and warnings, each at the key {@code jar} of its entry. */
    public static List<RuleProblem> found(LoadedConfig loaded) {
        List<RuleProblem> found = new ArrayList<>();
        for (PluginSettings verticle : loaded.settings().verticles()) {
            try {
                PluginJar.check(verticle).ifPresent(warning -> found.add(problem(loaded, verticle, warning, true)));
            } catch (PluginJar.UnusableException unusable) {
                found.add(problem(loaded, verticle, unusable.getMessage(), false));
            }
        }
        return found;
    }

    private static RuleProblem problem(LoadedConfig loaded, PluginSettings verticle, String message, boolean warning) {
        String entry = PluginReader.SECTION + "." + verticle.name();
        String[] parts = message.split("; ", 2);
        RuleProblem at = ReferenceCheck.warning(
                loaded, entry + ".jar", entry + ": " + parts[0], parts.length > 1 ? parts[1] : "");
        return new RuleProblem(at.file(), at.line(), at.column(), at.what(), at.hint(), warning);
    }
}
