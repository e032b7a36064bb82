package io.tocsin.serve;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys that the body of a command may have, over HTTP and on the bus. A command that overlooked a misspelt key would do
 * something else than it was asked to, so that is refused. Other unknown keys are ignored, and reported to the sender.
 */
public final class CommandKeys {
    /** Acknowledges. */
    public static final CommandKeys ACK = of("acknowledged_by")
            .and("message", "ack_message")
            .and("for", "ack_for")
            .with("for_team");

    /** Withdraws an acknowledgement. */
    public static final CommandKeys UNACK = of("requested_by", "message", "given_by");

    /** Resolves. */
    public static final CommandKeys RESOLVE = of("resolved_by");

    /** Escalates at once. */
    public static final CommandKeys ESCALATE = of("requested_by", "to");

    /** Forgets a node. */
    public static final CommandKeys FORGET = of("forgotten_by").and("message", "reason");

    /** Stops recovery actions. */
    public static final CommandKeys HANDS_OFF = of("requested_by").and("message", "reason");

    /** Pages a rota or a person. */
    public static final CommandKeys PAGE = of("to", "message", "requested_by");

    /** Reports a change. */
    public static final CommandKeys CHANGE = of("nodes", "message", "cluster", "reported_by");

    /** Silences alerts that are named by other keys. */
    public static final CommandKeys SILENCE = of("created_by", "for")
            .and("from", "starts_at")
            .and("until", "ends_at")
            .and("message", "comment");

    /** Takes over in a rota. */
    public static final CommandKeys TAKEOVER =
            of("rota", "person", "created_by", "for").and("from", "starts_at").and("until", "ends_at");

    /** A command that ignored one of these would last for ever. */
    private static final Set<String> TIMES = Set.of("for", "until");

    private static final int MOST_WARNINGS = 20;
    private static final int LONGEST_SHOWN = 80;

    /** By key its other name; the key itself if it has none. */
    private final Map<String, String> synonyms;

    private CommandKeys(Map<String, String> synonyms) {
        this.synonyms = synonyms;
    }

    /** Keys that have one name each. */
    public static CommandKeys of(String... keys) {
        return new CommandKeys(Map.of()).with(keys);
    }

    /** The same with further keys. */
    public CommandKeys with(String... keys) {
        CommandKeys more = this;
        for (String key : keys) {
            more = more.and(key, key);
        }
        return more;
    }

    private CommandKeys and(String key, String synonym) {
        Map<String, String> more = new LinkedHashMap<>(synonyms);
        more.put(key, synonym);
        return new CommandKeys(more);
    }

    /** The name under which a body has a key; the key itself if it is not set. Of two names the older one counts. */
    public String written(JsonObject body, String key) {
        String synonym = synonyms.getOrDefault(key, key);
        return body.getValue(synonym) == null ? key : synonym;
    }

    /** A copy of a body with the older name of each key, which members of all versions read. */
    public JsonObject withOlderNames(JsonObject body) {
        JsonObject copy = body.copy();
        synonyms.forEach((key, synonym) -> {
            if (body.getValue(synonym) == null && body.getValue(key) != null) {
                copy.put(synonym, copy.remove(key));
            }
        });
        return copy;
    }

    /**
     * Checks the keys of a body.
     *
     * @return a sentence for each key that is ignored, for the first 20
     * @throws IllegalArgumentException naming both, if an unknown key is nearly a known one that the body does not set; naming
     *     it, if it is a time that the command does not take
     */
    public List<String> check(JsonObject body) {
        return warnings(body, true);
    }

    /** The sentences of {@link #check} for a command that refuses no key, as programs rely on that. */
    public List<String> ignored(JsonObject body) {
        return warnings(body, false);
    }

    private List<String> warnings(JsonObject body, boolean strict) {
        Map<String, String> unset = new LinkedHashMap<>();
        synonyms.forEach((key, synonym) -> {
            if (body.getValue(written(body, key)) == null) {
                unset.put(key, key);
                unset.putIfAbsent(synonym, synonym + " or " + key);
            }
        });
        String allowed = synonyms.isEmpty() ? "none" : String.join(", ", synonyms.keySet());
        List<String> warnings = new ArrayList<>();
        for (String name : body.fieldNames()) {
            String shown = Text.clean(Text.cut(name, LONGEST_SHOWN));
            if (!synonyms.containsKey(name) && !synonyms.containsValue(name)) {
                Optional<String> meant = DidYouMean.of(name, unset.keySet());
                if (strict && meant.isPresent()) {
                    throw new IllegalArgumentException(
                            shown + ": unknown key; did you mean " + unset.get(meant.get()) + "? Allowed: " + allowed);
                }
                if (strict && TIMES.contains(name)) {
                    throw new IllegalArgumentException(name + ": this command takes no such time; allowed: " + allowed);
                }
                warnings.add(shown + ": unknown key, ignored; allowed: " + allowed);
            } else if (body.getValue(name) != null && !written(body, name).equals(name)) {
                warnings.add(shown + ": ignored, as " + written(body, name) + " is set and means the same");
            }
        }
        if (warnings.size() > MOST_WARNINGS) {
            String rest = "and " + Text.counted(warnings.size() - MOST_WARNINGS, "more key");
            warnings.subList(MOST_WARNINGS, warnings.size()).clear();
            warnings.add(rest);
        }
        return warnings;
    }

    /** The answer to a command with the warnings of {@link #check}, if there are any. */
    public static JsonObject warned(JsonObject answer, List<String> warnings) {
        if (warnings.isEmpty()) {
            return answer;
        }
        JsonArray all = answer.getValue("warnings") instanceof JsonArray earlier ? earlier.copy() : new JsonArray();
        return answer.copy().put("warnings", all.addAll(new JsonArray(warnings)));
    }
}
