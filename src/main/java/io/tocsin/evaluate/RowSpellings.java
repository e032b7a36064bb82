package io.tocsin.evaluate;

import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.tables.RowNames;
import io.tocsin.evaluate.tables.SpellingCheck;
import io.tocsin.evaluate.tables.SpellingCheck.Misspelling;
import io.tocsin.model.Alert;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows the names in a session to a {@link SpellingCheck}: those of a series when it begins, those of an alert when it changes, and all
 * when a table gets a new name. Further readings of a series cost nothing, and nothing at all is done before the first {@link #drain}.
 */
public final class RowSpellings {
    private static final List<String> FIELDS_OF_SERIES = List.of("cluster", RowNames.NODE, "check", "operation");
    private static final List<String> FIELDS_OF_ALERTS = List.of("cluster", RowNames.NODE, "subject", "severity");

    private final SpellingCheck check = new SpellingCheck();
    private final Map<String, String> restored = new HashMap<>();
    private final SessionView session;
    private final AlertFacts alerts;

    RowSpellings(SessionView session, AlertFacts alerts) {
        this.session = session;
        this.alerts = alerts;
    }

    void see(Reading reading) {
        see(reading.metric(), reading.labels());
        FIELDS_OF_SERIES.forEach(name -> check.see(reading.metric(), name, WindowSpec.label(reading, name)));
    }

    private void see(String metric, Map<String, String> labels) {
        check.see(RowNames.METRIC, metric);
        labels.forEach((name, value) -> check.see(metric, name, value));
    }

    void see(Alert alert) {
        check.see(RowNames.TYPE, alert.alertType());
        alert.labels().forEach(check::see);
        alert.nodeLabels().forEach(labels -> labels.forEach(check::see));
        FIELDS_OF_ALERTS.forEach(name -> check.see(name, Rules.label(alert, name)));
    }

    /** Keeps what was found before a restart, as the series or alert that showed it may not be back for long. */
    public void restore(Map<String, String> knownByName) {
        restored.putAll(knownByName);
    }

    /** The misspelled rows of the tables in force; null if they are the same as at the last call. */
    public List<Misspelling> drain() {
        if (check.use(session.rules().rowNames())) {
            session.nodes().forEach(node -> check.see(RowNames.NODE, node));
            session.series().unpacked().forEach(one -> see(one.reading));
            session.series().packed().forEach(row -> see(row.metricName(), row.labels()));
            alerts.each(this::see);
        }
        if (!restored.isEmpty()) {
            check.restore(restored);
            restored.clear();
        }
        return check.drainChanged() ? check.found() : null;
    }
}
