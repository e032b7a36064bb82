package io.tocsin.drill;

import io.tocsin.collect.SourceSettings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.Severity;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Plays saved pages through the default mappings and rules on a simulated clock, and notes what people are notified of.
 *
 * <p>In a file of pages, the first {@code # step:} has a whole page, and each further one has the samples that differ. A line that begins
 * with {@code "- "} removes a series. These lines say more:
 *
 * <pre>
 * # recorded:        A drill has saved the file, with these versions.
 * # written:         The fault needs other hardware or software, so the file was written. It says where its names come from.
 * # begins:          The simulated clock begins here, so that timestamps on the page keep their age.
 * # members:         The file has the pages of these instances, and each sample begins with one, as in "db2:9187 pg_up 0".
 *                    A member without samples refuses connections.
 * # alert:, # says:  The step raises this alert, with these words in its message. The next step that does not name it resolves it.
 * # for:             The step lasts this long, and not 20 minutes.
 * # growing:         The counters that match grow with each scrape by as much as they have grown since the step before.
 * # stamped:         In the first step: the samples that match have a time stamp that is 20 seconds old, as those of cAdvisor do.
 * # hangs:           The exporter of this instance did not respond within 10 seconds. Only the incidents play that.
 * # scrape: refused  The exporter refuses connections.
 * </pre>
 */
final class Playback implements AutoCloseable {
    /** The programs that a machine has only once. */
    private static final Set<String> OF_THE_MACHINE = Set.of("linux", "systemd", "smart", "windows", "container");

    private static final Set<ChangeKind> NEWS =
            Set.of(ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.FELL, ChangeKind.RESOLVED);

    /** How the pages reach Tocsin. */
    enum Way {
        /** Scraped every 30 seconds, beside a second instance of the program that stays healthy. Members are scraped every 15. */
        SCRAPED,
        /** By remote write, every 30 seconds. */
        REMOTE_WRITE,
        /** Scraped every minute, and Tocsin restarts after each notification of a fault. */
        RESTARTED,
        /** Scraped every minute, and the targets get other labels after each notification of a fault. Every other time, Tocsin restarts too. */
        RELABELLED
    }

    /** Labels are added, changed and removed in turn. Samples have a {@code version} of their own. */
    private static final List<Map<String, String>> LABELS =
            List.of(Map.of("team", "web", "version", "1"), Map.of("team", "db", "env", "prod"), Map.of());

    private final Path home;
    private final SourceSettings sources;
    private final Way way;
    private final List<String> members;
    private final Duration interval;
    private final ClusterSimulator cluster;
    private final List<PageCollector.Exporter> exporters = new ArrayList<>();
    private final Map<String, Double> grown = new HashMap<>();
    private Map<String, Double> before = Map.of();
    private PageCollector collector;
    private Instant now;
    private int relabellings;

    Playback(Path home, RuleSet rules, SavedPages pages, Way way) throws Exception {
        this.home = home;
        this.way = way;
        members = pages.members();
        interval = Duration.ofSeconds(
                switch (way) {
                    case SCRAPED -> members.isEmpty() ? 30 : 15;
                    case REMOTE_WRITE -> 30;
                    case RESTARTED, RELABELLED -> 60;
                });
        cluster = new ClusterSimulator(rules);
        now = pages.begins();
        String program = pages.name().split("/")[0];
        Map<String, Double> healthy = pages.steps().get(0).samples();
        List<String> instances = members.isEmpty() ? List.of("db1:9001") : members;
        instances.forEach(
                instance -> exporters.add(new PageCollector.Exporter(program, instance, pages.types(), healthy)));
        if (!OF_THE_MACHINE.contains(program)) {
            instances.stream()
                    .map(instance -> instance.split(":")[0] + ":9100")
                    .distinct()
                    .forEach(node -> exporters.add(
                            new PageCollector.Exporter("node", node, Map.of(), Map.of("node_uname_info", 1.0))));
            if (way == Way.SCRAPED && members.isEmpty()) {
                exporters.add(new PageCollector.Exporter(program, "db1:9002", pages.types(), healthy));
            }
        }
        exporters.get(0).stamped = Pattern.compile(pages.steps().get(0).header().getOrDefault("stamped", ""))
                .asMatchPredicate();
        sources = PageCollector.configure(home, exporters, interval);
        start();
    }

    private void start() throws Exception {
        SessionSettings session = new SessionSettings(
                "default", null, Duration.ofMinutes(1), Duration.ofHours(24), new SeriesLimit(100_000), ZoneOffset.UTC);
        cluster.open(new MonitorSettings(session, Set.of("log", "slack")), now);
        // a default rule that names a counter in vain would warn every site with that program
        cluster.monitor().checkSpellings();
        collector = new PageCollector(home, sources, exporters, now, interval, way == Way.REMOTE_WRITE);
    }

    /** Plays a step, and returns its notifications without reminders: those to Slack, and the information in the log. */
    List<Notification> play(SavedPages.Step step) throws Exception {
        List<Notification> all = new ArrayList<>();
        List<String> growing =
                step.samples().keySet().stream().filter(step::keepsGrowing).toList();
        if (!members.isEmpty()) {
            // A member that returns counts from zero again.
            grown.keySet().retainAll(step.samples().keySet());
        }
        for (long scrape = 0; scrape < step.lasts().dividedBy(interval); scrape++) {
            Map<String, Double> page = new LinkedHashMap<>(step.samples());
            grown.forEach((series, more) -> page.computeIfPresent(series, (any, value) -> value + more));
            show(step.refused() ? null : page);
            List<Notification> news = scrape();
            all.addAll(news);
            growing.forEach(series ->
                    grown.merge(series, step.samples().get(series) - before.getOrDefault(series, 0.0), Double::sum));
            if (way == Way.RESTARTED && news.stream().anyMatch(one -> one.change() == ChangeKind.FIRED)) {
                collector.close();
                start();
            } else if (way == Way.RELABELLED && news.stream().anyMatch(one -> one.change() == ChangeKind.FIRED)) {
                relabel();
            }
        }
        before = step.samples();
        return all;
    }

    /** Gives each member its samples. One that has none refuses connections. */
    private void show(Map<String, Double> page) {
        if (members.isEmpty()) {
            exporters.get(0).page = page;
        }
        for (int i = 0; i < members.size(); i++) {
            String member = members.get(i) + " ";
            Map<String, Double> own = new LinkedHashMap<>();
            page.forEach((series, value) -> {
                if (series.startsWith(member)) {
                    own.put(series.substring(member.length()), value);
                }
            });
            exporters.get(i).page = own.isEmpty() ? null : own;
        }
    }

    private void relabel() throws Exception {
        collector.close();
        exporters.forEach(exporter -> exporter.labels = LABELS.get(relabellings % LABELS.size()));
        if (++relabellings % 2 == 0) {
            start();
        } else {
            collector = new PageCollector(home, sources, exporters, now, interval, false);
        }
    }

    private List<Notification> scrape() throws InterruptedException {
        now = now.plus(interval);
        cluster.monitor().advance(now);
        List<Notification> planned =
                new ArrayList<>(cluster.commit().transaction().notifications());
        cluster.monitor().put(collector.next(), now);
        planned.addAll(cluster.commit().transaction().notifications());
        return planned.stream()
                .filter(one -> one.state() != NotificationState.SKIPPED && (one.first() || NEWS.contains(one.change())))
                .filter(one -> !Change.isRoutedOnlyByType(one.alert()))
                .filter(one -> one.receiver().equals(one.alert().severity() == Severity.INFO ? "log" : "slack"))
                .toList();
    }

    /** Without changes, as a drill ends with the restart that repairs its program. */
    List<Alert> openAlerts() {
        return cluster.monitor().openAlerts().stream()
                .filter(one -> !Change.isRoutedOnlyByType(one))
                .toList();
    }

    /** The rules that have failed, each with the reason. */
    Map<String, String> faults() {
        return cluster.faults();
    }

    @Override
    public void close() {
        collector.close();
        cluster.close();
    }
}
