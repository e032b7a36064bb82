package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code route test --live} knows the nodes and the open alerts of the running member. */
class LiveRouteTest {
    @TempDir
    Path folder;

    private static JsonObject check(String node, String result, String ttl) {
        JsonObject details = JsonObject.of("observer", "t1");
        return JsonObject.of("type", "health_check", "cluster", "shop", "node", node, "check_name", "node")
                .put("result", result)
                .put("ttl", ttl)
                .put("labels", JsonObject.of("team", "db"))
                .put("details", result.equals("pass") ? details : details.put("node_connection", "none"));
    }

    @Test
    void answersWithTheLabelsOfANodeAndWithItsOpenCause() {
        try (LocalAppliance tocsin = new LocalAppliance(folder, PackagedJar.PROJECT.resolve("rules"))
                .set("telemetry.default_ttl=1s")
                .start()) {
            tocsin.http().telemetry(check("db-1.example.org", "pass", "4m"));
            tocsin.http().telemetry(check("db-2", "fail", "1s"));
            await().until(() -> !tocsin.http().alerts("&node=db-2&state=firing").isEmpty());
            tocsin.http().telemetry(check("db-2", "fail", "10m"));

            assertThat(tocsin.run("route", "test", "db-1", "--live").out())
                    .contains("db-1.example.org dies", "type=node_failure cluster=shop node=db-1.example.org team=db")
                    .contains("fired after 3m59s");
            assertThat(tocsin.http().get("/api/v1/routes/test?label=db-3").body())
                    .contains("or the name of a known node");

            await().untilAsserted(
                            () -> assertThat(tocsin.run("route", "test", "cluster=shop", "instance=db-2:80", "--live")
                                            .out())
                                    .contains("consequence of node_failure db-2", "node_failure db-2 is open now"));
            assertThat(tocsin.run("route", "test", "cluster=shop", "instance=db-2:80", "--at", "03:00", "--live")
                            .out())
                    .contains("node=db-2")
                    .doesNotContain("node_failure");
        }
    }
}
