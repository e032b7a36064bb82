package io.tocsin.notify.phone;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.notify.Differences;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.phone.PhoneMessage.Named;
import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Some alerts, in as few words as a phone has room for.
 *
 * @param count how many there are
 * @param critical how many of them are critical
 * @param first the most severe ones, at most three
 */
record Summary(int count, int critical, List<Alert> first) {
    private static final int NAMED = 3;

    /**
     * Of alerts by id.
     *
     * @param known the alerts that need not be read, by id
     */
    static Future<Summary> of(Map<String, Named> alerts, Map<String, Alert> known, PhoneLogs logs) {
        Comparator<String> worstFirst =
                Comparator.comparing(id -> alerts.get(id).severity(), Comparator.reverseOrder());
        List<String> ids =
                alerts.keySet().stream().sorted(worstFirst).limit(NAMED).toList();
        int critical = (int) alerts.values().stream()
                .filter(one -> one.severity() == Severity.CRITICAL)
                .count();
        return logs.alerts(ids.stream().filter(id -> !known.containsKey(id)).toList())
                .map(read -> {
                    Map<String, Alert> found = new HashMap<>();
                    read.forEach(alert -> found.put(alert.id(), alert));
                    return new Summary(
                            alerts.size(),
                            critical,
                            ids.stream()
                                    .map(id -> known.getOrDefault(id, found.get(id)))
                                    .filter(Objects::nonNull)
                                    .toList());
                });
    }

    /** {@code 20,000 alerts, 12 critical}, or {@code 2 critical alerts}. */
    String counts() {
        if (critical == count && count > 0) {
            return Digest.counted(count, Severity.CRITICAL);
        }
        return alerts(count) + (critical == 0 ? "" : ", " + Digest.number(critical) + " critical");
    }

    /**
     * The headline of one of the first, with the labels in which it differs from those of them that would read the same.
     *
     * @param most characters, without these labels
     */
    String headline(Alert alert, ZoneId zone, int most) {
        Function<Alert, String> line = one -> Text.cut(NotificationText.headline(one, zone), most);
        String own = line.apply(alert);
        List<Alert> alike =
                first.stream().filter(one -> line.apply(one).equals(own)).toList();
        return own + Differences.of(alert, alike);
    }

    /** How many are not among the first. */
    int more() {
        return count - first.size();
    }

    /** {@code 1 alert}, {@code 20,000 alerts}. */
    static String alerts(int number) {
        return Digest.number(number) + (number == 1 ? " alert" : " alerts");
    }
}
