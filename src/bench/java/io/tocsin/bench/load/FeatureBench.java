package io.tocsin.bench.load;

import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Benches;
import io.tocsin.bench.ComparisonTable;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.Waits;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times each feature that {@code features.txt} lists, on a {@link FeatureSite} and on one ten times as large. */
public final class FeatureBench {
    private static final String FIRST_START = "first start";
    private static final String RESTART = "restart";
    private static final Pattern PLACEHOLDER = Pattern.compile("<(\\w+)>");

    /** Two minutes into a recording, a replay no longer needs the one before. */
    private static final Duration RECORDED = Duration.ofSeconds(125);

    /** A feature is repeated up to so often after its first use, while its repetitions have taken less than that time. */
    private static final int REPETITIONS = 9;

    private static final double REPEATED_FOR_MS = 1000;

    private final BenchContext context;
    private final Benches.Features plan;
    private final List<Feature> features;
    private int uses;
    private boolean good = true;

    /** A line of {@code features.txt}, which explains the fields. */
    private record Feature(String name, String way, String target, String body) {}

    /** The figures of one site by the names of the features, in milliseconds. */
    private record Times(Measurement usual, Measurement first, Measurement cpu) {}

    private FeatureBench(BenchContext context, Benches.Features plan) throws IOException {
        this.context = context;
        this.plan = plan;
        try (InputStream text = FeatureBench.class.getResourceAsStream("features.txt")) {
            features = new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +\\| "))
                    .map(cells -> new Feature(cells[0], cells[1], cells[2], cells.length > 3 ? cells[3] : ""))
                    .filter(one -> plan.only().isEmpty() || plan.only().stream().anyMatch(one.name::contains))
                    .toList();
        }
    }

    /** Measures and prints; returns the exit code: 1 if a feature of this installation has failed. */
    public static int run(Benches.Features plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        return BenchContext.run(context -> new FeatureBench(context, plan).measure(), terminal, output);
    }

    private BenchOutput measure() throws IOException {
        if (features.isEmpty()) {
            throw new BenchFault(
                    "--only: no feature has such a name; allowed: a part of a name, such as why-not or GET");
        }
        Machine machine = Machine.here();
        List<Times> own = new ArrayList<>();
        List<Times> other = new ArrayList<>();
        for (int servers : List.of(plan.servers(), 10 * plan.servers())) {
            own.add(measure("", plan.launcher(), servers));
            if (plan.other() != null) {
                other.add(measure("other ", plan.other(), servers));
            }
        }
        List<Measurement> columns = new ArrayList<>(List.of(
                own.getFirst().usual,
                own.getLast().usual,
                ratio("growth", own.getLast().usual, own.getFirst().usual),
                own.getLast().first));
        other.forEach(site -> columns.add(site.usual));
        for (int i = 0; i < other.size(); i++) {
            columns.add(ratio("ratio " + own.get(i).usual.name(), own.get(i).usual, other.get(i).usual));
        }
        own.forEach(site -> columns.add(site.cpu));
        other.forEach(site -> columns.add(site.cpu));
        Map<String, String> labels = new LinkedHashMap<>();
        List.of(FIRST_START, RESTART).forEach(name -> labels.put(name, name));
        features.forEach(feature -> labels.put(feature.name, feature.name));
        return new ComparisonTable("features", machine, columns, labels, good);
    }

    private static Measurement ratio(String name, Measurement one, Measurement other) {
        Measurement ratio = new Measurement(name, "\"" + one.name() + "\" divided by \"" + other.name() + "\"");
        one.figures().keySet().stream()
                .filter(other.figures()::containsKey)
                .forEach(feature -> ratio.with(feature, one.figure(feature) / other.figure(feature)));
        return ratio;
    }

    private Times measure(String prefix, Path launcher, int servers) throws IOException {
        String name = prefix + servers;
        Times times = new Times(
                new Measurement(name, "median milliseconds with " + servers + " servers, run by " + launcher),
                new Measurement("first " + name, "milliseconds of the first use after a start"),
                new Measurement(
                        "CPU " + name, "milliseconds of the appliance's CPU during a use, with its other work"));
        context.show(name + " servers: setting up");
        try (FeatureSite site = new FeatureSite(context, launcher, context.folder(name.replace(' ', '-')), servers)) {
            start(FIRST_START, site, times);
            site.fill();
            site.process().terminate();
            start(RESTART, site, times);
            Instant recorded = Instant.now().plus(RECORDED);
            List<String> open = site.openAlerts();
            for (Feature feature : features) {
                context.show(name + " servers: " + feature.name);
                if (feature.target.contains("<recorded>")) {
                    Waits.pause(Duration.between(Instant.now(), recorded.plusSeconds(2)));
                }
                try {
                    repeat(feature, site, open, recorded, times);
                } catch (BenchFault | UncheckedIOException | ReplyException failed) {
                    context.warn(name + " servers: " + feature.name + ": " + failed.getMessage());
                    good &= !prefix.isEmpty();
                }
            }
        }
        return times;
    }

    private static void start(String name, FeatureSite site, Times times) {
        long begin = System.nanoTime();
        site.process().start();
        times.usual.with(name, (System.nanoTime() - begin) / 1e6);
        times.cpu.with(name, site.process().cpu().toMillis());
    }

    private void repeat(Feature feature, FeatureSite site, List<String> open, Instant recorded, Times times)
            throws IOException {
        if (feature.way.equals("bus")) {
            site.bus();
        }
        times.first.with(feature.name, use(feature, site, open, recorded));
        List<Double> millis = new ArrayList<>();
        Duration before = site.process().cpu();
        for (double spent = 0; millis.size() < REPETITIONS && spent < REPEATED_FOR_MS; spent += millis.getLast()) {
            millis.add(use(feature, site, open, recorded));
        }
        times.usual.with(feature.name, Quantiles.median(millis));
        times.cpu.with(feature.name, (double) site.process().cpu().minus(before).toMillis() / millis.size());
    }

    /** Uses a feature once; returns how many milliseconds that took. */
    private double use(Feature feature, FeatureSite site, List<String> open, Instant recorded) throws IOException {
        uses++;
        String target = filled(feature.target, site, open, recorded);
        String body = filled(feature.body, site, open, recorded);
        long begin = System.nanoTime();
        switch (feature.way) {
            case "command" -> site.command(List.of(target.split(", ")));
            case "bus" -> site.bus().request(target, Json.decodeValue(body)).await();
            default -> site.call(feature.way, target, body);
        }
        return (System.nanoTime() - begin) / 1e6;
    }

    private String filled(String text, FeatureSite site, List<String> open, Instant recorded) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group(1)) {
                            case "use" -> Integer.toString(uses);
                            case "alert" -> open.getFirst();
                            case "alerts" -> Json.encode(open.subList(0, Math.min(open.size(), site.scaled(20))));
                            case "later" ->
                                LocalDate.now(ZoneOffset.UTC).plusWeeks(1).toString();
                            case "recorded" -> recorded.toString();
                            case "readings" ->
                                FeatureSite.array(
                                        site.scaled(1000),
                                        i -> JsonObject.of(
                                                "type",
                                                "metric",
                                                "node",
                                                "server-" + (1 + i / 10),
                                                "name",
                                                "orders_" + i % 10,
                                                "value",
                                                uses % 50));
                            default ->
                                throw new IllegalArgumentException(
                                        "features.txt has the unknown placeholder " + found.group());
                        }));
    }
}
