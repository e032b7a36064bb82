package io.tocsin.bench;

import io.tocsin.cli.output.AnsiStyle;

/** The result of a bench, as JSON and as text. */
public interface BenchOutput {
    String json();

    String table(AnsiStyle paint);

    /** Whether the product worked correctly, however slow it was; decides the exit code. */
    default boolean good() {
        return true;
    }
}
