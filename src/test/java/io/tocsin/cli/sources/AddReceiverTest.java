package io.tocsin.cli.sources;

import static io.tocsin.cli.sources.SmallSite.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.FreePorts;
import io.tocsin.KeptRules;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.fake.FakeNtfy;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code add} and {@code remove} for receivers. */
@Slow
class AddReceiverTest {
    private final int port = FreePorts.free();
    private final String url = "http://127.0.0.1:" + port + "/s3cret-topic";

    /** The header Authorization and the body of each request. */
    private final List<String> received = new CopyOnWriteArrayList<>();

    private volatile int status = 200;
    private volatile int statusOfSecondTopic = 200;
    private SmallSite site;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        site = new SmallSite(home);
        KeptRules.keep(site.rules);
        site.serve("127.0.0.1", port, exchange -> {
            if (exchange.getRequestURI().getPath().startsWith("/tocsin-ack-")) {
                SmallSite.respond(exchange, statusOfSecondTopic, "application/json", "{}");
                return;
            }
            received.add(exchange.getRequestHeaders().getFirst("Authorization") + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            // as ntfy does, it repeats the topic
            SmallSite.respond(exchange, status, "application/json", "{\"id\":\"a\",\"topic\":\"s3cret-topic\"}");
        });
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private Result run(String line, String input, int code) throws IOException {
        Result result = site.run(line, input);
        assertThat(result.code()).as(result.toString()).isEqualTo(code);
        assertThat(result.out() + result.err() + site.config()).doesNotContain("s3cret");
        return result;
    }

    @Test
    void phoneIsRoutedTestedAndWrittenOnce() throws IOException {
        Result added = run("add ntfy --time-zone Europe/Vienna", url + "\n", 0);
        assertThat(site.shown(added.out()))
                .containsPattern("A critical alert goes to: .*ntfy")
                .doesNotContain("Slack", "tocsin-ack-")
                .contains(
                        "ntfy gets critical alerts at any hour, and warnings except during 22:00-07:00 Europe/Vienna.",
                        "a test message, which ntfy has accepted",
                        "wrote tocsin.yaml and secrets/ntfy-url");
        String written = site.config();
        assertThat(written).isEqualTo(START + """

                time_zone: Europe/Vienna

                receivers:
                  ntfy:
                    type: webhook
                    preset: ntfy
                    url_file: secrets/ntfy-url
                    alerts: critical_and_daytime_warnings
                    time_zone: Europe/Vienna
                    ack_topic_file: secrets/ntfy-ack-topic
                """);
        assertThat(site.home.resolve("secrets/ntfy-url")).hasContent(url);
        assertThat(received).hasSize(1);

        assertThat(run("add ntfy " + url, "", 0).out()).contains("has this URL already", "Nothing was changed.");
        assertThat(run("add ntfy --alerts critical " + url, "", 1).err()).contains("with other settings");
        assertThat(site.config()).isEqualTo(written);

        assertThat(run("remove --receiver ntfy", "", 0).out()).contains("ntfy-url is no longer used");
        assertThat(site.config()).isEqualTo(START + "\ntime_zone: Europe/Vienna\n");
    }

    @Test
    void secondPhoneOverwritesNeitherTheFirstNorItsSecret() throws IOException {
        Files.writeString(Files.createDirectories(site.home.resolve("secrets")).resolve("ntfy-url"), "mine");
        run("add ntfy " + url, "", 0);
        run("add ntfy " + url.replace("//", "//ann:s3cret@") + "2", "", 0);
        assertThat(site.home.resolve("secrets/ntfy-url")).hasContent("mine");
        assertThat(site.config())
                .contains(
                        "url_file: secrets/ntfy-url-2",
                        "  ntfy-2:",
                        "{Authorization_file: secrets/ntfy-2-authorization}");
        assertThat(received.get(1)).startsWith("Basic YW5uOnMzY3JldA== ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slack", "teams", "discord", "mattermost", "google-chat", "apprise", "pagerduty"})
    void everyServiceGetsCriticalAlerts(String service) throws IOException {
        String secret = service.equals("pagerduty") ? "s3cret".repeat(5) + "00" : url;
        assertThat(run("add " + service + " --dry-run " + secret, "", 0).out())
                .contains(service + " gets critical alerts");
        assertThat(received).isEmpty();
        assertThat(site.home.resolve("secrets")).doesNotExist();
    }

    @Test
    void receiverThatRefusesTheTestIsAddedOnlyOnRequest() throws IOException {
        status = 404;
        assertThat(run("add ntfy " + url, "", 1).err()).contains("did not accept the test message", "404", "--no-test");
        assertThat(site.config()).isEqualTo(START);
        assertThat(site.home.resolve("secrets")).doesNotExist();

        run("add ntfy --no-test " + url, "", 0);
        assertThat(site.config()).contains("preset: ntfy");
    }

    @Test
    void rowThatTakesAllAlertsIsCopied() throws IOException {
        site.config("receivers:\n  ops: {type: slack, url: \"http://127.0.0.1:" + port + "/ops\"}\n");
        Files.writeString(site.rules.resolve("routing/teams.csv"), "labels,receivers\n,ops\n");
        assertThat(run("add ntfy " + url, "", 0).out()).contains("a copy of all that goes to ops", "routing/teams.csv");
        assertThat(site.config()).contains("routed_like: ops").doesNotContain("alerts:");
    }

    @Test
    void receiverThatNothingWouldReachIsRefused() throws IOException {
        Files.delete(site.rules.resolve("routing/receiver_alerts.drl"));
        assertThat(run("add ntfy " + url, "", 1).err()).contains("would route no critical alert to ntfy");
        assertThat(site.config()).isEqualTo(START);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add ntfy                                      | needs one URL, as its next argument or on standard input
            add ntfy s3cret-topic                         | is not a web address
            add ntfy http://nowhere/s3cret                | or add --allow-http
            add slack https://ann:s3cret@nowhere/         | contains a user name
            add pagerduty s3cret                          | allowed: exactly 32
            add ntfy https://nowhere/s3cret web-1         | takes one URL, found 2 arguments
            add ntfy https://nowhere/s3cret --alerts some | critical_and_warnings
            add ntfy https://nowhere/s3cret --name log    | there is such a receiver already
            """)
    void badInputChangesNothing(String line, String message) throws IOException {
        assertThat(run(line, "", 2).err()).contains(message);
        assertThat(site.config()).isEqualTo(START);
    }

    @Test
    void buttonIsLeftOutUntilTheServerAllowsItsTopic() throws IOException {
        statusOfSecondTopic = 403;
        assertThat(run("add ntfy " + url, "", 0).err())
                .contains("ntfy access everyone 'tocsin-ack-*' write-only", "upstream-base-url");
        assertThat(site.config()).doesNotContain("ack_topic");
        statusOfSecondTopic = 200;
        run("add ntfy --phone-url https://ntfy.example.org " + url, "", 0);
        assertThat(site.config()).contains("ack_topic_file", "https://ntfy.example.org");
    }

    @Test
    void protectedTopicAsksForATokenOnATerminalAndWaitsForThePress() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            FakeNtfy ntfy = new FakeNtfy(vertx, () -> Instant.EPOCH);
            ntfy.allow(request -> {
                if (request.getParam("since") != null) {
                    ntfy.press(ntfy.messages("ops").get(0));
                }
                return request.path().matches("/tocsin-ack-\\w+")
                        || "Bearer tk_s3cret".equals(request.getHeader("Authorization"));
            });
            assertThat(run("add ntfy " + ntfy.url("ops"), "", 1).err())
                    .contains("https://:TOKEN@")
                    .doesNotContain("--no-test");
            site.cli.onTerminal = true;
            assertThat(run("add ntfy " + ntfy.url("ops"), "tk_s3cret\n", 0).err())
                    .contains("The button works.");
            assertThat(site.home.resolve("secrets/ntfy-authorization")).hasContent("Bearer tk_s3cret");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void zoneMovesNoRotaThatExists() throws IOException {
        site.config(START + "oncall: {people: {ann: {receivers: [log]}}, rotas: {oncall: {people: [ann]}}}\n");
        assertThat(run("add ntfy --time-zone Europe/Vienna " + url, "", 0).err())
                .contains("set oncall.zone: Europe/Vienna");
        assertThat(site.config()).doesNotContain("\ntime_zone");
    }
}
