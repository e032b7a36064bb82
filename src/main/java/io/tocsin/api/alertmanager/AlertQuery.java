package io.tocsin.api.alertmanager;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.silence.MatcherSet;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Which alerts a client of Alertmanager asks for. Unknown parameters are ignored, as Alertmanager does.
 *
 * @param labels conditions on the labels of an alert; null for none
 * @param receivers conditions on the name of a receiver; null for none
 * @param receiverLabels conditions on the labels of a receiver, of which it has only {@code name}; null for none
 * @param active whether alerts are wanted that nothing suppresses
 * @param silenced the same for alerts that a silence or a maintenance suppresses
 * @param inhibited the same for consequences of other alerts
 * @param muted whether groups are wanted in which all alerts are suppressed
 */
record AlertQuery(
        MatcherSet labels,
        MatcherSet receivers,
        MatcherSet receiverLabels,
        boolean active,
        boolean silenced,
        boolean inhibited,
        boolean muted) {
    /**
     * Reads the parameters of a request.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong, with what is allowed
     */
    static AlertQuery of(MultiMap parameters) {
        String receiver = parameters.get("receiver");
        return new AlertQuery(
                matchers(parameters, "filter"),
                receiver == null || receiver.isEmpty()
                        ? null
                        : MatcherSet.of(List.of(new LabelMatcher("receiver", receiver, true, true))),
                matchers(parameters, "receiver_matchers"),
                flag(parameters, "active"),
                flag(parameters, "silenced"),
                flag(parameters, "inhibited"),
                flag(parameters, "muted"));
    }

    /** The matchers of a parameter that may be given several times; null if there are none. */
    static MatcherSet matchers(MultiMap parameters, String name) {
        List<LabelMatcher> matchers = list(parameters, name);
        return matchers.isEmpty() ? null : MatcherSet.of(matchers);
    }

    /** The same, as they were given. */
    static List<LabelMatcher> list(MultiMap parameters, String name) {
        return parameters.getAll(name).stream()
                .filter(text -> !text.isBlank())
                .map(LabelMatcher::parse)
                .toList();
    }

    /** A flag that is set unless the request says {@code false}. */
    static boolean flag(MultiMap parameters, String name) {
        String value = parameters.get(name);
        if (value == null || value.isEmpty() || value.equals("true") || value.equals("false")) {
            return !"false".equals(value);
        }
        throw new IllegalArgumentException(name + ": expected true or false");
    }

    /** Whether the state of an alert is among those that are wanted. */
    boolean wants(JsonObject alert) {
        JsonObject status = alert.getJsonObject("status");
        return (active || !status.getString("state").equals("active"))
                && (silenced || status.getJsonArray("silencedBy").isEmpty())
                && (inhibited || status.getJsonArray("inhibitedBy").isEmpty());
    }

    /** Whether one of the receivers of an alert is wanted. */
    boolean wantsReceivers(JsonArray names) {
        return (receivers == null || names.stream().anyMatch(name -> hasWantedName(name.toString())))
                && (receiverLabels == null || names.stream().anyMatch(name -> hasWantedLabels(name.toString())));
    }

    boolean wantsReceiver(String name) {
        return hasWantedName(name) && hasWantedLabels(name);
    }

    private boolean hasWantedName(String name) {
        return receivers == null || receivers.matches(any -> name);
    }

    boolean hasWantedLabels(String receiver) {
        return receiverLabels == null || receiverLabels.matches(label -> label.equals("name") ? receiver : "");
    }
}
