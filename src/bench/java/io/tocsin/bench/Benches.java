package io.tocsin.bench;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.Settings;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The benches of {@code tocsin bench}.
 *
 * @param engine cost of a reading in the rule engine, on one thread
 * @param cluster takeover and throughput of three members
 * @param ingest readings a second over HTTP
 * @param latency time from a request to PagerDuty
 * @param storm very many alerts at once
 * @param growth cost by number of series, rules, alerts, clusters and lanes
 * @param idle memory and CPU of a small installation without alerts
 * @param features time of each feature on a small and a large site
 */
public record Benches(
        Bench<Engine> engine,
        Bench<Cluster> cluster,
        Bench<Ingest> ingest,
        Bench<Latency> latency,
        Bench<Storm> storm,
        Bench<Growth> growth,
        Bench<Idle> idle,
        Bench<Features> features) {

    /** One bench; {@code P} is what its options set. */
    @FunctionalInterface
    public interface Bench<P> {
        /**
         * Measures and prints; removes everything that it started or wrote.
         *
         * @param plan what to measure, and how much
         * @param terminal where to print
         * @param output the form of the output
         * @return the exit code
         */
        int run(P plan, Terminal terminal, ProductServices.OutputOptions output) throws Exception;
    }

    /**
     * Options of {@code bench features}.
     *
     * @param servers those of the small site
     * @param only parts of the names of the features to time; empty for all
     * @param launcher that of the installation to measure
     * @param other that of another installation to measure in turn; null for none
     */
    public record Features(int servers, List<String> only, Path launcher, Path other) {}

    /** A measurement of the rule engine. */
    public enum EnginePart {
        /** Readings a second, beside Drools alone and a plain loop. */
        RATES,
        /** The same with 500,000 series. */
        RATES_500K,
        /** The conversion of an exporter's samples. */
        CONVERT,
        /** A step of a sum and of a total. */
        SUMS,
        /** Series with windows, which are also saved and restored. */
        WINDOWS,
        /** New alerts among silences, with a cause and with a table of routes. */
        ALERTS,
        /** Open alerts that escalate. */
        LADDER,
        /** The bytes of a series and of an alert. */
        HEAP
    }

    /**
     * Options of {@code bench engine}.
     *
     * @param seconds length of each measurement, seconds
     * @param series number of series
     * @param parts what to measure
     */
    public record Engine(int seconds, int series, Set<EnginePart> parts) {
        /** With all parts. */
        public Engine(int seconds, int series) {
            this(seconds, series, EnumSet.allOf(EnginePart.class));
        }
    }

    /** A measurement of three members. */
    public enum ClusterPart {
        /** The owner of a cluster is killed. */
        TAKEOVER,
        /** The owner of a cluster freezes. */
        FREEZE,
        /** The owner of a cluster is stopped normally. */
        HANDOVER,
        /** Readings a second, and the cost of forwarding them to another member. */
        THROUGHPUT
    }

    /**
     * Options of {@code bench cluster}.
     *
     * @param settings the configuration, of which only the store is used
     * @param parts what to measure
     * @param kills how often an owner is killed
     * @param freezes how often an owner is frozen
     * @param handovers how often an owner is stopped
     * @param seconds length of each measurement of throughput, seconds
     */
    public record Cluster(
            Settings settings, Set<ClusterPart> parts, int kills, int freezes, int handovers, int seconds) {}

    /** The form in which readings are sent. */
    public enum Form {
        /** Many readings in a request, one a line. */
        NDJSON,
        /** Many readings in a request, as a JSON array. */
        ARRAY,
        /** One reading in a request. */
        SINGLE,
        /** None: the appliance scrapes them. */
        SCRAPE,
        /** Prometheus' remote write, version 1.0. */
        REMOTE_WRITE,
        /** OTLP of OpenTelemetry, as protobuf. */
        OTLP
    }

    /**
     * Options of {@code bench ingest}.
     *
     * @param seconds length of each measurement, seconds
     * @param series number of series
     * @param forms the forms to measure, one after the other
     * @param every interval of scrapes and of Prometheus' evaluation, seconds
     * @param other the jar of another version to measure in turn; null for none
     */
    public record Ingest(int seconds, int series, Set<Form> forms, int every, Path other) {}

    /**
     * Options of {@code bench latency}.
     *
     * @param alerts number of alerts at each rate of other readings
     * @param other the jar of another version to measure in turn; null for none
     */
    public record Latency(int alerts, Path other) {}

    /** A measurement of alert storms. */
    public enum StormPart {
        /** The first and the third storm of a process, beside Alertmanager. */
        RATE,
        /** Larger storms in a small heap, with deliveries, queries and resolutions. */
        HEAP
    }

    /**
     * Options of {@code bench storm}.
     *
     * @param parts what to measure
     * @param rateAlerts number of alerts at once in {@link StormPart#RATE}
     * @param heapAlerts the same in {@link StormPart#HEAP}
     * @param rounds how often each process is started in {@link StormPart#RATE}
     * @param other the jar of another version to measure in the same rounds; null for none
     */
    public record Storm(Set<StormPart> parts, int rateAlerts, int heapAlerts, int rounds, Path other) {}

    /**
     * Options of {@code bench growth}.
     *
     * @param seconds length of each measurement, seconds
     * @param svg the file for the chart; null for none
     */
    public record Growth(int seconds, Path svg) {}

    /**
     * Options of {@code bench idle}.
     *
     * @param after time from the start of a process until its CPU time is measured, seconds
     * @param seconds length of that measurement, seconds
     * @param other the jar of another version to measure at the same time; null for none
     * @param servers how many servers are scraped
     * @param outage how many of them die and return after the measurement; 0 for no outage
     * @param evaluateEvery the intervals at which the peers evaluate their rules, seconds; each has peers of its own
     * @param faults whether all products have to alert on the same faults at the end
     */
    public record Idle(
            int after, int seconds, Path other, int servers, int outage, List<Integer> evaluateEvery, boolean faults) {
        /** With peers that evaluate every 15 seconds, and without faults. */
        public Idle(int after, int seconds, Path other, int servers, int outage) {
            this(after, seconds, other, servers, outage, List.of(15), false);
        }

        /** With 30 servers and no outage. */
        public Idle(int after, int seconds, Path other) {
            this(after, seconds, other, 30, 0);
        }
    }
}
