package io.tocsin.cli.tune;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes edits as a diff of the files in a rules folder, with the line ends and byte order marks that they have on disk. */
public final class RuleFileDiff {
    private final Path folder;

    /** {@code patch} refuses names that are absolute or lead upwards, and ends a name at a space. */
    private final boolean namesFolder;

    public RuleFileDiff(Path folder) {
        this.folder = folder.normalize();
        this.namesFolder = !folder.isAbsolute()
                && !this.folder.startsWith("..")
                && !folder.toString().contains(" ");
    }

    /** The command that applies the diff in the working directory. */
    public String patchCommand() {
        return namesFolder ? "patch -p0" : "patch -p0 -d '" + folder.toString().replace("'", "'\\''") + "'";
    }

    /** @param texts the rule files as they were loaded, which are shown if a file on disk is not UTF-8 or has changed since */
    List<String> of(List<LineEdit> edits, Map<String, String> texts) {
        List<String> diff = new ArrayList<>();
        edits.stream()
                .collect(Collectors.groupingBy(LineEdit::file, TreeMap::new, Collectors.toList()))
                .forEach((file, ofFile) -> {
                    String onDisk = read(file);
                    String name = namesFolder ? folder.resolve(file).toString() : file;
                    boolean fits = ofFile.stream().allMatch(edit -> edit.fits(onDisk));
                    diff.addAll(LineEdit.diff(
                            name.contains(" ") ? name + "\t" : name, fits ? onDisk : texts.get(file), ofFile));
                });
        return diff;
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException notUtf8OrGone) {
            return "";
        }
    }
}
