package io.tocsin.notify.sms;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.TemplateFixtures;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class SmsReceiverTest {
    private static final Notification FIRED = SampleNotifications.notification("sms", "n1", 1, ChangeKind.FIRED);

    private FakeChat gateway;
    private SmsReceiver receiver;

    @BeforeEach
    void setUp(Vertx vertx) {
        gateway = FakeChat.start(vertx, () -> SampleNotifications.T0, ChatContract.ANY);
        receiver = new SmsReceiver(
                new SmsSettings(
                        "sms",
                        Secret.of(gateway.url()),
                        "+43123456",
                        TemplateFixtures.wordingSettings(null, "{{message}}!")),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> SampleNotifications.T0));
    }

    private JsonObject sent(Future<DeliveryResult> delivery) throws Exception {
        assertThat(delivery.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES))
                .isInstanceOf(DeliveryResult.Delivered.class);
        return gateway.last().json();
    }

    @Test
    void messageNamesTheAlert() throws Exception {
        assertThat(sent(receiver.deliver(FIRED)))
                .isEqualTo(
                        new JsonObject().put("to", "+43123456").put("text", "🚨 n1: memory at 96 %: memory at 96 %!"));
    }

    @Test
    void stormIsOneMessage() throws Exception {
        Notification other = SampleNotifications.notification("sms", "n2", 1, ChangeKind.FIRED);
        Digest digest = new Digest(List.of(FIRED, other), SampleNotifications.T0);
        assertThat(sent(receiver.deliver(digest)).getString("text")).isEqualTo("Tocsin: 2 critical alerts fired");
    }
}
