package io.tocsin.config.reload;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, without being asked, of the inputs that a site's own rules name and that have not arrived. It looks at edited rules when they
 * are reloaded, and at all of them a while after the start or the last reload. Use it on the verticle's thread.
 */
final class UnseenInputs {
    private static final Logger LOG = LoggerFactory.getLogger(UnseenInputs.class);

    /** By then, all but the slowest sources have reported, and other members run the same rules. */
    private static final Duration SETTLED = Duration.ofMinutes(10);

    private static final int MOST_LINES = 10;

    private final Vertx vertx;
    private final Supplier<RuleSet> inForce;
    private final Supplier<Future<JsonObject>> search;
    private final TimerClock timers;
    private Runnable cancel = () -> {};

    /** @param search see {@link RuleReload.Lanes#inputs} */
    UnseenInputs(Vertx vertx, Supplier<RuleSet> inForce, Supplier<Future<JsonObject>> search, TimerClock timers) {
        this.vertx = vertx;
        this.inForce = inForce;
        this.search = search;
        this.timers = timers;
    }

    /** Logs and returns the lines about the rules in force that are new or changed; none if only numbers or routes are, or the lanes do not answer. */
    Future<List<String>> ofEdit(ReloadAttempt reload) {
        RuleSetDifference edit = RuleSetDifference.of(reload.before(), reload.inForce());
        Set<String> edited = new HashSet<>(edit.added());
        edited.addAll(edit.changed());
        edited.removeIf(name -> reload.inForce().isRouteRow(reload.inForce().written(name)));
        Future<List<String>> lines = edited.isEmpty() || reload.awaitsScenarios()
                ? Future.succeededFuture(List.of())
                : find(edited::contains, List.of());
        return lines.onSuccess(this::lookLater);
    }

    /** Looks at all rules once their sources have had time, and logs what has not been said. */
    void lookLater(List<String> said) {
        cancel.run();
        cancel = timers.after(
                SETTLED,
                () -> vertx.executeBlocking(this::hasOwnFiles, false).onSuccess(own -> {
                    if (own) {
                        find(any -> true, said);
                    }
                }));
    }

    /** Spares the search, which reads all rules, where it could find nothing. Blocks. */
    private boolean hasOwnFiles() {
        return !RuleReload.shippedTree()
                .rules()
                .entrySet()
                .containsAll(inForce.get().texts().entrySet());
    }

    void stop() {
        cancel.run();
    }

    private Future<List<String>> find(Predicate<String> which, List<String> said) {
        RuleSet rules = inForce.get();
        return search.get()
                .map(found -> rules.hash().equals(found.getString("rule_hash"))
                        ? found.getJsonObject("by_rule")
                        : JsonObject.of())
                .otherwise(JsonObject.of())
                .map(byRule -> limited(rules.rules().stream()
                        .filter(rule -> which.test(rule.ref().name()) && !RuleAttributes.isDisabled(rule))
                        .flatMap(rule ->
                                lines(rule, byRule.getJsonObject(rule.ref().name())))
                        .filter(line -> !said.contains(line))
                        .distinct()
                        .toList()))
                .onSuccess(lines -> lines.forEach(line -> LOG.warn(LogFamily.ACTION, "⚠️ {}", line)));
    }

    /** Default rules lack the input of all that a site does not run. A trend whose readings arrive only needs time. */
    private static Stream<String> lines(RuleInfo rule, JsonObject found) {
        if (found == null
                || found.getBoolean("shipped")
                || found.getString("input_state").equals("unknown")) {
            return Stream.empty();
        }
        return found.getJsonArray("inputs").stream()
                .map(JsonObject.class::cast)
                .filter(input -> !input.getBoolean("seen") && input.getInteger("series") == 0)
                .map(input -> Text.clean(rule.ref().place() + " asks for " + input.getString("input")
                        + ", which has not arrived so far"
                        + (input.getString("hint") == null ? "" : "; " + input.getString("hint"))));
    }

    private static List<String> limited(List<String> lines) {
        return lines.size() <= MOST_LINES
                ? lines
                : Stream.concat(
                                lines.stream().limit(MOST_LINES),
                                Stream.of("\"tocsin rules\" lists "
                                        + Text.counted(lines.size() - MOST_LINES, "more such input")))
                        .toList();
    }
}
