package io.tocsin.it.fleet;

import io.tocsin.fake.FakeCall;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePushService;
import io.vertx.core.json.JsonObject;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The messages that the fakes of a {@link Fleet} have received, as their readers see them: without markup and links. */
final class FleetInbox {
    /**
     * One message.
     *
     * @param medium {@code slack}, {@code mail}, {@code ntfy}, {@code push}, {@code sms}, {@code call} or {@code pagerduty}
     * @param to the channel, person or number
     * @param title what a locked phone shows in bold; empty for an SMS and a call
     */
    record Message(String medium, String to, String title, String text) {
        @Override
        public String toString() {
            return "[" + medium + " " + to + "] " + title + "\n" + text.indent(4);
        }
    }

    private final Fleet fleet;
    private final FakePagerDuty pagerDuty;
    private final FakePushService.Device phone;
    private final List<Message> calls = new ArrayList<>();

    FleetInbox(Fleet fleet, FakePagerDuty pagerDuty, FakePushService.Device phone) {
        this.fleet = fleet;
        this.pagerDuty = pagerDuty;
        this.phone = phone;
    }

    /** Takes the calls that ring, listens, and hangs up without a response. */
    void listenToCalls() {
        for (FakeCall call : fleet.twilio.calls()) {
            if (call.status().equals("ringing")) {
                listenTo(call);
            }
        }
    }

    private void listenTo(FakeCall call) {
        try {
            calls.add(new Message("call", call.to(), "", call.pickUp()));
            call.hangUp();
        } catch (AssertionError e) {
            // Tocsin ends a call itself if its alert is acknowledged or over by now
            if (!List.of("canceled", "completed").contains(call.status())) {
                throw e;
            }
        }
    }

    /** All since the start, in order for each receiver. */
    List<Message> messages() throws IOException, MessagingException {
        List<Message> all = new ArrayList<>();
        fleet.slack.forEach((name, slack) -> slack.messages().forEach(one -> all.addAll(slack(name, one))));
        for (String raw : fleet.mail.messages()) {
            MimeMessage mail = new MimeMessage(null, new ByteArrayInputStream(raw.getBytes(StandardCharsets.UTF_8)));
            String text =
                    ((Multipart) mail.getContent()).getBodyPart(0).getContent().toString();
            all.add(new Message("mail", "ops", mail.getSubject(), withoutLinks(text)));
        }
        for (String person : fleet.ntfy.keySet()) {
            for (FakeChat.Received one : fleet.ntfy.get(person).received()) {
                all.add(new Message(
                        "ntfy", person, MimeUtility.decodeText(one.headers().get("Title")), one.body()));
            }
        }
        phone.received().stream()
                .map(FakePushService.Push::json)
                .forEach(push -> all.add(new Message("push", "cem", push.getString("title"), push.getString("body"))));
        fleet.twilio.messages().forEach(sms -> all.add(new Message("sms", sms.to(), "", withoutLinks(sms.body()))));
        all.addAll(calls);
        pagerDuty.events().stream()
                .filter(event -> event.containsKey("payload"))
                .map(event -> event.getJsonObject("payload").getString("summary"))
                .forEach(summary -> all.add(new Message("pagerduty", "ops", summary, "")));
        return all;
    }

    /** The message in the channel, and the line that the notification of Slack's app shows. */
    private static List<Message> slack(String channel, JsonObject message) {
        List<String> blocks = Fleet.objects(message.getJsonArray("attachments").getJsonObject(0), "blocks").stream()
                .filter(block -> block.containsKey("text"))
                .map(block -> block.getJsonObject("text").getString("text").replaceAll("<http[^|]*\\|([^>]*)>", "$1"))
                .toList();
        return List.of(
                new Message("slack", channel, blocks.get(0), String.join("\n", blocks.subList(1, blocks.size()))),
                new Message("slack-preview", channel, "", message.getString("text")));
    }

    private static String withoutLinks(String text) {
        return text.lines()
                .map(line -> line.replaceFirst("(?:^|: | open )https?://\\S+$", ""))
                .filter(line -> !line.isBlank())
                .collect(Collectors.joining("\n"));
    }
}
