package io.tocsin.cli.rules.tune;

import io.tocsin.evaluate.rules.ExceptionAdvice;
import io.tocsin.evaluate.rules.ExceptionAdvice.Column;
import io.tocsin.model.Alert;
import io.tocsin.model.LimitType;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.Optional;

/** Judges an alert that cannot be replayed by what the store has of it: how long it lasted, and at which value it fired. */
final class LikelyLoss {
    private final Alert alert;
    private final ExceptionAdvice advice;

    LikelyLoss(ExceptionAdvice advice, Alert alert) {
        this.alert = alert;
        this.advice = advice;
    }

    /** Why it would probably not have fired under a variant; empty if nothing suggests that. */
    Optional<String> under(RuleVariant variant) {
        if (variant.node() != null && !variant.node().equals(alert.node())
                || !advice.loosens(variant.column(), variant.amount(), alert)) {
            return Optional.empty();
        }
        return variant.column() == Column.HOLD ? underHold(variant) : underLimit(variant);
    }

    private Optional<String> underHold(RuleVariant variant) {
        if (alert.open()) {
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
        double limit = variant.amount();
        boolean within = fired != null
                && Double.isFinite(fired)
                && (advice.side() == LimitType.MAX ? fired <= limit : fired >= limit);
        return within
                ? Optional.of("could not be replayed, and fired at " + Column.LIMIT.text(fired) + ", within this limit")
                : Optional.empty();
    }
}
