package io.tocsin.evaluate.parse;

import io.tocsin.model.Limit;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files below a rules folder. Symbolic links are followed; names that begin with a dot are skipped, as editors and version
 * control use them; folders more than {@value #MAX_DEPTH} levels deep are not entered.
 */
public final class RuleFolderListing {
    /** The file that marks a folder as half updated. It counts as a problem, so that no mix of old and new rules goes into force. */
    public static final String UNFINISHED_UPDATE = ".unfinished-update";

    @Limit("levels of folders below the rules folder")
    private static final int MAX_DEPTH = 8;

    private final Path folder;
    private final String[] endings;
    private final SortedMap<String, Path> files = new TreeMap<>();
    private final List<Path> folders = new ArrayList<>();
    private final List<RuleProblem> problems = new ArrayList<>();

    private RuleFolderListing(Path folder, String... endings) {
        this.folder = folder;
        this.endings = endings;
    }

    /**
     * Lists the files now. Blocks.
     *
     * @param endings the endings of the names to list in lower case, such as {@code .drl}; files may have them in any
     */
    public static RuleFolderListing of(Path folder, String... endings) {
        return of(folder, false, endings);
    }

    /** The same; {@code alone} leaves out the folders below. */
    static RuleFolderListing of(Path folder, boolean alone, String... endings) {
        RuleFolderListing listing = new RuleFolderListing(folder, endings);
        try {
            Files.walkFileTree(
                    folder,
                    EnumSet.of(FileVisitOption.FOLLOW_LINKS),
                    // the files of a folder are one level below it
                    (alone ? 0 : MAX_DEPTH) + 1,
                    listing.new Visitor());
        } catch (IOException fault) {
            listing.add(folder, "cannot be read: " + fault.getMessage(), "rules.path names a folder with rule files");
        }
        return listing;
    }

    /** The files by their names below the folder, such as {@code threshold/memory.drl}. */
    public SortedMap<String, Path> files() {
        return files;
    }

    /** The folders that were entered. */
    public List<Path> folders() {
        return folders;
    }

    /** The files and folders that cannot be read or followed. */
    public List<RuleProblem> problems() {
        return problems;
    }

    private void add(Path path, String what, String hint) {
        problems.add(RuleProblem.error(name(path), 1, 1, what, hint));
    }

    private String name(Path path) {
        String name = folder.relativize(path).toString().replace('\\', '/');
        return name.isEmpty() ? "." : name;
    }

    private boolean isHidden(Path path) {
        return !path.equals(folder) && path.getFileName().toString().startsWith(".");
    }

    private boolean isWanted(Path path) {
        return !path.equals(folder)
                && !isHidden(path)
                && Stream.of(endings).anyMatch(path.toString().toLowerCase(Locale.ROOT)::endsWith);
    }

    private final class Visitor extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            if (isWanted(directory)) {
                add(directory, "is a folder with the name of a rule file", "rename it");
                return FileVisitResult.SKIP_SUBTREE;
            }
            if (isHidden(directory)) {
                return FileVisitResult.SKIP_SUBTREE;
            }
            folders.add(directory);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (file.equals(folder)) {
                add(file, "is not a folder", "rules.path names a folder with rule files");
            } else if (file.endsWith(UNFINISHED_UPDATE)) {
                add(file, "\"tocsin rules update\" has not finished", "run it again");
            } else if (!isWanted(file)) {
                return FileVisitResult.CONTINUE;
            } else if (attributes.isSymbolicLink()) {
                add(file, "is a symbolic link to a missing file", "remove it, or restore its target");
            } else if (attributes.isRegularFile()) {
                files.put(name(file), file);
            } else {
                add(file, "is not a file", "rule files are plain text");
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException fault) {
            if (isHidden(file)) {
                return FileVisitResult.CONTINUE;
            }
            if (fault instanceof FileSystemLoopException) {
                add(file, "is a symbolic link to a folder that contains it", "remove the link");
            } else if (fault instanceof NoSuchFileException && file.equals(folder)) {
                add(file, "no such folder", "rules.path names a folder with rule files");
            } else if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                add(file, "cannot be read", "check its permissions");
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException fault) {
            if (fault != null) {
                add(directory, "cannot be read to its end", "check its permissions");
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
