package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.RegexExample;
import io.tocsin.cli.run.importer.alerting.SteadyState.Series;
import io.tocsin.cli.run.importer.promql.Expression;
import io.tocsin.cli.run.importer.promql.Expression.Aggregation;
import io.tocsin.cli.run.importer.promql.Expression.Call;
import io.tocsin.cli.run.importer.promql.Expression.Constant;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws series near the numbers of an expression until it fires for them, and then until it does not, and writes both as cases of a
 * scenario. The verdict must hold with a tenth more or less growth, so that it does not hang on the steps of a window.
 */
final class ExampleSearch {
    private static final int ATTEMPTS = 1000;
    private static final int MOST_COPIES = 200;
    private static final long MOST_SAMPLES = 25_000;
    private static final Instant BEGINS = Instant.parse("2026-01-05T03:00:00Z");
    private static final double START = BEGINS.getEpochSecond();
    private static final Map<String, String> TARGET = Map.of("instance", "host-1:9100", "job", "app");

    private static final String CASE = """
            - name: %s
              interval: %s
            %s  scraped:
            %s  timeline:
              - {at: %s, expect: {from: %s, %s: [{alert_type: %s}]}}
            """;

    private final TranslatedRule rule;
    private final Random random = new Random(1);
    private final List<Selector> selectors;
    private final List<Double> numbers = new ArrayList<>(List.of(0.0, 1.0));
    private final Map<Selector, Predicate<UnaryOperator<String>>> matchers = new IdentityHashMap<>();

    /** By metric, the functions that read its ranges, and the empty text if its newest sample is read. */
    private final Map<String, List<String>> uses = new HashMap<>();

    /** The labels that all selectors would have if they could, and those that each has. */
    private final Map<String, String> shared = new TreeMap<>(TARGET);

    private final Map<Selector, Map<String, String>> own = new HashMap<>();
    private final Duration interval;
    private final Duration from;
    private final Duration end;

    ExampleSearch(TranslatedRule rule) {
        this.rule = rule;
        Expression expression = rule.expression();
        selectors = expression.all(Selector.class).stream().distinct().toList();
        for (Selector selector : selectors) {
            uses.computeIfAbsent(selector.metric(), _ -> new ArrayList<>())
                    .addAll(selector.range() == null ? List.of("") : List.of());
            own.put(selector, labelsFor(selector));
        }
        SeriesSources.groupings(expression)
                .flatMap(grouping -> grouping.only() ? grouping.names().stream() : Stream.empty())
                .filter(name -> !SeriesMatch.MOVED.contains(name))
                .forEach(name -> shared.putIfAbsent(name, "a"));
        for (Call call : expression.all(Call.class)) {
            if (!call.isScalar()
                    && call.arguments().getFirst() instanceof Selector selector
                    && selector.range() != null) {
                uses.get(selector.metric()).add(call.function());
            }
        }
        for (Constant constant : expression.all(Constant.class)) {
            double value = constant.value();
            numbers.addAll(List.of(value, value * 2, value / 2, value + 1, value - 1, value * 100));
        }
        numbers.addAll(List.of(0.01, 10.0, 100.0, 1000.0, 1e6, 1e12));

        List<Long> ranges = selectors.stream()
                .map(Selector::range)
                .filter(Objects::nonNull)
                .map(Duration::toSeconds)
                .sorted()
                .toList();
        long waits = rule.times().hold().plus(rule.times().quiet()).toSeconds();
        boolean counts =
                uses.values().stream().anyMatch(all -> all.contains("changes") || all.contains("count_over_time"));
        long seconds = ranges.isEmpty() ? Math.max(1, waits / 1800) * 60 : ranges.getFirst() / (counts ? 60 : 5);
        interval = Duration.ofSeconds(Math.min(seconds, 3600));
        from = interval.multipliedBy(3)
                .plusSeconds(ranges.isEmpty() ? 0 : ranges.getLast())
                .plus(rule.times().quiet());
        end = from.plus(rule.times().hold()).plus(interval.multipliedBy(2));
    }

    /** Labels that satisfy the matchers of a selector; they are those of the other selectors where they can be. */
    private Map<String, String> labelsFor(Selector selector) {
        Map<String, String> labels = new TreeMap<>();
        selector.matchers().stream()
                .collect(Collectors.groupingBy(LabelMatcher::name, TreeMap::new, Collectors.toList()))
                .forEach((name, ofLabel) -> {
                    Predicate<UnaryOperator<String>> all = MatcherList.compile(ofLabel);
                    Stream<String> named = ofLabel.stream()
                            .filter(LabelMatcher::isEqual)
                            .flatMap(matcher -> matcher.isRegex()
                                    ? IntStream.range(0, 20).mapToObj(_ -> RegexExample.of(matcher.value(), random))
                                    : Stream.of(matcher.value()));
                    String value = Stream.of(Stream.of(shared.getOrDefault(name, "")), named, Stream.of("a", "1", "/"))
                            .flatMap(some -> some)
                            .filter(one -> all.test(_ -> one) && fitsScenario(name, one))
                            .findFirst()
                            .orElseThrow(() -> new Untranslatable("no example was found for its label " + name));
                    labels.put(name, value);
                    if (!value.isEmpty()) {
                        shared.merge(name, value, (before, _) -> before.equals(TARGET.get(name)) ? value : before);
                    }
                });
        return labels;
    }

    private static boolean fitsScenario(String label, String value) {
        return Text.isClean(value)
                && value.equals(value.strip())
                && (!TARGET.containsKey(label) || !value.isEmpty())
                && (!label.equals("instance") || ScrapeSettings.problem(value).isEmpty());
    }

    /** A case in which it fires. */
    String firing() {
        return find(series -> always(true, rule.expression(), series), "fires", "fires");
    }

    /** A case in which no rule of its name fires; these are their expressions. */
    String quiet(List<Expression> namesakes) {
        return find(
                series -> namesakes.stream().allMatch(one -> always(false, one, series)),
                "does not fire",
                "does_not_fire");
    }

    private String find(Predicate<List<Series>> wanted, String words, String key) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<Series> series = draw(attempt);
            if (series.size() * (end.toSeconds() / interval.toSeconds()) <= MOST_SAMPLES && wanted.test(series)) {
                return CASE.formatted(
                        YamlText.quoted(rule.name() + " of " + rule.source().place() + " " + words),
                        Text.duration(interval),
                        (readsTime() ? "  begins: " + BEGINS + "\n" : "") + types(series),
                        series.stream().map(this::line).collect(Collectors.joining()),
                        Text.duration(end),
                        Text.duration(from),
                        key,
                        YamlText.of(rule.name()));
            }
        }
        throw new Untranslatable("no steady series were found for which it " + words + ", so it cannot be tested");
    }

    /** Whether an expression fires, or does not, whatever the time and small differences are. */
    private boolean always(boolean fires, Expression expression, List<Series> series) {
        List<Series> scraped = asScraped(series);
        return IntStream.range(0, 5)
                .mapToObj(round -> new SteadyState(
                        IntStream.range(0, scraped.size())
                                .mapToObj(i -> varied(scraped.get(i), round, i))
                                .toList(),
                        this::selects,
                        interval.toSeconds() * (round == 0 ? 1 : round % 2 == 0 ? 0.95 : 1.05),
                        START,
                        (round == 0 ? from : end).toSeconds()))
                .allMatch(state -> state.fires(expression) == fires);
    }

    private Series varied(Series series, int round, int index) {
        boolean more = (round < 3 ? round : round + index) % 2 == 0;
        boolean exact = round == 0 || series.first() > START / 2 && series.growth() == 1;
        return new Series(
                series.metric(), series.labels(), series.first(), series.growth() * (exact ? 1 : more ? 1.1 : 0.9));
    }

    private boolean selects(Selector selector, Series series) {
        return selector.metric().equals(series.metric())
                && matchers.computeIfAbsent(selector, _ -> MatcherList.compile(selector.matchers()))
                        .test(name -> series.labels().getOrDefault(name, ""));
    }

    /** Each target has an {@code up}, and one that is down has nothing else. */
    private static List<Series> asScraped(List<Series> written) {
        List<Series> all = new ArrayList<>();
        Map<List<String>, List<Series>> targets =
                written.stream().collect(Collectors.groupingBy(ExampleSearch::target));
        targets.forEach((target, series) -> {
            Series up = series.stream()
                    .filter(one -> one.metric().equals(MetricNeeds.UP))
                    .findFirst()
                    .orElse(new Series(MetricNeeds.UP, Map.of("instance", target.get(0), "job", target.get(1)), 1, 0));
            all.add(up);
            series.stream().filter(one -> up.first() == 1 && one != up).forEach(all::add);
        });
        return all;
    }

    private static List<String> target(Series series) {
        return List.of(series.labels().get("instance"), series.labels().get("job"));
    }

    /** The first attempts have one series for each selector, and the later ones also none or several. */
    private List<Series> draw(int attempt) {
        boolean plain = attempt < ATTEMPTS / 3;
        boolean adds = !rule.expression().all(Aggregation.class).isEmpty();
        Map<List<Object>, Series> series = new LinkedHashMap<>();
        for (Selector selector : selectors) {
            boolean isUp = selector.metric().equals(MetricNeeds.UP);
            int most = !adds ? 0 : attempt % 8 == 0 ? MOST_COPIES : 3;
            int copies = plain || random.nextBoolean() ? 1 : (int) Math.clamp(number(attempt), 0, most);
            Map<String, String> labels = new TreeMap<>(shared);
            if (adds && random.nextBoolean()) {
                selectors.forEach(other -> own.get(other).keySet().stream()
                        .filter(name -> !TARGET.containsKey(name) && random.nextBoolean())
                        .forEach(labels::remove));
            }
            labels.putAll(own.get(selector));
            labels.values().removeIf(String::isEmpty);
            Series drawn = values(selector.metric(), attempt);
            for (int copy = 1; copy <= copies; copy++) {
                if (copy > 1) {
                    labels.put(isUp ? "instance" : "copy", isUp ? "host-" + copy + ":9100" : String.valueOf(copy));
                }
                Series one = new Series(drawn.metric(), new TreeMap<>(labels), drawn.first(), drawn.growth());
                series.putIfAbsent(List.of(one.metric(), isUp ? target(one) : one.labels()), one);
            }
        }
        if (series.isEmpty()) {
            return List.of(
                    inCluster(new Series("other_metric", Map.of("instance", "host-2:9100", "job", "other"), 1, 0)));
        }
        return series.values().stream().map(this::inCluster).toList();
    }

    private Series inCluster(Series series) {
        Map<String, String> labels = new TreeMap<>(series.labels());
        if (rule.missedIn() != null && !rule.missedIn().equals(Head.DEFAULT_CLUSTER)) {
            labels.put("cluster", rule.missedIn());
        }
        return new Series(series.metric(), labels, series.first(), series.growth());
    }

    private Series values(String metric, int attempt) {
        double number = number(attempt);
        List<String> functions = uses.get(metric);
        if (metric.equals(MetricNeeds.UP)) {
            return new Series(metric, Map.of(), random.nextInt(2), 0);
        }
        if (isCounter(metric)) {
            // so many events in a second, or in five minutes
            return new Series(
                    metric,
                    Map.of(),
                    0,
                    Math.abs(number) / (functions.contains("increase") && random.nextBoolean() ? 300 : 1));
        }
        if (readsTime() && random.nextBoolean()) {
            return new Series(metric, Map.of(), START + (random.nextBoolean() ? number : -number), 1);
        }
        return new Series(metric, Map.of(), number, functions.contains("changes") ? random.nextInt(2) : 0);
    }

    private boolean readsTime() {
        return rule.expression().all(Call.class).stream().anyMatch(Call::isScalar);
    }

    private boolean isCounter(String metric) {
        return uses.get(metric).stream().anyMatch(List.of("rate", "irate", "increase")::contains);
    }

    /** The first attempts take the numbers that are closest to those of the expression. */
    private double number(int attempt) {
        return numbers.get(random.nextInt(attempt < 10 ? Math.max(2, numbers.size() - 6) : numbers.size()));
    }

    /** A scenario asks for the type of a metric whose name ends like a part of a histogram. */
    private String types(List<Series> series) {
        Map<String, String> types = new TreeMap<>();
        series.stream()
                .map(Series::metric)
                .filter(metric -> metric.endsWith("_count") || metric.endsWith("_sum"))
                .forEach(metric ->
                        types.put(metric, isCounter(metric) && !uses.get(metric).contains("") ? "counter" : "gauge"));
        return types.isEmpty() ? "" : "  types: " + YamlText.of(types) + "\n";
    }

    private String line(Series series) {
        String name = series.metric()
                + series.labels().entrySet().stream()
                        .map(label -> RuleText.matcher(LabelMatcher.equal(label.getKey(), label.getValue())))
                        .collect(Collectors.joining(", ", "{", "}"));
        double step = BigDecimal.valueOf(series.growth() * interval.toSeconds())
                .round(MathContext.DECIMAL32)
                .doubleValue();
        return "    " + (name.matches("[\\w{}=,. /-]++(?::\\d[\\w{}=,. /-]*+)?") ? name : YamlText.quoted(name)) + ": "
                + Term.plain(series.first()) + (step == 0 ? "" : "+" + Term.plain(step))
                + "x" + Math.ceilDiv(end.toSeconds(), interval.toSeconds()) + "\n";
    }
}
