package io.tocsin.config;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.YamlNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Finds the conversion for a site's scenarios. It reads no other settings, so that scenarios also run where the secrets of the
 * configuration are missing, as in CI.
 */
public final class SiteConversion {
    private SiteConversion() {}

    /**
     * That of a configuration file and its mappings.
     *
     * @param file may be missing; null for none
     */
    public static Conversion.Loader of(Path file, Map<String, String> environment) {
        return () -> read(new ConfigSource(file, file != null, Map.of(), environment, Overrides.NONE));
    }

    /**
     * That of a running member as it is saved, so that a mapping and its scenario can change in one edit. While the files have a
     * mistake, which their own reload reports, it is that of the start.
     */
    public static Conversion.Loader of(Settings atStart) {
        Conversion started = new Conversion(
                atStart.sources().mapping(),
                atStart.sources().exporters(),
                atStart.telemetry().infoLabels());
        return () -> {
            try {
                return atStart.origin().canBeReloaded() ? read(atStart.origin().source()) : started;
            } catch (IOException reportedByTheReload) {
                return started;
            }
        };
    }

    private static Conversion read(ConfigSource source) throws IOException {
        ProblemCollector report = new ProblemCollector();
        YamlNode.Mapping tree = ConfigLoader.tree(
                source, ConfigFile.read(source.present(), report).keys(), report);
        Conversion conversion = Conversion.read(new ConfigSection(Kinds.KEYS, tree, report), report);
        if (report.failed()) {
            throw new IOException(ConfigProblems.of(report.problems(), report)
                    .problems()
                    .get(0)
                    .toString());
        }
        return conversion;
    }
}
