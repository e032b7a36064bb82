package io.tocsin.collect.scrape;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Something that lists targets, such as files, a name in DNS or a server. A {@link DiscoveryKind} creates it.
 *
 * @param name the same after a restart; has no secret
 * @param every the interval at which it is read
 * @param retry the same while it has a problem
 * @param read reads it, given its last lists; never fails
 */
record TargetSource(
        String name, Duration every, Duration retry, Function<Map<String, List<TargetGroup>>, Future<Listing>> read) {

    /**
     * What a source lists. What cannot be read is no evidence that targets are gone: it counts as it was before.
     *
     * @param lists by the name of their file, or of the source if it has only one
     * @param problems what could not be read, a line each
     */
    record Listing(Map<String, List<TargetGroup>> lists, List<String> problems) {
        static Listing of(String name, List<TargetGroup> groups) {
            return new Listing(Map.of(name, groups), List.of());
        }

        /** Of a source that cannot be read at all. */
        static Listing failed(Map<String, List<TargetGroup>> before, String problem) {
            return new Listing(
                    before, List.of(hasTargets(before) ? problem + "; its last targets are scraped" : problem));
        }

        static boolean hasTargets(Map<String, List<TargetGroup>> lists) {
            return lists.values().stream()
                    .flatMap(List::stream)
                    .anyMatch(group -> !group.targets().isEmpty());
        }
    }
}
