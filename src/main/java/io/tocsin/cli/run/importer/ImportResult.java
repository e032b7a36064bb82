package io.tocsin.cli.run.importer;

import java.util.List;
import java.util.Map;

/**
 * A translated configuration. Only {@link #secrets} has secrets.
 *
 * @param files the texts to write, by their paths below the new folder
 * @param secrets the secrets to write, by the names of their files in {@link AlertmanagerImport#SECRETS}
 * @param summary how much was translated, such as {@code 3 routes as 4 rows, 2 of 2 receivers, 1 of 1 inhibitions}
 * @param notes what is not translated or works differently, in the order of the file
 * @param proofs the comparisons of the table with the original
 * @param remarks what else a reader of the comparisons must know, a sentence each
 * @param unreached the routes that had a receiver and reach no person now, in the order of the file
 */
public record ImportResult(
        Map<String, String> files,
        Map<String, String> secrets,
        String summary,
        List<Note> notes,
        List<Proof> proofs,
        List<String> remarks,
        List<Unreached> unreached) {

    /**
     * Something that is not translated, or works differently.
     *
     * @param lines those of Alertmanager's file for which it holds, from 1; at least one
     * @param text what it is, and what happens instead
     */
    public record Note(List<Integer> lines, String text) {}

    /**
     * A comparison of the table with the original.
     *
     * @param with {@code the route tree}, or {@code amtool}
     * @param labelSets how many sets of labels were compared
     * @param differences a line for each that leads to other receivers
     */
    public record Proof(String with, int labelSets, List<String> differences) {}

    /**
     * A route whose alerts only reach the log.
     *
     * @param line where it begins in Alertmanager's file, from 1
     * @param receiver the name of its receiver there
     */
    public record Unreached(int line, String receiver) {}

    /** Whether a set of labels leads to other receivers than in the original. */
    public boolean differs() {
        return proofs.stream().anyMatch(proof -> !proof.differences.isEmpty());
    }

    @Override
    public String toString() {
        return summary;
    }
}
