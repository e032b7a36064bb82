package io.tocsin.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a handler gets when published changes and the answers to queries overtake each other. */
class CatchUpTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");

    private final List<JsonObject> heard = new ArrayList<>();
    private final KnownAlerts known = new KnownAlerts(heard::add);

    private static JsonObject alert(String id, String state, long revision, int second) {
        return JsonObject.of(
                "id",
                id,
                "state",
                state.equals("lapsed") ? "resolved" : state,
                "revision",
                revision,
                "updated_at",
                BEGIN.plusSeconds(second).toString(),
                "fired_at",
                state.equals("pending") || state.equals("lapsed") ? null : BEGIN.toString(),
                "degraded",
                false);
    }

    private static JsonObject page(JsonObject... alerts) {
        return JsonObject.of("alerts", JsonArray.of((Object[]) alerts), "next_cursor", null);
    }

    private static JsonObject lookedUp(List<JsonObject> alerts, List<String> unknown, List<String> undecided) {
        return JsonObject.of(
                "alerts",
                new JsonArray(alerts),
                "unknown",
                new JsonArray(unknown),
                "undecided",
                new JsonArray(undecided));
    }

    private boolean catchUp(Function<JsonObject, JsonObject> tocsin) throws Exception {
        return new CatchUp(
                        known,
                        new HandlerQueue(Runnable::run),
                        query -> CompletableFuture.completedFuture(query).thenApply(tocsin))
                .run();
    }

    private boolean catchUp(JsonObject page, JsonObject byIds) throws Exception {
        return catchUp(query -> query.containsKey("ids") ? byIds : page);
    }

    private List<String> states() {
        return heard.stream().map(alert -> alert.getString("state")).toList();
    }

    @Test
    void pageThatAnEndHasOvertakenDoesNotReopenTheAlert() throws Exception {
        catchUp(query -> {
            known.published(alert("a", "resolved", 2, 5));
            return page(alert("a", "firing", 1, 0));
        });
        assertThat(states()).containsExactly("resolved");
        assertThat(known.open()).isEmpty();
    }

    @Test
    void changeThatAPageHasOvertakenIsNotRepeated() throws Exception {
        catchUp(page(alert("a", "acknowledged", 2, 5)), null);
        known.published(alert("a", "firing", 1, 0));
        known.published(alert("a", "acknowledged", 2, 5));
        catchUp(page(alert("a", "acknowledged", 2, 5)), null);
        assertThat(states()).containsExactly("acknowledged");
    }

    @Test
    void idOfALapsedAlertBeginsAgainAndItsLateEndIsIgnored() {
        known.published(alert("a", "pending", 1, 0));
        known.published(alert("a", "lapsed", 2, 5));
        known.published(alert("a", "pending", 1, 9));
        known.published(alert("a", "lapsed", 2, 5));
        assertThat(states()).containsExactly("pending", "resolved", "pending");
    }

    @Test
    void alertThatIsOnNoPageStaysOpenUntilTocsinDecides() throws Exception {
        known.published(alert("a", "firing", 1, 0));
        assertThat(catchUp(page(), lookedUp(List.of(), List.of(), List.of("a"))))
                .isFalse();
        assertThatThrownBy(() -> catchUp(query -> {
                    if (query.containsKey("ids")) {
                        throw new IllegalStateException("no reply");
                    }
                    return page();
                }))
                .isInstanceOf(ExecutionException.class);
        assertThat(states()).containsExactly("firing");

        assertThat(catchUp(page(), lookedUp(List.of(alert("a", "resolved", 2, 5)), List.of(), List.of())))
                .isTrue();
        assertThat(states()).containsExactly("firing", "resolved");
        assertThat(heard.get(1).containsKey("unknown")).isFalse();
    }

    @Test
    void alertWithoutARecordIsMarkedAsUnknownAndCanComeBack() throws Exception {
        known.published(alert("a", "firing", 1, 0));
        catchUp(page(), lookedUp(List.of(), List.of("a"), List.of()));
        assertThat(heard.get(1).getBoolean("unknown")).isTrue();
        assertThat(heard.get(1).getString("resolved_because")).contains("the problem may persist");
        catchUp(page(alert("a", "firing", 1, 0)), null);
        assertThat(states()).containsExactly("firing", "resolved", "firing");
    }

    @Test
    void restoredBackupCountsDespiteItsLowerRevision() throws Exception {
        known.published(alert("a", "resolved", 7, 60));
        catchUp(page(alert("a", "firing", 1, 0)), null);
        known.published(alert("a", "acknowledged", 2, 90));
        assertThat(states()).containsExactly("resolved", "firing", "acknowledged");
    }

    @Test
    void endThatWasNeverStoredCountsUntilAnOwnerHasTheAlertOpen() throws Exception {
        JsonObject stored = alert("a", "firing", 1, 0);
        known.published(stored);
        known.published(alert("a", "resolved", 2, 5).put("degraded", true));
        catchUp(page(stored), lookedUp(List.of(), List.of(), List.of("a")));
        assertThat(states()).containsExactly("firing", "resolved");
        catchUp(page(stored), lookedUp(List.of(stored), List.of(), List.of()));
        assertThat(states()).containsExactly("firing", "resolved", "firing");
    }

    @Test
    void comparisonsOfManyAlertsAreRare() {
        assertThat(CatchUp.interval(Duration.ofMillis(5))).hasSeconds(10);
        assertThat(CatchUp.interval(Duration.ofSeconds(3))).hasSeconds(60);
        assertThat(CatchUp.interval(Duration.ofHours(1))).hasMinutes(2);
    }

    /** Alerts change before and after each answer is read, and their messages are lost, delayed and repeated. */
    @Test
    void handlerEndsUpWithTheOpenAlertsAndHearsOfNoEndThatDidNotHappen() throws Exception {
        for (int seed = 0; seed < 500; seed++) {
            RandomTocsin tocsin = new RandomTocsin(new Random(seed));
            CatchUp catchUp = new CatchUp(tocsin.client, new HandlerQueue(Runnable::run), tocsin::answer);
            for (int round = 0; round < 6; round++) {
                tocsin.change();
                catchUp.run();
            }
            tocsin.quiet = true;
            catchUp.run();
            tocsin.deliver(Integer.MAX_VALUE);
            catchUp.run();
            assertThat(tocsin.application).as("seed " + seed).isEqualTo(tocsin.open());
        }
    }

    private static final class RandomTocsin {
        final Map<String, JsonObject> application = new HashMap<>();
        final KnownAlerts client = new KnownAlerts(this::heard);
        boolean quiet;
        private final Random random;
        private final TreeMap<String, JsonObject> store = new TreeMap<>();
        private final Map<String, String> lastEnd = new HashMap<>();
        private final ArrayDeque<JsonObject> underWay = new ArrayDeque<>();
        private final int[] lives = new int[6];
        private int second;

        RandomTocsin(Random random) {
            this.random = random;
        }

        private void heard(JsonObject alert) {
            String id = alert.getString("id");
            JsonObject before = application.remove(id);
            if (!alert.getString("state").equals("resolved")) {
                assertThat(alert).as("no repetition").isNotEqualTo(before);
                application.put(id, alert);
            } else if (before != null) {
                assertThat(lastEnd.get(id)).as("an end after " + before).isGreaterThan(before.getString("updated_at"));
            }
        }

        void change() {
            for (int i = quiet ? 0 : random.nextInt(6); i > 0; i--) {
                int key = random.nextInt(lives.length);
                String id = key + "-" + lives[key];
                JsonObject before = store.get(id);
                String state = before == null
                        ? "pending"
                        : random.nextBoolean()
                                ? "firing"
                                : before.getString("state").equals("pending") ? "lapsed" : "resolved";
                JsonObject next = alert(id, state, before == null ? 1 : before.getLong("revision") + 1, ++second);
                store.compute(id, (any, old) -> state.equals("lapsed") ? null : next);
                if (next.getString("state").equals("resolved")) {
                    lastEnd.put(id, next.getString("updated_at"));
                    lives[key] += state.equals("resolved") ? 1 : 0;
                }
                for (int copies = random.nextInt(3); copies > 0; copies--) {
                    if (random.nextInt(5) == 0) {
                        underWay.addFirst(next);
                    } else {
                        underWay.addLast(next);
                    }
                }
            }
            deliver(random.nextInt(5));
        }

        void deliver(int most) {
            for (int i = 0; i < most && !underWay.isEmpty(); i++) {
                client.published(underWay.poll().copy());
            }
        }

        Map<String, JsonObject> open() {
            TreeMap<String, JsonObject> open = new TreeMap<>(store);
            open.values().removeIf(alert -> alert.getString("state").equals("resolved"));
            return open;
        }

        CompletableFuture<JsonObject> answer(JsonObject query) {
            change();
            JsonObject reply;
            if (query.containsKey("ids")) {
                List<String> ids =
                        query.getJsonArray("ids").stream().map(String::valueOf).toList();
                reply = lookedUp(
                        ids.stream().filter(store::containsKey).map(store::get).toList(),
                        ids.stream().filter(id -> !store.containsKey(id)).toList(),
                        List.of());
            } else {
                String after = query.getString("cursor") == null ? "" : query.getString("cursor");
                JsonObject[] two = open().values().stream()
                        .filter(alert -> alert.getString("id").compareTo(after) > 0)
                        .limit(2)
                        .toArray(JsonObject[]::new);
                reply = page(two).put("next_cursor", two.length < 2 ? null : two[1].getString("id"));
            }
            change();
            return CompletableFuture.completedFuture(reply.copy());
        }
    }
}
