package io.tocsin.scenario;

import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Ack;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.MatcherSet;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the timeline of one case: entries in order of time, each with one or more actions. */
final class TimelineReader {
    @Limit("messages and other steps of a scenario case")
    private static final int MAX_ACTIONS = 200_000;

    private static final Duration MAX_DURATION = Duration.ofDays(366);
    private static final Set<String> ENTRY_KEYS = ScenarioReader.ordered(
            "at",
            "routes",
            "takeover",
            "away",
            "send",
            "every",
            "ack",
            "unack",
            "escalate",
            "resolve",
            "silence",
            "restart",
            "expect");
    private static final Set<String> TAKEOVER_KEYS = ScenarioReader.ordered("rota", "person", "for");
    private static final Set<String> AWAY_KEYS = ScenarioReader.ordered("person", "for");
    private static final Set<String> EVERY_KEYS = ScenarioReader.ordered("from", "until", "step", "send", "to");

    /** The keys of each response, each with its name in the API, which is allowed too. */
    private static final Map<String, Map<String, String>> RESPONSE_KEYS = Map.of(
            "ack",
                    Map.of(
                            "by",
                            "acknowledged_by",
                            "message",
                            "ack_message",
                            "for",
                            "ack_for",
                            "matchers",
                            "matchers",
                            "via",
                            "via"),
            "unack", Map.of("by", "requested_by", "message", "message"),
            "escalate", Map.of("by", "requested_by", "to", "to"),
            "resolve", Map.of("by", "resolved_by"));

    private static final Set<String> SILENCE_KEYS =
            ScenarioReader.ordered("matchers", "for", "from", "until", "by", "message");
    private static final String DEFAULT_ACTOR = "somebody";

    /** The field at the beginning of an error of the API. */
    private static final Pattern FIELD = Pattern.compile("^(?:[a-z_]+\\.)?([a-z_]++)[^:]*+: ");

    private final ScenarioProblems problems;
    private final List<Scenario.TimedAction> actions = new ArrayList<>();

    private final OnCallSettings onCall;
    private final Instant begin;

    TimelineReader(ScenarioProblems problems, OnCallSettings onCall, Instant begin) {
        this.begin = begin;
        this.onCall = onCall;
        this.problems = problems;
    }

    /** All actions by time; those of the same time as written. */
    List<Scenario.TimedAction> timeline(YamlNode.Mapping oneCase) {
        YamlNode timeline = oneCase.get("timeline");
        if (timeline == null) {
            problems.missing(oneCase, "timeline", "a list of entries, each with at and an action");
            return List.of();
        }
        if (!(timeline instanceof YamlNode.Sequence list) || list.items().isEmpty()) {
            problems.expected(timeline, "timeline", "at least one entry with at and an action");
            return List.of();
        }
        Duration last = Duration.ZERO;
        int lastLine = 0;
        for (YamlNode item : list.items()) {
            if (item instanceof YamlNode.Mapping entry) {
                Duration at = entry(entry);
                if (at.compareTo(last) < 0) {
                    problems.add(
                            entry.place("at"),
                            "at: " + Text.duration(at) + " is before " + Text.duration(last) + " on line " + lastLine,
                            "write entries in order of time");
                }
                last = at;
                lastLine = entry.place("at").line();
            } else {
                problems.expected(item, "an entry of the timeline", "keys such as at, send and expect");
            }
        }
        if (actions.size() > MAX_ACTIONS) {
            problems.add(
                    timeline.place(),
                    "timeline: has " + actions.size() + " messages and other steps",
                    "at most " + MAX_ACTIONS + " are allowed");
        }
        // the samples of an instant come before its entries
        actions.addAll(0, new ReadingsReader(problems, begin).sends(oneCase, last));
        actions.addAll(0, new SeriesReader(problems).scrapes(oneCase, last));
        actions.sort(Comparator.comparing(Scenario.TimedAction::at));
        return List.copyOf(actions);
    }

    /** Reads one entry; returns its time. */
    private Duration entry(YamlNode.Mapping entry) {
        problems.unknownKeys(entry, ENTRY_KEYS);
        Duration given = duration(entry, "at", true);
        Duration at = given == null ? Duration.ZERO : given;
        if (entry.get("routes") != null) {
            add(at, entry.place("routes"), routes(entry.get("routes")));
        }
        if (entry.get("takeover") != null) {
            add(at, entry.place("takeover"), takeover(entry.get("takeover")));
        }
        if (entry.get("away") != null) {
            add(at, entry.place("away"), away(entry.get("away")));
        }
        if (entry.get("every") instanceof YamlNode.Mapping every) {
            every(every, given);
        } else if (entry.get("every") != null) {
            problems.expected(entry.get("every"), "every", "{from: 40s, until: 15m, step: 10s, send: {…}}");
        }
        if (entry.get("send") != null) {
            add(at, entry.place("send"), new Scenario.Send(messages(entry.get("send"), at)));
        }
        for (String name : ENTRY_KEYS) {
            if (RESPONSE_KEYS.containsKey(name) && entry.get(name) != null) {
                add(at, entry.place(name), response(name, entry.get(name)));
            }
        }
        if (entry.get("silence") != null) {
            silence(entry.get("silence"), entry.place("silence"), at);
        }
        if (entry.get("restart") != null) {
            if (!Boolean.TRUE.equals(entry.get("restart").plain())) {
                problems.expected(entry.get("restart"), "restart", "true");
            }
            add(at, entry.place("restart"), new Scenario.Restart());
        }
        if (entry.get("expect") != null) {
            add(at, entry.place("expect"), new ExpectationReader(problems).read(entry.get("expect"), at));
        }
        for (String key : ENTRY_KEYS) {
            if (entry.get(key) != null && entry.get(key).plain() == null) {
                problems.expected(entry.get(key), key, "a value");
            }
        }
        return at;
    }

    private void add(Duration at, SettingPlace place, Scenario.Action action) {
        if (action != null) {
            actions.add(new Scenario.TimedAction(at, place.line(), action));
        }
    }

    private Scenario.Action routes(YamlNode node) {
        if (!(node.plain() instanceof String text)) {
            problems.expected(node, "routes", "the text of a table of routes, after |");
            return null;
        }
        RouteFiles table = new RouteFiles(Map.of("routing/scenario.csv", text));
        table.problems().stream()
                .filter(problem -> !problem.warning())
                .forEach(problem -> problems.add(
                        node.place(), "routes, line " + problem.line() + ": " + problem.what(), problem.hint()));
        return new Scenario.UseRoutes(table);
    }

    private Scenario.Action takeover(YamlNode node) {
        if (!(node instanceof YamlNode.Mapping takeover)) {
            problems.expected(node, "takeover", "{rota: oncall, person: ann, for: 6h}");
            return null;
        }
        problems.unknownKeys(takeover, TAKEOVER_KEYS);
        String rota = declared(takeover, "takeover", "rota", onCall.rotas().keySet());
        String person = declared(takeover, "takeover", "person", onCall.people().keySet());
        return new Scenario.TakeOver(rota, person, duration(takeover, "for", true));
    }

    private Scenario.Action away(YamlNode node) {
        if (!(node instanceof YamlNode.Mapping away)) {
            problems.expected(node, "away", "{person: ann, for: 6h}");
            return null;
        }
        problems.unknownKeys(away, AWAY_KEYS);
        return new Scenario.Away(
                declared(away, "away", "person", onCall.people().keySet()), duration(away, "for", true));
    }

    /** A name that the case declares under {@code oncall}. */
    private String declared(YamlNode.Mapping keys, String action, String key, Set<String> names) {
        String name = text(keys, key, null);
        if (name == null || names.isEmpty()) {
            problems.missing(keys, action + "." + key, "a " + key + " that the case declares under oncall");
        } else if (!names.contains(name)) {
            problems.unknownValue(keys.get(key), action + "." + key, name, names);
        }
        return name;
    }

    /** Repeats messages up to the time of their entry, whose other actions follow. */
    private void every(YamlNode.Mapping every, Duration at) {
        problems.unknownKeys(every, EVERY_KEYS);
        Duration from = duration(every, "from", true);
        String end = presentKey(every, "until", Map.of("until", "to"));
        Duration to = duration(every, end, true);
        Duration step = duration(every, "step", true);
        if (every.get("send") == null) {
            problems.missing(every, "every.send", "a message or a list of messages");
            return;
        }
        Scenario.Send send = new Scenario.Send(messages(every.get("send"), from == null ? Duration.ZERO : from));
        if (from == null || to == null || step == null) {
            return;
        }
        if (to.compareTo(from) < 0) {
            problems.add(
                    every.place(end),
                    "every." + end + ": " + Text.duration(to) + " is before from, " + Text.duration(from),
                    "");
            return;
        }
        if (at != null && to.compareTo(at) > 0) {
            problems.add(
                    every.place(end),
                    "every." + end + ": " + Text.duration(to) + " is after the entry's at, " + Text.duration(at),
                    "set at to the end of the messages");
            return;
        }
        if (step.isZero()) {
            problems.add(every.place("step"), "every.step: expected more than 0s", "");
            return;
        }
        long times = to.minus(from).dividedBy(step) + 1;
        if (actions.size() + times > MAX_ACTIONS) {
            problems.add(every.place("step"), "every: sends " + times + " times", "at most " + MAX_ACTIONS + " a case");
            return;
        }
        for (long i = 0; i < times; i++) {
            add(from.plus(step.multipliedBy(i)), every.place("send"), send);
        }
    }

    private List<ScenarioMessage> messages(YamlNode node, Duration first) {
        List<ScenarioMessage> messages = new ArrayList<>();
        List<YamlNode> all = node instanceof YamlNode.Sequence list ? list.items() : List.of(node);
        if (all.isEmpty()) {
            problems.expected(node, "send", "a message or a list of messages");
        }
        for (YamlNode one : all) {
            if (one instanceof YamlNode.Mapping fields) {
                try {
                    messages.add(ScenarioMessage.of(new JsonObject(fields.plain()), begin.plus(first)));
                } catch (IllegalArgumentException rejected) {
                    rejected(problems, fields, rejected.getMessage());
                }
            } else {
                problems.expected(one, "send", "a message such as {type: resource_usage, node: n1, …}");
            }
        }
        return messages;
    }

    /** Reports the API's error at the field that it names. */
    static void rejected(ScenarioProblems problems, YamlNode.Mapping message, String error) {
        Matcher field = FIELD.matcher(error);
        String[] parts = error.split("; ", 2);
        problems.add(
                field.find() ? message.place(field.group(1)) : message.place(),
                parts[0],
                parts.length > 1 ? parts[1] : "");
    }

    private Scenario.Action response(String name, YamlNode node) {
        if (!(node instanceof YamlNode.Mapping written)) {
            problems.expected(node, name, "{alert_type: …, node: …, by: …}");
            return null;
        }
        Map<String, String> keys = RESPONSE_KEYS.get(name);
        Map<String, Object> match = match(written, name, keys);
        String by = text(written, presentKey(written, "by", keys), DEFAULT_ACTOR);
        String message = keys.containsKey("message") ? text(written, presentKey(written, "message", keys), "") : "";
        String to = text(written, "to", null);
        Function<String, Command> command = switch (name) {
            case "ack" -> acknowledgement(written, presentKey(written, "for", keys), by, message);
            case "unack" -> id -> new Command.Withdraw(id, by, message);
            case "escalate" -> id -> new Command.NextPerson(id, by, to);
            default -> id -> new Command.Resolve(id, by, null);
        };
        return new Scenario.Respond(name, match, command);
    }

    private Function<String, Command> acknowledgement(YamlNode.Mapping ack, String forKey, String by, String message) {
        boolean forever =
                ack.get(forKey) != null && Ack.FOREVER.equals(ack.get(forKey).plain());
        Duration lasts = forever ? null : duration(ack, forKey, false);
        if (lasts != null && lasts.isZero()) {
            problems.expected(ack.get(forKey), "ack." + forKey, "more than 0s");
        }
        List<LabelMatcher> matchers =
                ack.get("matchers") == null ? null : matchers(ack.get("matchers"), "ack.matchers");
        AccountScope scope = matchers == null ? AccountScope.ALL : AccountScope.of(by, List.of(matchers));
        String via = text(ack, "via", null);
        return id -> {
            Command.Acknowledge plain = new Command.Acknowledge(id, by, message, null, null, false, via);
            return Command.Limited.to(scope, forever || lasts != null ? plain.lasting(lasts) : plain);
        };
    }

    /** Adds a silence at the time at which it begins. */
    private void silence(YamlNode node, SettingPlace place, Duration at) {
        if (!(node instanceof YamlNode.Mapping silence)) {
            problems.expected(node, "silence", "{matchers: [node=n1], for: 2h, by: ann}");
            return;
        }
        problems.unknownKeys(silence, SILENCE_KEYS);
        Duration from = duration(silence, "from", false);
        Duration begins = from == null || from.compareTo(at) < 0 ? at : from;
        add(begins, place, silence(silence, lasts(silence, begins)));
    }

    /** How long a silence lasts; null, after reporting why, if that is missing or invalid. */
    private Duration lasts(YamlNode.Mapping silence, Duration begins) {
        Duration until = duration(silence, "until", false);
        Duration lasts = duration(silence, "for", silence.get("until") == null);
        if (until != null && lasts != null) {
            problems.add(silence.place("until"), "silence.until: cannot be combined with for", "write one of them");
        } else if (until != null && until.compareTo(begins) <= 0) {
            problems.expected(silence.get("until"), "silence.until", "a time after " + Text.duration(begins));
        } else if (lasts != null && lasts.isZero()) {
            problems.expected(silence.get("for"), "silence.for", "more than 0s");
        }
        return until == null ? lasts : until.minus(begins);
    }

    private Scenario.Action silence(YamlNode.Mapping silence, Duration lasts) {
        YamlNode given = silence.get("matchers");
        if (given == null) {
            problems.missing(silence, "silence.matchers", "a list such as [node=n1]");
            return null;
        }
        List<LabelMatcher> matchers = matchers(given, "silence.matchers");
        return matchers == null
                ? null
                : new Scenario.AddSilence(
                        matchers,
                        lasts == null ? Duration.ofHours(1) : lasts,
                        text(silence, "by", DEFAULT_ACTOR),
                        text(silence, "message", ""));
    }

    /** Null, after reporting why, if one is invalid. */
    private List<LabelMatcher> matchers(YamlNode given, String key) {
        List<LabelMatcher> matchers = new ArrayList<>();
        try {
            for (YamlNode one : given instanceof YamlNode.Sequence list ? list.items() : List.of(given)) {
                matchers.add(LabelMatcher.parse(String.valueOf(one.plain())));
            }
            MatcherSet.of(matchers);
            return matchers;
        } catch (IllegalArgumentException invalid) {
            problems.add(given.place(), key + ": " + invalid.getMessage(), "");
            return null;
        }
    }

    /** The fields that the alert must have: all keys but those of the action itself. */
    private Map<String, Object> match(YamlNode.Mapping command, String name, Map<String, String> ownKeys) {
        Set<String> allowed = new LinkedHashSet<>(List.of("alert_type", "node", "subject"));
        List.of("by", "message", "for", "to", "matchers", "via").stream()
                .filter(ownKeys::containsKey)
                .forEach(allowed::add);
        allowed.addAll(ExpectationReader.ALERT_FIELDS);
        allowed.addAll(ownKeys.values());
        problems.unknownKeys(command, allowed);
        Map<String, Object> match = command.plain();
        match.keySet().removeAll(ownKeys.keySet());
        match.keySet().removeAll(ownKeys.values());
        if (match.isEmpty()) {
            problems.missing(command, name + ".alert_type", "the type of the alert");
        }
        return match;
    }

    /** The key itself, or its other name if that is written. */
    private String presentKey(YamlNode.Mapping command, String key, Map<String, String> ownKeys) {
        String apiName = ownKeys.get(key);
        if (key.equals(apiName) || command.get(apiName) == null) {
            return key;
        }
        if (command.get(key) != null) {
            problems.add(command.place(apiName), apiName + " means the same as " + key, "write one of them");
        }
        return apiName;
    }

    private String text(YamlNode.Mapping mapping, String key, String otherwise) {
        YamlNode node = mapping.get(key);
        if (node == null || node.plain() == null) {
            return otherwise;
        }
        if (!(node instanceof YamlNode.Scalar)) {
            problems.expected(node, key, "a text");
        }
        return Text.clean(String.valueOf(node.plain()));
    }

    private Duration duration(YamlNode.Mapping mapping, String key, boolean required) {
        return duration(problems, mapping, key, required);
    }

    /** A duration; null, after reporting why, if it is missing or invalid. */
    static Duration duration(ScenarioProblems problems, YamlNode.Mapping mapping, String key, boolean required) {
        YamlNode node = mapping.get(key);
        if (node == null || node.plain() == null) {
            if (required && node == null) {
                problems.missing(mapping, key, "a duration such as 30s, 10m or 1h30m");
            }
            return null;
        }
        try {
            Duration duration =
                    Text.duration(node instanceof YamlNode.Scalar ? node.plain().toString() : "");
            if (duration.compareTo(MAX_DURATION) <= 0) {
                return duration;
            }
            problems.expected(node, key, "at most 366d");
        } catch (IllegalArgumentException fault) {
            problems.add(node.place(), key + ": " + fault.getMessage(), "");
        }
        return null;
    }
}
