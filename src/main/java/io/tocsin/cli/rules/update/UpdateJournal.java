package io.tocsin.cli.rules.update;

import io.tocsin.evaluate.parse.RuleFolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What an update has set out to do. The file exists from before the first change until after the last, and no rules are loaded from
 * the folder meanwhile. Its first line is the folder of the copies, and each further one a change.
 *
 * @param copies the folder with the former files
 * @param changes for each file that has no edit to merge, the hash of its former text and its name
 */
record UpdateJournal(Path copies, List<String> changes) {
    static UpdateJournal of(UpdatePlan plan, Path copies) {
        return new UpdateJournal(
                copies.toAbsolutePath(),
                plan.changes().stream()
                        // the next run takes the default of a file that is listed, but must merge this one again
                        .filter(one -> one.outcome() != UpdatePlan.Outcome.MERGED || one.present() == null)
                        // nor may it drop the edit of a rule that has not reached its new file yet
                        .filter(one -> one.present() == null
                                || plan.moves().stream()
                                        .noneMatch(move -> move.from().equals(one.name())))
                        .map(one -> line(one.name(), one.present()))
                        .toList());
    }

    private static String line(String name, String text) {
        return (text == null ? "missing" : DefaultFiles.hash(text)) + " " + name;
    }

    static Path place(Installation site) {
        return site.rules().resolve(RuleFolderListing.UNFINISHED_UPDATE);
    }

    /** Empty unless an update was interrupted. */
    static Optional<UpdateJournal> read(Installation site) throws IOException {
        if (!Files.exists(place(site))) {
            return Optional.empty();
        }
        List<String> lines =
                DefaultFiles.textOf(Files.readAllBytes(place(site))).lines().toList();
        if (lines.isEmpty() || lines.get(0).contains("\0")) {
            throw new IOException(place(site) + " is damaged; delete it, and run the update again");
        }
        return Optional.of(new UpdateJournal(Path.of(lines.get(0)), lines.subList(1, lines.size())));
    }

    /** The names of the files that are still as the update found them. One that was edited since then is not among them. */
    List<String> open(Map<String, String> present) {
        return changes.stream()
                .map(change -> change.substring(change.indexOf(' ') + 1))
                .filter(name -> changes.contains(line(name, present.get(name))))
                .toList();
    }

    String text() {
        return changes.stream().map(change -> change + "\n").collect(Collectors.joining("", copies + "\n", ""));
    }
}
