package io.tocsin.monitor.alert;

import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.StoredAlert;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A cause, followed by the causes that suppress it in turn.
 *
 * @param members never empty; the messages of the last one stand for all
 */
public record CauseChain(List<StoredAlert> members) {

    /** A longer chain is cut off, which also ends a circle. */
    private static final int LONGEST = 12;

    /**
     * The chain that begins with an alert. It ends below a cause that has been repaired.
     *
     * @param open an open alert by its id; null if there is none
     */
    public static CauseChain from(StoredAlert cause, Function<String, StoredAlert> open) {
        List<StoredAlert> members = new ArrayList<>();
        StoredAlert next = cause;
        while (next != null && members.size() < LONGEST) {
            members.add(next);
            Alert alert = next.alert();
            next = Suppression.isConsequence(alert) && !alert.suppression().awaitsReading()
                    ? open.apply(alert.suppression().id())
                    : null;
        }
        return new CauseChain(members);
    }

    /** The last member. */
    public StoredAlert top() {
        return members.get(members.size() - 1);
    }
}
