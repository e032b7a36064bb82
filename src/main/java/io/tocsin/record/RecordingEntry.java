package io.tocsin.record;

import io.tocsin.evaluate.ResumePoint;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapEstimate;
import io.tocsin.store.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** One input of a lane. The entries of a lane are in order; entries of different lanes are independent. */
public sealed interface RecordingEntry {
    int lane();

    /** When the lane processed the input. */
    Instant at();

    /** The monitored cluster; null for an entry about a whole lane. */
    default String cluster() {
        return null;
    }

    /** How much it counts for the limit of the recorder's queue, in readings of an ordinary size. */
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
     * @param detail null in recordings before version 3
     */
    record Opened(
            int lane,
            Instant at,
            String cluster,
            String ruleHash,
            ClusterSnapshot snapshot,
            boolean continued,
            Map<String, String> ruleTexts,
            Detail detail)
            implements RecordingEntry {
        public Opened {
            ruleTexts = Map.copyOf(ruleTexts);
        }

        /** The newest reading of each series at that time; empty unless the monitor was already open. */
        public List<Reading> readings() {
            return detail == null || detail.resume() == null
                    ? List.of()
                    : detail.resume().readings();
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
                    + snapshot.readings().size()
                    + snapshot.state().size() * 8
                    // the monitor holds most of them anyway
                    + readings().size() / 16;
        }
    }

    /**
     * What a monitor had beside its snapshot.
     *
     * @param quarantined the rules that it ran without, each with the reason
     * @param resume null for a monitor that was just opened
     * @param whole false if readings, or trends, windows and totals were left out, as there were too many
     */
    record Detail(RecordedSettings settings, Map<String, String> quarantined, ResumePoint resume, boolean whole) {
        public Detail {
            quarantined = Map.copyOf(quarantined);
        }
    }

    /** A monitor went on under other rules, silences, receivers, rotas or overrides. */
    record Reconfigured(int lane, Instant at, String cluster, RecordedSettings settings) implements RecordingEntry {}

    /** A batch of telemetry of one cluster, as the monitor evaluated it. */
    record Put(int lane, Instant at, String cluster, List<Telemetry> batch) implements RecordingEntry {
        public Put {
            batch = List.copyOf(batch);
        }

        @Override
        public int weight() {
            long excess = 0;
            for (Telemetry one : batch) {
                excess += HeapEstimate.excess(one);
            }
            return (int) (1 + batch.size() + excess / HeapEstimate.SERIES);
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
        /** Whether other lanes than its own have lost entries too. */
        public boolean ofAllLanes() {
            return !reason.equals(Recorder.QUEUE_FULL);
        }

        /** A gap that also covers this entry; {@code gap} is null if it is the first. */
        static Gap add(Gap gap, int lane, RecordingEntry entry, String reason) {
            long lost = entry instanceof Put put ? put.batch().size() : 0;
            return gap == null
                    ? new Gap(lane, entry.at(), 1, lost, reason)
                    : new Gap(gap.lane, gap.at, gap.entries + 1, gap.readings + lost, reason);
        }
    }
}
