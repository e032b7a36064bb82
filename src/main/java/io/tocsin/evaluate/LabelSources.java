package io.tocsin.evaluate;

import io.tocsin.evaluate.SeriesMap.Listed;
import io.tocsin.evaluate.UnreadSeries.Row;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the sources of a node among its series, and the labels that each gives it. A scrape target or probe gives those of its
 * health check. The remaining series are one source for each {@code job} and {@code instance}, which gives the labels that they all
 * share, unless a target only relays them.
 */
final class LabelSources {
    private static final String CHECK = "check ";
    private static final String SERIES = "series";
    private static final String JOB = "job";
    private static final String INSTANCE = "instance";

    /** The check that {@code config/exporters/common.yaml} derives from the series {@code up} of a Prometheus. */
    static final String REMOTE_SCRAPE = "scrape";

    /** A Pushgateway adds this series to each group. */
    private static final String PUSHED = "push_time_seconds";

    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[?([^/]+?)]?:\\d+");

    /** These name a part of a node, or say how a reading has arrived. */
    private static final Set<String> PARTS = Set.of(
            "mount",
            "mountpoint",
            "device",
            "fstype",
            "disk",
            "interface",
            "cpu",
            "core",
            "le",
            "quantile",
            "check",
            "checkin",
            "label",
            "what",
            "metrics_path",
            "observer",
            "prometheus_replica",
            "reported_as");

    /** As labels, these would hide the fields of an alert from silences and routes. */
    private static final Set<String> FIELDS = Set.of("alertname", "cluster", "node", "subject", "severity");

    private LabelSources() {}

    /**
     * A source of a node.
     *
     * @param labels those that it gives the node; null if its series have no labels at all
     * @param declared whether they are those of a target or probe, so that one reading tells them all
     * @param reported whether it has reported to this session; otherwise it is known by a stored reading only
     * @param lastReport milliseconds since 1970
     */
    record Found(Map<String, String> labels, boolean declared, boolean reported, long lastReport) {}

    /** The sources of a node by their names, which are the same after a restart. */
    static Map<String, Found> of(SourceState node) {
        Map<String, Found> found = new HashMap<>();
        Set<String> targets = new HashSet<>();
        Map<String, Inferred> others = new HashMap<>();
        node.eachUnpacked(one -> {
            Reading reading = one.reading;
            if (declares(reading)) {
                HealthCheck check = (HealthCheck) reading;
                targets.add(process(check));
                found.merge(
                        CHECK
                                + check.checkName()
                                + (isScrape(check) || check.labels().containsKey(INSTANCE) ? process(check) : ""),
                        new Found(declared(check), true, one.wasFresh, one.lastReport),
                        (newer, older) -> newer.reported || !older.reported ? newer : older);
            } else if (reading instanceof HealthCheck check && check.labels().isEmpty()) {
                // a probe may have had labels before
                found.putIfAbsent(CHECK + check.checkName(), new Found(null, true, one.wasFresh, one.lastReport));
            } else if (one.wasFresh && !abstains(one)) {
                others.computeIfAbsent(process(reading), any -> new Inferred(reading))
                        .add(one);
            }
        });
        addPacked(node, others);
        others.forEach((process, series) -> {
            boolean gives = process.isEmpty() || !targets.contains(process) && !series.isRelayed();
            found.put(SERIES + process, new Found(gives ? series.labels() : Map.of(), false, true, series.lastReport));
        });
        return found;
    }

    /** A node may have thousands of packed series, so no reading is made of them. Most are of the same process as the one before. */
    private static void addPacked(SourceState node, Map<String, Inferred> byProcess) {
        Inferred last = null;
        for (Row one :
                node.packed().filter(row -> !row.page().isPresumed(row.row())).toList()) {
            if (last == null || !last.isOfSameProcess(one.labels())) {
                last = byProcess.computeIfAbsent(process(one.labels()), any -> new Inferred(one.newest()));
            }
            last.add(one);
        }
    }

    /** Whether the name of a source is that of a health check. */
    static boolean isCheck(String source, String check) {
        return (source + " ").startsWith(CHECK + check + " ");
    }

    /** Whether the name of a source is that of series with a {@code job}. */
    static boolean isSeriesOf(String source, String job) {
        return source.startsWith(SERIES + " " + job + " ");
    }

    /** The name of the source that the check of a scrape target is. */
    static String ofTarget(String check, Map<String, String> labels) {
        return CHECK + check + process(labels);
    }

    /** Whether a source has the labels that its series happen to share, and not those of a target, probe or check-in. */
    static boolean isInferred(String source) {
        return source.startsWith(SERIES);
    }

    /** Whether a reading is the health check of a scrape target or a probe, with the labels of that. */
    private static boolean declares(Reading reading) {
        return reading instanceof HealthCheck check
                && !check.labels().isEmpty()
                && (isScrape(check)
                        || check.observer() != null
                        || check.head().seriesLabels().isEmpty()
                                && !check.labels().containsKey(INSTANCE)
                                && !check.head().infoLabels().contains(Head.RELAYED));
    }

    private static boolean isScrape(HealthCheck check) {
        String job = check.labels().get(JOB);
        return job != null
                && (check.checkName().equals(job) || check.checkName().equals(REMOTE_SCRAPE));
    }

    private static Map<String, String> declared(HealthCheck check) {
        Map<String, String> labels = new HashMap<>(check.labels());
        if (isScrape(check)) {
            // readings have no label that says the same as their node
            labels.putIfAbsent(INSTANCE, labels.getOrDefault("reported_as", check.node()));
        }
        return ofNode(labels);
    }

    /** Whether a series says nothing about the labels of its node: it is an alert, or comes from a probe or from Tocsin itself. */
    private static boolean abstains(Series one) {
        Reading reading = one.reading;
        if (reading instanceof ComponentHealth health) {
            return health.labels().isEmpty() || health.details().containsKey("check");
        }
        return reading instanceof ExternalAlert || one.evidence == Series.Evidence.PRESUMED;
    }

    /** Tells the processes of a node apart; empty for a series without {@code job}. */
    private static String process(Reading reading) {
        return process(reading.labels());
    }

    private static String process(Map<String, String> labels) {
        String job = labels.get(JOB);
        return job == null ? "" : " " + job + " " + labels.getOrDefault(INSTANCE, "");
    }

    /** What is known of the series with one {@code job} and {@code instance}. */
    private static final class Inferred {
        private final Reading any;
        private final List<Listed> series = new ArrayList<>();
        private long lastReport = Long.MIN_VALUE;
        private boolean passedOn;
        private boolean describesHost;
        private boolean hasLabels;

        /** The last report of each kind of series; null until it is needed, as that takes each key apart. */
        private Map<String, Long> lastOfKind;

        private Inferred(Reading any) {
            this.any = any;
        }

        boolean isOfSameProcess(Map<String, String> labels) {
            return Objects.equals(labels.get(JOB), any.labels().get(JOB))
                    && Objects.equals(labels.get(INSTANCE), any.labels().get(INSTANCE));
        }

        void add(Listed one) {
            lastReport = Math.max(lastReport, one.lastReport());
            passedOn |= one.infoLabels().contains(Head.RELAYED) || PUSHED.equals(one.metricName());
            describesHost |= one.metricName() == null && one.newest() instanceof ResourceUsage;
            hasLabels |= !one.labels().isEmpty();
            series.add(one);
        }

        /** Whether series without a target on their node come from a Pushgateway, or from an exporter that runs elsewhere. */
        boolean isRelayed() {
            Matcher address = HOST_AND_PORT.matcher(any.labels().getOrDefault(INSTANCE, ""));
            return passedOn || !describesHost && address.matches() && !NodeNames.areOne(address.group(1), any.node());
        }

        /** The series of a node that dies turn stale one after the other, and none of them is replaced. */
        private boolean isReplaced(Listed one) {
            if (one.isFresh()) {
                return false;
            }
            if (lastOfKind == null) {
                lastOfKind = new HashMap<>();
                series.forEach(each -> lastOfKind.merge(kind(each), each.lastReport(), Math::max));
            }
            return lastOfKind.get(kind(one)) > (one.lastReport() + one.expiresAt()) / 2;
        }

        private static String kind(Listed one) {
            return one.metricName() == null ? one.newest().kind() : Metric.TYPE + ' ' + one.metricName();
        }

        /** The entry set of an immutable map would be searched from its start for each label. */
        private static boolean hasAll(Map<String, String> labels, Map<String, String> some) {
            for (Map.Entry<String, String> label : some.entrySet()) {
                if (!label.getValue().equals(labels.get(label.getKey()))) {
                    return false;
                }
            }
            return true;
        }

        /** The labels that all series share, without series that others of their kind have replaced; null if none has labels. */
        Map<String, String> labels() {
            if (!hasLabels) {
                return null;
            }
            Map<String, String> shared = null;
            for (Listed one : series) {
                Map<String, String> labels = one.labels();
                if (shared != null && hasAll(labels, shared) || isReplaced(one)) {
                    continue;
                }
                if (shared == null) {
                    shared = new HashMap<>(labels);
                } else {
                    shared.entrySet().removeIf(label -> !label.getValue().equals(labels.get(label.getKey())));
                }
            }
            return shared == null ? Map.of() : ofNode(shared);
        }
    }

    /** Those of some labels that can be labels of a node. */
    static Map<String, String> ofNode(Map<String, String> labels) {
        Map<String, String> left = new HashMap<>(labels);
        left.keySet().removeIf(name -> PARTS.contains(name) || FIELDS.contains(name) || name.startsWith("__"));
        left.values().removeIf(String::isEmpty);
        return Map.copyOf(left);
    }
}
