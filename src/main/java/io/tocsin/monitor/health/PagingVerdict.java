package io.tocsin.monitor.health;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.ReceiversResponse;
import io.tocsin.monitor.simulate.PagingRoute;
import io.tocsin.oncall.service.OnCallResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sums up tested routes as the document of {@code GET /api/v1/paging}. */
final class PagingVerdict {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z_]\\w*+=[\\w./:@-]++");

    /** People look for their team first. */
    private static final Comparator<String> LABEL_ORDER = Comparator.comparing(
                    (String name) -> -List.of("env", "team").indexOf(name))
            .thenComparing(Comparator.naturalOrder());

    private final Set<String> logs = new HashSet<>();
    private final Map<String, String> broken = new HashMap<>();
    private final Set<String> unconfirmed = new HashSet<>();
    private final List<Tested> routes = new ArrayList<>();

    /** @param fault null if its page would arrive */
    private record Tested(Map<String, String> labels, boolean inUse, PagingRoute route, PagingRoute.Fault fault) {}

    /** Judges by the documents of {@code GET /api/v1/receivers} and {@code GET /api/v1/oncall}. */
    PagingVerdict(ReceiversResponse receivers, OnCallResponse onCall) {
        receivers.receivers().forEach(one -> {
            String name = one.receiver();
            if (one.type().equals("log")) {
                logs.add(name);
            } else if (one.problem() != null) {
                broken.put(name, "fails: " + one.problem());
            } else if (one.disconnected() != null) {
                broken.put(name, "is disconnected: " + one.disconnected());
            }
        });
        onCall.people().stream()
                .filter(one -> one.reached().unansweredTestAt() != null)
                .forEach(one -> unconfirmed.add(one.name()));
    }

    /** The receivers that only write to the log. */
    List<String> logs() {
        return logs.stream().sorted().toList();
    }

    /** Labels as a test of the routes takes them, such as {@code team=db}. */
    static List<String> words(Map<String, String> labels) {
        return labels.keySet().stream()
                .sorted(LABEL_ORDER)
                .map(name -> {
                    String word = name + "=" + labels.get(name);
                    return PLAIN.matcher(word).matches()
                            ? word
                            : new LabelMatcher(name, labels.get(name), false, true).toString();
                })
                .toList();
    }

    /** @param inUse whether anything that is watched has just these labels */
    PagingVerdict add(Map<String, String> labels, boolean inUse, JsonObject preview) {
        PagingRoute route = PagingRoute.of(preview, logs);
        routes.add(new Tested(
                labels, inUse, route, route.fault(broken, unconfirmed).orElse(null)));
        return this;
    }

    /**
     * @param skipped how many sets of labels were too many
     * @param unasked what rows read and no test has varied
     */
    JsonObject json(int skipped, List<String> unasked) {
        List<String> problems = problems(skipped == 0 && unasked.isEmpty());
        return new JsonObject()
                .put("arrives", problems.isEmpty())
                .put("problems", new JsonArray(problems))
                .put(
                        "routes",
                        new JsonArray(routes.stream().map(PagingVerdict::json).toList()))
                .put("skipped", skipped)
                .put("unasked", new JsonArray(unasked));
    }

    /** One sentence for each different fault. A muted test system is none while another route wakes somebody. */
    private List<String> problems(boolean complete) {
        List<Tested> inUse = routes.stream().filter(Tested::inUse).toList();
        boolean allIntended = inUse.stream().allMatch(one -> one.fault != null && one.fault.intended());
        Map<String, List<Tested>> byFault = inUse.stream()
                .filter(one -> one.fault != null && (allIntended || !one.fault.intended()))
                .collect(Collectors.groupingBy(one -> one.fault.text(), LinkedHashMap::new, Collectors.toList()));
        List<String> problems = new ArrayList<>();
        byFault.forEach((fault, some) -> {
            String which = some.size() < inUse.size()
                    ? "A critical alert " + labelsOf(some)
                    : complete ? "A critical alert" : "Some critical alerts";
            problems.add(Text.clean(which + " " + fault + "."));
        });
        return problems;
    }

    private static String labelsOf(List<Tested> some) {
        return some.stream()
                .map(one -> one.labels.isEmpty() ? "without labels" : "with " + String.join(" ", words(one.labels)))
                .collect(Collectors.joining(" or "));
    }

    private static JsonObject json(Tested one) {
        List<List<PagingRoute.Recipient>> rounds = one.route.rounds();
        return new JsonObject()
                .put("labels", new JsonObject(new TreeMap<>(one.labels)))
                .put("words", new JsonArray(words(one.labels)))
                .put("in_use", one.inUse)
                .put("first", round(rounds, 0))
                .put("next", round(rounds, 1))
                .put("suppressed", one.route.suppressed())
                .put("fault", one.fault == null ? null : one.fault.text())
                .put("wakes_nobody", one.fault != null && one.fault.wakesNobody());
    }

    private static JsonArray round(List<List<PagingRoute.Recipient>> rounds, int index) {
        return new JsonArray(rounds.stream()
                .skip(index)
                .limit(1)
                .flatMap(List::stream)
                .map(PagingVerdict::json)
                .toList());
    }

    private static JsonObject json(PagingRoute.Recipient one) {
        JsonArray ways = new JsonArray();
        one.ways().forEach(way -> ways.add(JsonObject.of("name", way.name(), "after", Text.duration(way.after()))));
        return new JsonObject()
                .put("name", one.name())
                .put("is_person", one.isPerson())
                .put("ways", ways)
                .put("after", Text.duration(one.after()))
                .put("unreached", one.unreached());
    }
}
