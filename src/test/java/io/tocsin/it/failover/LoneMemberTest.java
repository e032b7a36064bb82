package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member that runs alone on PostgreSQL, whose database has seen other processes. */
@Timeout(600)
@Slow
class LoneMemberTest {
    private static final String LIMITS = "threshold/own.csv";

    @TempDir
    Path folder;

    private final List<LocalAppliance> members = new ArrayList<>();

    @AfterEach
    void stop() {
        members.forEach(LocalAppliance::close);
    }

    private LocalAppliance member(String name, Path rules, PostgresSettings database) {
        LocalAppliance member = new LocalAppliance(folder.resolve("home-" + name), rules)
                .set("collect.host.node=" + name)
                .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                        + database.database());
        members.add(member);
        return member;
    }

    private LocalAppliance container(String name, int limit, PostgresSettings database) throws Exception {
        Path rules = EditedRules.only(folder.resolve(name), "routing/log").folder();
        Files.createDirectories(rules.resolve("threshold"));
        Files.writeString(
                rules.resolve(LIMITS),
                "metric,node,direction,limit,clear,hold,severity,runbook\ndepth,*,max," + limit
                        + ",,0s,warning,docs/runbooks/limits.md\n");
        LocalAppliance member = member(name, rules, database).clustered().start();
        await().until(() -> member.http().get("/api/v1/rules").body().contains("edited_on"));
        return member;
    }

    @Test
    void replacementWithANewNameRunsItsFilesOnceItsPredecessorHasStopped() throws Exception {
        PostgresSettings database = PostgresServer.database();
        LocalAppliance predecessor = container("old", 10, database);
        LocalAppliance replacement = container("new", 20, database);
        predecessor.stop();
        await().untilAsserted(() -> assertThat(replacement
                        .http()
                        .get("/api/v1/rule-files")
                        .json()
                        .getJsonObject("files")
                        .getString(LIMITS))
                .contains(",20,"));
    }

    @Test
    void membersThatDoNotComeBackFromAnUpgradeCostTheQuorum() throws Exception {
        PostgresSettings database = PostgresServer.database();
        Path rules = EditedRules.only(
                        folder.resolve("rules"), "quorum/quorum_lost", "threshold/component", "routing/log")
                .withShortTimes()
                .folder();
        LocalAppliance first = member("first", rules, database)
                .clustered(FreePorts.free(), FreePorts.free())
                .withSkips()
                .start();
        await().until(() -> first.http().get("/api/v1/clusters").body().contains("\"tocsin\""));
        first.stop();
        // an earlier release has not noted which members it has seen
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + database.port() + "/" + database.database(),
                        PostgresServer.USER,
                        "any");
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM document WHERE kind = 'member_seen'");
        }
        first.start();
        first.skipping(90)
                .until(() -> !first.http()
                        .alerts("&alert_type=quorum_lost&state=firing")
                        .isEmpty());
    }
}
