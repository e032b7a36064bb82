package io.tocsin.collect.scrape;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.sources.NodeSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists the scrape targets that are known without asking a server: those in the configuration and in its files. */
final class ConfiguredTargets {
    private ConfiguredTargets() {}

    /** See {@link ScrapeSettings#listedTargets}. */
    static List<NodeSource> of(ScrapeSettings job, MappingSettings mapping, String cluster, String host) {
        return targets(job, mapping, cluster, host).stream()
                .map(target -> new NodeSource(target.cluster(), target.node(), target.labels(), job.ttl(), true))
                .toList();
    }

    static List<ScrapeTarget> targets(ScrapeSettings job, MappingSettings mapping, String cluster, String host) {
        List<TargetGroup> groups = new ArrayList<>(job.configured(job.targets(), false));
        job.files()
                .forEach(name ->
                        new TargetFiles(name).read(Map.of()).lists().values().forEach(groups::addAll));
        CollectorContext here = new CollectorContext(cluster, host, null, null);
        Set<ScrapeTarget> targets = new LinkedHashSet<>();
        for (TargetGroup group : groups) {
            for (String address : group.targets()) {
                try {
                    targets.add(ScrapeTarget.of(job, address, group.labels(), mapping, here));
                } catch (IllegalArgumentException | InvalidMessage invalid) {
                    continue;
                }
            }
        }
        return TargetCollisions.resolve(targets, mapping, reportedWhenRunning -> {});
    }
}
