package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A running appliance whose configuration is edited while it sends. */
@Isolated
@Slow
class ConfigReloadInAStormTest extends ConfigReloadFixture {
    private static List<String> nodes(int from, int to) {
        return IntStream.range(from, to).mapToObj(number -> "n" + number).toList();
    }

    private JsonObject rota() {
        return tocsin.http().get("/api/v1/oncall").json().getJsonArray("rotas").getJsonObject(0);
    }

    @Test
    void rotaReceiverAndWindowChangeWhileAThousandAlertsAreOnTheirWay() {
        String handover = LocalDate.now(ZoneOffset.UTC)
                .plusDays(3)
                .getDayOfWeek()
                .name()
                .substring(0, 3)
                .toLowerCase(Locale.ROOT);
        String config = """
                receivers:
                  ops: {%s}
                  ann: {%s}
                  bob: {%s}
                  cat: {%s}
                oncall: {rotas: {oncall: {people: [ann, bob], every: 1w, handover: "%s 09:00"}}}
                maintenance: {work: {from: "00:00", until: "00:00", matchers: [node=old]}}
                """.formatted(counting("/ops"), counting("/ann"), counting("/bob"), counting("/cat"), handover);
        tocsin.config(config).start();
        String onCall = rota().getJsonObject("now").getString("person");
        room.put("/ops", 300);
        fire(List.of("old"));
        fire(nodes(0, 500));
        await().until(() -> at("/ops").size() == 300);

        tocsin.config(config.replace("/ops", "/moved")
                .replace("[ann, bob]", onCall.equals("ann") ? "[bob, ann, cat]" : "[ann, bob, cat]")
                .replace("node=old", "node=new"));
        for (int from = 500; from < 1000; from += 50) {
            fire(nodes(from, from + 50));
        }
        await().until(() -> "taken".equals(lastReload().getString("result")));
        fire(List.of("new"));

        List<String> all = new ArrayList<>(nodes(0, 1000));
        all.add("old");
        await().until(() -> at("/moved").size() >= 701 && at("/" + onCall).size() >= 1001);
        assertThat(rota().getJsonObject("now").getString("person")).isEqualTo(onCall);
        assertThat(rota().getJsonObject("next").getString("person")).isEqualTo("cat");
        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/api/v1/audit").body())
                .contains("receivers.ops.url: changed", "maintenance.work.matchers: [node=old] → [node=new]")
                .doesNotContain("/moved"));
        tocsin.stop();
        List<String> atOps = new ArrayList<>(at("/ops"));
        atOps.addAll(at("/moved"));
        assertThat(atOps).containsExactlyInAnyOrderElementsOf(all);
        assertThat(at("/" + onCall)).containsExactlyInAnyOrderElementsOf(all);
        assertThat(at(onCall.equals("ann") ? "/bob" : "/ann")).isEmpty();
        assertThat(at("/cat")).isEmpty();
        assertThat(tocsin.output())
                .contains("configuration reloaded: 3 changes", onCall + " keeps the running shift")
                .containsOnlyOnce("receiver ops active")
                .doesNotContain("/moved");
    }
}
