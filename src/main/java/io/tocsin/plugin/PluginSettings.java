package io.tocsin.plugin;

import io.tocsin.platform.secret.Secret;
import java.nio.file.Path;
import java.util.Map;

/**
 * An entry of {@code verticles}.
 *
 * @param name the name of the entry, which the log and the alert about it show
 * @param jar the file with its classes; it may be missing
 * @param className the binary name of the verticle, such as {@code com.example.TicketVerticle}
 * @param config a JSON object that the verticle gets as {@code config()}; it may contain passwords
 * @param secrets further texts of {@code config()}, by their keys
 */
public record PluginSettings(String name, Path jar, String className, Secret config, Map<String, Secret> secrets) {
    public PluginSettings {
        secrets = Map.copyOf(secrets);
    }
}
