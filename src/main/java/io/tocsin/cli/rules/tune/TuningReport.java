package io.tocsin.cli.rules.tune;

import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts what the advice rests on, and chooses it. It says that no page is lost only if every one was replayed. */
final class TuningReport {
    /** Fewer false pages may have nothing in common. */
    private static final int LEAST_FALSE_PAGES = 3;

    private final List<RuleRef> dependents;
    private final List<MarkedAlert> replayed = new ArrayList<>();
    private final JsonArray notReplayed = new JsonArray();
    private final List<String> notes = new ArrayList<>();
    private int realNotReplayed;
    private int alreadyGone;
    private long readings;

    /** @param dependents the rules that connect other alerts with the tuned ones */
    TuningReport(List<RuleRef> dependents) {
        this.dependents = dependents;
        if (!dependents.isEmpty()) {
            notes.add(
                    "these rules connect other alerts with this type, and were replayed only with the readings behind its alerts: "
                            + dependents.stream().map(RuleRef::place).collect(Collectors.joining(", ")));
        }
    }

    void replayed(MarkedAlert alert, long itsReadings) {
        replayed.add(alert);
        readings += itsReadings;
    }

    void notReplayed(MarkedAlert alert, String reason) {
        notReplayed.add(alert.json().put("reason", reason));
        realNotReplayed += alert.noise() ? 0 : 1;
    }

    /** Counts a false page that the rules in force no longer raise. */
    void alreadyGone() {
        alreadyGone++;
    }

    void note(String text) {
        notes.add(text);
    }

    private int falsePages() {
        return (int) replayed.stream().filter(MarkedAlert::noise).count();
    }

    private int realPages() {
        return replayed.size() - falsePages();
    }

    private String ifNoneIsLost() {
        if (realPages() == 0) {
            return "no real page to try it on";
        }
        if (realNotReplayed > 0) {
            return realPages() + " of " + Text.counted(realPages() + realNotReplayed, "other page") + " kept and "
                    + realNotReplayed + " unknown";
        }
        return dependents.isEmpty() ? "no other page lost" : "no other page of this type lost";
    }

    /** Why the data is too little for advice; null if it is enough. */
    private String tooLittle() {
        if (falsePages() == 0 && alreadyGone > 0) {
            return "the present rules raise none of the false pages that could be replayed";
        }
        if (falsePages() < LEAST_FALSE_PAGES) {
            return "it takes " + LEAST_FALSE_PAGES + " false pages that can be replayed, and there "
                    + (falsePages() == 1 ? "is " : "are ") + falsePages() + "; ./tocsin note ID --noise marks one";
        }
        if (realPages() == 0) {
            return "no real alert could be replayed, so nothing shows what a change would cost";
        }
        return realNotReplayed > realPages()
                ? "most of the alerts that count as real could not be replayed; a shorter --since may leave them out"
                : null;
    }

    /** The report, as {@code -o json} prints it. */
    JsonObject json(List<Effects> tried, Function<RuleVariant, List<String>> diff) {
        String tooLittle = tooLittle();
        Effects best = tooLittle != null
                ? null
                : tried.stream()
                        .filter(one -> one.losesNothing() && one.gain() > 0)
                        .min(Comparator.comparing((Effects one) -> -one.gain()).thenComparing(Effects::longestDelay))
                        .orElse(null);
        JsonArray changes = new JsonArray();
        for (Effects one : replayed.isEmpty() ? List.<Effects>of() : tried) {
            changes.add(one.json()
                    .put("diff", new JsonArray(diff.apply(one.variant())))
                    .put("summary", one.summary(falsePages(), ifNoneIsLost()))
                    .put("advised", one == best));
        }
        String noneHelps = "no change that was tried removes a false page and keeps all other pages"
                + (realNotReplayed > 0 ? "; a shorter --since may leave out those that could not be replayed" : "");
        return new JsonObject()
                .put("false_pages", falsePages())
                .put("real_pages", realPages())
                .put("unmarked", replayed.stream().filter(one -> !one.marked()).count())
                .put("already_gone", alreadyGone)
                .put("readings", readings)
                .put("not_replayed", notReplayed)
                .put("changes", changes)
                .put("no_advice", best != null ? null : tooLittle != null ? tooLittle : noneHelps)
                .put("notes", new JsonArray(notes));
    }
}
