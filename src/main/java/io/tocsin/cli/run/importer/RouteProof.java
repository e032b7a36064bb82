package io.tocsin.cli.run.importer;

import io.tocsin.cli.output.YamlText;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.evaluate.routes.RowSettings;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the table, as Tocsin reads it, with the route tree and with amtool. The label sets aim at each route in turn, half of
 * them at a second one too; each has a time of the week.
 */
final class RouteProof {
    /** When a scenario begins: a Monday, in a week without a change of the clocks. */
    private static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");

    private static final int ATTEMPTS = 20;

    /** Well within the limit of a scenario file. */
    private static final int SCENARIO_CHARACTERS = 300_000;

    private final SourceRoute root;
    private final FlatRoutes rows;
    private final TableText text;
    private final RouteTable table;
    private final LabelSamples samples;
    private final boolean allComplete;
    private final Map<SourceRoute, Condition> paths = new IdentityHashMap<>();
    private final Random random = new Random(0);

    RouteProof(SourceRoute root, FlatRoutes rows, TableText text, RouteTable table) {
        this.root = root;
        this.rows = rows;
        this.text = text;
        this.table = table;
        this.samples = new LabelSamples(root.all().map(SourceRoute::condition).toList());
        this.allComplete = root.all().allMatch(SourceRoute::complete);
        addPaths(root, Condition.ALWAYS);
    }

    private void addPaths(SourceRoute route, Condition above) {
        Condition path = above.and(route.condition());
        paths.put(route, path);
        route.children().forEach(child -> addPaths(child, path));
    }

    /** Draws label sets, without those that meet a route which is not translated. */
    List<Map<String, String>> draw(int count) {
        List<SourceRoute> routes = root.all().collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(routes, random);
        List<Map<String, String>> drawn = new ArrayList<>();
        for (int i = 0; drawn.size() < count && i < count * ATTEMPTS; i++) {
            Map<String, String> labels = random.nextBoolean() ? samples.any() : samples.least(Condition.ALWAYS);
            if (random.nextBoolean()) {
                labels = samples.satisfying(paths.get(samples.pick(routes)), labels);
            }
            labels = samples.satisfying(paths.get(routes.get(i % routes.size())), labels);
            if (random.nextInt(4) == 0) {
                labels = samples.changeOne(labels);
            }
            if (isComparable(labels)) {
                drawn.add(labels);
            }
        }
        return drawn;
    }

    private boolean isComparable(Map<String, String> labels) {
        return allComplete || root.match(labels).stream().allMatch(SourceRoute::complete);
    }

    /** Compares the receivers in Tocsin, at times on both sides of the usual ends of intervals. */
    ImportResult.Proof withTree(List<Map<String, String>> labelSets) {
        List<String> differences = new ArrayList<>();
        for (Map<String, String> labels : labelSets) {
            Instant at = BEGIN.plus(Duration.ofMinutes(random.nextInt(7 * 48) * 30L - random.nextInt(2)));
            Set<String> expected = expected(labels, at);
            Set<String> found = new TreeSet<>();
            List<RouteRow> applying = applying(labels, at);
            applying.forEach(row -> found.addAll(row.target().receivers()));
            // without a row the shipped routing would hold
            if (!found.equals(expected) || applying.isEmpty()) {
                differences.add(Text.labels(labels) + " at " + at + ": the tree says " + names(expected)
                        + ", the table " + (applying.isEmpty() ? "nothing" : names(found)));
            }
        }
        return new ImportResult.Proof("the route tree", labelSets.size(), differences);
    }

    /** Compares the routes behind the rows, by the names of their receivers in Alertmanager; amtool knows no time. */
    ImportResult.Proof withAmtool(Amtool amtool, List<Map<String, String>> labelSets)
            throws IOException, InterruptedException {
        List<String> differences = new ArrayList<>();
        for (Map<String, String> labels : labelSets) {
            String found = applying(labels, BEGIN).stream()
                    .map(row -> text.row(row.rule().line()))
                    .filter(row -> row.purpose() != FlatRoutes.Purpose.END)
                    .map(row -> row.route().receiver())
                    .collect(Collectors.joining(","));
            Optional<String> expected = amtool.receivers(labels);
            if (!expected.equals(Optional.of(found))) {
                differences.add(Text.labels(labels) + ": amtool "
                        + expected.map(names -> "says " + names).orElse("fails") + ", the table says " + found);
            }
        }
        return new ImportResult.Proof("amtool", labelSets.size(), differences);
    }

    /** Says who hears of the alerts of Tocsin's own rules, for which the file was not written. */
    String ownAlerts() {
        Map<String, String> labels = Map.of(
                "alertname", "node_failure", "severity", "critical", "cluster", Head.DEFAULT_CLUSTER, "node", "n1");
        Set<String> names = new LinkedHashSet<>();
        table.applyingToOwn(
                        labels,
                        ExternalAlerts.severity(labels),
                        hours -> hours.include(BEGIN, RowSettings.in(ZoneOffset.UTC)))
                .forEach(row -> names.addAll(row.target().receivers()));
        return "Tocsin's own alerts follow the table too: a critical one goes to " + names(names)
                + (names.isEmpty() ? "; add a row for them at its top." : ".");
    }

    /** The table's scenario: for each route that labels are found for, who is notified according to the tree; empty without one. */
    Optional<String> scenario() {
        StringBuilder cases = new StringBuilder();
        Map<Integer, Integer> casesOfLine = new HashMap<>();
        for (SourceRoute route : root.all().toList()) {
            if (cases.length() >= SCENARIO_CHARACTERS) {
                break;
            }
            example(route).ifPresent(labels -> {
                Duration at = untilItNotifies(route);
                Duration announced = at.plus(longestDelay(labels));
                Set<String> notified = expected(labels, BEGIN.plus(at));
                if (!notified.equals(expected(labels, BEGIN.plus(announced)))) {
                    return;
                }
                notified.add("log");
                // routes in braces can share a line, and cases cannot share a name
                int number = casesOfLine.merge(route.line(), 1, Integer::sum);
                cases.append("""
                        - name: the route in line %d%s
                          timeline:
                          - at: %s
                            send: %s
                          - at: %s
                            expect: {notifications: [%s]}
                        """.formatted(
                                route.line(),
                                number == 1 ? "" : " (" + number + ")",
                                Text.duration(at),
                                ExternalAlerts.message(labels),
                                Text.duration(announced),
                                notified.stream()
                                        .map(name -> "{receiver: " + YamlText.of(name) + "}")
                                        .collect(Collectors.joining(", "))));
            });
        }
        return cases.isEmpty()
                ? Optional.empty()
                : Optional.of("description: the routes of Alertmanager hold\ncases:\n" + cases);
    }

    private Duration longestDelay(Map<String, String> labels) {
        return root.match(labels).stream()
                .map(route -> route.timing().groupWait())
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    /** Whether all delays of an alert are over before its first reminder, and before its message in the scenario expires. */
    private boolean isAnnouncedOnce(Map<String, String> labels) {
        Duration delay = longestDelay(labels);
        return delay.compareTo(ExternalAlerts.TTL) < 0
                && root.match(labels).stream()
                        .allMatch(route -> delay.compareTo(route.timing().repeatInterval()) < 0);
    }

    private static Duration untilItNotifies(SourceRoute route) {
        return IntStream.range(0, WeekHours.WEEK)
                .mapToObj(Duration::ofMinutes)
                .filter(time -> route.hours().contains(BEGIN.plus(time)))
                .findFirst()
                .orElse(Duration.ZERO);
    }

    private Optional<Map<String, String>> example(SourceRoute route) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Map<String, String> labels = i < ATTEMPTS / 2
                    ? samples.least(paths.get(route))
                    : samples.satisfying(paths.get(route), samples.any());
            if (isComparable(labels)
                    && isAnnouncedOnce(labels)
                    && root.match(labels).stream().anyMatch(found -> found == route)) {
                return Optional.of(labels);
            }
        }
        return Optional.empty();
    }

    private Set<String> expected(Map<String, String> labels, Instant at) {
        return root.match(labels).stream()
                .filter(route -> route.hours().contains(at))
                .flatMap(route -> rows.receivers(route).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<RouteRow> applying(Map<String, String> labels, Instant at) {
        return table.applyingTo(labels, ExternalAlerts.severity(labels), at, RowSettings.in(ZoneOffset.UTC));
    }

    private static String names(Collection<String> names) {
        return names.isEmpty() ? "nobody" : String.join(", ", names);
    }
}
