package io.tocsin.it.failover;

import io.tocsin.Release;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.store.PostgresServer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three members, none of which ends: one freezes or is cut off from the others, or their database stops, and later they
 * continue together. All cases share the members, as starting them costs most.
 */
@Release
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnreachableIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path folder;

    private PostgresServer server;
    private ThreeMemberScenario scenario;
    private MemberNetwork network;
    private FrozenMember frozen;
    private NetworkPartition partition;
    private DatabaseOutage outage;

    @BeforeAll
    void start() throws Exception {
        server = PostgresServer.in(folder);
        scenario = new ThreeMemberScenario(
                folder,
                server.create("TEMPLATE template0"),
                ThreeMemberScenario.MEMORY,
                ThreeMemberScenario.LADDER,
                "absence/node_silent",
                "quorum/quorum_lost");
        network = new MemberNetwork(folder, scenario.processes.members(), scenario.store());
        // nodes of earlier cases say no more, and must not count as silent
        scenario.processes.members().forEach(one -> one.set("telemetry.default_ttl=1h"));
        frozen = new FrozenMember(scenario);
        partition = new NetworkPartition(scenario, network);
        outage = new DatabaseOutage(scenario, server);
        scenario.start();
        scenario.everySecond(partition::reportHealthy);
    }

    /** Ends what a failed test left. */
    @BeforeEach
    void connectAll() {
        network.restore();
        scenario.processes.members().stream().filter(ProcessAppliance::frozen).forEach(ProcessAppliance::thaw);
        scenario.processes.avoid(null);
        if (!server.runs()) {
            server.start();
        }
        scenario.awaitStableOwners();
    }

    @AfterAll
    void stop() throws Exception {
        scenario.close();
        if (network != null) {
            network.close();
        }
        server.close();
    }

    @Test
    void transactionOfAThawedOwnerIsFenced() throws Exception {
        frozen.transactionOfAThawedOwnerIsFenced();
    }

    @Test
    void sendOfAThawedMemberIsFollowedByTheCurrentState() {
        frozen.sendOfAThawedMemberIsFollowedByTheCurrentState();
    }

    @Test
    void ownerWithoutTheOtherMembersStepsBack() {
        partition.ownerWithoutTheOtherMembersStepsBack();
    }

    @Test
    void isolatedOwnerIsReplacedAndRaisesNoFalseAlerts() {
        partition.isolatedOwnerIsReplacedAndRaisesNoFalseAlerts();
    }

    @Test
    void alertsDuringAnOutageAreSentAtOnceAndStoredLater() {
        outage.alertsDuringAnOutageAreSentAtOnceAndStoredLater();
    }
}
