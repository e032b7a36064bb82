package io.tocsin.monitor.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Severity;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.store.History;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an application learns of an alert that it asks about. {@code TocsinClientTest} has the pages and invalid requests. */
class AlertCatchUpTest {
    private static final JsonObject REQUEST = JsonObject.of("ids", JsonArray.of("a-1"));

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static History history(Supplier<Optional<StoredAlert>> life) {
        return (History) Proxy.newProxyInstance(
                History.class.getClassLoader(), new Class<?>[] {History.class}, (self, method, given) -> life.get());
    }

    @ParameterizedTest(name = "stored as {0}, open at an owner: {1}, all answer: {2}")
    @CsvSource(textBlock = """
            RESOLVED, false, false, alerts
            RESOLVED, true,  true,  alerts
            FIRING,   true,  false, alerts
            FIRING,   false, false, undecided
            FIRING,   false, true,  undecided
            ,         true,  true,  undecided
            ,         false, false, undecided
            ,         false, true,  unknown
            """)
    void onlyWhatIsCertainIsDecided(AlertState stored, boolean atOwner, boolean allAnswer, String expected) {
        Optional<StoredAlert> life = Optional.ofNullable(stored)
                .map(state -> new StoredAlert(
                        SampleNotifications.alert("n1", Severity.CRITICAL, state, 2),
                        ModelFixtures.tracking(1, List.of(), null, Set.of(), Set.of()),
                        List.of()));
        var owners = new AlertCatchUp.OpenAtOwners(atOwner ? Set.of("a-1") : Set.of(), allAnswer);
        JsonObject reply = new AlertCatchUp(vertx, history(() -> life), ids -> Future.succeededFuture(owners))
                .answer(REQUEST)
                .await();
        assertThat(reply.fieldNames())
                .filteredOn(name -> !reply.getJsonArray(name).isEmpty())
                .containsExactly(expected);
    }

    @Test
    void storeThatDoesNotAnswerDecidesNothing() {
        History away = history(() -> {
            throw new IllegalStateException("the store is unavailable");
        });
        var nowhere = new AlertCatchUp.OpenAtOwners(Set.of(), true);
        AlertCatchUp catchUp = new AlertCatchUp(vertx, away, ids -> Future.succeededFuture(nowhere));
        assertThatThrownBy(() -> catchUp.answer(REQUEST).await()).hasMessage("the store is unavailable");
    }

    @Test
    void ninthQueryAtATimeIsRefusedUnlessItAsksForNothing() {
        Promise<AlertCatchUp.OpenAtOwners> owners = Promise.promise();
        AlertCatchUp catchUp = new AlertCatchUp(vertx, history(Optional::empty), ids -> owners.future());
        List<Future<JsonObject>> running =
                Stream.generate(() -> catchUp.answer(REQUEST)).limit(8).toList();
        assertThat(catchUp.answer(REQUEST).cause()).hasMessageContaining("try again in a second");
        // the heartbeat of a client, which would give up a working connection
        assertThat(catchUp.answer(JsonObject.of("ids", new JsonArray())).succeeded())
                .isTrue();
        owners.complete(new AlertCatchUp.OpenAtOwners(Set.of(), true));
        Future.all(running).await();
        assertThat(catchUp.answer(REQUEST).await().getJsonArray("unknown")).containsExactly("a-1");
    }
}
