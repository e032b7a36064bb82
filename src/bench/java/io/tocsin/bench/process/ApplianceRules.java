package io.tocsin.bench.process;

import io.tocsin.bench.BenchRules;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The rules of the benches that start appliances. */
public final class ApplianceRules {
    private static final String HEADER = """
            package rules;
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            """;
    private static final String PART = """
            rule "part %1$d is unhealthy"
            when
                $c : ComponentHealth(component == "part-%1$d", status == HealthStatus.UNHEALTHY)
            then
                insertLogical(Finding.of("part_%1$d_unhealthy", $c).critical("part %1$d is unhealthy"));
            end
            rule "alerts of part %1$d go to pager %1$d"
            when
                $a : Alert(state != AlertState.PENDING, alertType == "part_%1$d_unhealthy")
            then
                insertLogical(new Route($a.id(), "pager-%1$d"));
            end
            """;

    private ApplianceRules() {}

    /** The component whose alerts a receiver gets. */
    public static String component(int pager) {
        return "part-" + pager;
    }

    /**
     * Writes rules that alert on unhealthy components without a hold.
     *
     * @param pagers number of receivers, each for one component; several, as each takes a hundred events a minute
     */
    public static void paging(Path folder, int pagers) throws IOException {
        StringBuilder text = new StringBuilder(HEADER);
        for (int i = 0; i < pagers; i++) {
            text.append(PART.formatted(i));
        }
        Files.createDirectories(folder.resolve("threshold"));
        Files.writeString(folder.resolve("threshold/parts.drl"), text);
    }

    /** The configuration of these receivers, all with one URL. */
    public static JsonObject pagers(int pagers, String url) {
        JsonObject receivers = new JsonObject();
        for (int i = 0; i < pagers; i++) {
            receivers.put(
                    "pager-" + i,
                    new JsonObject().put("type", "pagerduty").put("url", url).put("routing_key", "b".repeat(32)));
        }
        return receivers;
    }

    /**
     * Writes the rules that a version ships, and for which it has compiled code.
     *
     * @param jar the jar of another version; null for this one
     */
    public static void shipped(Path folder, Path jar) throws IOException {
        for (Map.Entry<String, byte[]> file :
                VersionFiles.read(jar, "io/tocsin/shipped/rules").entrySet()) {
            Path target = folder.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, file.getValue());
        }
    }

    /** Writes the 50 threshold rules of {@code bench engine}. */
    public static void thresholds(Path folder) throws IOException {
        BenchRules.thresholds("warning", "30s").routed().write(folder);
    }

    /**
     * Writes the same thresholds without a hold, critical and warning in turn, and routes one monitored cluster to
     * Slack.
     */
    public static void storm(Path folder, String cluster) throws IOException {
        BenchRules.thresholds(List.of("critical", "warning"), "0s")
                .routed()
                .routed(cluster, "slack")
                .write(folder);
    }

    /** The same with a route to Slack for every alert. */
    public static void storm(Path folder) throws IOException {
        BenchRules.thresholds(List.of("critical", "warning"), "0s")
                .routed()
                .routed("slack")
                .write(folder);
    }
}
