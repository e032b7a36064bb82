package io.tocsin.cli.run.importer;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.silence.MatcherIndex;
import io.tocsin.silence.MatcherSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A route of Alertmanager, with what it inherits from its parent. Time intervals are not inherited.
 *
 * @param line where it begins
 * @param condition its own matchers, as far as Tocsin takes them
 * @param key its own part of a {@code groupKey}; empty unless it is {@link #complete}
 * @param receiver the name of its receiver in Alertmanager
 * @param continues whether later siblings count after it has matched
 * @param hours when it notifies
 */
record SourceRoute(
        int line,
        Condition condition,
        String key,
        String receiver,
        boolean continues,
        Timing timing,
        WeekHours hours,
        Children indexed) {
    @Limit("routes of an imported file")
    private static final int MAX_ROUTES = 2000;

    /** Of the matchers of a route with those above it: what a row takes, less room for some exclusions. */
    private static final int MOST_MATCHERS = 28;

    private static final int MOST_CHARACTERS = 3500;

    private static final Duration LONGEST_DELAY = Duration.ofDays(1);
    private static final Duration SHORTEST_REPETITION = Duration.ofMinutes(1);
    private static final Pattern GROUP_LABEL = Pattern.compile("(?!(?i:none)$)[\\p{L}_][\\p{L}\\p{N}_.-]*");
    private static final Pattern WEEKS_OR_YEARS = Pattern.compile("(\\d{1,4})([wy])");

    /** The routes directly below one, with an index of their positions, as the proof asks thousands of times which may match. */
    record Children(List<SourceRoute> all, MatcherIndex<Integer> index) {
        static Children of(List<SourceRoute> all) {
            List<MatcherSet> compiled =
                    all.stream().map(child -> child.condition.compiled()).toList();
            return new Children(
                    all,
                    new MatcherIndex<>(IntStream.range(0, all.size()).boxed().toList(), compiled::get));
        }

        /** Those that may match the labels, in their order. */
        List<SourceRoute> candidates(Map<String, String> labels) {
            return new TreeSet<>(index.candidates(name -> labels.getOrDefault(name, "")))
                    .stream().map(all::get).toList();
        }
    }

    /** Whether Tocsin takes all its matchers. */
    boolean complete() {
        return !key.isEmpty();
    }

    List<SourceRoute> children() {
        return indexed.all;
    }

    /**
     * How a route groups and repeats, within what a row allows.
     *
     * @param groupBy the names of labels; {@link #ALL_LABELS} stands for all
     */
    record Timing(List<String> groupBy, Duration groupWait, Duration repeatInterval) {
        static final String ALL_LABELS = "...";

        private static final Timing DEFAULT = new Timing(List.of(), Duration.ofSeconds(30), Duration.ofHours(4));
    }

    /** Reads the section {@code route}; {@code receivers} are the names that exist. */
    static SourceRoute readTree(SourceNode route, List<String> receivers, TimeIntervals intervals, Notes notes) {
        if (!route.get("receiver").isSet()) {
            throw route.invalid(
                    route.isSet()
                            ? "the first route needs a receiver"
                            : "is missing; expected the file of an Alertmanager");
        }
        SourceRoute root = new Reader(receivers, intervals, notes).read(route, Condition.ALWAYS, "", Timing.DEFAULT);
        if (!root.condition.isAlways() || !root.complete() || !root.hours.isAlways()) {
            throw route.invalid("the first route takes every alert; it can have no matchers and no time intervals");
        }
        if (root.all().count() > MAX_ROUTES) {
            throw route.invalid("has " + root.all().count() + " routes; allowed: at most " + MAX_ROUTES);
        }
        return root;
    }

    /** This route and those below it, in the order of the file. */
    Stream<SourceRoute> all() {
        return Stream.concat(Stream.of(this), children().stream().flatMap(SourceRoute::all));
    }

    /** The routes at which Alertmanager's search for these labels ends; none if this route does not match. */
    List<SourceRoute> match(Map<String, String> labels) {
        if (!condition.accepts(labels)) {
            return List.of();
        }
        List<SourceRoute> found = new ArrayList<>();
        for (SourceRoute child : complete() ? indexed.candidates(labels) : List.<SourceRoute>of()) {
            List<SourceRoute> below = child.match(labels);
            found.addAll(below);
            if (!below.isEmpty() && !child.continues) {
                break;
            }
        }
        return found.isEmpty() ? List.of(this) : found;
    }

    private record Reader(List<String> receivers, TimeIntervals intervals, Notes notes) {
        SourceRoute read(SourceNode route, Condition above, String inheritedReceiver, Timing inherited) {
            List<SourceNode> refused = new ArrayList<>();
            BiConsumer<SourceNode, String> refuse = (place, why) -> {
                refused.add(place);
                notes.add(
                        place.line(),
                        "the route and those below it are not translated, and its alerts go to its parent's receivers: "
                                + why);
            };
            Condition matchers = Condition.read(route, "", refuse);
            Condition path = above.and(matchers);
            boolean fits =
                    path.terms().size() <= MOST_MATCHERS && path.toString().length() <= MOST_CHARACTERS;
            if (!fits) {
                refuse.accept(route, "with those above, its matchers are too many or too long for a row");
            }
            Condition condition = fits ? matchers : Condition.ALWAYS;
            SourceNode own = route.get("receiver");
            String receiver = own.isSet() ? own.text() : inheritedReceiver;
            if (!receivers.contains(receiver)) {
                throw own.invalid(
                        "there is no receiver " + Text.cut(receiver, 80) + DidYouMean.hint(receiver, receivers));
            }
            Timing timing = timing(route, inherited);
            WeekHours hours = intervals.of(route);
            List<SourceRoute> children = route.get("routes").items().stream()
                    .map(child -> read(child, above.and(condition), receiver, timing))
                    .toList();
            SourceRoute read = new SourceRoute(
                    route.line(),
                    condition,
                    refused.isEmpty() ? WebhookGroups.key(route) : "",
                    receiver,
                    route.get("continue").flag(false),
                    timing,
                    hours,
                    Children.of(children));
            notes.addUnread(route);
            return read;
        }

        private Timing timing(SourceNode route, Timing inherited) {
            if (route.get("group_interval").isSet()) {
                notes.add(
                        route.get("group_interval"), "is not translated; later alerts of a group wait for group_wait");
            }
            Duration wait = duration(route.get("group_wait"), inherited.groupWait);
            if (wait.compareTo(LONGEST_DELAY) > 0) {
                wait = LONGEST_DELAY;
                notes.add(route.get("group_wait"), "is cut to " + Text.duration(wait));
            }
            Duration repetition = duration(route.get("repeat_interval"), inherited.repeatInterval);
            if (repetition.compareTo(SHORTEST_REPETITION) < 0) {
                repetition = SHORTEST_REPETITION;
                notes.add(route.get("repeat_interval"), "is raised to " + Text.duration(repetition));
            }
            SourceNode groupBy = route.get("group_by");
            return new Timing(groupBy.isSet() ? groupBy(groupBy) : inherited.groupBy, wait, repetition);
        }

        private List<String> groupBy(SourceNode list) {
            List<String> labels = new ArrayList<>(list.texts());
            if (labels.contains(Timing.ALL_LABELS)) {
                return labels;
            }
            if (labels.removeIf(label -> !GROUP_LABEL.matcher(label).matches())) {
                notes.add(list, "a name that a row cannot have is left out");
            }
            return labels;
        }

        private static Duration duration(SourceNode value, Duration inherited) {
            String text = WEEKS_OR_YEARS
                    .matcher(value.text())
                    .replaceAll(part ->
                            Integer.parseInt(part.group(1)) * (part.group(2).equals("w") ? 7 : 365) + "d");
            try {
                return text.isEmpty() ? inherited : text.equals("0") ? Duration.ZERO : Text.duration(text);
            } catch (IllegalArgumentException wrong) {
                throw value.invalid(wrong.getMessage());
            }
        }
    }
}
