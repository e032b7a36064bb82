package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.FreePorts;
import io.tocsin.cli.CliFixture;
import io.tocsin.config.Settings;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.connect.Connector;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.notify.dispatch.DirectSender;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fakes of ntfy, Slack and PagerDuty, added to the site's configuration with {@code add}. It reads what they get as a person would. */
final class SiteReceivers implements AutoCloseable {
    static final String NTFY = "ntfy";
    static final String SLACK = "Slack";
    static final String PAGERDUTY = "PagerDuty";

    /** Of the highest priority at ntfy. */
    static final String RINGS = "RINGS";

    /** Of a new incident at PagerDuty. */
    static final String OPENS = "OPENS";

    private static final String TOPIC = "shop-alerts";
    private static final Map<String, String> SOUNDS = Map.of("5", RINGS, "4", "beeps", "3", "beeps", "2", "silent");
    private static final Map<String, String> TAGS = Map.of(
            "rotating_light", "🚨", "warning", "⚠️", "white_check_mark", "✅", "eyes", "👀", "information_source", "ℹ️");

    /**
     * What a service has got.
     *
     * @param how such as {@link #RINGS}; empty at Slack
     * @param about the notifications that it was made of
     */
    record Message(Instant at, String service, String how, String text, List<Notification> about) {
        boolean tells(ChangeKind change) {
            return about.stream().anyMatch(one -> one.change() == change);
        }
    }

    final Settings settings;

    private final Vertx vertx = Vertx.vertx();
    private final Connector connector = ConnectFixtures.connector(vertx);
    private volatile Instant now = OrdinaryIncident.START;
    private final FakeNtfy ntfy = new FakeNtfy(vertx, () -> now);
    private final AtomicInteger requests = new AtomicInteger();

    /** Each replay begins at the same instant, and no dispatcher paces it, so Slack's rate limit counts on a clock of its own. */
    private final FakeSlack slack = FakeSlack.start(vertx, () -> Instant.EPOCH.plusSeconds(requests.incrementAndGet()));

    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx, () -> now);
    private final Map<String, Integer> read = new HashMap<>();

    SiteReceivers(Path home) throws Exception {
        Path config = Files.copy(RecordedSite.FOLDER.resolve("tocsin.yaml"), home.resolve("tocsin.yaml"));

        for (String receiver : List.of(
                "ntfy " + ntfy.url(TOPIC) + " --time-zone UTC",
                "slack " + slack.url(),
                "pagerduty " + "0".repeat(32))) {
            List<String> words = new ArrayList<>(List.of(
                    "add",
                    "--no-test",
                    "--config=" + config,
                    "--rules=rules",
                    "--url=http://127.0.0.1:" + FreePorts.free()));
            words.addAll(List.of(receiver.split(" ")));
            CliFixture.Result added = new CliFixture().run(words.toArray(String[]::new));
            assertThat(added.code()).as(added.err()).isZero();
        }
        settings = RecordedSite.load(config, Map.of("receivers.pagerduty.url", pagerDuty.url()));
    }

    /** What the services get during one replay. */
    final class Inbox implements AutoCloseable {
        final List<Message> messages = new ArrayList<>();

        /** The numbers of the open incidents, by their keys. */
        final Map<String, Integer> openIncidents = new HashMap<>();

        private final Map<String, DirectSender> senders = new LinkedHashMap<>();
        private final Set<String> sequences = new HashSet<>();
        private int opened;

        Inbox() {
            settings.receivers().stream()
                    .filter(one -> !one.name().equals("log"))
                    .forEach(one -> senders.put(one.name(), new DirectSender(one, connector, () -> now)));
        }

        /** Sends the deliveries of one instant. */
        void send(List<Delivery> due) {
            now = due.get(0).at();
            senders.forEach((name, sender) -> sender.send(
                    due.stream()
                            .map(Delivery::notification)
                            .filter(one -> one.receiver().equals(name))
                            .toList(),
                    this::look));
        }

        private void look(List<Notification> about) {
            for (FakeNtfy.Message one : unread(NTFY, ntfy.messages(TOPIC))) {
                // one that replaces an earlier message makes no sound
                String sound = !sequences.add(one.sequence())
                        ? "silent"
                        : SOUNDS.get(Objects.requireNonNullElse(one.headers().get("Priority"), "3"));
                String tag = one.headers().get("Tags");
                messages.add(new Message(
                        now,
                        NTFY,
                        sound,
                        TAGS.getOrDefault(tag, tag) + " " + decoded(one.title()) + "\n"
                                + one.body().replaceFirst("\nIn a shell: .*", ""),
                        about));
            }
            for (JsonObject one : unread(SLACK, slack.messages())) {
                JsonArray blocks =
                        one.getJsonArray("attachments").getJsonObject(0).getJsonArray("blocks");
                // the title and the text, without the links and the small print
                String text = Stream.of(0, 1)
                        .map(block -> blocks.getJsonObject(block)
                                .getJsonObject("text")
                                .getString("text"))
                        .collect(Collectors.joining("\n"));
                messages.add(new Message(now, SLACK, "", text, about));
            }
            unread(PAGERDUTY, pagerDuty.events()).forEach(event -> note(event, about));
        }

        private void note(JsonObject event, List<Notification> about) {
            String key = event.getString("dedup_key");
            String action = event.getString("event_action");
            if (action.equals("trigger")) {
                boolean opens = !openIncidents.containsKey(key);
                int number = openIncidents.computeIfAbsent(key, any -> ++opened);
                // a further trigger notifies nobody, and the incident keeps its title
                String title = opens ? " " + event.getJsonObject("payload").getString("summary") : "";
                messages.add(
                        new Message(now, PAGERDUTY, opens ? OPENS : "adds to the log of", "#" + number + title, about));
            } else if (openIncidents.containsKey(key)) {
                int number = action.equals("resolve") ? openIncidents.remove(key) : openIncidents.get(key);
                messages.add(new Message(now, PAGERDUTY, action + "s", "#" + number, about));
            }
        }

        @Override
        public void close() {
            senders.values().forEach(DirectSender::close);
        }
    }

    private <T> List<T> unread(String service, List<T> all) {
        return all.subList(Objects.requireNonNullElse(read.put(service, all.size()), 0), all.size());
    }

    private static String decoded(String header) {
        return Pattern.compile("=\\?UTF-8\\?B\\?(.*?)\\?= ?")
                .matcher(header)
                .replaceAll(word -> Matcher.quoteReplacement(
                        new String(Base64.getDecoder().decode(word.group(1)), StandardCharsets.UTF_8)));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
