package io.tocsin.it.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the same alerts to a real Alertmanager and to what the import makes of its file, and compares which receiver is notified
 * of which alert. The system property {@code tocsin.alertmanager.files} names a folder with further files. For those, only a lost
 * alert fails; where Tocsin notifies more, as the import's notes say it may, that is printed.
 */
@Release
class ImportBesideAlertmanagerIT {
    private static final Path OWN = Path.of("src/test/resources/io/tocsin/it/alertmanager");
    private static final Pattern SUMMARY = Pattern.compile("played\\d++x");

    /** Longer than the delay and the group wait of any route together. A slow machine can only hide a notification too many behind it. */
    private static final Duration QUIET = Duration.ofSeconds(6);

    /** Receiver and labels of each alert that a message has named. */
    private final Set<String> ofAlertmanager = ConcurrentHashMap.newKeySet();

    private final Set<String> ofTocsin = ConcurrentHashMap.newKeySet();
    private final Map<String, String> labelsBySummary = new HashMap<>();

    @TempDir
    Path folder;

    private PlayedConfiguration played;
    private HttpServer slack;
    private ChildProcess alertmanager;
    private LocalAppliance tocsin;
    private String address;

    static Stream<Path> files() throws IOException {
        String further = System.getProperty("tocsin.alertmanager.files");
        return Stream.concat(Files.list(OWN), further == null ? Stream.empty() : Files.list(Path.of(further)))
                .filter(file -> file.toString().endsWith(".yml"))
                .sorted();
    }

    @AfterEach
    void stop() {
        if (alertmanager != null) {
            alertmanager.close();
        }
        if (tocsin != null) {
            tocsin.close();
        }
        if (slack != null) {
            slack.stop(0);
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void sameReceiversAreNotifiedOfTheSameAlerts(Path file) throws IOException {
        played = new PlayedConfiguration(Files.readString(file));
        played.waves().stream()
                .flatMap(JsonArray::stream)
                .map(JsonObject.class::cast)
                .forEach(alert -> labelsBySummary.put(
                        summary(alert), alert.getJsonObject("labels").encode()));
        slack = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        slack.start();
        startAlertmanager();
        tocsin = AlertmanagerProgram.imported(folder, configuration("tocsin", ofTocsin))
                .start();
        for (JsonArray wave : played.waves()) {
            if (!wave.isEmpty()) {
                play(wave);
            }
        }
        System.out.printf(
                "%s: %d alerts, %d notifications of Alertmanager, only there %s, only of Tocsin %s%n",
                file.getFileName(),
                labelsBySummary.size(),
                ofAlertmanager.size(),
                without(ofAlertmanager, ofTocsin),
                without(ofTocsin, ofAlertmanager));
        assertThat(ofAlertmanager).isNotEmpty();
        assertThat(lost()).as("lost").isEmpty();
        if (file.startsWith(OWN)) {
            assertThat(ofTocsin).isEqualTo(ofAlertmanager);
        }
    }

    private void play(JsonArray wave) {
        for (HttpCaller http : List.of(new HttpCaller("http://" + address), tocsin.http())) {
            assertThat(http.post("/api/v2/alerts", "application/json", wave.encode())
                            .status())
                    .isEqualTo(200);
        }
        await().atMost(Duration.ofMinutes(1)).pollDelay(QUIET).untilAsserted(() -> {
            assertThat(without(dueInAlertmanager(), ofAlertmanager))
                    .as("not sent by Alertmanager")
                    .isEmpty();
            assertThat(lost()).as("lost").isEmpty();
        });
    }

    /** {@code Watchdog} is a heartbeat for Tocsin and no alert, as the import says. */
    private Set<String> lost() {
        Set<String> lost = without(ofAlertmanager, ofTocsin);
        lost.removeIf(one -> one.contains("\"alertname\":\"Watchdog\""));
        return lost;
    }

    /** What Alertmanager itself says that it is going to send. */
    private Set<String> dueInAlertmanager() throws IOException {
        Set<String> due = new TreeSet<>();
        for (Object item : new JsonArray(read("/api/v2/alerts?inhibited=false"))) {
            JsonObject alert = (JsonObject) item;
            alert.getJsonArray("receivers").stream()
                    .map(one -> ((JsonObject) one).getString("name"))
                    .filter(played::isAlwaysNotified)
                    .forEach(name -> due.add(name + " " + labelsBySummary.get(summary(alert))));
        }
        return due;
    }

    private String read(String path) throws IOException {
        try (var in = URI.create("http://" + address + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void startAlertmanager() throws IOException {
        address = "127.0.0.1:" + FreePorts.free();
        alertmanager = AlertmanagerProgram.start(folder, configuration("alertmanager", ofAlertmanager), address);
    }

    /** Writes the file for one of the two, with receivers that note what they are told. */
    private Path configuration(String name, Set<String> told) throws IOException {
        slack.createContext("/" + name + "/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            String receiver = played.receivers().get(Integer.parseInt(path.substring(path.lastIndexOf('/') + 1)));
            SUMMARY.matcher(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .forEach(found -> told.add(receiver + " " + labelsBySummary.get(found.group())));
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("ok".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        String base = "http://127.0.0.1:" + slack.getAddress().getPort() + "/" + name;
        return Files.writeString(folder.resolve(name + ".yml"), played.text(base));
    }

    private static String summary(JsonObject alert) {
        return alert.getJsonObject("annotations").getString("summary");
    }

    private static Set<String> without(Set<String> some, Set<String> others) {
        Set<String> left = new TreeSet<>(some);
        left.removeAll(others);
        return left;
    }
}
