package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** The shipped rules with a table for teams, and scrape targets that are up or down. */
abstract class TeamsFixture extends SharedRulesFixture {
    private static final String TABLE = """
            labels,receivers,escalate
            env=test,nobody,never
            team=db,db-chat,never
            team=web,web-chat,never
            """;

    private static final String OWN_ROUTE = """
            rule "alerts of the storage team go to its channel"
            when $a : Alert(state != AlertState.PENDING, labels["team"] == "storage")
            then insertLogical(new Route($a.id(), "storage-chat")); end
            rule "two storage servers are down"
            when accumulate(Alert(alertType == "node_failure", node matches "osd.*"); $n : count(); $n >= 2)
            then insertLogical(Finding.ofCluster("osds_down", "all").critical($n + " are down").quietFor("0s")); end
            """;

    private static RuleSet compiled;

    /** The labels of each target by its instance. */
    private final Map<String, Map<String, String>> targets = new LinkedHashMap<>();

    private final List<Silence> silences = new ArrayList<>();

    /** The nodes that cannot be reached. */
    final Set<String> down = new HashSet<>();

    int second;

    @Override
    public RuleSet rules() throws Exception {
        synchronized (TeamsFixture.class) {
            if (compiled == null) {
                Path folder = Path.of("rules");
                Map<String, String> texts = new HashMap<>();
                try (Stream<Path> files = Files.walk(folder)) {
                    for (Path file :
                            files.filter(one -> one.toString().endsWith(".drl")).toList()) {
                        texts.put(folder.relativize(file).toString(), Files.readString(file));
                    }
                }
                texts.put("routing/teams.csv", TABLE);
                texts.put("routing/storage.drl", MonitorFixture.HEADER + OWN_ROUTE);
                compiled = RuleSet.of(texts);
            }
            return compiled;
        }
    }

    @BeforeEach
    void receivers() {
        targets.clear();
        silences.clear();
        down.clear();
        second = 0;
        fixture.configure(new Recipients(Set.of("log", "slack", "db-chat", "web-chat", "storage-chat")), 0);
    }

    /** Labels from text such as {@code team=db env=prod}. */
    static Map<String, String> labels(String text) {
        Map<String, String> labels = new HashMap<>();
        Stream.of(text.split(" "))
                .filter(one -> !one.isEmpty())
                .forEach(one -> labels.put(one.split("=")[0], one.split("=")[1]));
        return labels;
    }

    /** Adds a target or changes its labels; its job is {@code node} unless they name another. */
    void target(String instance, String labels) {
        targets.put(instance, labels("job=node instance=" + instance + " " + labels));
    }

    Head head(String node) {
        return Head.of("default", node, at(second), Duration.ofSeconds(45));
    }

    /** Scrapes every 15 seconds for some time. */
    void run(int seconds) {
        run(seconds, any -> List.of());
    }

    /** The same with further telemetry, by the second. */
    void run(int seconds, IntFunction<List<? extends Telemetry>> more) {
        for (int end = second + seconds; second < end; second += 15) {
            List<Telemetry> batch = new ArrayList<>(more.apply(second));
            targets.forEach((instance, labels) -> batch.add(scrape(instance.split(":")[0], labels)));
            fixture.put(second, batch);
        }
    }

    private HealthCheck scrape(String node, Map<String, String> labels) {
        boolean up = !down.contains(node);
        return new HealthCheck(
                head(node).describedBy(labels),
                labels.get("job"),
                up ? CheckResult.PASS : CheckResult.FAIL,
                1.0,
                up ? Map.of("observer", "tocsin") : Map.of("observer", "tocsin", "node_connection", "none"),
                up ? null : "no route to host");
    }

    /** Adds a silence that begins now. */
    void silence(int seconds, String... matchers) {
        silences.add(ModelFixtures.silence(
                "silence-" + silences.size(),
                Stream.of(matchers).map(LabelMatcher::parse).toList(),
                at(second),
                at(second + seconds),
                "ann",
                "reboot",
                at(second)));
        fixture.silence(second, SilenceIndex.of(silences));
    }

    /** The messages about beginnings and ends since the last call, such as {@code db-chat end of node_failure}; not the log. */
    List<String> messages() {
        List<String> sent = fixture.notifications.stream()
                .filter(one -> !one.receiver().equals("log"))
                .filter(one -> one.state() == NotificationState.PENDING)
                .filter(one -> one.change() != ChangeKind.ESCALATED)
                .map(TeamsFixture::text)
                .toList();
        fixture.notifications.clear();
        return sent;
    }

    private static String text(Notification one) {
        Alert alert = one.alert();
        return one.receiver() + (alert.open() ? " " : " end of ") + alert.alertType();
    }
}
