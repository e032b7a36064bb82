package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.monitor.lane.FixedOwnership;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A kind that only this test declares is stored, put in force and announced. */
@ExtendWith(VertxExtension.class)
class SharedDocumentsTest {
    private static final DocumentKind NOTES = DocumentKind.of("note", "note");

    @TempDir
    Path folder;

    private final FixedOwnership members = new FixedOwnership();
    private final List<Map<String, String>> heard = new CopyOnWriteArrayList<>();
    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-02T10:00:00Z"));
    private volatile boolean unreadable;
    private Vertx vertx;
    private Store store;

    @BeforeEach
    void open(Vertx given) {
        vertx = given;
        store = TestStores.sqlite(folder.resolve("data"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private SharedDocuments member(String name, DocumentKind kind) {
        SharedDocuments shared = new SharedDocuments(
                vertx, members.of(name), new Fallible(store.documents(kind)), heard::add, Duration.ofMinutes(1));
        shared.start(clock).await();
        return shared;
    }

    @Test
    void changeAndRemovalAreInForceOnAllMembersOnceTheyAreAnswered() {
        SharedDocuments a = member("a", NOTES);
        SharedDocuments b = member("b", NOTES);
        heard.clear();

        assertThat(a.change("db", before -> "slow").await()).isEqualTo("slow");
        assertThat(b.inForce()).isEqualTo(Map.of("db", "slow"));
        assertThat(heard).containsExactly(Map.of("db", "slow"), Map.of("db", "slow"));

        assertThat(b.change("db", before -> null).await()).isNull();
        assertThat(a.inForce()).isEmpty();
        assertThat(b.inForce()).isEmpty();
    }

    @Test
    void membersThatWriteAtOnceLoseNothingAndAgree() {
        List<SharedDocuments> both = List.of(member("a", NOTES), member("b", NOTES));

        Future.all(IntStream.range(0, 20)
                        .mapToObj(i -> both.get(i % 2).change("count", before -> before == null ? "x" : before + "x"))
                        .toList())
                .await();

        assertThat(both).allSatisfy(one -> assertThat(one.inForce()).isEqualTo(Map.of("count", "x".repeat(20))));
    }

    @Test
    void memberThatHasMissedAHintCatchesUpWhenTheMembersChange() {
        SharedDocuments b = member("b", NOTES);
        storeWithoutAHint();

        members.assign("main", "b");

        await().until(() -> b.inForce().equals(Map.of("db", "slow")));
    }

    @Test
    void memberThatHasMissedAHintCatchesUpAfterTenSeconds() {
        SharedDocuments b = member("b", NOTES);
        members.of("a");
        storeWithoutAHint();

        clock.advance(Duration.ofSeconds(10));

        await().until(() -> b.inForce().equals(Map.of("db", "slow")));
    }

    @Test
    void loneMemberThatStartsDuringAnOutageReadsOnceTheStoreIsBack() {
        storeWithoutAHint();
        unreadable = true;
        SharedDocuments a = member("a", NOTES);
        assertThat(a.inForce()).isEmpty();

        unreadable = false;
        clock.advance(Duration.ofSeconds(10));

        await().until(() -> a.inForce().equals(Map.of("db", "slow")));
    }

    private void storeWithoutAHint() {
        store.documents(NOTES)
                .update("db", before -> "slow")
                .toCompletableFuture()
                .join();
    }

    @Test
    void storedChangeIsInForceBesideTheOthersThoughTheStoreCannotBeRead() {
        SharedDocuments a = member("a", NOTES);
        a.change("db", before -> "slow").await();
        unreadable = true;

        assertThatThrownBy(a.refresh()::await).isInstanceOf(StoreException.class);
        a.change("web", before -> "fine").await();

        assertThat(a.inForce()).isEqualTo(Map.of("db", "slow", "web", "fine"));
    }

    @Test
    void changeThatIsNotStoredIsNotInForce() {
        SharedDocuments a = member("a", NOTES);
        store.close();

        assertThatThrownBy(a.change("db", before -> "slow")::await).isInstanceOf(StoreException.class);
        assertThat(a.inForce()).isEmpty();
    }

    @Test
    void memberOfAnEarlierReleaseHearsOfRotasAtItsFormerAddressAndDelaysNoOtherKind() {
        List<Object> hints = new CopyOnWriteArrayList<>();
        members.of("old");
        vertx.eventBus().consumer("tocsin.member.oncall.old", hint -> {
            hints.add(hint.body());
            hint.reply("");
        });

        member("a", DocumentKind.ON_CALL).change("feeds", before -> "[]").await();
        member("b", NOTES).change("db", before -> "slow").await();

        assertThat(hints).containsExactly("");
    }

    @Test
    void backupHasTheDocumentsOfANewKind() throws Exception {
        member("a", NOTES).change("db", before -> "slow").await();
        Path restored = Files.createDirectory(folder.resolve("restored"));

        StoreFiles.copyDatabase(
                StoreSettings.sqlite(null, folder.resolve("data")), Files.createFile(restored.resolve("tocsin.db")));

        try (Store copy = TestStores.sqlite(restored)) {
            assertThat(copy.documents(NOTES).all()).isEqualTo(Map.of("db", "slow"));
        }
    }

    @Test
    void nameOfAKindIsChecked() {
        assertThatThrownBy(() -> DocumentKind.of("my notes", "note"))
                .hasMessageStartingWith("kind of documents: found \"my notes\", allowed is");
    }

    /** A store whose reads fail while {@link #unreadable} is set. */
    private final class Fallible implements DocumentStore {
        private final DocumentStore real;

        Fallible(DocumentStore real) {
            this.real = real;
        }

        @Override
        public DocumentKind kind() {
            return real.kind();
        }

        @Override
        public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
            return real.update(name, limited, change);
        }

        @Override
        public String read(String name) {
            return all().get(name);
        }

        @Override
        public Map<String, String> all() {
            if (unreadable) {
                throw new StoreException("no answer", null);
            }
            return real.all();
        }
    }
}
