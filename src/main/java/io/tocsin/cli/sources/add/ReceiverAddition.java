package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.oncall.RouteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.run.check.ReferenceCheck;
import io.tocsin.config.Kinds;
import io.tocsin.config.LoadedConfig;
import io.tocsin.connect.BasicLogin;
import io.tocsin.connect.Connector;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.ReceiverType;
import io.tocsin.notify.dispatch.TestMessageVerticle;
import io.tocsin.notify.webhook.WebhookSettings;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.Key;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Enters a receiver in the configuration so that critical alerts reach it, and sends it a test message. */
public final class ReceiverAddition {
    private static final String RECEIVERS = "receivers";
    private static final String LOG = "log";

    private final ConfigEdit edit;
    private final Service service;
    private final Wishes wishes;
    private final Secret secret;

    /** The header for a user and password that the URL had; null for none. */
    private Secret login;

    /**
     * The options of the command; each is null if it was not given.
     *
     * @param name of the receiver
     * @param alerts the value of its key {@code alerts}
     * @param zone that of its messages and of its night
     * @param allowHttp whether it may be reached without encryption
     */
    public record Wishes(String name, String alerts, String zone, boolean allowHttp) {}

    /**
     * The receiver as it would be in force.
     *
     * @param route what {@code route test} says of a critical alert
     * @param text which alerts it gets, with a sentence on each line
     * @param reached whether a critical alert reaches it at once, or that of a person at any step
     */
    public record Plan(String name, LoadedConfig config, JsonNode route, String text, boolean reached) {
        ReceiverSettings settings() {
            return config.settings().receivers().stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }

        /** Whether the receiver sends to ntfy.sh, the only server from which iPhones get messages at once by default. */
        public boolean usesPublicNtfy() {
            return settings().serverIdentity().endsWith("//ntfy.sh");
        }

        Plan with(LoadedConfig changed) {
            return new Plan(name, changed, route, text, reached);
        }

        /** The receivers that a critical alert reaches without an escalation. */
        public List<String> firstReceivers() {
            return firstSteps(route).stream()
                    .flatMap(to -> Json.texts(to.path("receivers"), "name").stream())
                    .distinct()
                    .toList();
        }
    }

    /** @param given the URL or key of the service */
    public ReceiverAddition(ConfigEdit edit, Service service, Secret given, Wishes wishes) {
        this.edit = edit;
        this.service = service;
        this.wishes = wishes;
        Optional<URI> url = Addresses.web(given.reveal()).filter(any -> service.type.equals("webhook"));
        this.login = url.map(BasicLogin::of).orElse(null);
        this.secret =
                login == null ? given : Secret.of(BasicLogin.remove(url.get()).toString());
    }

    /** Changes the edit, unless a receiver has this secret already. Compiles the rules, so it blocks. */
    public Plan plan(Instant now) throws IOException {
        boolean known = !known().isEmpty();
        String name =
                enter(service.wire(), Map.of("alerts", wishes.alerts() != null ? wishes.alerts() : service.alerts));
        LoadedConfig config = edit.checked();
        try (RuleSet rules = rules(config.settings().rules().path())) {
            JsonNode route = RouteCommand.critical(config, rules, now);
            if (known) {
                return planOfKnown(name, config, route);
            }
            return reaches(route, name)
                    ? new Plan(name, config, route, name + " gets " + defaultRoute(config, name) + ".", true)
                    : planCopy(name, route, rules, now);
        }
    }

    /** Enters a receiver that gets only what goes to its person, unless one has this secret already. Returns its name. */
    String enterWithoutRoute(String usualName) {
        return enter(usualName, Map.of());
    }

    private String enter(String usualName, Map<String, String> route) {
        List<String> known = known();
        if (!known.isEmpty()) {
            refuseOtherWishes(known.get(0));
            return known.get(0);
        }
        String name = freeName(usualName);
        if (!wishes.allowHttp() && Addresses.isPlainToAnotherHost(secret.reveal())) {
            throw Exit.failure("the URL is http:// to another host, which is not encrypted" + ConfigEdit.UNCHANGED
                    + ". Write https://, or add --allow-http");
        }
        insert(name, route);
        return name;
    }

    private void refuseOtherWishes(String name) {
        boolean otherWishes = wishes.name() != null && !wishes.name().equals(name)
                || wishes.alerts() != null
                        && !wishes.alerts().equals(edit.entries(RECEIVERS, name).get("alerts"))
                || wishes.zone() != null
                        && !wishes.zone().equals(edit.entries(RECEIVERS, name).get("time_zone"));
        if (otherWishes) {
            throw Exit.negative("the " + hasIt(name) + ", with other settings" + ConfigEdit.UNCHANGED
                    + ". Edit it, or run ./tocsin remove --receiver " + name + " first");
        }
    }

    private String hasIt(String name) {
        return "receiver " + name + " has this " + service.secretName() + " already";
    }

    private Plan planOfKnown(String name, LoadedConfig config, JsonNode route) {
        Optional<String> person = ReferenceCheck.recipients(config).personOf(name);
        if (person.isPresent()) {
            return new Plan(name, config, route, "The " + hasIt(name) + ", and belongs to " + person.get() + ".", true);
        }
        boolean reached = reaches(route, name);
        return new Plan(
                name,
                config,
                route,
                "The " + hasIt(name) + (reached ? "." : ", but a critical alert without labels does not reach it."),
                reached);
    }

    /** The key {@code alerts} does not apply where a row of a routing table takes all alerts, so it copies that row's receiver. */
    private Plan planCopy(String name, JsonNode usual, RuleSet rules, Instant now) throws IOException {
        for (JsonNode to : firstSteps(usual)) {
            String other = Json.text(to, "name");
            if (!other.equals(LOG)) {
                edit.reset();
                insert(name, Map.of("routed_like", other));
                LoadedConfig config = edit.checked();
                JsonNode route = RouteCommand.critical(config, rules, now);
                if (reaches(route, name)) {
                    String text = name + " gets a copy of all that goes to " + other + ", as "
                            + Json.text(to.path("rule"), "file") + " takes the place of the default routing.";
                    return new Plan(name, config, route, text, true);
                }
            }
        }
        throw Exit.negative("your rules would route no critical alert to " + name + ConfigEdit.UNCHANGED
                + ". ./tocsin route test severity=critical shows why, and ./tocsin init restores the default routing");
    }

    private static boolean reaches(JsonNode route, String name) {
        return firstSteps(route).stream()
                .anyMatch(to -> Json.texts(to.path("receivers"), "name").contains(name));
    }

    /** The names that are notified without an escalation. */
    private static List<JsonNode> firstSteps(JsonNode route) {
        List<JsonNode> names = new ArrayList<>();
        for (JsonNode step : route.path("steps")) {
            if (!Json.text(step, "change").equals("escalated")) {
                step.path("to").forEach(names::add);
            }
        }
        return names;
    }

    private String defaultRoute(LoadedConfig config, String name) {
        DefaultRoute route = config.settings().onCall().defaultRoutes().get(name);
        if (route.quietHours() == null) {
            return route.warnings() ? "critical alerts and warnings" : "critical alerts";
        }
        ZoneId zone = route.quietHours().zone();
        return "critical alerts at any hour, and warnings except during "
                + route.quietHours().text() + " " + (zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone);
    }

    /** The names of the receivers in the file that have the secret. */
    List<String> known() {
        return edit.entries(RECEIVERS).keySet().stream()
                .filter(name -> {
                    Map<String, Object> keys = edit.entries(RECEIVERS, name);
                    return secret.reveal().equals(keys.get(service.secretKey))
                            || keys.get(service.secretKey + Key.FILE) instanceof String file
                                    && ConfigEdit.holds(file, secret)
                            || hasSameTopic(name);
                })
                .toList();
    }

    /** {@code https://NTFY.sh/ann/} is the topic {@code https://ntfy.sh/ann} too. */
    private boolean hasSameTopic(String name) {
        Optional<String> topic = topic(secret);
        return service == Service.NTFY
                && topic.isPresent()
                && edit.loaded().settings().receivers().stream()
                        .anyMatch(one -> one.name().equals(name)
                                && one instanceof WebhookSettings webhook
                                && topic.equals(topic(webhook.url())));
    }

    private static Optional<String> topic(Secret url) {
        return Addresses.web(url.reveal().strip())
                .map(address -> address.getScheme() + "://" + address.getHost().toLowerCase(Locale.ROOT) + ":"
                        + address.getPort() + address.getRawPath().replaceFirst("/$", "") + "?"
                        + address.getRawQuery());
    }

    private String freeName(String usual) {
        List<String> taken = Stream.concat(
                        edit.entries(RECEIVERS).keySet().stream(),
                        edit.loaded().settings().receivers().stream().map(ReceiverSettings::name))
                .toList();
        if (wishes.name() != null && taken.contains(wishes.name())) {
            throw Exit.failure("--name " + wishes.name() + ": there is such a receiver already" + ConfigEdit.UNCHANGED
                    + ". Choose another name, or run ./tocsin remove --receiver " + wishes.name() + " first");
        }
        return wishes.name() != null ? wishes.name() : Names.free(usual, taken::contains);
    }

    /** @param route its key {@code alerts} or {@code routed_like}, or neither */
    private void insert(String name, Map<String, String> route) {
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("type", service.type);
        if (service.type.equals("webhook")) {
            keys.put("preset", service.wire());
        }
        String file = Names.of(name + "-" + (service == Service.PAGERDUTY ? "key" : "url"));
        keys.put(service.secretKey + Key.FILE, edit.secretFile(file, secret));
        if (login != null) {
            String header = edit.secretFile(Names.of(name + "-authorization"), login);
            keys.put("headers", new YamlEdit.Inline(Map.of("Authorization_file", header)));
        }
        if (wishes.allowHttp()) {
            keys.put("allow_http", true);
        }
        keys.putAll(route);
        zone().ifPresent(zone -> keys.put("time_zone", zone));
        if (wishes.zone() != null) {
            ZoneAddition.add(edit, wishes.zone());
        }
        edit.put(List.of(RECEIVERS), Map.of(name, keys));
    }

    /** The night of a phone is that of this machine, unless the configuration or the user names a zone. */
    private Optional<String> zone() {
        ZoneId here = ZoneId.systemDefault();
        boolean guessed = service == Service.NTFY
                && edit.loaded().settings().report().zone().normalized().equals(ZoneOffset.UTC)
                && !edit.entries().containsKey("time_zone")
                && !here.normalized().equals(ZoneOffset.UTC);
        return Optional.ofNullable(wishes.zone())
                .or(() -> Optional.of(here.getId()).filter(any -> guessed));
    }

    static RuleSet rules(Path folder) {
        try {
            return RuleSet.loadWithoutDrafts(folder);
        } catch (RuleProblems problems) {
            throw Exit.failure(Stream.concat(
                            Stream.of("the rules have errors, so their routes are unknown" + ConfigEdit.UNCHANGED),
                            problems.problems().stream().map(problem -> "  " + folder + "/" + problem))
                    .toList());
        }
    }

    /**
     * Sends a test message from this process, so no Tocsin needs to run. Blocks.
     *
     * @return the response of the service, unless it has accepted the message
     * @throws Exit if the receiver could not be written afterwards
     */
    public Optional<String> test(Plan plan, AnswerPaths paths, Connector.Resolver resolver, Instant now) {
        if (edit.isChanged()) {
            edit.checkWritable();
        }
        ReceiverSettings settings = plan.settings();
        try (Network network = new Network(plan.config().settings().proxies(), resolver)) {
            ReceiverServices services =
                    ReceiverServices.of(network.connector("test"), () -> now).answeredAt(paths);
            ReceiverType<?> type = Kinds.RECEIVERS.types().get(settings.type());
            JsonObject result = network.begin(
                            () -> TestMessageVerticle.sendOnce(create(type, settings, services), settings, now))
                    .join();
            return result.getBoolean("accepted") ? Optional.empty() : Optional.of(result.getString("answer"));
        }
    }

    static boolean isDenied(String response) {
        return response.startsWith("HTTP 401") || response.startsWith("HTTP 403");
    }

    /** Whether a token could change the response to the test of a new receiver. */
    public boolean needsToken(Plan plan, String response) {
        return service == Service.NTFY
                && isDenied(response)
                && edit.loaded().settings().receivers().stream()
                        .noneMatch(one -> one.name().equals(plan.name()));
    }

    /** Takes the plan back, so that the next one has an access token. */
    public void useToken(Secret token) {
        login = Secret.of("Bearer " + token.reveal());
        edit.reset();
    }

    /** Ends the command after a test message that was refused. */
    public Exit refusal(Plan plan, String response) {
        String advice = needsToken(plan, response)
                ? "The topic needs an account that may write to it. On a terminal, the command asks for its token; elsewhere, write https://:TOKEN@host/topic or https://USER:PASSWORD@host/topic."
                : "Check the " + service.secretName()
                        + (edit.isChanged() ? ", or add --no-test to keep it all the same." : ".");
        return Exit.negative(List.of(
                plan.name() + " did not accept the test message: " + response, "Nothing was changed. " + advice));
    }

    private static <S extends ReceiverSettings> Receiver create(
            ReceiverType<S> type, ReceiverSettings settings, ReceiverServices services) {
        return type.create(type.settingsClass().cast(settings), services);
    }
}
