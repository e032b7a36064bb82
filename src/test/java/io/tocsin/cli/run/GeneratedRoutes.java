package io.tocsin.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Writes an {@code alertmanager.yml} with a random tree: all forms of matchers, continue, inheritance and time intervals. */
final class GeneratedRoutes {
    private static final int RECEIVERS = 40;
    private static final List<String> MATCHERS = List.of(
            "matchers: [severity=page]",
            "matchers: ['severity=~\"critical|page\"', env!=test]",
            "matchers: ['{env=prod, region=~\"eu-.+\"}']",
            "matchers: ['service!~\"(db|cache)-[0-9]{1,2}\"']",
            "matchers: ['owner=\"\"']",
            "matchers: ['note=\"a, \\\"b\\\"; c\"']",
            "match: {env: stage, tier: 1}",
            "match: {region: us-1}",
            "match_re: {service: 'db-\\d+|web'}",
            "match_re: {alertname: '(?i)disk.*', tier: '[12]'}");
    private static final List<String> HOURS = List.of(
            "mute_time_intervals: [night]", "active_time_intervals: [office]", "mute_time_intervals: [night, office]");

    private final Random random;
    private final List<String> lines = new ArrayList<>();
    private int left;

    private GeneratedRoutes(int routes, long seed) {
        this.random = new Random(seed);
        this.left = routes - 1;
    }

    /** A file with this many routes, the first one included. */
    static String of(int routes, long seed) {
        return new GeneratedRoutes(routes, seed).text();
    }

    private String text() {
        lines.addAll(List.of("route:", "  receiver: r0", "  group_by: [alertname]", "  routes:"));
        while (left > 0) {
            route(1);
        }
        lines.addAll(List.of("receivers:", "- name: none"));
        for (int i = 0; i < RECEIVERS; i++) {
            lines.add("- {name: r" + i + ", webhook_configs: [{url: 'https://hooks.example/" + i + "'}]}");
        }
        return String.join("\n", lines) + """

                time_intervals:
                - name: office
                  time_intervals:
                  - {weekdays: ['monday:friday'], times: [{start_time: '09:00', end_time: '17:30'}], location: Asia/Tokyo}
                - name: night
                  time_intervals:
                  - times: [{start_time: '22:00', end_time: '24:00'}, {start_time: '00:00', end_time: '06:00'}]
                    location: Asia/Tokyo
                  - {weekdays: [sunday], location: Asia/Tokyo}
                """;
    }

    private void route(int depth) {
        left--;
        String indent = "  ".repeat(depth);
        boolean general = depth == 1 && random.nextInt(8) == 0;
        String own = depth > 1 || general ? pick(MATCHERS) : "match: {team: t" + random.nextInt(60) + "}";
        lines.add(indent + "- " + (depth > 1 && random.nextInt(15) == 0 ? "matchers: []" : own));
        if (random.nextInt(6) > 0) {
            lines.add(indent + "  receiver: " + (random.nextInt(8) == 0 ? "none" : "r" + random.nextInt(RECEIVERS)));
        }
        if (general || random.nextInt(3) == 0) {
            lines.add(indent + "  continue: true");
        }
        if (random.nextInt(5) == 0) {
            lines.add(indent + "  " + pick(HOURS));
        }
        if (left > 0 && depth < 4 && random.nextInt(depth + 1) == 0) {
            lines.add(indent + "  routes:");
            for (int children = 1 + random.nextInt(4); children > 0 && left > 0; children--) {
                route(depth + 1);
            }
        }
    }

    private String pick(List<String> all) {
        return all.get(random.nextInt(all.size()));
    }
}
