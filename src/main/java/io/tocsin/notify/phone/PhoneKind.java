package io.tocsin.notify.phone;

import io.tocsin.notify.Answer;
import io.tocsin.notify.CallbackRoute;
import io.tocsin.notify.KindContext;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverAnswers;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.RunningKind;
import io.tocsin.notify.WayService;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.serve.BodyLimit;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls and SMS, as the section {@code phone} configures them, and the route at which the provider reports keys, replies and deliveries. */
public final class PhoneKind implements WayService<PhoneSettings.Way> {
    /** Where the provider sends its requests. */
    public static final String CALLBACK_PATH = "/api/v1/phone/events";

    /** By a key during a call. */
    static final Answer.Way KEY = new Answer.Way("call", true);

    /** By a reply to an SMS. */
    static final Answer.Way REPLY = new Answer.Way("sms", true);

    /** Twilio waits for 15 seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(14);

    private final AccountReader accounts;

    /** Reads the keys of the section {@code phone} that belong to a provider. */
    public interface AccountReader {
        /**
         * The account at the provider; problems are reported in the section.
         *
         * @param api the base address of its API, without a slash at the end
         * @param callbacks whether the provider is to make requests, which it signs
         */
        PhoneSettings.Account read(ConfigSection phone, String api, boolean callbacks);
    }

    /** With the provider whose account this reader reads. */
    public PhoneKind(AccountReader accounts) {
        this.accounts = accounts;
    }

    @Override
    public String name() {
        return "phone";
    }

    @Override
    public Class<PhoneSettings.Way> settingsClass() {
        return PhoneSettings.Way.class;
    }

    @Override
    public Optional<PhoneSettings> read(ConfigSection root, String apiUrl) {
        return PhoneReader.read(root, apiUrl, accounts);
    }

    @Override
    public Optional<CallbackRoute> callback() {
        return Optional.of(new CallbackRoute(
                CALLBACK_PATH,
                "the phone provider",
                BodyLimit.COMMAND,
                TIMEOUT,
                "calls and SMS take no answers; set phone.link"));
    }

    @Override
    public String preview(PhoneSettings.Way settings, ReceiverServices services, Notification notification) {
        return PhoneReceiver.preview(settings, services, notification);
    }

    @Override
    public RunningKind<PhoneSettings.Way> start(KindContext member) {
        PhoneLogs logs = new PhoneLogs(
                member.vertx(), member.store().phone(), member.calls().monitor().queries(), member.clock());
        return new RunningKind<>() {
            @Override
            public Receiver create(PhoneSettings.Way settings, ReceiverServices services) {
                return new PhoneReceiver(settings, services, logs, member.ways());
            }

            @Override
            public void apply(List<PhoneSettings.Way> receivers, ReceiverServices services, Deployments verticles)
                    throws StartFailure {
                List<PhoneSettings.Way> answered = receivers.stream()
                        .filter(one -> one.phone().takesAnswers())
                        .toList();
                Port<ReceiverAnswers> answers = member.calls().own().answers();
                verticles.keep(
                        name(),
                        answered.isEmpty() ? null : answered,
                        () -> new PhoneAnswerVerticle(
                                answered, services, logs, member.ways(), answers, member.callback()));
            }
        };
    }
}
