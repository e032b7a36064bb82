package io.tocsin.collect.earlier;

import io.tocsin.platform.settings.YamlNode;
import java.util.List;
import java.util.function.Function;

/**
 * Keeps the alerts of earlier releases working beside a mapping that a site has edited, and that an upgrade therefore keeps.
 *
 * <p>For example, {@code etcd_no_leader} once read the exporter's own metric, and now reads {@code etcd_member_has_leader}. An older
 * {@code etcd.yaml} lacks that reading, so the new rule would be silent. Such a file gets the shipped definition. All other readings
 * stay as the site has written them, as it may have deleted one on purpose.
 *
 * <p>A file without the section {@code work} or {@code replica} gets the shipped one too. An empty section switches that off.
 */
public final class OlderMappings {
    private static final String METRIC = "metric";

    /** A reading of a shipped file that has taken the place of an exporter's own metric in a released alert. */
    private record Successor(String file, String reading) {}

    private static final List<Successor> SUCCESSORS = List.of(
            new Successor("etcd", "etcd_member_has_leader"),
            new Successor("mysql", "mysql_replica_sound_threads"),
            new Successor("mysql", "mysql_replica_paused"),
            new Successor("postgresql", "pg_archiver_net_failures_per_second"),
            new Successor("redis", "redis_primary_contact"),
            new Successor("redis", "redis_unevictable_percent"));

    /** The shipped files that have the section {@code work}. Listing them saves reading the others at each start. */
    private static final List<String> WITH_WORK = List.of(
            "caddy",
            "elasticsearch",
            "etcd",
            "haproxy",
            "jvm",
            "mongodb",
            "mysql",
            "pgbouncer",
            "phpfpm",
            "postgresql",
            "rabbitmq",
            "redis",
            "traefik");

    private static final List<String> WITH_REPLICA = List.of("mysql", "postgresql");

    private OlderMappings() {}

    /**
     * Adds each such reading to the site's version of its file, unless one of the site's files has it.
     *
     * @param files the site's mappings by their names
     * @param shipped gives today's default mapping of a name
     */
    public static void complete(YamlNode.Mapping files, Function<String, YamlNode> shipped) {
        for (Successor successor : SUCCESSORS) {
            if (files.get(successor.file()) instanceof YamlNode.Mapping own
                    && files.entries().values().stream().noneMatch(file -> entry(file.value(), successor) != null)) {
                add(own, successor, entry(shipped.apply(successor.file()), successor));
            }
        }
        addSection(files, "work", WITH_WORK, shipped);
        addSection(files, "replica", WITH_REPLICA, shipped);
    }

    private static void addSection(
            YamlNode.Mapping files, String section, List<String> names, Function<String, YamlNode> shipped) {
        for (String name : names) {
            if (files.get(name) instanceof YamlNode.Mapping own
                    && !own.entries().containsKey(section)
                    && shipped.apply(name) instanceof YamlNode.Mapping present) {
                own.entries().put(section, present.entries().get(section));
            }
        }
    }

    private static void add(YamlNode.Mapping file, Successor successor, YamlNode.Entry shipped) {
        if (shipped == null) {
            return;
        }
        file.entries().putIfAbsent(METRIC, new YamlNode.Entry(file.place(), new YamlNode.Mapping(file.place())));
        if (file.get(METRIC) instanceof YamlNode.Mapping readings) {
            readings.entries().put(successor.reading(), shipped);
        }
    }

    /** Null if the file does not define the reading. */
    private static YamlNode.Entry entry(YamlNode file, Successor successor) {
        return file instanceof YamlNode.Mapping keys && keys.get(METRIC) instanceof YamlNode.Mapping readings
                ? readings.entries().get(successor.reading())
                : null;
    }
}
