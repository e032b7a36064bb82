package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.FakeAppliance;
import io.tocsin.api.FakeIncidents;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The fake appliance of the page tests answers as the API description says. */
class FakeApplianceContractTest {
    private static final Map<String, String> ASKED = new LinkedHashMap<>();

    static {
        ASKED.put("/api/v1/session", "/api/v1/session");
        ASKED.put("/api/v1/alerts", "/api/v1/alerts?limit=5");
        ASKED.put("/api/v1/alerts/{id}", "/api/v1/alerts/a1f09c3b77d2-3");
        ASKED.put("/api/v1/alerts/{id}/why", "/api/v1/alerts/a1f09c3b77d2-3/why");
        ASKED.put("/api/v1/alerts/{id}/runbook", "/api/v1/alerts/a1f09c3b77d2-3/runbook");
        ASKED.put("/api/v1/clusters", "/api/v1/clusters");
        ASKED.put("/api/v1/clusters/{cluster}/nodes", "/api/v1/clusters/orders/nodes");
        ASKED.put("/api/v1/clusters/{cluster}/history", "/api/v1/clusters/orders/history");
        ASKED.put("/api/v1/series", "/api/v1/series?cluster=orders");
        ASKED.put("/api/v1/problems", "/api/v1/problems");
        ASKED.put("/api/v1/report", "/api/v1/report");
        ASKED.put("/api/v1/stats", "/api/v1/stats");
        ASKED.put("/api/v1/rules", "/api/v1/rules");
        ASKED.put("/api/v1/rules/{rule}", "/api/v1/rules/memory%20is%20at%2095%20percent%20or%20more");
        ASKED.put("/api/v1/targets", "/api/v1/targets");
        ASKED.put("/api/v1/receivers", "/api/v1/receivers");
        ASKED.put("/api/v1/diagnostics", "/api/v1/diagnostics");
    }

    @Test
    void everyAnswerIsAsDescribed() throws Exception {
        ApiSchema contract;
        try (InputStream description = FakeAppliance.class.getResourceAsStream("openapi.json")) {
            contract = new ApiSchema(new JsonObject(new String(description.readAllBytes(), "UTF-8")));
        }
        HttpClient client = HttpClient.newHttpClient();
        try (FakeAppliance tocsin = FakeIncidents.tell(new FakeAppliance().start(0))) {
            for (Map.Entry<String, String> one : ASKED.entrySet()) {
                HttpResponse<String> answer = client.send(
                        HttpRequest.newBuilder(URI.create(tocsin.url() + one.getValue()))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                assertThat(contract.problem("GET " + one.getKey(), 200, "application/json", answer.body()))
                        .as(one.getValue())
                        .isEmpty();
            }
        }
    }
}
