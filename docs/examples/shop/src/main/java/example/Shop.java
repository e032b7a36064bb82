package example;

import io.tocsin.client.TocsinClient;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reports the health of its checkout every second, prints every alert, and acknowledges its own. Typing {@code healthy},
 * {@code degraded} or {@code unhealthy} sets the health, and {@code open} lists the open alerts.
 */
public final class Shop extends AbstractVerticle {
    private final String members;
    private final int port;
    private final Path key;
    private final String node;
    private final Set<String> open = new TreeSet<>();
    private TocsinClient tocsin;
    private String status = "healthy";
    private boolean reported;

    /** Takes the addresses of Tocsin's members, separated by commas, the port to listen on, and their key or null. */
    public Shop(String members, int port, Path key) {
        this.members = members;
        this.port = port;
        this.key = key;
        this.node = "shop-" + port;
    }

    @Override
    public void start() {
        TocsinClient.Builder builder = TocsinClient.builder(members.split(","));
        if (key != null) {
            builder.keyFile(key);
        }
        tocsin = builder.port(port)
                .onAlert(this::heard)
                .onJoin(() -> say("joined by way of " + members))
                .join();
        vertx.setPeriodic(1000, timer -> report());
        Thread keyboard = new Thread(this::read, "keyboard");
        keyboard.setDaemon(true);
        keyboard.start();
    }

    @Override
    public void stop(Promise<Void> stopped) {
        tocsin.close().onComplete(left -> stopped.complete());
    }

    private void report() {
        JsonObject health = new JsonObject()
                .put("type", "component_health")
                .put("node", node)
                .put("component", "checkout")
                .put("status", status);
        tocsin.<JsonObject>request("tocsin.telemetry", health)
                .onSuccess(reply -> reply.getJsonArray("rejected").forEach(no -> say("rejected: " + no)))
                .onComplete(reply -> {
                    if (reply.failed() && reported) {
                        say("health not reported, the next one may be: " + reply.cause().getMessage());
                    }
                    reported = reply.succeeded();
                });
    }

    private void heard(JsonObject alert) {
        String state = alert.getString("state");
        say(state + " " + alert.getString("severity") + " " + alert.getString("message"));
        if (state.equals("resolved")) {
            open.remove(alert.getString("id"));
        } else {
            open.add(alert.getString("id"));
        }
        if (node.equals(alert.getString("node")) && state.equals("firing")) {
            acknowledge(alert.getString("id"));
        }
    }

    private void acknowledge(String id) {
        JsonObject answer = new JsonObject()
                .put("alert_id", id)
                .put("acknowledged_by", node)
                .put("message", "restarting the checkout")
                .put("for", "10m");
        tocsin.<JsonObject>request("tocsin.command.ack", answer)
                .onSuccess(alert -> say("acknowledged until " + alert.getString("ack_expires_at")))
                .onFailure(fault -> say("not acknowledged: " + fault.getMessage()));
    }

    private void read() {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String word = line.strip();
                context.runOnContext(now -> typed(word));
            }
        } catch (IOException closed) {
            say("nobody types any more: " + closed.getMessage());
        }
    }

    private void typed(String word) {
        if (word.equals("open")) {
            say((tocsin.isUpToDate() ? "open alerts: " : "last known alerts: ") + open);
        } else {
            status = word;
        }
    }

    private static void say(String what) {
        System.out.println(what);
    }
}
