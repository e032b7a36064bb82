package io.tocsin.collect.metrics;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.sources.HeapBudget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Makes mappers that have the default mappings, or a single one. */
public final class ShippedMappings {
    private ShippedMappings() {}

    /** With the default mappings. */
    public static MetricsMapper mapper() throws Exception {
        return within(HeapBudget.unlimited());
    }

    /** The same within a budget. */
    public static MetricsMapper within(HeapBudget budget) throws Exception {
        return of(Path.of("config/tocsin.yaml"), budget);
    }

    /** With one mapping in their place, which it writes into a folder. */
    public static MetricsMapper replacedBy(String yaml, Path folder) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("exporters")).resolve("shop.yaml"), yaml);
        return of(Files.writeString(folder.resolve("tocsin.yaml"), "{}"), HeapBudget.unlimited());
    }

    private static MetricsMapper of(Path config, HeapBudget budget) throws Exception {
        ExporterSettings exporters = ConfigLoader.load(config, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .sources()
                .exporters();
        return new MetricsMapper(MappingSettings.DEFAULT, exporters, Set.of(), 1000, budget, new SimpleMeterRegistry());
    }
}
