package io.tocsin.record;

import io.tocsin.model.Telemetry;
import io.tocsin.platform.binary.BinaryWriter;
import io.tocsin.platform.json.JsonBinder;

/**
 * Encodes the entries of one file: each is its kind, the lane, the instant as a difference to the previous one, and the content of
 * its kind. Numbers are varints. {@link RecordingFileReader} has the inverse.
 */
final class EntryWriter {
    static final int OPENED = 1;
    static final int PUT = 2;
    static final int TICK = 3;
    static final int COMMAND = 4;
    static final int CLOSED = 5;
    static final int GAP = 6;
    /** One block of the state of the next {@link #OPENED} entry. */
    static final int STATE = 7;

    static final int RECONFIGURED = 8;
    /** The {@link RecordingEntry.Detail} of the next {@link #OPENED} entry. */
    static final int DETAIL = 9;

    private final BinaryWriter out = new BinaryWriter();
    private final StringTable strings = new StringTable();
    private final TelemetryWriter telemetry = new TelemetryWriter(out, strings, true);
    private final SettingsCodec settings = new SettingsCodec();

    /** The encoded entries; the caller clears it once they are written. */
    BinaryWriter buffer() {
        return out;
    }

    /** The number of series in the file. */
    int series() {
        return telemetry.templates();
    }

    /** The characters of their names and labels. */
    long characters() {
        return strings.characters();
    }

    void write(RecordingEntry entry) {
        if (entry instanceof RecordingEntry.Put put) {
            begin(PUT, put);
            strings.write(out, put.cluster());
            out.writeVarint(put.batch().size());
            for (Telemetry one : put.batch()) {
                telemetry.write(Redaction.telemetry(one), put.at());
            }
        } else if (entry instanceof RecordingEntry.Tick) {
            begin(TICK, entry);
        } else if (entry instanceof RecordingEntry.Opened opened) {
            begin(OPENED, opened);
            strings.write(out, opened.cluster());
            strings.write(out, opened.ruleHash());
            out.writeByte(opened.continued() ? 1 : 0);
            out.writeText(JsonBinder.encode(ClusterSnapshotJson.of(opened)));
        } else if (entry instanceof RecordingEntry.Command command) {
            begin(COMMAND, command);
            strings.write(out, command.cluster());
            out.writeText(Redaction.command(command.body()));
            strings.write(out, command.key() == null ? null : command.key().alertType());
            strings.write(out, command.key() == null ? null : command.key().subject());
        } else if (entry instanceof RecordingEntry.Reconfigured reconfigured) {
            begin(RECONFIGURED, reconfigured);
            strings.write(out, reconfigured.cluster());
            out.writeText(settings.write(reconfigured.settings()));
        } else if (entry instanceof RecordingEntry.Closed closed) {
            begin(CLOSED, closed);
            strings.write(out, closed.cluster());
        } else if (entry instanceof RecordingEntry.Gap gap) {
            begin(GAP, gap);
            out.writeVarint(gap.entries());
            out.writeVarint(gap.readings());
            out.writeText(gap.reason());
        }
    }

    /** Writes one block of the state of an entry, before that entry. */
    void writeState(RecordingEntry.Opened opened, int number, byte[] block) {
        begin(STATE, opened);
        out.writeVarint(number);
        out.writeBytes(block, block.length);
    }

    /** Writes the detail of an entry, before that entry. */
    void writeDetail(RecordingEntry.Opened opened) {
        begin(DETAIL, opened);
        out.writeText(settings.write(opened.detail().settings()));
        out.writeText(JsonBinder.encode(DetailJson.of(opened.detail())));
        out.writeVarint(opened.readings().size());
        opened.readings().forEach(reading -> telemetry.write(Redaction.telemetry(reading), opened.at()));
    }

    private void begin(int kind, RecordingEntry entry) {
        out.writeByte(kind);
        out.writeVarint(entry.lane());
        out.writeDeltaInstant(entry.at());
    }
}
