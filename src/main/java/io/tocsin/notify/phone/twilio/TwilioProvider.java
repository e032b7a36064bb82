package io.tocsin.notify.phone.twilio;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tocsin.bus.Failure;
import io.tocsin.model.Event;
import io.tocsin.model.Text;
import io.tocsin.notify.Callback;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.WebhookClient;
import io.tocsin.notify.phone.PhoneProvider;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Calls and SMS by Twilio's REST API: https://www.twilio.com/docs/voice/api/call-resource, /docs/messaging/api/message-resource. */
final class TwilioProvider implements PhoneProvider {
    private static final String TOKEN = "about=";
    private static final String FORM = "application/x-www-form-urlencoded";

    /** Twilio's default words for opting out of SMS and in again; it answers them itself. */
    private static final Set<String> STOP =
            Set.of("STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "REVOKE", "OPTOUT");

    private static final Set<String> START = Set.of("START", "UNSTOP", "YES");

    private final TwilioSettings settings;
    private final String callbacks;
    private final ReceiverServices services;
    private final Secret password;
    private final Secret login;

    /**
     * For one account.
     *
     * @param callbacks the address at which Twilio reaches {@link io.tocsin.notify.phone.PhoneKind#CALLBACK_PATH}; null if it does not
     * @throws IllegalArgumentException if the address of the API is not allowed
     */
    TwilioProvider(TwilioSettings settings, String callbacks, ReceiverServices services) {
        this.settings = settings;
        this.callbacks = callbacks;
        this.services = services;
        boolean byKey = settings.apiKeySid() != null;
        password = byKey ? settings.apiKeySecret() : settings.authToken();
        login = Secret.of(
                Tokens.basic((byKey ? settings.apiKeySid() : settings.accountSid()) + ":" + password.reveal()));
        endpoint("");
    }

    /** The first sentence is part of the request, so that it is heard even if Twilio cannot reach Tocsin. */
    @Override
    public Future<Report> call(String number, String text, String token) {
        Map<String, String> form = addressed(ContactMethodKind.CALL, number, token);
        // the next turn asks for a key, so this one hardly waits for it
        form.put("Twiml", "<Response>" + turn(text, token, Duration.ofSeconds(1)) + "</Response>");
        form.put("Timeout", "45");
        form.put("TimeLimit", "180");
        // a person hears nothing until the detection has a result
        form.put("MachineDetection", "Enable");
        form.put("MachineDetectionTimeout", "5");
        return request("POST", "Calls.json", form, TwilioReports::ofCall);
    }

    @Override
    public Future<Report> sms(String number, String text, String token, boolean confirmed) {
        Map<String, String> form = addressed(ContactMethodKind.SMS, number, token);
        form.put("Body", text);
        if (settings.messagingServiceSid() != null) {
            form.put("MessagingServiceSid", settings.messagingServiceSid());
        }
        if (confirmed) {
            // the protection against SMS pumping takes a burst of alerts for fraud: /docs/api/errors/30450
            form.put("RiskCheck", "disable");
        }
        return request("POST", "Messages.json", form, TwilioReports::ofSms);
    }

    private Map<String, String> addressed(ContactMethodKind way, String number, String token) {
        Map<String, String> form = new LinkedHashMap<>();
        form.put("To", number);
        String sender = way == ContactMethodKind.CALL ? settings.from() : settings.smsSender();
        if (sender != null) {
            form.put("From", sender);
        }
        if (token != null) {
            form.put("StatusCallback", callbacks + "?" + TOKEN + token);
        }
        return form;
    }

    @Override
    public Future<Report> report(ContactMethodKind way, String reference) {
        return request("GET", resource(way) + "/" + encode(reference) + ".json", Map.of(), reader(way));
    }

    /** Not filtered by time: a call that is still queued has no start time. */
    @Override
    public Future<List<Report>> latest(ContactMethodKind way, String number) {
        String path = resource(way) + ".json?" + WebhookClient.form(addressed(way, number, null)) + "&PageSize=10";
        String service = way == ContactMethodKind.CALL ? null : settings.messagingServiceSid();
        return request("GET", path, Map.of(), page -> {
            JsonArray found = page.getJsonArray(resource(way).toLowerCase(Locale.ROOT));
            return found.stream()
                    .map(JsonObject.class::cast)
                    .filter(one -> "outbound-api".equals(one.getString("direction")))
                    .filter(one -> service == null || service.equals(one.getString("messaging_service_sid")))
                    .map(reader(way))
                    .toList();
        });
    }

    @Override
    public Future<Report> cancel(String reference) {
        return request(
                "POST", "Calls/" + encode(reference) + ".json", Map.of("Status", "canceled"), TwilioReports::ofCall);
    }

    private static String resource(ContactMethodKind way) {
        return way == ContactMethodKind.CALL ? "Calls" : "Messages";
    }

    private static Function<JsonObject, Report> reader(ContactMethodKind way) {
        return way == ContactMethodKind.CALL ? TwilioReports::ofCall : TwilioReports::ofSms;
    }

    @Override
    public Future<Void> tryConnection() {
        return new WebhookClient(services.connector(), endpoint(""), services.now()).tryConnectionAndClose();
    }

    /** Each request has a connection of its own: Twilio would carry out one that is repeated on a closed connection twice. */
    private <T> Future<T> request(String method, String path, Map<String, String> form, Function<JsonObject, T> read) {
        WebhookClient client =
                new WebhookClient(services.connector(), endpoint(path), services.now(), services.fence());
        Map<String, String> headers = Map.of("Authorization", "Basic " + login.reveal(), "Content-Type", FORM);
        List<WebhookClient.Answer> answered = new ArrayList<>(1);
        return client.send(method, headers, () -> Buffer.buffer(WebhookClient.form(form)), answer -> {
                    answered.add(answer);
                    return answer.result();
                })
                .onComplete(done -> client.close())
                .map(result -> {
                    if (answered.isEmpty()) {
                        boolean unsent = result instanceof DeliveryResult.Unsent;
                        throw new Refusal(result, unsent ? Refusal.Scope.SERVICE : Refusal.Scope.UNKNOWN);
                    }
                    return body(answered.get(0), read);
                });
    }

    private <T> T body(WebhookClient.Answer answer, Function<JsonObject, T> read) {
        if (!(answer.result() instanceof DeliveryResult.Delivered)) {
            throw TwilioReports.refusal(answer, endpoint("")::quote);
        }
        try {
            return read.apply(answer.json().orElseThrow());
        } catch (RuntimeException other) {
            throw new Refusal(
                    DeliveryResult.Retry.of("no response of Twilio: " + answer.text()), Refusal.Scope.UNKNOWN);
        }
    }

    private Endpoint endpoint(String path) {
        String url = settings.api() + "/2010-04-01/Accounts/" + settings.accountSid() + "/" + path;
        return Endpoint.open("phone.api", url, password, login);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, UTF_8);
    }

    @Override
    public Event read(Callback.Request request) {
        Map<String, String> form = TwilioSignature.verified(request, callbacks, settings.authToken());
        String query = request.query() == null ? "" : request.query();
        String token = query.startsWith(TOKEN) ? query.substring(TOKEN.length()) : null;
        String call = form.get("CallSid");
        String message = form.get("MessageSid");
        if (token != null && call != null) {
            Report report = TwilioReports.ofCall(
                    call, form.get("CallStatus"), form.get("AnsweredBy"), form.get("ErrorCode"), null);
            // the only status callback that is asked for is that at the end
            return form.containsKey("CallbackSource") || report.state().over()
                    ? new Event.Status(token, report)
                    : new Event.Turn(token, call, form.getOrDefault("Digits", ""));
        }
        if (token != null && message != null) {
            return new Event.Status(
                    token, TwilioReports.ofSms(message, form.get("MessageStatus"), form.get("ErrorCode"), null));
        }
        if (message == null || !form.containsKey("From")) {
            throw Refusals.of(
                    Failure.INVALID,
                    "body: is neither an incoming SMS nor about a call or SMS of Tocsin; enter this address for messages only");
        }
        String text = form.getOrDefault("Body", "");
        String word = form.getOrDefault("OptOutType", text).strip().toUpperCase(Locale.ROOT);
        return STOP.contains(word) || START.contains(word)
                ? new Event.OptOut(form.get("From"), STOP.contains(word))
                : new Event.Reply(message, form.get("From"), text);
    }

    @Override
    public Callback.Response say(String text, String token) {
        return twiml(turn(text, token, Duration.ofSeconds(5)));
    }

    /**
     * Says a text. Twilio takes a key only within a {@code Gather}.
     *
     * @param token null if no turn follows
     * @param wait how long a key is waited for after the text
     */
    private String turn(String text, String token, Duration wait) {
        return token == null
                ? speech(text)
                : "<Gather numDigits=\"1\" timeout=\"" + wait.toSeconds()
                        + "\" finishOnKey=\"\" actionOnEmptyResult=\"true\" action=\"" + url(token) + "\">"
                        + speech(text) + "</Gather>";
    }

    @Override
    public Callback.Response respond(String text) {
        // a line break is the only control character of an SMS
        return twiml(text == null ? "" : "<Message>" + Text.html(text.replace('\n', ' ')) + "</Message>");
    }

    private static String speech(String text) {
        return "<Say language=\"en-US\">" + Text.html(text) + "</Say>";
    }

    private String url(String token) {
        return Text.html(callbacks + "?" + TOKEN + token);
    }

    private static Callback.Response twiml(String verbs) {
        return new Callback.Response(
                "text/xml; charset=utf-8",
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?><Response>" + verbs + "</Response>");
    }
}
