package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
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

    @Test
    void nameInTheWrongLetterCaseIsWarnedOfOnceWithBothSpellings() throws Exception {
        assertThat(warnings(Map.of(
                        "exceptions.csv",
                        "alert,node,becomes\ncpu_usage,WEB-1,off",
                        "limits.csv",
                        "metric,node,direction,limit,clear,hold,severity,runbook\nqueue,Web-1,max,1,,,warning,none: test",
                        "teams.csv",
                        "node,labels,receivers\nWEB-*,,a\n,Team=dba,a\n,team=DBA,a\nweb-*|MAIL,team=dba,a")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("exceptions.csv:2", "\"WEB-1\"", "did you mean web-1?"),
                        line -> assertThat(line).contains("limits.csv:2", "the node \"Web-1\"", "\"web-1\""),
                        line -> assertThat(line).contains("teams.csv:2", "the node \"WEB-*\"", "\"web-1\""),
                        line -> assertThat(line).contains("teams.csv:3", "the label \"Team\"", "\"team\""),
                        line -> assertThat(line).contains("teams.csv:4", "the team \"DBA\"", "\"dba\""));
    }

    private List<String> warnings() throws Exception {
        return warnings(Map.of("exceptions.csv", TABLE));
    }

    private List<String> warnings(Map<String, String> tables) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "collect: {scrape: {node: {targets: ['web-1:9100'], labels: {team: dba}}}}");
        Settings settings = ConfigLoader.load(file, Map.of(), Map.of(), new Overrides(null, folder.resolve("data")))
                .settings();
        return NodeCheck.found(tables, settings).stream().map(Object::toString).toList();
    }
}
