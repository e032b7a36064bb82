import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.client.TocsinClient;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Encodes a reading and decodes an alert with Tocsin's own classes. */
public final class Client {
    private Client() {}

    /** Takes an alert as JSON. */
    public static void main(String[] args) {
        Head head = Head.of("main", "web-1", Instant.parse("2026-01-05T03:00:00Z"), Duration.ofSeconds(30));
        ResourceUsage memory = new ResourceUsage(head, ResourceType.MEMORY, 97, null, null);
        System.out.println(Address.TELEMETRY + " " + TelemetryJson.encode(memory).encode());

        Alert alert = AlertJson.decode(new JsonObject(args[0]));
        System.out.println(alert.severity() + " " + alert.key() + " " + alert.state() + ": " + alert.message());
    }

    /** Prints every alert; needs Hazelcast. */
    static final class Joined {
        public static void main(String[] args) {
            TocsinClient tocsin = TocsinClient.builder("127.0.0.1:5701")
                    .onAlert(alert -> System.out.println(alert.getString("state") + " " + alert.getString("message")))
                    .join();
        }
    }

    /** The application's ticket system. */
    interface Tickets {
        Future<String> save(JsonObject notification);
    }

    static TocsinClient joinWithKey(Tickets tickets) {
        TocsinClient tocsin = TocsinClient.builder("10.0.0.1:5701")
                .keyFile(Path.of("secrets/members.pem"))
                .onAlert(alert -> System.out.println(alert.getString("state") + " " + alert.getString("message")))
                .receiver("acme.tickets", notification -> tickets.save(notification))
                .join();
        return tocsin;
    }

    static void listen(Vertx vertx) {
        vertx.eventBus().<JsonObject>consumer(Address.ALERTS, message -> {
            Alert alert = AlertJson.decode(message.body());
            System.out.println(alert.severity() + " for " + Duration.between(alert.since(), alert.updatedAt()));
        });
    }
}
