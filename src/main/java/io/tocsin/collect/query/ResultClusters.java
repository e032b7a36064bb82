package io.tocsin.collect.query;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.query.QueryHistory.Stored;
import io.tocsin.membership.Work;
import io.tocsin.model.Head;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The monitored clusters to which the results of each server go. A label of a result can name any cluster, and only the member that runs
 * the query sees it. So all members read them from the stored histories, and come to the same placement.
 *
 * @param byServer by the URL of each server that has results; null if they have not been read
 */
record ResultClusters(Map<String, Set<String>> byServer) {
    static final ResultClusters UNKNOWN = new ResultClusters(null);

    /** @param documents those of the kind {@link QueryVerticle#DOCUMENTS}, by name */
    static ResultClusters of(Map<String, String> documents) {
        Map<String, Set<String>> byServer = new HashMap<>();
        documents.forEach((name, document) -> {
            Stored stored = QueryReporter.decode(name, document);
            if (stored != null) {
                stored.series()
                        .forEach(one -> byServer.computeIfAbsent(stored.server(), any -> new HashSet<>())
                                .add(one.series().cluster()));
            }
        });
        return new ResultClusters(byServer);
    }

    /** The work of a server. While it has no results, the next ones are expected in the clusters of its queries. */
    Work workOf(String server, List<QuerySettings> all, MappingSettings mapping) {
        if (byServer == null) {
            return Work.queries(server);
        }
        Set<String> expected = all.stream()
                .filter(query -> query.server().equals(server))
                .map(query -> Objects.requireNonNullElse(mapping.clusterOf(query.labels()), Head.DEFAULT_CLUSTER))
                .collect(Collectors.toSet());
        return Work.queries(server, byServer.getOrDefault(server, expected));
    }
}
