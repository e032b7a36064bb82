package io.tocsin.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.bench.process.MemberGroup;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.PagedNodes;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.ReplicatedPostgres;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members of the real previous release are upgraded one at a time, while incidents are open and people go on working. */
@Release
class RollingUpgradeIT {
    private static final String DISK = "threshold/disk.drl";

    @TempDir
    Path folder;

    @AutoClose
    private ReplicatedPostgres postgres;

    @AutoClose
    private MemberGroup<ProcessAppliance> members;

    @AutoClose
    private final PagedNodes nodes = new PagedNodes();

    private final List<String> paged = new ArrayList<>();
    private ProcessAppliance east;
    private ProcessAppliance west;

    @Test
    void membersOfBothReleasesPageOnceAndShareResponsesAndRules() throws IOException {
        startPreviousRelease();
        List<String> before = failOnBoth("before");
        nodes.silence(west.http(), "silenced");
        nodes.report(west.http(), "silenced", "unhealthy");

        upgrade(east);
        assertThat(version(east)).isNotEqualTo(version(west));
        List<String> mixed = failOnBoth("mixed");
        before.forEach(node -> nodes.acknowledge(west.http(), node));
        nodes.awaitListed(east.http(), "acknowledged", before);
        mixed.forEach(node -> nodes.acknowledge(east.http(), node));
        nodes.awaitListed(west.http(), "acknowledged", paged);
        changeLimit(east, "east", 86);
        nodes.recover(west.http(), mixed);
        List<String> firing = new ArrayList<>(failOnBoth("firing"));
        firing.add("silenced");

        upgrade(west);
        assertThat(version(west)).isEqualTo(version(east));
        nodes.awaitListed(west.http(), "acknowledged", before);
        nodes.awaitListed(west.http(), "firing", firing);
        nodes.assertSilenced(west.http(), "silenced");
        awaitLimit(86);
        failOnBoth("after");
        nodes.recover(east.http(), paged);
        nodes.assertOneClosedIncidentEach(paged);
        await().untilAsserted(() -> assertThat(east.http().alerts("&alert_type=member_problem&state=firing"))
                .as("a cluster that has no key goes on, and warns once")
                .filteredOn(alert -> alert.getString("message").contains("the event bus has no key"))
                .hasSize(1));
    }

    private void startPreviousRelease() throws IOException {
        Path previous = PreviousJar.find();
        postgres = new ReplicatedPostgres();
        east = member("east").jar(previous);
        west = member("west").jar(previous);
        members = new MemberGroup<>(List.of(east, west));
        members.members()
                .forEach(one -> one.joining(postgres.url(), List.of(east.busPort(), west.busPort()))
                        .unset("hazelcast.key_file")
                        .set("hazelcast.cluster_name=rolling-" + east.busPort()));
        members.start();
    }

    private ProcessAppliance member(String name) throws IOException {
        Path rules = PagedNodes.rules(folder.resolve(name).resolve("rules"));
        writeLimit(name, 85);
        return new ProcessAppliance(folder.resolve(name), rules)
                .config(nodes.config())
                .set("collect.host.node=" + name);
    }

    private void upgrade(ProcessAppliance member) {
        member.terminate();
        member.jar(PackagedJar.JAR).start();
    }

    private static String version(ProcessAppliance member) {
        return member.http()
                .get("/api/v2/status")
                .json()
                .getJsonObject("versionInfo")
                .encode();
    }

    /** Has nodes fail until each member owns one of them. The members take the readings in turn. */
    private List<String> failOnBoth(String prefix) {
        List<String> failed = new ArrayList<>();
        Set<String> owners = new HashSet<>();
        while (owners.size() < 2) {
            assertThat(failed).as("nodes of which one member owns all").hasSizeLessThan(50);
            String node = prefix + "-" + failed.size();
            nodes.fail(members.members().get(failed.size() % 2).http(), List.of(node));
            failed.add(node);
            owners.add(await().until(() -> members.owners().get(node), Objects::nonNull));
        }
        paged.addAll(failed);
        return failed;
    }

    private void writeLimit(String member, int limit) throws IOException {
        Path file = folder.resolve(member).resolve("rules").resolve(DISK);
        Files.createDirectories(file.getParent());
        String released = Files.readString(Releases.rules(Releases.PREVIOUS).resolve(DISK));
        Files.writeString(file, released.replace("limit(85)", "limit(" + limit + ")"));
    }

    private void changeLimit(ProcessAppliance member, String name, int limit) throws IOException {
        writeLimit(name, limit);
        member.http().post("/-/reload", JsonObject.of());
        awaitLimit(limit);
    }

    private void awaitLimit(int limit) {
        await().untilAsserted(() -> assertThat(members.members())
                .allSatisfy(one -> assertThat(one.http()
                                .get("/api/v1/rule-files")
                                .json()
                                .getJsonObject("files")
                                .getString(DISK))
                        .as(one.output())
                        .contains("limit(" + limit + ")")));
    }
}
