package io.tocsin.notify.pagerduty;

import io.tocsin.connect.Connector;
import io.tocsin.membership.ApplianceClock;
import io.tocsin.notify.AccountsReader;
import io.tocsin.notify.Answer;
import io.tocsin.notify.CallbackRoute;
import io.tocsin.notify.KindContext;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverType;
import io.tocsin.notify.RunningKind;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The receivers of type {@code pagerduty}, and the route at which PagerDuty reports what people do with their incidents. */
public final class PagerDutyKind implements ReceiverType<PagerDutySettings> {
    static final String NAME = "pagerduty";

    /** By an incident in PagerDuty. */
    static final Answer.Way INCIDENT = new Answer.Way(NAME, false);

    private static final String API_EU = "https://api.eu.pagerduty.com";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<PagerDutySettings> settingsClass() {
        return PagerDutySettings.class;
    }

    @Override
    public PagerDutySettings read(ConfigSection entry, RecordBuilder keys) {
        boolean answers = entry.has("webhook_secret");
        String api = entry.byDefault("api", entry.text("url").contains("//events.eu.pagerduty.com") ? API_EU : null)
                .text("api");
        Addresses.checkEncrypted(entry, entry, "url");
        Addresses.checkEncrypted(entry, entry, "api");
        PagerDutyAnswerSettings webhook = AccountsReader.read(entry, answers ? null : "webhook_secret_file")
                .with("api", entry.has("api_key") ? api : null)
                .build(PagerDutyAnswerSettings.class);
        if (!answers && entry.has("api_key")) {
            entry.warning("api_key", "has no effect without webhook_secret_file");
        } else if (answers && !entry.has("api_key") && "none".equals(entry.text("link"))) {
            entry.warning(
                    "link",
                    "answers in PagerDuty have no effect, as incidents are recognized by their link; set a link, or api_key_file");
        }
        return keys.with("answers", answers ? webhook : null).build(PagerDutySettings.class);
    }

    @Override
    public Receiver create(PagerDutySettings settings, ReceiverServices services) {
        return new PagerDutyReceiver(services.connector(), settings, services.now(), services.fence());
    }

    @Override
    public Optional<CallbackRoute> callback() {
        return Optional.of(CallbackRoute.ofType(NAME, "/api/v1/pagerduty/events", "webhook_secret_file"));
    }

    @Override
    public RunningKind<PagerDutySettings> start(KindContext member) {
        return new RunningKind<>() {
            @Override
            public Receiver create(PagerDutySettings settings, ReceiverServices services) {
                return PagerDutyKind.this.create(settings, services);
            }

            @Override
            public void apply(List<PagerDutySettings> receivers, ReceiverServices services, Deployments verticles)
                    throws StartFailure {
                List<PagerDutySettings> answered =
                        receivers.stream().filter(one -> one.answers() != null).toList();
                verticles.keep(
                        NAME,
                        answered.isEmpty() ? null : List.of(answered, services.connector()),
                        () -> verticle(answered, services.connector(), member));
            }
        };
    }

    private static PagerDutyAnswerVerticle verticle(
            List<PagerDutySettings> receivers, Connector connector, KindContext member) {
        ApplianceClock clock = member.clock();
        return new PagerDutyAnswerVerticle(
                receivers,
                new IncidentKeys(member.vertx(), member.store().serviceIncidents(), connector, clock),
                () -> Duration.between(clock.followedInstant(), clock.instant()),
                member.callback(),
                member.calls().monitor().queries(),
                member.calls().own().answers(),
                member.calls().monitor().commands());
    }
}
