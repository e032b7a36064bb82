package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Circumstance.Kind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The circumstances of the history are fields. Only a row of an earlier release is read from its sentence. */
class StoredCircumstancesTest {
    private static final StoredAlert LIFE = SampleTransactions.life("main", "n1", 1, 2, AlertState.FIRING);
    private static final List<Circumstance> HANDED_ON = List.of(Circumstance.of(Kind.HANDED_ON));

    @TempDir
    Path data;

    @Test
    void fieldsSurviveAnyWording() {
        List<Circumstance> returned = List.of(new Circumstance(Kind.RETURNED, "here again", "3m"));
        write("here again", returned, NotificationState.SENT);

        assertThat(transition().circumstances()).isEqualTo(returned);
        assertThat(notification().circumstances()).isEqualTo(returned);
    }

    @Test
    void sentenceOfANewRowIsNotRead() {
        write("silenced by ann: the budget was withdrawn by finance", List.of(), NotificationState.PENDING);

        assertThat(transition().circumstances()).isEmpty();
        assertThat(transition().handsOn()).isFalse();
        assertThat(notification().circumstances()).isEmpty();
    }

    @Test
    void transitionOfThePreviousReleaseIsReadFromItsSentence() throws SQLException {
        write("acknowledgement withdrawn by ann (for shop)", List.of(), NotificationState.SENT);
        clearFields();

        assertThat(transition().handsOn()).isTrue();
    }

    @Test
    void notificationOfThePreviousReleaseIsReadFromItsSentence() throws SQLException {
        write("silenced by ann", List.of(), NotificationState.SENT);
        clearFields();

        assertThat(notification().has(Kind.SILENCED)).isTrue();
    }

    /** Members of both releases may deliver it. */
    @Test
    void waitingNotificationAlsoHasThemWhereThePreviousReleaseKeepsThem() throws SQLException {
        write("any words", HANDED_ON, NotificationState.PENDING);
        clearFields();

        assertThat(notification().circumstances()).isEqualTo(HANDED_ON);
    }

    private void write(String detail, List<Circumstance> circumstances, NotificationState state) {
        ChangeKind kind = ChangeKind.ROUTED;
        var transition = new Transition(
                LIFE.alert().id(), 2, kind, null, T0, TransitionCause.COMMAND, detail, null, List.of(), circumstances);
        var notification = new Notification(
                LIFE.alert(),
                "slack",
                kind,
                null,
                detail,
                true,
                false,
                false,
                false,
                T0,
                state,
                null,
                T0,
                List.of(),
                circumstances);
        try (Store store = TestDatabase.SQLITE.open(data)) {
            done(store.commit(SampleTransactions.of(
                    "main",
                    store.claim("main").epoch(),
                    List.of(new Transaction.Change(LIFE, List.of(transition), false)),
                    List.of(notification))));
        }
    }

    /** Leaves the rows as 0.4.0 writes them. */
    private void clearFields() throws SQLException {
        try (Connection connection = TestDatabase.SQLITE.connect(data)) {
            StatementBatch.update(connection, "UPDATE transition SET circumstances = NULL");
            StatementBatch.update(connection, "UPDATE notification SET circumstances = NULL");
        }
    }

    private Transition transition() {
        try (Store store = TestDatabase.SQLITE.open(data)) {
            return store.history().transitions(LIFE.alert().id()).getFirst();
        }
    }

    private Notification notification() {
        try (Store store = TestDatabase.SQLITE.open(data)) {
            return store.history().notifications(LIFE.alert().id()).getFirst();
        }
    }
}
