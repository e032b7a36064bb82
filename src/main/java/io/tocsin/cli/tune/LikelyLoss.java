package io.tocsin.cli.tune;

import io.tocsin.evaluate.rules.AlertTypeRules;
import io.tocsin.evaluate.rules.AlertTypeRules.Hold;
import io.tocsin.evaluate.rules.AlertTypeRules.Place;
import io.tocsin.evaluate.rules.AlertTypeRules.RowLimit;
import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Judges an alert that cannot be replayed by what the store has of it: how long it lasted, and at which value it fired. */
final class LikelyLoss {
    private final Alert alert;
    private final List<Hold> holds;
    private final List<RowLimit> limits;

    LikelyLoss(AlertTypeRules rules, Alert alert) {
        this.alert = alert;
        this.holds = rules.holds(List.of(alert));
        this.limits = rules.limits(List.of(alert));
    }

    /** Why it would probably not have fired under a variant; empty if nothing suggests that. */
    Optional<String> under(RuleVariant variant) {
        return variant.kind().equals("hold") ? underHold(variant) : underLimit(variant);
    }

    private Optional<String> underHold(RuleVariant variant) {
        if (alert.open() || holds.stream().noneMatch(hold -> changes(variant, hold.place()))) {
            return Optional.empty();
        }
        Duration lasted = Duration.between(alert.since(), alert.resolution().at());
        // the time in which it waited for its end does not count towards a hold
        Duration quiet = alert.symptom().quietFor() == null
                ? Duration.ZERO
                : alert.symptom().quietFor();
        return lasted.minus(quiet).compareTo(Text.duration(variant.value())) <= 0
                ? Optional.of("could not be replayed, and lasted only " + Text.duration(lasted.withNanos(0)))
                : Optional.empty();
    }

    private Optional<String> underLimit(RuleVariant variant) {
        Double fired = alert.firedValue();
        double limit = Double.parseDouble(variant.value());
        boolean within = fired != null
                && Double.isFinite(fired)
                && limits.stream()
                        .anyMatch(row ->
                                changes(variant, row.place()) && (row.maximum() ? fired <= limit : fired >= limit));
        return within
                ? Optional.of(
                        "could not be replayed, and fired at " + AlertTypeRules.number(fired) + ", within this limit")
                : Optional.empty();
    }

    private static boolean changes(RuleVariant variant, Place place) {
        return variant.edits().stream()
                .anyMatch(edit -> edit.file().equals(place.file()) && edit.line() == place.line());
    }
}
