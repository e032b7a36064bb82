package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Breaks and repairs a single node of OpenSearch, as elasticsearch_exporter sees it. */
class OpensearchDrill extends Drill {
    private static final String YELLOW = "elasticsearch_cluster_health_status.*\"yellow\". 1";

    @Test
    void singleNode() throws IOException {
        Recorder pages = new Recorder(
                lab,
                conda("opensearch") + ", " + lab.versions("prometheus-elasticsearch-exporter"),
                metrics,
                "/metrics");
        lab.run(
                "cp -r $CONDA/libexec/opensearch/config . && sed -i '/gc.log/d; s/^-Xm\\(.\\)1g/-Xm\\1400m/' config/jvm.options");
        Process node = lab.start(
                "env OPENSEARCH_JAVA_HOME=$CONDA/lib/jvm OPENSEARCH_PATH_CONF=$HOME/config OPENSEARCH_TMPDIR=$HOME"
                        + " OPENSEARCH_JAVA_OPTS=-XX:TieredStopAtLevel=1 $CONDA/libexec/opensearch/bin/opensearch"
                        + " -E discovery.type=single-node -E cluster.name=search -E node.name=search-1 -E network.host=127.0.0.1"
                        + " -E http.port=$PORT -E transport.port=$OTHER -E path.data=$HOME/data -E path.logs=$HOME/logs");
        await().untilAsserted(() -> lab.run("curl -sf -X PUT 127.0.0.1:$PORT/orders"));
        lab.start(
                "prometheus-elasticsearch-exporter --es.uri http://127.0.0.1:$PORT --es.timeout 3s --web.listen-address 127.0.0.1:$METRICS");
        pages.step("it is yellow, because no second node can take a replica", YELLOW, "elasticsearch_node_stats_up 1");
        lab.run("curl -sf -X PUT '127.0.0.1:" + port
                + "/lost?wait_for_active_shards=0' -H 'Content-Type: application/json'"
                + " -d '{\"settings\": {\"index.routing.allocation.require._name\": \"search-2\"}}'");
        pages.step("a shard finds no node", "elasticsearch_cluster_health_status.*\"red\". 1")
                .raises("elasticsearch_red critical", "red");
        lab.run("curl -sf -X DELETE 127.0.0.1:$PORT/lost");
        pages.step("its index is deleted", YELLOW);
        lab.run("kill -STOP " + node.pid());
        pages.step("the node hangs", "elasticsearch_cluster_health_up 0")
                .raises("elasticsearch_down critical", "is down");
        lab.run("kill -CONT " + node.pid());
        pages.step("it goes on", YELLOW, "elasticsearch_node_stats_up 1").save("elasticsearch/opensearch");
    }
}
