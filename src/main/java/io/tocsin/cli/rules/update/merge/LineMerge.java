package io.tocsin.cli.rules.update.merge;

import java.nio.charset.StandardCharsets;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.merge.MergeChunk;
import org.eclipse.jgit.merge.MergeResult;

/** The three-way merge of scenarios, mappings and runbooks, line by line as git does it. */
final class LineMerge {
    private LineMerge() {}

    static String text(String base, String site, String ours) throws Conflict {
        MergeResult<RawText> result =
                new MergeAlgorithm().merge(RawTextComparator.DEFAULT, lines(base), lines(site), lines(ours));
        if (result.containsConflicts()) {
            throw new Conflict("your edit and ours change the same or neighbouring lines");
        }
        StringBuilder text = new StringBuilder();
        for (MergeChunk chunk : result) {
            text.append(result.getSequences()
                    .get(chunk.getSequenceIndex())
                    .getString(chunk.getBegin(), chunk.getEnd(), false));
        }
        return text.toString();
    }

    /** The share of the characters of a version whose lines an edited file still has, from 0 to 1. */
    static double shareKept(String version, String edited) {
        RawText lines = lines(version);
        double lost = new HistogramDiff()
                .diff(RawTextComparator.DEFAULT, lines, lines(edited)).stream()
                        .mapToInt(edit -> lines.getString(edit.getBeginA(), edit.getEndA(), false)
                                .length())
                        .sum();
        return 1 - lost / version.length();
    }

    /** Some editors drop the last line end, which is no edit of that line. */
    private static RawText lines(String text) {
        return new RawText((text.endsWith("\n") ? text : text + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
