package io.tocsin.cli.rules.update;

import io.tocsin.cli.rules.update.merge.Conflict;
import io.tocsin.cli.rules.update.merge.FileMerge;
import java.util.List;
import java.util.Set;

/**
 * The three-way merge of an edited file with its new default.
 *
 * @param base the version of the default that the file comes from; the newest of them if there may be several
 * @param text the new default with the edit; null if there is an objection
 * @param objection why the file stays as it is; null if it need not
 * @param doubts the rules, rows or lines whose fate depends on a base that is not certain
 */
public record Merge(String base, String text, String objection, List<String> doubts) {
    /**
     * Merges. If the file may come from several versions, all of them have to give the same rules and rows.
     *
     * @param bases their texts, the oldest first; at least one
     * @param shipped empty if the file is no longer a default
     * @param moved the keys of the rules and rows that we have moved to other files
     */
    static Merge of(String name, List<String> bases, String edited, String shipped, Set<String> moved) {
        FileMerge file = new FileMerge(name);
        List<Merge> merges = bases.stream()
                .map(base -> onto(file, base, edited, shipped, moved))
                .toList();
        Merge newest = merges.get(merges.size() - 1);
        List<String> doubts = merges.stream()
                .flatMap(other -> newest.differences(file, other).stream())
                .distinct()
                .toList();
        if (!doubts.isEmpty()) {
            return new Merge(newest.base, null, "it is not certain which release it comes from", doubts);
        }
        // with any other base, the comments that we have added since would count as deleted
        return merges.stream()
                .filter(one -> one.base.equals(edited))
                .findFirst()
                .orElse(newest);
    }

    private static Merge onto(FileMerge file, String base, String edited, String shipped, Set<String> moved) {
        try {
            return new Merge(base, file.merged(base, edited, shipped, moved), null, List.of());
        } catch (Conflict conflict) {
            return new Merge(base, null, conflict.getMessage(), List.of());
        }
    }

    private List<String> differences(FileMerge file, Merge other) {
        if (text == null && other.text == null) {
            return List.of();
        }
        return text == null || other.text == null
                ? file.differences(other.base, base)
                : file.differences(other.text, text);
    }

    /** The same with a reason why it is not written. */
    Merge refused(String why) {
        return new Merge(base, null, why, List.of());
    }
}
