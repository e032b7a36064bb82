package io.tocsin.notify.webhook;

import static io.tocsin.notify.SampleNotifications.T0;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeOpsgenie;
import io.tocsin.fake.Fault;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.TestReceivers;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What is open at Opsgenie. Each request is sent by a new receiver, as after a restart. */
@ExtendWith(VertxExtension.class)
@Slow
class OpsgenieTest {
    private static final String KEY = "api_key: " + FakeOpsgenie.KEY;
    private static final Notification FIRED = SampleNotifications.notification(
            "a",
            SampleNotifications.alert("n1", Severity.WARNING, AlertState.FIRING, 1, "<b>".repeat(99), Map.of()),
            ChangeKind.FIRED);

    @TempDir
    Path folder;

    private Vertx vertx;
    private FakeOpsgenie opsgenie;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        opsgenie = new FakeOpsgenie(vertx, () -> T0);
    }

    private ReceiverSettings receiver(String name, String fields) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "receivers: {%s: {type: webhook, preset: opsgenie, url: '%s', fields: {%s}}}"
                        .formatted(name, opsgenie.url(), fields));
        return ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .receivers()
                .get(1);
    }

    private DeliveryResult deliver(ReceiverSettings settings, Notification one) {
        DeliveryResult result = TestReceivers.of(
                        settings, ReceiverServices.of(ConnectFixtures.connector(vertx), () -> T0))
                .deliver(one)
                .await();
        assertThat(result.text()).doesNotContain("SECRETMARK");
        return result;
    }

    @Test
    void alertIsCreatedAcknowledgedRaisedAndClosedUnderOneAliasAlsoAfterARenaming() throws Exception {
        ReceiverSettings first = receiver("a", KEY);
        assertThat(deliver(first, FIRED).text()).isEqualTo("Created alert");
        assertThat(opsgenie.open.values())
                .singleElement()
                .satisfies(alert -> assertThat(alert.getString("description")).doesNotContain("<b>"));
        deliver(first, SampleNotifications.notification("a", "n1", 2, ChangeKind.ACKNOWLEDGED));
        deliver(first, SampleNotifications.notification("a", "n1", 3, ChangeKind.RAISED));
        assertThat(opsgenie.pages).containsExactly("P3", "P1");
        ReceiverSettings renamed = receiver("b", KEY);
        assertThat(renamed.hasSameIncidents(first)).isTrue();
        deliver(renamed, SampleNotifications.notification("b", "n1", 4, ChangeKind.RESOLVED));
        assertThat(opsgenie.open).isEmpty();
    }

    @Test
    void alertIsClosedAfterItsTagsAndPriorityWereEdited() throws Exception {
        deliver(receiver("a", KEY + ", tags: db"), FIRED);
        assertThat(opsgenie.open).hasSize(1);
        deliver(
                receiver("a", KEY + ", tags: 'db, prod', priority: P2"),
                SampleNotifications.notification("a", "n1", 2, ChangeKind.RESOLVED));
        assertThat(opsgenie.open).isEmpty();
    }

    @Test
    void worseAlertNotifiesAgainAlthoughItsPriorityCannotBeChanged() throws Exception {
        opsgenie.fixedPriority = true;
        ReceiverSettings settings = receiver("a", KEY);
        deliver(settings, FIRED);
        deliver(settings, SampleNotifications.notification("a", "n1", 2, ChangeKind.ACKNOWLEDGED));
        deliver(settings, SampleNotifications.notification("a", "n1", 3, ChangeKind.RAISED));
        assertThat(opsgenie.pages).containsExactly("P3", "P3");
    }

    @Test
    void alertIsCreatedAnewIfItsAcknowledgementCannotBeTakenBack() throws Exception {
        opsgenie.staysAcknowledged = true;
        ReceiverSettings settings = receiver("a", KEY);
        deliver(settings, FIRED);
        deliver(settings, SampleNotifications.notification("a", "n1", 2, ChangeKind.ACKNOWLEDGED));
        deliver(settings, SampleNotifications.notification("a", "n1", 3, ChangeKind.ACK_EXPIRED));
        assertThat(opsgenie.pages).hasSize(2);
        assertThat(opsgenie.open.values()).singleElement().matches(alert -> !alert.containsKey("acknowledged"));
    }

    @Test
    void twoTeamsOfOneAccountAreBothNotified() throws Exception {
        deliver(receiver("a", KEY + ", responders: 'team:db'"), FIRED);
        deliver(receiver("b", KEY + ", responders: 'user:ann@example.org'"), FIRED);
        assertThat(opsgenie.open.values())
                .extracting(alert -> alert.getJsonArray("responders").encode())
                .containsExactlyInAnyOrder(
                        "[{\"type\":\"team\",\"name\":\"db\"}]",
                        "[{\"type\":\"user\",\"username\":\"ann@example.org\"}]");
        assertThatThrownBy(() -> receiver("c", KEY + ", responders: db")).hasMessageContaining("team:db");
    }

    @Test
    void failuresAreRetriedOrReported() throws Exception {
        assertThat(deliver(receiver("a", "api_key: wrong"), FIRED)).isInstanceOf(DeliveryResult.GiveUp.class);
        opsgenie.play(Fault.rateLimited(), Fault.page());
        assertThat(deliver(receiver("a", KEY), FIRED)).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(deliver(receiver("a", KEY), FIRED)).isInstanceOf(DeliveryResult.Retry.class);
        opsgenie.failsLater = true;
        assertThat(deliver(receiver("a", KEY), FIRED))
                .isEqualTo(new DeliveryResult.GiveUp("accepted, but no alert was created: Failed"));
    }
}
