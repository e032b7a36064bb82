package io.tocsin.notify.webhook;

import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.Medium;
import io.tocsin.notify.template.TemplateCheck;
import io.tocsin.notify.template.TextFormat;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryTraits;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A receiver of type {@code webhook}.
 *
 * @param name the name that rules route to
 * @param url where messages are sent, a secret
 * @param link base address of Tocsin's page, for links to alerts; null for none
 * @param preset the service, one of {@link #presets}; null for another one
 * @param method {@code POST}, {@code PUT} or {@code PATCH}
 * @param headers templates of headers, which can contain secrets
 * @param body the template of the body; null for that of the preset
 * @param format how the service reads texts; null if as the preset says
 * @param fields further texts for templates, which can be secrets, by name
 * @param signingKey signs each message; null for no signature
 * @param wording the title and text of messages
 * @param limits replace those of the preset
 * @param allowHttp whether its address may be {@code http://} to another host
 * @param grouping whether each message has a whole group, as from Alertmanager
 * @param button how the button of ntfy reaches Tocsin
 */
public record WebhookSettings(
        String name,
        Secret url,
        String link,
        String preset,
        String method,
        Map<String, Secret> headers,
        String body,
        TextFormat format,
        Map<String, Secret> fields,
        Secret signingKey,
        WordingSettings wording,
        LimitSettings limits,
        boolean allowHttp,
        GroupSettings grouping,
        ButtonSettings button)
        implements ReceiverSettings {
    private static final Pattern FIELD = Pattern.compile("\\{\\{[{#^&]?\\s*+fields\\.([^\\s{}]++)");

    /**
     * Limits that the configuration sets; null for that of the preset.
     *
     * @param perMinute messages a minute
     * @param perDay messages in any 24 hours; 0 for no limit
     */
    public record LimitSettings(Integer perMinute, Integer perDay) {}

    /**
     * How the preset {@code alertmanager} sends groups.
     *
     * @param groups the labels to group by, each list perhaps behind a route: <code>{}/{team="db"}:{alertname}</code>; empty for one
     *     message for each alert
     * @param maxAlerts the most alerts that a message lists; 0 for all
     * @param receiverName the field {@code receiver} of messages; null for the receiver's name
     */
    public record GroupSettings(List<String> groups, int maxAlerts, String receiverName) {
        private static final GroupSettings NONE = new GroupSettings(List.of(), 0, null);

        public GroupSettings {
            groups = groups == null ? List.of() : List.copyOf(groups);
        }
    }

    /**
     * How the preset {@code ntfy} takes acknowledgements without an open port.
     *
     * @param ackTopic the name of the topic to which the button posts; null for no such button
     * @param phoneUrl where phones reach the server; null if they reach it as Tocsin does
     */
    public record ButtonSettings(Secret ackTopic, String phoneUrl) {}

    public WebhookSettings {
        headers = Map.copyOf(headers);
        fields = Map.copyOf(fields);
    }

    /** The names of the services that need no template. */
    public static List<String> presets() {
        return Preset.NAMES;
    }

    /** Whether messages about one alert have the link to answer it. */
    public boolean hasAnswerLink() {
        Preset service = Preset.of(preset);
        Stream<String> templates = Stream.of(body == null ? service.body() : body, wording.title(), wording.text());
        Stream<String> inHeaders = Stream.concat(
                service.headers().values().stream(), headers.values().stream().map(Secret::reveal));
        return Stream.concat(templates, inHeaders)
                .anyMatch(template ->
                        template != null && (template.contains("answer_link") || template.contains("runbook_link")));
    }

    /** The names below {@code fields} that its service or one of its templates reads, sorted. */
    Set<String> fieldsRead() {
        Preset service = Preset.of(preset);
        Set<String> read = new TreeSet<>(service.fields().keySet());
        read.addAll(keepsIncidents() ? OpsgenieAlert.FIELDS : List.of());
        Stream.of(
                        Stream.of(body == null ? service.body() : body, wording.title(), wording.text()),
                        service.headers().values().stream(),
                        headers.values().stream().map(Secret::reveal),
                        // the tags and the priority of Opsgenie are templates themselves
                        fields.values().stream().map(Secret::reveal))
                .flatMap(some -> some)
                .filter(Objects::nonNull)
                .flatMap(template -> FIELD.matcher(template).results())
                .forEach(found -> read.add(found.group(1)));
        return read;
    }

    /** The mistakes in templates and fields; a plain message would be sent instead. */
    @Override
    public List<Mistake> mistakes() {
        List<Mistake> mistakes = new ArrayList<>(wording.mistakes(fields));
        Preset.of(preset).fields().forEach((field, what) -> {
            if (!fields.containsKey(field)) {
                mistakes.add(new Mistake("fields." + field, 1, "is missing; " + what));
            }
        });
        headers.forEach((header, value) -> {
            String template = value.reveal();
            if (template.contains("{{")
                    && !TemplateCheck.faults(template, Medium.TEXT, fields).isEmpty()) {
                // it can contain a secret, so it is not quoted
                mistakes.add(new Mistake(
                        "headers." + header,
                        1,
                        "is not a valid template; ./tocsin help reference/templates#fields lists the fields"));
            }
        });
        if ("matrix".equals(preset)
                && fields.containsKey("room")
                && !fields.get("room").reveal().startsWith("!")) {
            mistakes.add(new Mistake(
                    "fields.room",
                    1,
                    "is not the id of a room, which begins with !; see the room's advanced settings"));
        }
        if (keepsIncidents()) {
            mistakes.addAll(OpsgenieAlert.mistakes(this));
        }
        if (signingKey != null && !Signature.isKey(signingKey)) {
            mistakes.add(new Mistake("signing_key", 1, "begins with whsec_, but what follows is no Base64"));
        }
        if (body != null) {
            Medium medium = new MessageWriter(this).medium();
            TemplateCheck.faults(body, medium, fields)
                    .forEach(fault -> mistakes.add(new Mistake("body", fault.line(), fault.what())));
        }
        mistakes.addAll(groupMistakes());
        mistakes.addAll(AckTopic.mistakes(this));
        return mistakes;
    }

    private List<Mistake> groupMistakes() {
        if (grouping.groups.isEmpty()) {
            return grouping.equals(GroupSettings.NONE)
                    ? List.of()
                    : List.of(new Mistake(
                            grouping.maxAlerts > 0 ? "max_alerts" : "receiver_name",
                            1,
                            "needs groups, such as ['{alertname}']"));
        }
        if (!"alertmanager".equals(preset) || body != null) {
            return List.of(new Mistake("groups", 1, "needs preset: alertmanager, and no body of your own"));
        }
        List<Mistake> mistakes = new ArrayList<>();
        for (String group : grouping.groups) {
            try {
                GroupRule.parse(group);
            } catch (IllegalArgumentException wrong) {
                mistakes.add(new Mistake("groups", 1, wrong.getMessage()));
            }
        }
        return mistakes;
    }

    @Override
    public String type() {
        return WebhookKind.NAME;
    }

    @Override
    public String serviceName() {
        return preset == null ? name : preset;
    }

    /** The scheme, the host and the port. */
    @Override
    public String serverIdentity() {
        return url.reveal().strip().replaceFirst("(?s)(//[^/?#]*).*", "$1").toLowerCase(Locale.ROOT);
    }

    /** A service that repeats messages needs the acknowledgement and the end of each alert, and at once. */
    @Override
    public boolean updatesInPlace() {
        return Preset.of(preset).emergency() != null || keepsIncidents();
    }

    /** A message that repeats is cancelled at the end of its alert, also if that end has no message. */
    @Override
    public boolean takesEnds() {
        return wording.sendResolved() || Preset.of(preset).emergency() != null;
    }

    @Override
    public boolean keepsIncidents() {
        return "opsgenie".equals(preset);
    }

    @Override
    public Optional<Secret> incidentKey() {
        return keepsIncidents() ? Optional.of(Secret.of(OpsgenieAlert.addressee(this))) : Optional.empty();
    }

    @Override
    public boolean confirmsTests(boolean signing) {
        return signing
                && !keepsIncidents()
                && grouping.groups().isEmpty()
                && (button.ackTopic() != null
                        || hasAnswerLink() && MessageLinks.of(link).reachPhones());
    }

    boolean isNtfy() {
        return "ntfy".equals(preset);
    }

    /** The address without a slash at its end, for paths below it. */
    String base() {
        String address = url.reveal().strip();
        return address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    }

    @Override
    public Rate rate() {
        Preset.Limits stated = Preset.of(preset).limits();
        return limits.perMinute() == null
                ? Rate.atMost(stated.messages(), Duration.ofSeconds(stated.seconds()))
                : new Rate(limits.perMinute(), Duration.ofMinutes(1));
    }

    @Override
    public Optional<DailyLimit> dailyLimit() {
        String host = URI.create(url.reveal().strip()).getHost().toLowerCase(Locale.ROOT);
        Preset.Daily daily = Preset.of(preset).limits().daily();
        int stated = daily != null && daily.host().equals(host) ? daily.messages() : 0;
        int messages = limits.perDay() == null ? stated : limits.perDay();
        return messages == 0 ? Optional.empty() : Optional.of(new DailyLimit(host, messages));
    }

    @Override
    public DeliveryTraits deliveryTraits() {
        boolean digests =
                grouping.groups().isEmpty() && !keepsIncidents() && new MessageWriter(this).maxDigestSize() > 1;
        return new DeliveryTraits(changeFilter(), digests, wording.sendResolved());
    }

    ChangeFilter changeFilter() {
        if (!grouping.groups().isEmpty()) {
            return ChangeFilter.GROUPS;
        }
        if (keepsIncidents()) {
            return ChangeFilter.OPSGENIE;
        }
        if (updatesInPlace()) {
            return ChangeFilter.ALARMS;
        }
        return Preset.of(preset).push() ? ChangeFilter.PUSH : ChangeFilter.MESSAGES;
    }
}
