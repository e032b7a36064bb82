package io.tocsin.drill;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigSource;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the pages of the site that {@link SiteDrill} has recorded, for any sequence of its states. Each state was saved twice, so its gauges
 * are those of the second pages, and its counters go on growing as they did between the two.
 */
final class RecordedSite {
    static final Path FOLDER = Path.of("src/test/resources/incidents/site");

    static final String LATER = ", a little later";

    /** Counters that their exporter does not declare as such. */
    private static final Pattern GROWING = Pattern.compile("pg_stat_database_sessions|pg_current_wal_lsn_bytes|uptime");
    /** These only tell in which order the drill has restarted the programs. */
    private static final Pattern OF_THE_DRILL = Pattern.compile("start_time|stats_reset");
    /** An age, which counts from the beginning of its state. */
    private static final String AGE = "max_tx_duration";

    /** @param growth of each counter and each age, in a second */
    private record Saved(Map<String, Double> gauges, Map<String, Double> growth, JsonArray probe, String hanging) {}

    private final SavedPages pages = SavedPages.read(FOLDER.resolve("states.pages"));
    private final Map<SiteState, Saved> saved = new EnumMap<>(SiteState.class);

    RecordedSite() {
        Stream.of(SiteState.values()).forEach(state -> saved.put(state, read(state)));
    }

    /** Loads a configuration of the site as a start does. */
    static Settings load(Path config, Map<String, String> sets) throws Exception {
        return ConfigLoader.loadForStart(new ConfigSource(
                        config, false, sets, Map.of(), new Overrides(Path.of("rules"), config.resolveSibling("data"))))
                .settings();
    }

    private Saved read(SiteState state) {
        Map<String, Double> healthy = step(SiteState.HEALTHY.name()).samples();
        Map<String, Double> first = step(state.name()).samples();
        SavedPages.Step second = step(state.name() + LATER);
        Saved read = new Saved(
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                new JsonArray(second.header().get("probe")),
                second.header().get("hangs"));
        second.samples().forEach((series, value) -> {
            double growth = Math.max(0, value - first.getOrDefault(series, value))
                    / Double.parseDouble(second.header().get("seconds"));
            if (OF_THE_DRILL.matcher(series).find()) {
                read.gauges.put(series, healthy.getOrDefault(series, value));
            } else if ("counter".equals(pages.types().get(series.split("[ {]")[1]))
                    || GROWING.matcher(series).find()
                    || series.contains(AGE) && growth > 0.5) {
                read.growth.put(series, growth);
            } else {
                read.gauges.put(series, value);
            }
        });
        return read;
    }

    private SavedPages.Step step(String name) {
        return pages.steps().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The declared type of each metric of an exporter. */
    Map<String, String> types(String instance) {
        return pages.steps().stream()
                .flatMap(step -> step.samples().keySet().stream())
                .filter(series -> series.startsWith(instance + " "))
                .distinct()
                .map(series -> series.split("[ {]")[1])
                .distinct()
                .filter(pages.types()::containsKey)
                .collect(Collectors.toMap(name -> name, pages.types()::get));
    }

    /** Lets some counters grow by the seconds that the site spends in a state. */
    void count(SiteState state, int seconds, Map<String, Double> counters) {
        Saved present = saved.get(state);
        counters.keySet().removeIf(present.gauges::containsKey);
        present.growth.forEach((series, more) -> counters.merge(series, more * seconds, Double::sum));
    }

    /** The samples of all exporters, each of which begins with its instance. */
    Map<String, Double> samples(SiteState state, Map<String, Double> counters) {
        Saved present = saved.get(state);
        Map<String, Double> samples = new LinkedHashMap<>(present.gauges);
        // a counter that a fault has created stays after its repair
        (state == SiteState.HEALTHY ? counters : present.growth)
                .keySet()
                .forEach(series -> samples.put(series, Math.rint(counters.getOrDefault(series, 0.0))));
        return samples;
    }

    /** The exporter that accepts connections and does not respond; null for none. */
    String hanging(SiteState state) {
        return saved.get(state).hanging;
    }

    /** What the probe finds with the check of some number. */
    JsonObject probe(SiteState state, int check) {
        JsonArray results = saved.get(state).probe;
        // the time of the first check includes the start of the drill's client
        return results.getJsonObject(check % results.size())
                .copy()
                .put("took_ms", results.getJsonObject(1).getLong("took_ms"));
    }
}
