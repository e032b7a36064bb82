package io.tocsin.plugin;

import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.ConfigSection;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/**
 * Reads an entry of {@code verticles}. It does not open the jar, because a broken one must keep neither a start nor an urgent edit
 * of the configuration from going into force.
 */
public final class PluginReader {
    /** The key of the section. */
    public static final String SECTION = "verticles";

    private PluginReader() {}

    public static PluginSettings read(ConfigSection entry) {
        Map<String, Object> config = entry.value("config");
        Map<String, Secret> secrets = entry.value("secrets");
        secrets.keySet().stream()
                .filter(config::containsKey)
                .forEach(key -> entry.problem("secrets", "has " + key + ", which config has too; keep one of them"));
        return new PluginSettings(
                entry.name(),
                entry.value("jar"),
                entry.text("class"),
                Secret.of(new JsonObject(config).encode()),
                secrets);
    }

    /** Whether a dotted key names the jar of a verticle, as {@code verticles.tickets.jar} does. */
    public static boolean isJar(String key) {
        return key.startsWith(SECTION + ".") && key.endsWith(".jar") && !isConfig(key) && !key.contains(".secrets.");
    }

    /** Whether a dotted key is within the {@code config} of a verticle, where no name means anything to Tocsin. */
    public static boolean isConfig(String key) {
        return key.startsWith(SECTION + ".") && key.indexOf(".config.", SECTION.length() + 1) > 0;
    }
}
