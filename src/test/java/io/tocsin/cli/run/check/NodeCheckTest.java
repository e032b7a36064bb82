package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.store.TestStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCheckTest {
    private static final String TABLE = """
            alert,node,becomes
            cpu_usage,web1,off
            cpu_usage,web-1,off
            cpu_usage,web-2,off
            cpu_usage,batch-*,off
            cpu_usage,mail,off
            """;

    @TempDir
    private Path folder;

    @Test
    void withoutAStoreOnlyAnotherSpellingIsWarnedOf() throws Exception {
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("exceptions.csv:2", "no known node is called \"web1\"", "did you mean web-1?");
    }

    @Test
    void storeKnowsTheNodesThatNoConfigurationNames() throws Exception {
        TestStores.sqlite(folder.resolve("data")).close();
        try (Connection store = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("data/tocsin.db"));
                Statement statement = store.createStatement()) {
            statement.execute("INSERT INTO source (cluster, name, node, last_seen, silent, ttl_millis) VALUES"
                    + " ('default', 'web-2', 'web-2', 0, 0, 1), ('default', 'batch-7', 'batch-7', 0, 0, 1)");
        }

        assertThat(warnings())
                .satisfiesExactly(
                        line -> assertThat(line).contains("\"web1\""),
                        line -> assertThat(line).contains("\"mail\"", "delete the row"));
    }

    private List<String> warnings() throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "collect: {scrape: {node: {targets: ['web-1:9100']}}}");
        Settings settings = ConfigLoader.load(file, Map.of(), Map.of(), new Overrides(null, folder.resolve("data")))
                .settings();
        return NodeCheck.found(new RuleFiles(Map.of("exceptions.csv", TABLE)).references(), settings).stream()
                .map(Object::toString)
                .toList();
    }
}
