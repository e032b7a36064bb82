package io.tocsin.monitor.simulate;

import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whom an alert would reach, and whether its page would arrive. The first screen, {@code status} and {@code add} all go by this.
 *
 * @param recipients each of them once, the earliest first; the log is nobody
 * @param suppressed what would suppress the alert, such as {@code silenced by ann}; null if nothing would
 * @param muted whether its rows say {@code nobody}
 */
public record PagingRoute(List<Recipient> recipients, String suppressed, boolean muted) {
    /** A first page that comes later wakes nobody now. The delay of a row is usually shorter. */
    private static final Duration LATE = Duration.ofMinutes(15);

    /**
     * A person, a receiver, or a rota that leads to neither.
     *
     * @param name of one of those
     * @param isPerson false for a receiver
     * @param ways the receivers that are notified, the earliest first
     * @param after from the firing of the alert to the first of them
     * @param unreached why there are none, such as {@code no one is on call}; otherwise null
     */
    public record Recipient(String name, boolean isPerson, List<Way> ways, Duration after, String unreached) {}

    /**
     * A receiver that notifies a recipient.
     *
     * @param name of the receiver
     * @param after how long it waits for an acknowledgement
     */
    public record Way(String name, Duration after) {}

    /**
     * Why a page would not arrive.
     *
     * @param text follows "A critical alert", as in {@code would reach only the log}
     * @param wakesNobody false if somebody would be notified, who may not get it
     * @param intended whether a row or a silence asks for it, which is fine beside routes that do wake somebody
     */
    public record Fault(String text, boolean wakesNobody, boolean intended) {}

    /**
     * Reads an answer of {@link RoutePreview}.
     *
     * @param logs the names of the receivers that only write to the log
     */
    public static PagingRoute of(JsonObject preview, Set<String> logs) {
        List<JsonObject> steps = objects(preview, "steps");
        Map<String, Recipient> byName = new LinkedHashMap<>();
        steps.stream()
                .flatMap(step -> objects(step, "to").stream().flatMap(to -> recipients(to, after(step), logs)))
                .sorted(Comparator.comparing(Recipient::after))
                .forEach(one -> byName.putIfAbsent(one.name(), one));
        List<JsonObject> rows = objects(preview, "rows").stream()
                .filter(row -> row.getBoolean("applies"))
                .toList();
        return new PagingRoute(
                List.copyOf(byName.values()),
                steps.isEmpty() ? null : steps.get(0).getString("suppressed"),
                !rows.isEmpty() && rows.stream().allMatch(row -> row.getBoolean("nobody", false)));
    }

    private static Stream<Recipient> recipients(JsonObject to, Duration step, Set<String> logs) {
        String person = to.getString("person");
        String unreached = to.getString("unreached");
        if (unreached != null) {
            // the default rules name Slack and PagerDuty, which most sites do not have
            return unreached.equals(PreviewSteps.NOT_CONFIGURED)
                    ? Stream.empty()
                    : Stream.of(new Recipient(
                            person == null ? to.getString("name") : person, true, List.of(), step, unreached));
        }
        List<Way> ways = objects(to, "receivers").stream()
                .map(one -> new Way(one.getString("name"), after(one)))
                .filter(way -> !logs.contains(way.name()))
                .toList();
        // a receiver may be routed like another one, so a name can stand for several
        return person == null || ways.isEmpty()
                ? ways.stream().map(way -> new Recipient(way.name(), false, List.of(way), step.plus(way.after()), null))
                : Stream.of(
                        new Recipient(person, true, ways, step.plus(ways.get(0).after()), null));
    }

    private static Duration after(JsonObject timed) {
        return Text.duration(timed.getString("after"));
    }

    private static List<JsonObject> objects(JsonObject json, String field) {
        JsonArray all = json.getJsonArray(field, new JsonArray());
        return IntStream.range(0, all.size()).mapToObj(all::getJsonObject).toList();
    }

    /** The recipients in groups that are notified at the same time, the earliest first. */
    public List<List<Recipient>> rounds() {
        return List.copyOf(recipients.stream()
                .collect(Collectors.groupingBy(Recipient::after, TreeMap::new, Collectors.toList()))
                .values());
    }

    /** Whether nothing that happens after this time can change the first two rounds, or the {@link #fault}. */
    boolean isSettledAt(Duration elapsed) {
        List<List<Recipient>> rounds = reached().rounds();
        return rounds.size() > 1
                && rounds.get(0).getFirst().after().compareTo(LATE) <= 0
                && rounds.get(1).getFirst().after().compareTo(elapsed) < 0;
    }

    /** The same route without the rotas and people that lead to no receiver. */
    public PagingRoute reached() {
        return new PagingRoute(
                recipients.stream().filter(one -> one.unreached() == null).toList(), suppressed, muted);
    }

    /**
     * Why the first page would not arrive; empty if it would.
     *
     * @param broken by the name of a receiver that does not work, what follows that name, such as {@code fails: HTTP 404}
     * @param unconfirmed the people who have not confirmed their last test page
     */
    public Optional<Fault> fault(Map<String, String> broken, Set<String> unconfirmed) {
        List<List<Recipient>> rounds = reached().rounds();
        if (suppressed != null) {
            return Optional.of(new Fault("would be silenced", true, true));
        }
        if (rounds.isEmpty()) {
            return Optional.of(new Fault("would reach only the log", true, muted));
        }
        List<Recipient> first = rounds.get(0);
        Duration after = first.get(0).after();
        return missed(first, broken)
                .or(() -> after.compareTo(LATE) > 0 ? Optional.empty() : missed(rounds().get(0), broken))
                .or(() -> untested(first, unconfirmed))
                .map(why -> new Fault("may not reach " + why, false, false))
                .or(() -> Optional.of(
                                new Fault("would reach nobody for " + Text.duration(after), true, equals(reached())))
                        .filter(late -> after.compareTo(LATE) > 0));
    }

    /** A chat wakes nobody. So where a route has people, a receiver beside them does not make up for their phones. */
    private static Optional<String> missed(List<Recipient> first, Map<String, String> broken) {
        List<Recipient> people = first.stream().filter(Recipient::isPerson).toList();
        List<Recipient> needed = people.isEmpty() ? first : people;
        if (!needed.stream()
                .flatMap(one -> one.ways().stream()
                        .filter(way ->
                                way.after().minus(one.ways().get(0).after()).compareTo(LATE) <= 0))
                .map(Way::name)
                .allMatch(broken::containsKey)) {
            return Optional.empty();
        }
        if (needed.get(0).unreached() != null) {
            return Optional.of(needed.get(0).name() + " (" + needed.get(0).unreached() + ")");
        }
        String receiver = needed.get(0).ways().get(0).name();
        return Optional.of((people.isEmpty() ? "anybody" : people.get(0).name()) + ", as " + receiver + " "
                + broken.get(receiver));
    }

    private static Optional<String> untested(List<Recipient> first, Set<String> unconfirmed) {
        return first.stream()
                .filter(one -> one.isPerson() && unconfirmed.contains(one.name()))
                .map(one -> one.name() + ", who has not confirmed the last test page")
                .findFirst();
    }
}
