package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.sources.SeenSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes that were stored without labels, and members that still store them so. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@EnumSource
@Slow
class NodeLabelsMigrationTest {
    private static final String AS_BEFORE = """
            INSERT INTO source (cluster, name, node, check_name, last_seen, silent, ttl_millis)
            VALUES ('main', 'n1', 'n1', NULL, 0, 1, 15000)
            ON CONFLICT (cluster, name) DO UPDATE SET last_seen = excluded.last_seen, silent = excluded.silent,
                ttl_millis = excluded.ttl_millis""";

    @Parameter
    TestDatabase backing;

    @TempDir
    Path data;

    @Test
    void nodeOfAnEarlierVersionGetsLabelsAndKeepsThemWhenThatVersionWritesAgain() throws SQLException {
        backing.open(data).close();
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement()) {
            Version7.restore(connection);
            statement.execute(AS_BEFORE);
        }
        Map<String, Map<String, String>> labels = Map.of("check node", Map.of("team", "db"));
        try (Store store = backing.open(data)) {
            ClusterSnapshot migrated = store.claim("main");
            assertThat(migrated.sources()).singleElement().returns(Map.of(), SeenSource::labels);
            var labelled = new SeenSource("n1", null, T0, false, 15_000, 0, labels);
            done(store.commit(SampleTransactions.sources("main", migrated.epoch(), List.of(labelled), List.of())));
        }
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement()) {
            statement.execute(AS_BEFORE);
        }
        try (Store store = backing.open(data)) {
            assertThat(store.claim("main").sources())
                    .singleElement()
                    .returns(true, SeenSource::silent)
                    .returns(labels, SeenSource::labels);
        }
    }
}
