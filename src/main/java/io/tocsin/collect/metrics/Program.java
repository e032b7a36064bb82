package io.tocsin.collect.metrics;

import java.util.List;

/**
 * A program as a mapping declares it below {@code programs}: how to find its exporter, and how to tell that it runs without one.
 *
 * @param id its key, such as {@code redis}, after which {@code tocsin add} names the scrape job
 * @param name what people call it, such as {@code Redis}
 * @param metrics a page that has one of these metrics is about this program
 * @param ports where its exporter usually answers
 * @param units the units of systemd in which it runs; {@code *} stands for any characters
 * @param debianPackage the package with its exporter; null if there is none
 * @param setup what else gives it an exporter, as a command or in a few words; null if that is unknown
 * @param replaces the id of a program whose name is wrong for a page that fits both, as Linux is for a page of BSD; may be null
 */
public record Program(
        String id,
        String name,
        List<String> metrics,
        List<Endpoint> ports,
        List<String> units,
        String debianPackage,
        String setup,
        String replaces) {
    public Program {
        metrics = List.copyOf(metrics);
        ports = List.copyOf(ports);
        units = List.copyOf(units);
    }

    /**
     * Where on a host an exporter answers.
     *
     * @param port from 1 to 65535
     * @param path of its metrics
     */
    public record Endpoint(int port, String path) {
        /** The path of most exporters. */
        public static final String USUAL_PATH = "/metrics";
    }

    /** Whether this is a usual port of its exporter. */
    public boolean usesPort(int port) {
        return ports.stream().anyMatch(one -> one.port() == port);
    }

    /** What gives it an exporter, such as {@code sudo apt install prometheus-redis-exporter}. */
    public String advice() {
        return setup != null
                ? setup
                : debianPackage != null ? "sudo apt install " + debianPackage : "install its exporter";
    }
}
