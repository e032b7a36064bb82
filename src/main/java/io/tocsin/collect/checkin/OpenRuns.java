package io.tocsin.collect.checkin;

import io.tocsin.model.Text;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * What is known of the runs of a job that have not ended.
 *
 * @param since from when the job's time counts until a run ends, however often it begins; null if none has begun since the
 *     last end
 * @param starts when each of the newest runs began, by its id
 * @param log the end of what the job has logged since the last end; null if nothing
 */
record OpenRuns(Instant since, Map<String, Instant> starts, String log) {
    /** The id of a run that has none. */
    static final String NO_ID = "";

    static final OpenRuns NONE = new OpenRuns(null, Map.of(), null);

    /** Runs that were killed never end. */
    private static final int MOST = 20;

    OpenRuns {
        starts = Map.copyOf(starts);
    }

    /** @param from the new value of {@link #since} */
    OpenRuns started(String id, Instant from, Instant now) {
        Map<String, Instant> all = new HashMap<>(starts);
        if (!all.containsKey(id) && all.size() >= MOST) {
            all.remove(Collections.min(all.entrySet(), Map.Entry.comparingByValue())
                    .getKey());
        }
        all.put(id, now);
        return new OpenRuns(from, all, log);
    }

    /** After the end of a run. If its id is unknown, the run without an id is over. */
    OpenRuns ended(String id) {
        Map<String, Instant> others = new HashMap<>(starts);
        others.remove(starts.containsKey(id) ? id : NO_ID);
        return new OpenRuns(null, others, null);
    }

    /** @param text null for none */
    OpenRuns logged(String text) {
        return new OpenRuns(since, starts, joined(log, text));
    }

    /** The end of two outputs, one after the other; each may be null. */
    static String joined(String first, String second) {
        return first == null ? second : second == null ? first : Text.end(first + "\n" + second, OutputText.MOST);
    }

    /** With each instant replaced; {@code change} leaves null as it is. */
    OpenRuns withTimes(UnaryOperator<Instant> change) {
        Map<String, Instant> changed = new HashMap<>(starts);
        changed.replaceAll((id, began) -> change.apply(began));
        return new OpenRuns(change.apply(since), changed, log);
    }
}
