package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import java.util.stream.Stream;

/**
 * An alert as a message, a page or a terminal has shown it to somebody. It has no id, so it also stands for a return of the same problem.
 *
 * @param type such as {@code node_silent}
 * @param subject such as {@code db-1}
 * @param severity the severity that was shown
 */
public record ShownAlert(String type, String subject, Severity severity) {
    /** An alert as it is now. */
    public static ShownAlert of(Alert alert) {
        return new ShownAlert(alert.alertType(), alert.subject(), alert.severity());
    }

    /** The same alert with its severity and with each higher one. Whoever was shown one of these knows of this one. */
    public Stream<ShownAlert> orWorse() {
        return Stream.of(Severity.values())
                .filter(other -> other.compareTo(severity) >= 0)
                .map(other -> new ShownAlert(type, subject, other));
    }
}
