package io.tocsin.cli.run;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.cli.run.importer.alerting.PrometheusImport;
import java.nio.file.Path;
import java.util.List;

/**
 * The files that {@code import} was given, told apart by their content.
 *
 * @param alertmanager the file of an Alertmanager; null if there is none
 * @param prometheus has the configuration of a Prometheus and all rule files; null if there are none
 */
record ImportSources(Path alertmanager, PrometheusImport prometheus) {
    /** Reads them. A file that is none of Prometheus is taken for Alertmanager's, whose import then says what it lacks. */
    static ImportSources of(List<Path> files) {
        PrometheusImport prometheus = new PrometheusImport();
        Path alertmanager = null;
        Path configuration = null;
        for (Path file : files) {
            List<SourceNode> documents = SourceNode.readAll(file);
            if (documents.stream().anyMatch(PrometheusImport::hasRules)) {
                prometheus.addRules(file);
            } else if (documents.stream().anyMatch(PrometheusImport::isConfiguration)) {
                configuration = only(configuration, file, "both are the configuration of a Prometheus");
                prometheus.addConfiguration(file, SourceNode.read(file));
            } else if (files.size() == 1
                    || documents.stream().anyMatch(one -> !one.entries().isEmpty())) {
                alertmanager = only(alertmanager, file, "neither has groups of rules, scrape_configs or rule_files");
            }
        }
        return new ImportSources(alertmanager, alertmanager != null && files.size() == 1 ? null : prometheus);
    }

    private static Path only(Path before, Path file, String why) {
        if (before != null) {
            throw Exit.failure(before + " and " + file + ": " + why
                    + "; allowed: one prometheus.yml, one alertmanager.yml, and any number of rule files");
        }
        return file;
    }
}
