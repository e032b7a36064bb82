package io.tocsin.config;

import io.tocsin.oncall.DefaultRoute;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.YamlNode;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out for a site's scenarios whom the default routes reach there. It looks only at the written keys, so that it also works where
 * the secrets of the configuration are missing, as in CI.
 */
public final class SiteRoutes {
    private SiteRoutes() {}

    /**
     * Those of the {@link DefaultRoute#OPTIONAL} names for which a configuration has nobody.
     *
     * @param file may be missing
     */
    public static Set<String> missing(Path file, Map<String, String> environment) {
        ConfigSource source = new ConfigSource(file, true, Map.of(), environment, Overrides.NONE);
        ProblemCollector ignored = new ProblemCollector();
        YamlNode tree = ConfigLoader.tree(
                source, ConfigFile.read(source.present(), ignored).keys(), ignored);
        Set<String> missing = new HashSet<>(DefaultRoute.OPTIONAL);
        if (Stream.of(at(tree, "receivers"), at(at(tree, "oncall"), "rotas"), at(at(tree, "oncall"), "people"))
                .anyMatch(names -> at(names, DefaultRoute.ROTA) != null)) {
            missing.remove(DefaultRoute.ROTA);
        }
        if (at(tree, "receivers") instanceof YamlNode.Mapping receivers) {
            for (YamlNode.Entry receiver : receivers.entries().values()) {
                if (at(receiver.value(), "alerts") instanceof YamlNode.Scalar alerts) {
                    missing.remove(new DefaultRoute(!"critical".equals(alerts.text()), null).nameInRules());
                }
            }
        }
        return missing;
    }

    private static YamlNode at(YamlNode node, String key) {
        return node instanceof YamlNode.Mapping keys ? keys.get(key) : null;
    }
}
