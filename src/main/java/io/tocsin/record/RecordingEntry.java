package io.tocsin.record;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Telemetry;
import io.tocsin.store.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** One input of a lane. The entries of a lane are in order; entries of different lanes are independent. */
public sealed interface RecordingEntry {
    int lane();

    /** When the lane processed the input. */
    Instant at();

    /** How much it counts for the limit of the recorder's queue, in readings. */
    default int weight() {
        return 1;
    }

    /**
     * The state of a monitor when it was opened, or when this file began.
     *
     * @param ruleHash the rules in force
     * @param snapshot the stored state; for a monitor that was already open, its present state
     * @param continued whether the monitor was already open
     * @param ruleTexts the texts of the rules under open alerts, as of then, by {@link #ruleTextKey}
     */
    record Opened(
            int lane,
            Instant at,
            String cluster,
            String ruleHash,
            ClusterSnapshot snapshot,
            boolean continued,
            Map<String, String> ruleTexts)
            implements RecordingEntry {
        public Opened {
            ruleTexts = Map.copyOf(ruleTexts);
        }

        /** The key of a rule of a rule set in {@link #ruleTexts}. */
        public static String ruleTextKey(String ruleHash, String rule) {
            return ruleHash + ' ' + rule;
        }

        @Override
        public int weight() {
            return 1
                    + snapshot.open().size() * 8
                    + snapshot.sources().size()
                    + snapshot.lives().size()
                    + snapshot.state().size() * 8;
        }
    }

    /** A batch of telemetry of one cluster, as the monitor evaluated it. */
    record Put(int lane, Instant at, String cluster, List<Telemetry> batch) implements RecordingEntry {
        public Put {
            batch = List.copyOf(batch);
        }

        @Override
        public int weight() {
            return 1 + batch.size();
        }
    }

    /** The lane ran the deadlines that were due. */
    record Tick(int lane, Instant at) implements RecordingEntry {}

    /**
     * A command, such as an acknowledgement.
     *
     * @param body the command as JSON
     * @param key the key of its alert; null if no such alert was open
     */
    record Command(int lane, Instant at, String cluster, String body, AlertKey key) implements RecordingEntry {}

    /** A monitor was closed: its cluster moved, it failed, or the process ended. */
    record Closed(int lane, Instant at, String cluster) implements RecordingEntry {}

    /**
     * Entries are missing here.
     *
     * @param at when the first of them was processed
     * @param entries the number of missing entries
     * @param readings the number of readings in them
     * @param reason why, for people
     */
    record Gap(int lane, Instant at, long entries, long readings, String reason) implements RecordingEntry {
        /** A gap that also covers this entry; {@code gap} is null if it is the first. */
        static Gap add(Gap gap, int lane, RecordingEntry entry, String reason) {
            long lost = entry instanceof Put put ? put.batch().size() : 0;
            return gap == null
                    ? new Gap(lane, entry.at(), 1, lost, reason)
                    : new Gap(gap.lane, gap.at, gap.entries + 1, gap.readings + lost, reason);
        }
    }
}
