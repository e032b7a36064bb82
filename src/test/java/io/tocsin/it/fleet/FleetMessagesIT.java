package io.tocsin.it.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePushService;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.fleet.FleetInbox.Message;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What holds for every message about a bad afternoon of thirty servers. To read them all, open {@code target/fleet-messages.txt}
 * after a run.
 */
@Slow
class FleetMessagesIT {
    private static final String RECEIVERS = """
            receivers:
              pagerduty: {url: "%1$s", routing_key: %2$s, routed_like: web-chat}
              db-pager: {type: pagerduty, url: "%1$s", routing_key: %3$s, routed_like: db-chat}
            """;

    private static final Pattern HOST = Pattern.compile("\\b(?:(?:web|app|db-primary)-\\d+|shop|prometheus)\\b");
    private static final Pattern ANSWER =
            Pattern.compile("^.*?(?:Acknowledged by|(?:Resolved|Closed unconfirmed) after) [^:]++: ");

    private static List<Message> messages;

    @BeforeAll
    static void playTheAfternoon(@TempDir Path folder) throws Exception {
        Vertx vertx = Vertx.vertx();
        AtomicReference<Fleet> started = new AtomicReference<>();
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx, () -> now(started.get()));
        FakePushService push = FakePushService.start(vertx, () -> now(started.get()));
        try (Fleet fleet = Fleet.start(folder, Fleet.START, yaml -> configured(yaml, pagerDuty, push))) {
            started.set(fleet);
            FakePushService.Device phone =
                    push.subscribe(fleet.get("/api/v1/push").getString("key"));
            assertThat(fleet.as("cem", "POST", "/api/v1/push/devices", phone.subscription())
                            .status())
                    .isEqualTo(200);
            FleetInbox inbox = new FleetInbox(fleet, pagerDuty, phone);

            playOutages(fleet, inbox);
            playLesserTroubles(fleet, inbox);

            messages = inbox.messages();
            Files.writeString(
                    Path.of("target/fleet-messages.txt"),
                    messages.stream().map(Message::toString).collect(Collectors.joining()) + fleet.tocsin.output());
        } finally {
            vertx.close().await();
        }
    }

    private static Instant now(Fleet fleet) {
        return fleet == null ? Fleet.START : fleet.clock.instant();
    }

    private static String configured(String yaml, FakePagerDuty pagerDuty, FakePushService push) {
        return "http: {link: \"https://tocsin.example.org\"}\npush: {services: [\"" + push.address() + "\"]}\n"
                + yaml.replace(
                                "\nreceivers:\n",
                                "\n" + RECEIVERS.formatted(pagerDuty.url(), "k".repeat(32), "d".repeat(32)))
                        .replace("ways: [sms after 2m, call after 10m]", "ways: [sms after 1m, call after 2m]")
                        .replace("3\", ways: [", "3\", ways: [push, ");
    }

    /** Three outages wake ann and cem. Dora acknowledges all that fires in one go, and then the servers return. */
    private static void playOutages(Fleet fleet, FleetInbox inbox) {
        fleet.playThreeOutages();
        pass(fleet, inbox, 2);
        // only who was sent an alert is sent its acknowledgement
        await().untilAsserted(() -> {
            fleet.deliverSms();
            assertThat(fleet.twilio.messages().stream()
                            .map(FakeTwilio.Sms::body)
                            .collect(Collectors.joining()))
                    .contains("db-primary-01", "switch sw1", "app-1");
        });
        List<String> ids = fleet.alerts("state=firing").stream()
                .map(alert -> alert.getString("id"))
                .toList();
        fleet.as("dora", "POST", "/api/v1/bulk/ack", JsonObject.of("alert_ids", ids, "message", "on it"));
        pass(fleet, inbox, 1);
        fleet.endOutages();
    }

    /** Prometheus warns of three servers and then dies, a disk is full, and the shop is down. All of it ends again. */
    private static void playLesserTroubles(Fleet fleet, FleetInbox inbox) {
        List<FleetServer> failing = List.of(fleet.server("web-3"), fleet.server("web-4"), fleet.server("web-5"));
        failing.forEach(fleet.prometheus::fireHttpErrors);
        pass(fleet, inbox, 1);
        failing.forEach(server -> fleet.prometheus.resolve("HighErrorRate", server));
        pass(fleet, inbox, 1);
        fleet.prometheus.running(false);
        fleet.server("db-primary-02").disk(97);
        fleet.shop.answer(503);
        pass(fleet, inbox, 7);
        fleet.prometheus.running(true);
        fleet.server("db-primary-02").disk(40);
        // until the manager is asked
        pass(fleet, inbox, 10);
        fleet.shop.answer(200);
        pass(fleet, inbox, 2);
    }

    private static void pass(Fleet fleet, FleetInbox inbox, int minutes) {
        for (int step = 0; step < 2 * minutes; step++) {
            fleet.pass(Fleet.STEP);
            inbox.listenToCalls();
        }
    }

    private static List<Message> by(String... media) {
        List<Message> found = messages.stream()
                .filter(one -> List.of(media).contains(one.medium()))
                .toList();
        assertThat(found).extracting(Message::medium).contains(media);
        return found;
    }

    /** How often a text names each host, with or without its domain. */
    private static Collection<Long> mentions(String text) {
        return HOST.matcher(text)
                .results()
                .collect(Collectors.groupingBy(MatchResult::group, Collectors.counting()))
                .values();
    }

    @Test
    void messagesFitAPhone() {
        assertThat(by("slack", "mail", "ntfy", "push")).allSatisfy(one -> {
            // an acknowledgement or an end is no longer urgent to read, so the name or the duration before it does not
            // count
            Matcher answer = ANSWER.matcher(one.title());
            boolean urgent = !answer.find();
            assertThat(one.title().substring(urgent ? 0 : answer.end())).hasSizeLessThanOrEqualTo(urgent ? 85 : 80);
            assertThat(one.text().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(125));
            assertThat(one.text()).hasSizeLessThanOrEqualTo(400);
        });
        assertThat(by("slack-preview", "sms", "pagerduty"))
                .allSatisfy(one -> assertThat(one.title() + one.text()).doesNotContain("…", "..."));
    }

    @Test
    void titlesAndSmsNameAHostOnce() {
        assertThat(by("slack", "mail", "ntfy", "push", "pagerduty"))
                .allSatisfy(
                        one -> assertThat(mentions(one.title())).as("%s", one).allMatch(times -> times == 1));
        assertThat(by("sms"))
                .allSatisfy(
                        one -> assertThat(mentions(one.text())).as("%s", one).allMatch(times -> times == 1));
        assertThat(by("slack", "ntfy", "push"))
                .allSatisfy(
                        one -> assertThat(mentions(one.text())).as("%s", one).allMatch(times -> times <= 2));
    }

    @Test
    void noMessageHasALabelDumpAnExceptionOrANumberWithoutMeaning() {
        assertThat(by("slack", "slack-preview", "mail", "ntfy", "push", "sms", "call", "pagerduty"))
                .allSatisfy(one -> assertThat(one.title() + "\n" + one.text())
                        .doesNotContainPattern("\\w=\\w|[{}]|Exception|[a-z]_[a-z]|switch sw[23]")
                        .doesNotContainPattern("(?m)Value: \\d+(?:$| ·)")
                        .doesNotContainPattern("\\b(\\d+) (?:fired:|resolved:|acknowledged:|alerts,) \\1 "));
    }

    @Test
    void eachTroubleIsNamedInATitle() {
        assertThat(by("slack"))
                .extracting(Message::title)
                .contains(
                        "🚨 db-primary-01.vie.example.org is down",
                        "🚨 switch sw1 may be down",
                        "🚨 Instance app-1.vie.example.org:9100 down",
                        "⚠️ monitoring system prometheus.vie.example.org:9090 is silent",
                        "🚨 shop.example.org is down");
    }

    @Test
    void acknowledgementInBulkIsOneSmsForEachPerson() {
        assertThat(by("sms"))
                .filteredOn(sms -> sms.text().contains("cknowledged by dora"))
                .satisfiesExactlyInAnyOrder(
                        ann -> assertThat(ann.text()).contains("db-primary-01"),
                        cem -> assertThat(cem.text()).contains("2 alerts", "switch sw1", "app-1"));
    }
}
