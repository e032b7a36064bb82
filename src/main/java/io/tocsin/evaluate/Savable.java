package io.tocsin.evaluate;

import io.tocsin.platform.binary.BinaryWriter;

/** State of a session that is saved for the next owner of its cluster, such as the trend of one series. */
abstract class Savable {
    /** What the state is of. The position is the number in the stored form, so new kinds go to the end. */
    enum Kind {
        /** The trend of one series. */
        TREND,
        /** The last reading of a series that has windows or counts in totals. */
        COURSE,
        /** One window. */
        WINDOW,
        /** One group of a total over a period. */
        TOTAL
    }

    /**
     * Identifies saved state, and tells without decoding it whether it is still needed.
     *
     * @param key unique within its kind
     * @param node the node with which it ends while it is not decoded; may be null
     * @param metric the metric by which rules ask for it
     * @param updatedAt when its newest reading was received, milliseconds since 1970
     */
    record Header(Kind kind, String key, String node, String metric, long updatedAt) {}

    /** Null unless {@link StateBlocks} has it. */
    StateBlock block;

    abstract Header header();

    /**
     * Writes the state. Must not use the rule engine, as the last save comes after that is closed.
     *
     * @param now the time of the session, milliseconds since 1970
     */
    abstract void write(BinaryWriter out, long now);

    /** What to add to the instants that {@link #write} writes, in milliseconds. */
    long shiftMs() {
        return 0;
    }

    /** Has the state written by the next save, if it is saved at all. */
    final void markUnsaved() {
        if (block != null) {
            block.changed = true;
        }
    }
}
