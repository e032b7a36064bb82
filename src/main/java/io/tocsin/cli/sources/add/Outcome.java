package io.tocsin.cli.sources.add;

import io.tocsin.model.Wire;
import java.util.List;
import java.util.stream.Stream;

/**
 * What has become of one host or page. Nothing in it is secret.
 *
 * @param name as it is printed
 * @param text what is watched or removed, or why nothing is
 * @param alerts how many types of alerts the rules can raise on its exporters; null if that is unknown
 * @param notes what else the user should know, a line each
 */
public record Outcome(String name, Result result, String text, Integer alerts, List<String> notes) {
    /** How it has ended. */
    public enum Result implements Wire {
        /** The file has something new for it. */
        ADDED,
        /** The file has lost its lines. */
        REMOVED,
        /** It was as the user wants it already. */
        UNCHANGED,
        /** What the user wants was not done, or only in part. */
        FAILED
    }

    Outcome withNotes(List<String> more) {
        return new Outcome(
                name,
                result,
                text,
                alerts,
                Stream.concat(notes.stream(), more.stream()).toList());
    }

    static Outcome failed(Address address, String why, List<String> notes) {
        return new Outcome(address.shown(), Result.FAILED, why, null, notes);
    }
}
