package io.tocsin.collect.scrape;

import io.tocsin.platform.settings.ConfigSection;
import java.util.List;
import java.util.Optional;

/** Finds targets in files, as Prometheus' {@code file_sd_configs} does. */
public final class FileDiscoveryKind extends DiscoveryKind<ScrapeSettings.Files> {
    /** Creates the kind {@code files}. */
    public FileDiscoveryKind() {
        super("files", ScrapeSettings.Files.class);
    }

    @Override
    Optional<ScrapeSettings.Files> read(ConfigSection job) {
        List<String> names = job.list("files");
        return names.isEmpty() && job.isValid("files")
                ? Optional.empty()
                : Optional.of(new ScrapeSettings.Files(names));
    }

    @Override
    List<TargetSource> sources(ScrapeSettings.Files files, TargetDiscovery.Scope scope) {
        return files.names().stream()
                .map(name -> new TargetFiles(name).source(scope.workers()))
                .toList();
    }
}
