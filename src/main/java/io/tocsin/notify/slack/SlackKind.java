package io.tocsin.notify.slack;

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
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The receivers of type {@code slack}, and the route at which Slack reports clicks on their buttons. */
public final class SlackKind implements ReceiverType<SlackSettings> {
    static final String NAME = "slack";

    /** By a button in Slack. */
    static final Answer.Way BUTTON = new Answer.Way(NAME, false);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<SlackSettings> settingsClass() {
        return SlackSettings.class;
    }

    @Override
    public SlackSettings read(ConfigSection entry, RecordBuilder keys) {
        Addresses.checkEncrypted(entry, entry, entry.has("token") ? "api" : "url");
        entry.<Map<String, String>>value("mention").forEach((person, id) -> {
            if (!id.matches("[UW][A-Z0-9]{2,30}")) {
                entry.section("mention").problem(person, "is not the id of a member of Slack, such as U012ABC");
            }
        });
        entry.section("mention").skipRest();
        if (!entry.has("token")) {
            return keys.without("token", "api", "answers")
                    .with("channel", entry.has("channel") ? entry.text("channel") : null)
                    .build(SlackSettings.class);
        }
        if (entry.has("url")) {
            entry.problem("url", "set either url for an incoming webhook or token for an app, not both");
        }
        boolean answers = entry.has("signing_secret") || entry.has("app_token");
        SlackAnswerSettings buttons = AccountsReader.read(
                        entry, answers ? null : "app_token_file or signing_secret_file")
                .build(SlackAnswerSettings.class);
        return keys.without("url").with("answers", answers ? buttons : null).build(SlackSettings.class);
    }

    @Override
    public Receiver create(SlackSettings settings, ReceiverServices services) {
        return settings.token() == null
                ? new SlackReceiver(settings, services)
                : new SlackAppReceiver(settings, services);
    }

    @Override
    public Optional<CallbackRoute> callback() {
        return Optional.of(CallbackRoute.ofType(NAME, "/api/v1/slack/actions", "signing_secret_file"));
    }

    @Override
    public RunningKind<SlackSettings> start(KindContext member) {
        return new Running(member);
    }

    private final class Running implements RunningKind<SlackSettings> {
        private final KindContext member;

        /** Null while no receiver has buttons. */
        private volatile SlackAnswerVerticle clicks;

        Running(KindContext member) {
            this.member = member;
        }

        @Override
        public Receiver create(SlackSettings settings, ReceiverServices services) {
            return SlackKind.this.create(
                    settings, services.withOnCall(member.calls().onCall()));
        }

        @Override
        public void apply(List<SlackSettings> receivers, ReceiverServices services, Deployments verticles)
                throws StartFailure {
            List<SlackSettings> apps =
                    receivers.stream().filter(one -> one.answers() != null).toList();
            InstantSource atSlack = services.now()::get;
            verticles.keep(NAME, apps.isEmpty() ? null : List.of(apps, services.connector()), () -> {
                clicks = new SlackAnswerVerticle(
                        apps,
                        services.connector(),
                        atSlack.withZone(ZoneOffset.UTC),
                        member.deliversTo(),
                        member.callback(),
                        member.calls().own().answers());
                return clicks;
            });
            clicks = apps.isEmpty() ? null : clicks;
        }

        @Override
        public void membersChanged() {
            SlackAnswerVerticle present = clicks;
            if (present != null) {
                present.recheck();
            }
        }
    }
}
