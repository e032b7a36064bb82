package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Breaks and repairs a replica set of two members and an arbiter. The pages are those of the first, by Debian's exporter. */
class MongodbDrill extends Drill {
    private static final String PRIMARY = "mongodb_replset_master_count 1";
    private static final String SECONDARY = "mongodb_replset_member_state.* 2";
    private static final String ARBITER = "mongodb_replset_member_state.* 7";
    private static final String UNREACHABLE = "mongodb_replset_member_health.* 0";

    @Test
    void replicaSet() throws IOException {
        Recorder pages = new Recorder(
                lab, conda("mongodb") + ", " + lab.versions("prometheus-mongodb-exporter"), metrics, "/metrics");
        int third = FreePorts.free();
        Process first = start(port);
        Process second = start(other);
        Process arbiter = start(third);
        lab.write("set.js", """
                assert.commandWorked(rs.initiate({_id: "shop", settings: {heartbeatIntervalMillis: 500, electionTimeoutMillis: 3000},
                  members: [{_id: 0, host: "127.0.0.1:%d"}, {_id: 1, host: "127.0.0.1:%d", priority: 0},
                    {_id: 2, host: "127.0.0.1:%d", arbiterOnly: true}]}))
                """.formatted(port, other, third));
        await().untilAsserted(() -> lab.run("$CONDA/bin/mongo --quiet --port $PORT set.js"));
        lab.start(
                "prometheus-mongodb-exporter -logtostderr -mongodb.uri mongodb://127.0.0.1:$PORT/?connect=direct -web.listen-address 127.0.0.1:$METRICS");
        pages.step("it is healthy", PRIMARY, SECONDARY, ARBITER);
        Lab.kill(arbiter);
        pages.step("the arbiter is killed", UNREACHABLE).raises("mongodb_members_down warning", "unreachable");
        arbiter = start(third);
        pages.step("it is started", ARBITER);
        Lab.kill(arbiter);
        Lab.kill(second);
        pages.step("the majority is lost", "mongodb_replset_master_count 0")
                .raises("mongodb_no_primary critical", "no primary");
        start(other);
        start(third);
        String[] whole = {PRIMARY, SECONDARY, ARBITER};
        pages.step("it is back", whole);
        Lab.kill(first);
        pages.step("the member is killed", "mongodb_up 0").raises("mongodb_down critical", "MongoDB is down");
        start(port);
        pages.step("it is started", whole).save("mongodb/replica-set");
    }

    private Process start(int at) throws IOException {
        lab.set("AT", at).run("mkdir -p $AT");
        return lab.start("$CONDA/bin/mongod --replSet shop --dbpath $AT --port $AT --bind_ip 127.0.0.1 --nounixsocket"
                + " --oplogSize 10 --wiredTigerCacheSizeGB 0.25 --enableFreeMonitoring off --quiet");
    }
}
