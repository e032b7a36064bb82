package io.tocsin.collect.metrics;

import io.tocsin.collect.MappingSettings;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import java.io.IOException;
import java.util.Set;

/**
 * The settings that decide which readings a sample gives.
 *
 * @param mapping the labels that name clusters and nodes
 * @param exporters the mappings of exporters
 * @param infoLabels names of the labels that distinguish no series
 */
public record Conversion(MappingSettings mapping, ExporterSettings exporters, Set<String> infoLabels) {
    public Conversion {
        infoLabels = Set.copyOf(infoLabels);
    }

    /** Reads a conversion when it is needed. */
    @FunctionalInterface
    public interface Loader {
        /**
         * Reads it. Blocks.
         *
         * @throws IOException with the first mistake in its files
         */
        Conversion load() throws IOException;
    }

    /** That of a site which has configured nothing, with the mappings of this build. */
    public static Conversion shipped() {
        return Shipped.CONVERSION;
    }

    /** Reads these settings alone from a configuration that has the {@linkplain ExportersReader#addFiles files of the mappings}. */
    public static Conversion read(ConfigSection root, ProblemCollector report) {
        return new Conversion(
                root.section("collect").section("mapping").build(MappingSettings.class),
                ExportersReader.read(root, report),
                Set.copyOf(root.section("telemetry").list("info_labels")));
    }

    /** The same with other mappings of exporters. */
    public Conversion with(ExporterSettings others) {
        return new Conversion(mapping, others, infoLabels);
    }

    /** Is read on first use. */
    private static final class Shipped {
        static final Conversion CONVERSION = load();

        private static Conversion load() {
            ProblemCollector report = new ProblemCollector();
            YamlNode.Mapping root = new YamlNode.Mapping(SettingPlace.NOWHERE);
            ExportersReader.addShipped(root, report);
            return read(new ConfigSection(Key.COMMON, root, report), report);
        }
    }
}
