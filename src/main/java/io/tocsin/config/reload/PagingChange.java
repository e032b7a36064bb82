package io.tocsin.config.reload;

import io.tocsin.config.reload.ReloadDecision.Routing;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Finding;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.ClusterSketch;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.log.LogBlock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.scenario.CaseThreads;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether a reload changes who is paged for a critical alert. One without labels is tried before and after it, as {@code route test}
 * does. For all others, it names the edits that may matter.
 *
 * @param summary one line for people
 * @param before who was paged for that alert, and when; null unless that changes, as is the next
 * @param after who is paged from now on
 */
record PagingChange(String summary, String before, String after) {
    private static final Logger LOG = LoggerFactory.getLogger(PagingChange.class);
    private static final String WHO = "who is paged for a critical alert";
    private static final int LONGEST_TEXT = 400;

    private static final AssumedAlert SAMPLE = new AssumedAlert(
            null, Finding.of("test", "node").critical("a test of the routes"), false, List.of(), List.of());

    /** Compares. Blocks, but a rule that does not return costs one of the threads instead of the reload. */
    static PagingChange of(Routing before, Routing after, ZoneId zone, Instant now, CaseThreads threads) {
        Set<String> edits = edits(before, after);
        if (edits.isEmpty()) {
            // a limit that is moved during an incident does not wait for a trial
            return saying(WHO + " has not changed");
        }
        String former;
        String next;
        try {
            former = paged(before, zone, now, threads);
            next = paged(after, zone, now, threads);
        } catch (CaseThreads.StuckException | RuntimeException fault) {
            return saying(WHO + " could not be tried: " + fault.getMessage());
        }
        if (!former.equals(next)) {
            return new PagingChange(WHO + " has changed; for one without labels:", shown(former), shown(next));
        }
        return saying(WHO + " without labels has not changed; for others it may have, as you edited "
                + shown(String.join(", ", edits)) + "; \"tocsin route test\" shows it");
    }

    private static PagingChange saying(String summary) {
        return new PagingChange(Text.clean(summary), null, null);
    }

    private static String shown(String text) {
        return Text.clean(Text.cut(text, LONGEST_TEXT));
    }

    /** {@code oncall (ann), slack at once; manager after 15m, every 15m}. */
    private static String paged(Routing routing, ZoneId zone, Instant now, CaseThreads threads)
            throws CaseThreads.StuckException {
        var setup = new RoutePreview.Setup(
                routing.receivers().recipients(), SilenceIndex.of(List.of()), zone, Map.of(), null);
        JsonObject preview = threads.run(tracker -> {
            tracker.begin("a critical alert", routing.rules());
            return RoutePreview.of(routing.rules(), setup, ClusterSketch.choose(List.of(), SAMPLE), SAMPLE, now);
        });
        List<String> steps = new ArrayList<>();
        objects(preview, "steps").forEach(step -> {
            Set<String> names = objects(step, "to")
                    .filter(to -> objects(to, "receivers")
                            .anyMatch(one -> !routing.receivers().logs().contains(one.getString("name"))))
                    .map(PagingChange::name)
                    .collect(Collectors.toCollection(TreeSet::new));
            if (!names.isEmpty()) {
                steps.add(String.join(", ", names)
                        + (step.getInstant("at").equals(now) ? " at once" : " after " + step.getString("after"))
                        + (step.getString("every") == null ? "" : ", every " + step.getString("every")));
            }
        });
        return steps.isEmpty() ? "nobody" : String.join("; ", steps);
    }

    private static String name(JsonObject to) {
        String name = to.getString("name");
        String person = Objects.requireNonNullElse(to.getString("person"), name);
        return person.equals(name) ? name : name + " (" + person + ")";
    }

    private static Stream<JsonObject> objects(JsonObject parent, String key) {
        return parent.getJsonArray(key).stream().map(JsonObject.class::cast);
    }

    /** The files whose routing of critical alerts differs, and the configuration if its names may lead elsewhere. */
    private static Set<String> edits(Routing before, Routing after) {
        Map<String, List<String>> former = routingByFile(before.rules());
        Map<String, List<String>> next = routingByFile(after.rules());
        Set<String> edits = Stream.concat(former.keySet().stream(), next.keySet().stream())
                .filter(file -> !Objects.equals(former.get(file), next.get(file)))
                .collect(Collectors.toCollection(TreeSet::new));
        Recipients were = before.receivers().recipients();
        Recipients are = after.receivers().recipients();
        if (!were.receivers().equals(are.receivers()) || !were.settings().equals(are.settings())) {
            edits.add("receivers, people or rotas");
        }
        return edits;
    }

    private static Map<String, List<String>> routingByFile(RuleSet rules) {
        return Stream.concat(
                        rules.routingRules().map(rule -> Map.entry(rule.ref().file(), rule.text())),
                        rules.routes().rows().stream()
                                .filter(row -> row.condition().severities().contains(Severity.CRITICAL))
                                .map(row -> Map.entry(
                                        row.rule().file(),
                                        row.text() + row.target().key())))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    void log() {
        if (before == null) {
            LOG.info(LogFamily.SUCCESS, "★ {}", summary);
        } else {
            LOG.warn(
                    LogFamily.ACTION,
                    "{}",
                    LogBlock.of("⚠️ " + summary).with("Before", before).with("Now", after));
        }
    }

    JsonObject json() {
        return JsonObject.of("summary", summary, "before", before, "after", after);
    }
}
