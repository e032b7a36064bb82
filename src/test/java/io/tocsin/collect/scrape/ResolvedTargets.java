package io.tocsin.collect.scrape;

import io.tocsin.collect.MappingSettings;
import io.tocsin.model.Head;
import java.util.List;
import java.util.TreeMap;

/** Shows tests of other packages what a job would scrape. */
public final class ResolvedTargets {
    private ResolvedTargets() {}

    /** Each target in the configuration and its files, as {@code URL {label=value, …}}. */
    public static List<String> of(ScrapeSettings job) {
        return ConfiguredTargets.targets(job, MappingSettings.DEFAULT, Head.DEFAULT_CLUSTER, "here").stream()
                .map(target -> target.address().url() + " " + new TreeMap<>(target.labels()))
                .toList();
    }
}
