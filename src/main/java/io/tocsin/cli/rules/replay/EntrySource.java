package io.tocsin.cli.rules.replay;

import io.tocsin.replay.EntryBatch;
import java.io.IOException;
import java.util.List;

/** Reads the entries to replay. */
interface EntrySource extends AutoCloseable {
    /** The next entries; null at the end. */
    EntryBatch next() throws IOException;

    /** The part that was read, 0 to 1. */
    double progress();

    /** What is missing or was left out so far, a line each. */
    List<String> notes();

    @Override
    void close() throws IOException;
}
