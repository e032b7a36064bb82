package io.tocsin.replay;

import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import java.util.List;

/**
 * Successive entries.
 *
 * @param header the settings for clusters opened from now on; null if they stay
 * @param breaks whether earlier entries are missing, so that no cluster continues
 * @param entries in order of time for each lane
 */
public record EntryBatch(RecordingHeader header, boolean breaks, List<RecordingEntry> entries) {}
