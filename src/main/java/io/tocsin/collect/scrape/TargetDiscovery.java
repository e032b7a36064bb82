package io.tocsin.collect.scrape;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.scrape.TargetSource.Listing;
import io.tocsin.connect.Connector;
import io.tocsin.model.Limit;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the targets of a job: those of the configuration, and those that the sources of each {@link DiscoveryKind} list. No source waits for
 * another. While one cannot be read, its last targets count, also those from before the start. Confined to one context.
 */
final class TargetDiscovery {
    /** The interval at which {@link #search} is called. */
    static final Duration SEARCH_EVERY = Duration.ofSeconds(5);

    @Limit("targets of a scrape job")
    static final int MAX_TARGETS = 10_000;

    private static final int MAX_PROBLEMS = 20;

    private final ScrapeSettings job;
    private final Scope scope;
    private final List<Source> sources = new ArrayList<>();

    /** The lists of sources that have left the configuration. They count until those in it were read: one may replace them. */
    private final Map<String, Map<String, List<TargetGroup>>> replaced;

    private final List<ScrapeTarget> former;

    /** Null after a change. */
    private Found found;

    /**
     * What the discovery of all jobs shares.
     *
     * @param workers read files and parse lists
     */
    record Scope(
            MappingSettings mapping,
            CollectorContext collector,
            Connector connector,
            Vertx vertx,
            WorkerExecutor workers,
            List<DiscoveryKind<?>> kinds) {}

    /**
     * The targets of a job.
     *
     * @param problems why there may be others, a line each
     * @param complete whether any other target is gone; not before each source has answered or failed, nor beyond the limit
     */
    record Found(List<ScrapeTarget> targets, List<String> problems, boolean complete) {
        static final Found NOTHING = new Found(List.of(), List.of(), false);
    }

    /** A source and what it has listed last. */
    private final class Source {
        private final TargetSource source;
        private Listing listing;
        private Future<Listing> reading;
        private boolean answered;
        private Duration waited = Duration.ZERO;

        Source(TargetSource source, Map<String, List<TargetGroup>> stored) {
            this.source = source;
            this.listing = new Listing(stored, List.of());
        }

        /** Reads it if that is due and the last read is over. */
        Future<?> search() {
            waited = waited.plus(SEARCH_EVERY);
            Duration interval = listing.problems().isEmpty() ? source.every() : source.retry();
            if (reading == null || reading.isComplete() && waited.compareTo(interval) >= 0) {
                waited = Duration.ZERO;
                reading = source.read().apply(listing.lists()).andThen(read -> take(read.result()));
            }
            return reading;
        }

        private void take(Listing read) {
            if (!read.problems().isEmpty()) {
                scope.collector()
                        .registry()
                        .counter("tocsin_collect_failures_total", "source", "scrape", "reason", "discovery")
                        .increment();
            }
            if (!answered || !read.equals(listing)) {
                answered = true;
                listing = read;
                found = null;
            }
        }
    }

    /** @param stored what was listed before the start */
    TargetDiscovery(ScrapeSettings job, Scope scope, TargetLists stored) {
        this.job = job;
        this.scope = scope;
        this.replaced = new HashMap<>(stored.sources());
        for (TargetSource source : sources(job, scope)) {
            sources.add(new Source(source, stored.sources().getOrDefault(source.name(), Map.of())));
            replaced.remove(source.name());
        }
        // before the start, the job's label instance may have been ignored or missing, and the node named after its
        // address
        this.former = Stream.of(configured(stored.configured()), TargetGroup.of(stored.configured()))
                .distinct()
                .flatMap(listed -> targets(groups(listed, stored.sources().values()), ignored -> {}).stream())
                .toList();
    }

    private List<TargetGroup> configured(List<String> targets) {
        return job.configured(targets, scope.collector().sharing().isOneOfSeveral());
    }

    /** Sorted by the name of their kind, so that all releases agree on which targets are beyond the limit. */
    private static List<TargetSource> sources(ScrapeSettings job, Scope scope) {
        return job.discovery().stream()
                .sorted(Comparator.comparing(
                        one -> DiscoveryKind.of(one, scope.kinds()).name()))
                .flatMap(one -> DiscoveryKind.of(one, scope.kinds()).sources(one, scope).stream())
                .toList();
    }

    /** Reads the sources that are due. Completes when none is being read; never fails. */
    Future<?> search() {
        return Future.join(sources.stream().<Future<?>>map(Source::search).toList());
    }

    /** The targets before the start. */
    List<ScrapeTarget> former() {
        return former;
    }

    /** The present targets; the same object while nothing changes. */
    Found found() {
        if (found == null) {
            found = find();
        }
        return found;
    }

    private Found find() {
        boolean answered = sources.stream().allMatch(one -> one.answered);
        Set<String> problems = new LinkedHashSet<>();
        List<Map<String, List<TargetGroup>>> lists = new ArrayList<>();
        for (Source one : sources) {
            problems.addAll(one.listing.problems());
            lists.add(one.answered ? one.listing.lists() : Map.of());
        }
        if (answered && problems.isEmpty()) {
            replaced.clear();
        } else if (answered) {
            lists.addAll(replaced.values());
        }
        List<TargetGroup> groups = groups(configured(job.targets()), lists);
        int count = groups.stream().mapToInt(group -> group.targets().size()).sum();
        if (count > MAX_TARGETS) {
            problems.add("found " + count + " targets, at most " + MAX_TARGETS
                    + " are scraped; divide them among several jobs");
        }
        if (answered && count == 0 && problems.isEmpty() && lists.stream().allMatch(Map::isEmpty)) {
            problems.add(TargetFiles.noneMatches(job.files()));
        }
        List<ScrapeTarget> targets = targets(groups, problems::add);
        if (targets.stream().anyMatch(target -> target.address().lacksQuery())) {
            problems.add("targets with a query are not scraped until their source is read, as queries are not stored");
        }
        return new Found(targets, limited(problems), answered && count <= MAX_TARGETS);
    }

    /** A file that several names match counts once. */
    private static List<TargetGroup> groups(
            List<TargetGroup> configured, Collection<Map<String, List<TargetGroup>>> lists) {
        Map<String, List<TargetGroup>> byName = new LinkedHashMap<>();
        lists.forEach(some -> some.forEach(byName::putIfAbsent));
        List<TargetGroup> groups = new ArrayList<>(configured);
        byName.values().forEach(groups::addAll);
        return groups;
    }

    private List<ScrapeTarget> targets(List<TargetGroup> groups, Consumer<String> problems) {
        Set<ScrapeTarget> targets = new LinkedHashSet<>();
        int left = MAX_TARGETS;
        for (TargetGroup group : groups) {
            for (int i = 0; i < group.targets().size() && left > 0; i++, left--) {
                try {
                    targets.add(ScrapeTarget.of(
                            job, group.targets().get(i), group.labels(), scope.mapping(), scope.collector()));
                } catch (IllegalArgumentException | InvalidMessage e) {
                    problems.accept(e.getMessage());
                }
            }
        }
        // one source may list with its query what the stored list of another one has without
        Set<List<Object>> whole = targets.stream()
                .filter(target -> !target.address().lacksQuery())
                .map(TargetDiscovery::apartFromQuery)
                .collect(Collectors.toSet());
        targets.removeIf(target -> target.address().lacksQuery() && whole.contains(apartFromQuery(target)));
        return TargetCollisions.resolve(targets, scope.mapping(), problems);
    }

    private static List<Object> apartFromQuery(ScrapeTarget target) {
        String probed = ProbedAddress.storable(target.address().url().getRawQuery());
        return List.of(target.address().shown(), probed, target.labels());
    }

    private static List<String> limited(Set<String> problems) {
        List<String> shown =
                new ArrayList<>(problems.stream().limit(MAX_PROBLEMS).toList());
        if (problems.size() > MAX_PROBLEMS) {
            shown.add("and " + (problems.size() - MAX_PROBLEMS) + " more");
        }
        return shown;
    }

    /** What to store for the next start. */
    TargetLists lists() {
        Map<String, Map<String, List<TargetGroup>>> lists = new HashMap<>(replaced);
        sources.forEach(one -> lists.put(one.source.name(), one.listing.lists()));
        return new TargetLists(job.targets(), lists);
    }
}
