package io.tocsin.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.bench.process.MemberGroup;
import io.tocsin.it.PagedNodes;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.ReplicatedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members meet an old state: a promoted replica that has lagged, or the readings that they once kept for each other. */
@Release
class BackInTimeIT {
    private static final String GONE_BACK = "the database has gone back";

    @TempDir
    Path folder;

    @AutoClose
    private ProcessAppliance east;

    @AutoClose
    private ProcessAppliance west;

    @AutoClose
    private ReplicatedPostgres postgres;

    @AutoClose
    private final PagedNodes nodes = new PagedNodes();

    private final List<String> paged = new ArrayList<>();
    private MemberGroup<ProcessAppliance> members;

    @BeforeEach
    void start() throws IOException {
        postgres = new ReplicatedPostgres();
        postgres.startReplica();
        Path rules = PagedNodes.rules(folder.resolve("rules"));
        east = new ProcessAppliance(folder.resolve("east"), rules).set("collect.host.node=east");
        west = new ProcessAppliance(folder.resolve("west"), rules).set("collect.host.node=west");
        members = new MemberGroup<>(List.of(east, west));
        members.members()
                .forEach(one -> one.config(nodes.config())
                        .joining(postgres.url(), List.of(east.busPort(), west.busPort()))
                        .set("hazelcast.cluster_name=pair-" + east.busPort()));
        members.start();
    }

    /** Has nodes fail until each member owns one of them. */
    private List<String> failOnBoth(String prefix) {
        List<String> failed = new ArrayList<>();
        Set<String> owners = new HashSet<>();
        while (owners.size() < 2) {
            String node = prefix + "-" + failed.size();
            nodes.fail(east.http(), List.of(node));
            failed.add(node);
            owners.add(await().until(() -> members.owners().get(node), Objects::nonNull));
        }
        paged.addAll(failed);
        return failed;
    }

    private void awaitEmptyOutbox() {
        await().until(() -> postgres.sql("SELECT count(*) FROM notification WHERE state = 'pending'")
                .equals("0"));
    }

    private void assertAllEndsWell(ProcessAppliance member) {
        nodes.recover(member.http(), paged);
        nodes.awaitListed(member.http(), "firing", List.of());
        awaitEmptyOutbox();
        nodes.assertOneClosedIncidentEach(paged);
    }

    @Test
    void promotedReplicaGetsWhatItLacksAndNobodyIsNotifiedTwice() {
        List<String> ending = failOnBoth("ending");
        List<String> acknowledged = failOnBoth("acknowledged");
        postgres.beginLag();
        nodes.recover(east.http(), ending);
        acknowledged.forEach(node -> nodes.acknowledge(east.http(), node));
        List<String> firing = new ArrayList<>(failOnBoth("firing"));
        nodes.silence(west.http(), "silenced");
        nodes.report(east.http(), "silenced", "unhealthy");
        firing.add("silenced");
        awaitEmptyOutbox();
        int notifications = nodes.notifications();

        postgres.crash();
        postgres.promote();

        nodes.awaitProblem(east.http(), "east/store: " + GONE_BACK);
        nodes.awaitProblem(west.http(), "west/store: " + GONE_BACK);
        nodes.awaitListed(east.http(), "firing", firing);
        nodes.awaitListed(east.http(), "acknowledged", acknowledged);
        nodes.awaitListed(east.http(), "resolved", ending);
        nodes.assertSilenced(east.http(), "silenced");
        awaitEmptyOutbox();
        assertThat(nodes.notifications()).isEqualTo(notifications);

        memberFailsTogetherWithTheDatabase(firing);
        nodes.report(east.http(), "silenced", "healthy");
        assertAllEndsWell(east);
    }

    /** Nobody knows its latest alerts any more, but their next readings continue their incidents. */
    private void memberFailsTogetherWithTheDatabase(List<String> firing) {
        postgres.startReplica();
        postgres.beginLag();
        List<String> latest = failOnBoth("latest");
        postgres.crash();
        west.kill();
        postgres.promote();
        latest.forEach(node -> nodes.report(east.http(), node, "unhealthy"));
        nodes.awaitListed(
                east.http(),
                "firing",
                Stream.concat(firing.stream(), latest.stream()).toList());
    }

    @Test
    void ownerRestoresWhatAMemberHadWrittenThatIsDown() {
        List<String> ending = failOnBoth("ending");
        awaitEmptyOutbox();
        postgres.beginLag();
        nodes.recover(east.http(), ending);
        List<String> firing = failOnBoth("firing");
        nodes.silence(west.http(), "silenced");
        awaitEmptyOutbox();
        west.terminate();
        await().until(() ->
                postgres.sql("SELECT count(*) FROM owner WHERE released = 1").equals("0"));

        postgres.crash();
        postgres.promote();

        nodes.awaitProblem(east.http(), "east/store: " + GONE_BACK);
        nodes.awaitListed(east.http(), "firing", firing);
        nodes.awaitListed(east.http(), "resolved", ending);
        west.start();
        nodes.awaitProblem(west.http(), "while this member was down");
        nodes.assertSilenced(west.http(), "silenced");
        assertAllEndsWell(west);
    }

    @Test
    void rollingRestartPagesNoRecoveredNodeAndNoRestartLooksLikeALoss() {
        List<String> recovered = failOnBoth("recovered");
        postgres.stop();
        postgres.promote();
        List<String> firing = failOnBoth("firing");
        postgres.crash();
        postgres.restart();
        await().until(() -> east.ready() && west.ready());
        awaitEmptyOutbox();

        west.terminate();
        nodes.recover(east.http(), recovered);
        nodes.awaitListed(east.http(), "resolved", recovered);
        // in place of a wait: their ends must not be what keeps the old readings from firing
        postgres.sql("UPDATE alert SET resolved_at = resolved_at - 3600000000");
        west.start();
        east.terminate();
        east.start();

        nodes.awaitListed(west.http(), "firing", firing);
        assertAllEndsWell(west);
        assertThat(east.output() + west.output()).doesNotContain(GONE_BACK);
    }
}
