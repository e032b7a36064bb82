package io.tocsin.night;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The telemetry of a night. A scrape every 15 seconds would make a night slow, so only those around a change are sent, and
 * the last of them stays fresh for hours. The first reading of a series tells the product how often its node reports, so
 * a node that will be lost sends that one with the real time to live.
 */
final class Scrapes {
    /** The time between two real scrapes. */
    static final int INTERVAL = 15;

    static final int TTL = 50;
    private static final int LONG_TTL = 6 * 60 * Span.MINUTE;

    private final Night night;
    private final List<Event.Firing> firings;
    private final Gauges gauges;

    /** When Prometheus repeats its alerts. */
    private final Set<Integer> repetitions = new HashSet<>();

    /** The nodes that are scraped at each time. */
    private final SortedMap<Integer, List<String>> scraped = new TreeMap<>();

    /** The nodes that are lost at some time. */
    private final Set<String> lost = new HashSet<>();

    /** The names and labels of the series that the running process knows. */
    private final Set<String> begun = new HashSet<>();

    /** When a node is scraped without a gap. */
    private final Map<String, Span> dense = new HashMap<>();

    Scrapes(Night night) {
        this.night = night;
        this.firings = night.firings();
        this.gauges = new Gauges(night);
        night.installation().nodes().forEach(node -> plan(node.name(), 0));
        for (Event event : night.events()) {
            Span span = event.span();
            if (event instanceof Event.Outage outage) {
                outage.nodes().forEach(node -> planLoss(node, span));
            } else if (event instanceof Event.LostExporter gone) {
                planLoss(gone.node(), span);
            } else if (event instanceof Event.FullDisk disk) {
                plan(disk.node(), span.from(), Math.min(disk.criticalFrom(), span.until()), span.until());
            } else if (event instanceof Event.LayerFault fault) {
                plan(fault.node(), span.from(), span.until());
            } else if (event instanceof Event.Relabel change) {
                plan(change.node(), span.from());
            } else if (event instanceof Event.Backlog backlog) {
                plan(
                        backlog.node(),
                        span.from(),
                        span.until() - INTERVAL,
                        span.until(),
                        span.until() + Gauges.END_DELAY);
            } else if (event instanceof Event.DegradedRaid raid) {
                plan(
                        raid.node(),
                        span.from(),
                        Math.min(raid.leavesAt(), span.until()) + Gauges.END_DELAY,
                        span.until());
            } else if (event instanceof Event.FillingDisk disk) {
                plan(disk.node(), span.from(), span.until());
            }
        }
        night.all(Event.SteadyScrapes.class).forEach(this::planSteady);
        firings.forEach(firing -> plan(null, firing.span().from(), firing.span().until()));
    }

    private void planSteady(Event.SteadyScrapes steady) {
        for (Event.Firing firing : firings) {
            for (int at : times(firing.span(), steady.every())) {
                repetitions.add(at);
                plan(null, at);
            }
        }
        night.all(Event.Gauge.class).forEach(gauge -> plan(gauge.node(), times(gauge.span(), steady.every())));
    }

    private static int[] times(Span span, int every) {
        return IntStream.iterate((span.from() / every + 1) * every, span::contains, at -> at + every)
                .toArray();
    }

    /** The last good scrape, failed ones until the hold of a failed check is over, and the first good one. */
    private void planLoss(String node, Span span) {
        plan(node, span.from() - INTERVAL, span.from(), span.from() + 40, span.from() + TTL + 5, span.until());
        lost.add(node);
        for (Event.Restart restart : night.all(Event.Restart.class)) {
            if (restart.span().from() <= span.from() + TTL + INTERVAL) {
                planUntilRestart(node, restart.span().from());
            }
        }
    }

    /**
     * The readings under open alerts are restored with their time to live, so until a restart they must have the real one. The
     * alert about the outage of other nodes rests on those of this node too.
     */
    private void planUntilRestart(String node, int restart) {
        int first = night.events().stream()
                .filter(event -> event instanceof Event.Gauge gauge
                        ? gauge.node().equals(node)
                        : event instanceof Event.Outage
                                || !night.reports(node, event.span().from()))
                .mapToInt(event -> event.span().from() - INTERVAL)
                .min()
                .orElse(Span.NEVER);
        for (int at = first; at < restart; at += TTL - 5) {
            plan(node, at);
            dense.put(node, new Span(first, restart + 1));
        }
    }

    private void plan(String node, int... times) {
        for (int at : times) {
            List<String> nodes = scraped.computeIfAbsent(at, any -> new ArrayList<>());
            if (node != null && !nodes.contains(node)) {
                nodes.add(node);
            }
        }
    }

    /** When something changes. */
    Iterable<Integer> times() {
        return scraped.keySet();
    }

    /** The process has started again, and knows no series. */
    void restart() {
        begun.clear();
        gauges.restart();
    }

    /** What has changed at a time. */
    List<JsonObject> changes(int at) {
        List<JsonObject> messages = new ArrayList<>();
        boolean repeats = repetitions.contains(at);
        scraped.getOrDefault(at, List.of()).forEach(node -> addScrape(messages, node, at));
        addFirings(messages, at, span -> span.from() == at || span.until() == at || repeats && span.contains(at));
        return messages;
    }

    /** The next scrape of the nodes on which a layer fails, and of the sites that are lost. */
    List<JsonObject> failing(int at) {
        List<JsonObject> messages = new ArrayList<>();
        List<Event.LayerFault> faults = night.all(Event.LayerFault.class);
        for (Installation.Node node : night.installation().nodes()) {
            if (node.isSite()
                    ? night.isDead(node.name(), at)
                    : faults.stream()
                            .anyMatch(one ->
                                    one.node().equals(node.name()) && one.span().contains(at))) {
                addScrape(messages, node.name(), at);
            }
        }
        return messages;
    }

    /** All that is reported at a time, changed or not. */
    List<JsonObject> everything(int at) {
        List<JsonObject> messages = new ArrayList<>();
        night.installation().nodes().forEach(node -> addScrape(messages, node.name(), at));
        addFirings(messages, at, span -> span.contains(at) || span.until() == at);
        return messages;
    }

    private void addScrape(List<JsonObject> messages, String node, int at) {
        List<Map<String, String>> targets = night.targets(node, at);
        boolean reports = night.reports(node, at);
        String ttl = (isNearLoss(node, at) || isDense(node, at) ? TTL : LONG_TTL) + "s";
        for (Map<String, String> labels : targets) {
            JsonObject details = new JsonObject()
                    .put("observer", "tocsin")
                    .put("url", "http://" + labels.getOrDefault("instance", node));
            if (reports) {
                details.put("answered_by_node", true);
            } else {
                details.put("node_connection", night.isDead(node, at) ? "none" : "refused");
            }
            add(
                    messages,
                    node,
                    message("health_check", node, labels, ttl)
                            .put("check_name", labels.getOrDefault("job", "site"))
                            .put("result", reports ? "pass" : "fail")
                            .put("details", details)
                            .put("info_labels", new JsonArray(List.copyOf(new TreeMap<>(labels).keySet()))));
        }
        if (reports) {
            for (JsonObject reading : gauges.scrape(node, at, type -> message(type, node, targets.get(0), ttl))) {
                if (reading.containsKey("labels")) {
                    add(messages, node, reading);
                } else {
                    messages.add(reading);
                }
            }
        }
        for (Event.FullDisk disk : night.all(Event.FullDisk.class)) {
            if (reports && disk.node().equals(node) && at >= disk.span().from()) {
                Map<String, String> labels = new TreeMap<>(targets.get(0));
                labels.put("mount", "/data");
                add(
                        messages,
                        node,
                        message("resource_usage", node, labels, ttl)
                                .put("resource_type", "disk")
                                .put(
                                        "usage_percent",
                                        !disk.span().contains(at) ? 40 : at < disk.criticalFrom() ? 90 : 97)
                                .put("info_labels", new JsonArray(List.of("team"))));
            }
        }
    }

    private void add(List<JsonObject> messages, String node, JsonObject reading) {
        if (lost.contains(node)
                && begun.add(node
                        + reading.getString("name", reading.getString("component"))
                        + reading.getValue("labels"))) {
            messages.add(reading.copy().put("ttl", TTL + "s"));
        }
        messages.add(reading);
    }

    private boolean isDense(String node, int at) {
        return dense.containsKey(node) && dense.get(node).contains(at);
    }

    /** Whether a node is about to be lost or to die, or was lost or has died within the hold of a failed check. */
    private boolean isNearLoss(String node, int at) {
        if (night.isDead(node, at) ? !night.isDead(node, at - TTL - 1) : night.isDead(node, at + INTERVAL)) {
            return true;
        }
        return night.reports(node, at)
                ? !night.reports(node, at + INTERVAL)
                : night.reports(node, at - TTL - 1) || night.reports(node, at - TTL / 2);
    }

    private void addFirings(List<JsonObject> messages, int at, Predicate<Span> when) {
        for (Event.Firing firing : firings) {
            if (when.test(firing.span())) {
                messages.add(message("system_alert", firing.node(), firing.labels(), LONG_TTL + "s")
                        .put("alert_type", firing.name())
                        .put("severity", firing.labels().get("severity"))
                        .put("repeated_by", "prometheus")
                        .put("ended", !firing.span().contains(at)));
            }
        }
    }

    private static JsonObject message(String type, String node, Map<String, String> labels, String ttl) {
        JsonObject message = new JsonObject().put("type", type);
        if (node != null) {
            message.put("node", node);
        }
        return message.put("labels", new JsonObject(new LinkedHashMap<>(new TreeMap<>(labels))))
                .put("ttl", ttl);
    }
}
