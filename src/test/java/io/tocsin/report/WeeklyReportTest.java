package io.tocsin.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.TestMessages;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that share a store send one weekly report, even while each of them believes that it is in charge. */
class WeeklyReportTest implements TestMessages {
    private static final ReportSettings SETTINGS =
            new ReportSettings(List.of("chat"), LocalTime.of(8, 0), ZoneId.of("Europe/Vienna"));

    private final Vertx vertx = Vertx.vertx();
    private final List<String> accepted = new CopyOnWriteArrayList<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private Store store;

    @BeforeEach
    void open(@TempDir Path data) {
        store = TestStores.sqlite(data);
    }

    @AfterEach
    void close() {
        vertx.close().await();
        store.close();
    }

    @Override
    public Future<JsonObject> send(String receiver) {
        return Future.failedFuture("no test is expected");
    }

    @Override
    public Future<JsonObject> sendText(String receiver, PlainText text) {
        boolean accepts = refusals.getAndDecrement() <= 0;
        if (accepts) {
            accepted.add(text.text().lines().findFirst().orElseThrow());
        }
        return Future.succeededFuture(JsonObject.of("accepted", accepts, "answer", "HTTP 503"));
    }

    /** Three members that have just started look at the same instant. */
    private void membersLookAt(String time) {
        ManualClock clock = new ManualClock(Instant.parse(time));
        Reports reports =
                new Reports(vertx, store, new OnCall(Set.of(), OnCallSettings.NONE), SETTINGS::zone, clock::instant);
        List<WeeklyReportVerticle> members = Stream.generate(() -> new WeeklyReportVerticle(
                        SETTINGS, reports, store.documents(WeeklyReportVerticle.DOCUMENTS), this, () -> true, clock))
                .limit(3)
                .toList();
        members.forEach(one -> vertx.deployVerticle(one).await());
        Future.all(members.stream().map(WeeklyReportVerticle::look).toList()).await();
    }

    @Test
    void isSentOnceAWeekFromTheFirstMondayOn() {
        membersLookAt("2026-03-18T12:00:00Z");
        membersLookAt("2026-03-23T06:59:00Z");
        assertThat(accepted).isEmpty();

        membersLookAt("2026-03-23T07:00:00Z");
        membersLookAt("2026-03-23T09:00:00Z");
        membersLookAt("2026-03-30T05:59:00Z");
        assertThat(accepted).containsExactly("Mon 16 Mar to Sun 22 Mar: no alert fired.");

        // summer time has begun; in the week after that, no member runs on Monday
        membersLookAt("2026-03-30T06:00:00Z");
        membersLookAt("2026-04-08T06:00:00Z");
        assertThat(accepted)
                .hasSize(3)
                .endsWith("Mon 23 Mar to Sun 29 Mar: no alert fired.", "Mon 30 Mar to Sun 5 Apr: no alert fired.");
    }

    @Test
    void refusedReportIsTriedAgainLater() {
        refusals.set(1);
        membersLookAt("2026-03-23T07:00:00Z");
        membersLookAt("2026-03-23T07:29:00Z");
        assertThat(accepted).isEmpty();

        membersLookAt("2026-03-23T07:30:00Z");
        membersLookAt("2026-03-23T09:00:00Z");
        assertThat(accepted).hasSize(1);
    }
}
