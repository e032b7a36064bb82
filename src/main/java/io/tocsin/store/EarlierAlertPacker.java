package io.tocsin.store;

import io.tocsin.tracking.StoredAlert;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packs the alerts that an earlier version stored as text. Each slice is a transaction of its own between those of the clusters,
 * so it can end at any time and goes on with the next start. Rows can be read in either form meanwhile. It is in this
 * package because it needs the write thread.
 */
final class EarlierAlertPacker {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierAlertPacker.class);
    private static final int SLICE = 250;

    /** The most slices at a time: a second or two. */
    private static final int SLICES = 40;

    private static final String TEXTS =
            "SELECT " + Rows.LIFE + " FROM alert WHERE id > ? AND document <> '' ORDER BY id LIMIT " + SLICE;
    // only as it was read, as the owner of the cluster may have written it since
    private static final String PACK = """
            UPDATE alert SET document = '', tracking = '', because = '', packed = ?, message = ?, other_rules = ?
            WHERE id = ? AND document = ? AND tracking = ? AND because = ?""";
    private static final String DROP_COPIES =
            "UPDATE notification SET document = '' WHERE alert_id = ? AND state <> 'pending' AND document <> ''";

    private final ReadPool reader;
    private final WriteThread writer;
    private final Rows rows;
    private final PackedLife packed = new PackedLife();

    private String after = "";
    private boolean finished;

    EarlierAlertPacker(ReadPool reader, WriteThread writer, Rows rows) {
        this.reader = reader;
        this.writer = writer;
        this.rows = rows;
    }

    /** See {@link Store#packOldAlerts}. */
    synchronized int packNext() {
        int all = 0;
        for (int slice = 0; slice < SLICES && !finished; slice++) {
            List<Rows.StoredLife> texts =
                    reader.list("reading alerts of an earlier version", TEXTS, Rows.StoredLife::new, after);
            finished = texts.size() < SLICE;
            if (!texts.isEmpty()) {
                List<Packed> slicePacked = packed(texts);
                String what = "packing alerts of an earlier version";
                all += BlockingResult.of(writer.run(what, c -> write(c, slicePacked)), what);
                after = texts.get(texts.size() - 1).id();
            }
        }
        return all;
    }

    /** An alert as it was read, and what replaces that. */
    private record Packed(Rows.StoredLife text, StoredAlert life, byte[] bytes) {}

    private List<Packed> packed(List<Rows.StoredLife> texts) {
        List<Packed> all = new ArrayList<>();
        for (Rows.StoredLife text : texts) {
            try {
                StoredAlert life = rows.life(text);
                all.add(new Packed(text, life, packed.pack(life)));
            } catch (StoreException unreadable) {
                LOG.warn("left as it is: {}", unreadable.getMessage());
            }
        }
        return all;
    }

    private static int write(Connection connection, List<Packed> all) throws SQLException {
        try (StatementBatch alerts = new StatementBatch(connection, PACK);
                StatementBatch notifications = new StatementBatch(connection, DROP_COPIES)) {
            for (Packed one : all) {
                Rows.StoredLife text = one.text;
                alerts.add(
                        one.bytes,
                        one.life.alert().message(),
                        CoalescedWriter.otherRules(one.life),
                        text.id(),
                        text.document(),
                        text.tracking(),
                        text.because());
                notifications.add(text.id());
            }
            notifications.execute();
            return alerts.execute();
        }
    }
}
