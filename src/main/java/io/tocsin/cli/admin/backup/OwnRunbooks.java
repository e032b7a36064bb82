package io.tocsin.cli.admin.backup;

import io.tocsin.api.runbook.Runbooks;
import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the runbooks that users have written or edited: those in {@code docs/runbooks}, and those that a file names, with the ones beside
 * them to which they may link. It compiles no rule, as a backup must also succeed while the rules have a mistake.
 */
final class OwnRunbooks {
    private static final String USUAL_FOLDER = "docs/runbooks/";

    /** What stands before and after a path in a rule, a table or a YAML file; a # begins the section of a runbook. */
    private static final Pattern AROUND_PATH = Pattern.compile("[\"',;:=#{}\\t\\r\\n]");

    private OwnRunbooks() {}

    /**
     * The runbooks below a folder, by the paths under which rules name them.
     *
     * @param naming the files that may name one
     */
    static SortedMap<String, Path> below(Path root, Collection<Path> naming) {
        SortedMap<String, Path> found = new TreeMap<>();
        Set<String> folders = new TreeSet<>(Set.of(USUAL_FOLDER));
        for (Path file : naming) {
            AROUND_PATH
                    .splitAsStream(text(file))
                    .flatMap(word -> Runbooks.markdownBelow(word.strip()).stream())
                    .filter(name -> new File(root.toFile(), name).isFile())
                    .forEach(name -> found.put(name, root.resolve(name)));
        }
        found.keySet().forEach(name -> folders.add(name.substring(0, name.lastIndexOf('/') + 1)));
        // a runbook without a folder is not to bring the whole working folder with it
        folders.remove("");
        for (String folder : folders) {
            RuleFolderListing.of(root.resolve(folder), ".md")
                    .files()
                    .forEach((name, file) -> found.put(folder + name, file));
        }
        found.entrySet()
                .removeIf(one -> Runbooks.markdownBelow(one.getKey()).isEmpty()
                        || Runbooks.isAsShipped(one.getKey(), one.getValue()));
        return found;
    }

    private static String text(Path file) {
        try {
            return FileText.beginning(Files.readAllBytes(file));
        } catch (IOException fault) {
            throw new BackupException(file + " cannot be read: " + FileErrors.reason(fault), fault);
        }
    }
}
