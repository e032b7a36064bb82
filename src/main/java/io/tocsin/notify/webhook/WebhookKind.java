package io.tocsin.notify.webhook;

import io.tocsin.notify.AckTokens;
import io.tocsin.notify.KindContext;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;
import io.tocsin.notify.RunningKind;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The receivers of type {@code webhook}. */
public final class WebhookKind implements ReceiverType<WebhookSettings> {
    static final String NAME = "webhook";

    private static final int LEAST_PER_DAY = 10;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<WebhookSettings> settingsClass() {
        return WebhookSettings.class;
    }

    @Override
    public WebhookSettings read(ConfigSection entry, RecordBuilder keys) {
        Addresses.checkEncrypted(entry, entry, "url");
        Integer perDay = entry.value("messages_per_day");
        if (perDay != null && perDay > 0 && perDay < LEAST_PER_DAY) {
            entry.problem(
                    "messages_per_day",
                    perDay + " leaves nothing for critical alerts; allowed: " + LEAST_PER_DAY
                            + " or more, or 0 for no limit");
        }
        // a topic that is written but cannot be read has a problem of its own
        if (entry.optional("phone_url") != null && !entry.has("ack_topic")) {
            entry.problem("phone_url", "needs ack_topic or ack_topic_file");
        }
        entry.section("fields").skipRest();
        WebhookSettings webhook = keys.build(WebhookSettings.class);
        if (webhook.url() != null) {
            EndingServices.warning(webhook.url().reveal()).ifPresent(text -> entry.warning("url", text));
        }
        Set<String> read = webhook.fieldsRead();
        webhook.fields().keySet().stream()
                .filter(name -> !read.contains(name))
                .sorted()
                .forEach(name -> entry.warning(
                        "fields",
                        "no template reads " + name + ", so it is not sent"
                                + (read.isEmpty() ? "" : "; this receiver reads " + String.join(", ", read))));
        return webhook;
    }

    @Override
    public boolean hasAnswerLink(WebhookSettings settings) {
        return settings.hasAnswerLink();
    }

    @Override
    public Receiver create(WebhookSettings settings, ReceiverServices services) {
        if (!settings.grouping().groups().isEmpty()) {
            return new GroupWebhook(settings, services);
        }
        if (!settings.keepsIncidents()) {
            return new WebhookReceiver(settings, services);
        }
        return new OpsgenieReceiver(
                settings, services, TimerClock.of(services.connector().vertx(), services.now()));
    }

    @Override
    public boolean acknowledgesWithoutLink(WebhookSettings settings) {
        return settings.button().ackTopic() != null;
    }

    @Override
    public RunningKind<WebhookSettings> start(KindContext member) {
        return new Running(member);
    }

    private final class Running implements RunningKind<WebhookSettings> {
        private final KindContext member;
        private final Map<String, SpareRequests> byServer = new ConcurrentHashMap<>();

        Running(KindContext member) {
            this.member = member;
        }

        private SpareRequests spare(WebhookSettings settings) {
            return byServer.computeIfAbsent(settings.serverIdentity(), any -> new SpareRequests());
        }

        @Override
        public Receiver create(WebhookSettings settings, ReceiverServices services) {
            return settings.isNtfy()
                    ? new WebhookReceiver(settings, services)
                            .onRateLimit(
                                    () -> spare(settings).limited(member.clock().instant()))
                    : WebhookKind.this.create(settings, services);
        }

        @Override
        public void apply(List<WebhookSettings> receivers, ReceiverServices services, Deployments verticles)
                throws StartFailure {
            List<WebhookSettings> withButton = receivers.stream()
                    .filter(WebhookKind.this::acknowledgesWithoutLink)
                    .toList();
            AckTokens tokens = services.answerPaths().ackTokens().orElse(null);
            verticles.keep(
                    NAME,
                    withButton.isEmpty() || tokens == null ? null : List.of(withButton, services.connector()),
                    () -> new NtfyPressVerticle(withButton, member, services.connector(), tokens, this::spare));
        }
    }
}
