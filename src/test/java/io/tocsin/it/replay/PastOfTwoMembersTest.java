package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakeSlack;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.fleet.Fleet;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Notes, reports and guards of two members on PostgreSQL are the same, whichever of them has evaluated or sent something. */
@Timeout(600)
@Slow
class PastOfTwoMembersTest {
    private static final String LIMITS = """
            metric,node,direction,limit,clear,hold,severity,runbook
            depth,*,max,10,,0s,warning,none: a test
            """;

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakeSlack slack = FakeSlack.start(vertx, Instant::now);
    private final List<LocalAppliance> members = new ArrayList<>();

    @AfterEach
    void stop() {
        members.forEach(LocalAppliance::close);
        vertx.close().await();
    }

    private Path rules(int member) {
        return folder.resolve("rules" + member);
    }

    private void start(PostgresSettings database) throws Exception {
        for (int i = 0; i < 2; i++) {
            EditedRules.only(rules(i), "routing/log");
            Files.delete(rules(i).resolve("routing/log.scenario.yaml"));
            Files.writeString(rules(i).resolve("limits.csv"), LIMITS);
            Files.writeString(rules(i).resolve("routing/teams.csv"), "labels,receivers\nteam=db,slack\n");
            members.add(new LocalAppliance(folder.resolve("home" + i), rules(i))
                    .config("receivers: {slack: {url: \"" + slack.url() + "\"}}\n")
                    .set("rules.watch=false")
                    .set("telemetry.record=true")
                    .set("collect.host.node=m" + i)
                    .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                            + database.database()));
        }
        for (int i = 0; i < 2; i++) {
            members.get(i)
                    .clustered(members.get(1 - i).busPort())
                    .set("hazelcast.cluster_name=past-" + members.get(0).busPort())
                    .start();
        }
        await().until(() ->
                members.stream().allMatch(one -> one.run("status").out().contains("2 ready")));
    }

    @Test
    void eitherMemberKnowsThePast() throws Exception {
        start(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        first.http()
                .telemetry(RecordedNights.metric("db1", "depth", 50)
                        .put("labels", JsonObject.of("team", "db"))
                        .put("ttl", "1h"));
        await().until(() -> slack.messages().toString().contains("depth"));
        String id = second.http().alerts("&alert_type=depth_high").get(0).getString("id");

        assertThat(second.run("note", id, "--real", "-m", "the queue was stuck", "--by", "ann")
                        .code())
                .isZero();
        assertThat(first.run("note", id).out()).contains("the queue was stuck");
        for (int i = 0; i < 2; i++) {
            LocalAppliance member = members.get(i);
            await().untilAsserted(() -> {
                JsonObject report = member.http().get("/api/v1/report?since=1h").json();
                assertThat(report.getJsonObject("totals").getInteger("messages"))
                        .isEqualTo(slack.messages().size());
                assertThat(Fleet.objects(report, "noise")).anyMatch(type -> type.getInteger("marked_real") == 1);
            });
            PackagedJar.Result guard = member.run("new", "scenario", "--from", id, "--rules", rules(i).toString());
            assertThat(guard.out()).as(guard.all()).contains("must fire", "It passes");
            Files.move(rules(i).resolve("guards"), folder.resolve("guards" + i));
        }

        Files.move(folder.resolve("guards0"), rules(0).resolve("guards"));
        assertThat(first.run("reload").code()).isZero();
        await().until(() -> second.http().get("/api/v1/rule-files").body().contains("guards/"));
        Files.writeString(rules(1).resolve("limits.csv"), LIMITS.replace(",10,", ",99,"));
        assertThat(second.run("reload").out()).contains("rules not reloaded", "would lose a real page");
    }
}
