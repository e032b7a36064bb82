package io.tocsin.cli.rules.update.merge;

import com.github.difflib.DiffUtils;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges and compares the versions of one default file: DRL by rules and tokens, a table by rows and cells, and any other file by lines.
 * All texts have LF as their line end. No result has a conflict marker.
 *
 * @param name the name of the file, whose ending tells its kind
 */
public record FileMerge(String name) {
    /** A file without parts is an edit of a version if it still has this share of it. git finds renamed files by the same share. */
    private static final double MIN_SHARE_KEPT = 0.5;

    /** What a byte that is not UTF-8 was read as. Writing it would lose that byte. */
    private static final char UNDECODED = '\ufffd';

    /**
     * Our version with the site's edit.
     *
     * @param ours empty if we have removed the file; then so is the result, if nothing of the site's is left
     * @param moved the {@link #keys} that we have moved to other files; they are left out here, and {@link #follow} takes them there
     * @throws Conflict if an edit would be lost
     */
    public String merged(String base, String site, String ours, Set<String> moved) throws Conflict {
        if (base.equals(ours)) {
            return site;
        }
        if (base.equals(site)) {
            return ours;
        }
        requireDecoded(site);
        if (!hasParts()) {
            return LineMerge.text(base, site, ours);
        }
        Syntax syntax = isTable() ? TableSyntax.forMerge(base, site, ours) : new DrlSyntax();
        return new PartMerge(syntax, base, site, ours, moved).text();
    }

    /**
     * Makes the site's edit or deletion of a moved rule or row in the file where that is now.
     *
     * @param base the base of the file that had it
     * @param site the site's version of that file; empty if it has deleted the file
     * @param target the text of the file that has it now
     * @throws Conflict if the edit would be lost
     */
    public String follow(String key, String base, String site, String target) throws Conflict {
        Syntax syntax = syntax(target, site);
        Map<String, Part> formerParts = PartMerge.byKey(syntax.parts(base));
        Part former = formerParts.get(key);
        Part edited = PartMerge.byKeyOfBase(formerParts, syntax.parts(site)).get(key);
        if (edited != null
                && edited.code().equals(former.code())
                && edited.above().equals(former.above())) {
            return target;
        }
        requireDecoded(site + target);
        List<Part> parts = new ArrayList<>(syntax.parts(target));
        Part moved = PartMerge.byKey(parts).get(key);
        if (edited == null) {
            return parts.remove(moved) ? PartMerge.written(parts) : target;
        }
        if (moved == null) {
            throw new Conflict("you have changed " + edited.title() + " here, and deleted it where it is now");
        }
        parts.set(parts.indexOf(moved), PartMerge.merged(syntax, former, edited, moved));
        return PartMerge.written(parts);
    }

    /** What identifies each rule, function, declaration or row of a text, in any file; none if the text cannot be cut into these. */
    public Set<String> keys(String text) {
        try {
            return !hasParts()
                    ? Set.of()
                    : syntax(text, text).parts(text).stream()
                            .filter(Part::isNamed)
                            .map(Part::key)
                            .collect(Collectors.toCollection(LinkedHashSet::new));
        } catch (Conflict unreadable) {
            return Set.of();
        }
    }

    /** Whether a text is an edit of a version, and not a file of the site's own that happens to have this name. */
    public boolean isEditOf(String version, String text) {
        try {
            if (hasParts()) {
                Syntax syntax = syntax(version, text);
                Map<String, Part> former = PartMerge.byKey(syntax.parts(version));
                return PartMerge.byKeyOfBase(former, syntax.parts(text)).keySet().stream()
                        .anyMatch(key ->
                                former.containsKey(key) && former.get(key).isNamed());
            }
        } catch (Conflict unreadable) {
            // its lines still tell, and the merge then names the mistake
        }
        return LineMerge.shareKept(version, text) >= MIN_SHARE_KEPT;
    }

    /** The rules, rows or lines in which two texts differ by more than comments and layout, such as {@code the row etcd_quota (warning)}. */
    public List<String> differences(String one, String other) {
        try {
            if (hasParts()) {
                Syntax syntax = syntax(one, other);
                Map<String, Part> first = PartMerge.byKey(syntax.parts(one));
                Map<String, Part> second = PartMerge.byKey(syntax.parts(other));
                return Stream.concat(changed(first, second), changed(second, first))
                        .distinct()
                        .toList();
            }
        } catch (Conflict unreadable) {
            // its lines can still be compared
        }
        return differingLines(one, other);
    }

    private static Stream<String> changed(Map<String, Part> parts, Map<String, Part> others) {
        return parts.values().stream()
                .filter(part -> !others.containsKey(part.key())
                        || !others.get(part.key()).words().equals(part.words()))
                .map(Part::title);
    }

    private static List<String> differingLines(String one, String other) {
        return DiffUtils.diff(one.lines().toList(), other.lines().toList()).getDeltas().stream()
                .flatMap(delta ->
                        Stream.concat(delta.getSource().getLines().stream(), delta.getTarget().getLines().stream()))
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> "the line \"" + line + "\"")
                .distinct()
                .toList();
    }

    /** The lines of a text without the blanks, separators and quotes that editors and spreadsheets change. */
    public static Set<String> bareLines(String text) {
        return text.lines().map(Gap::bare).filter(line -> !line.isEmpty()).collect(Collectors.toSet());
    }

    private static void requireDecoded(String text) throws Conflict {
        if (text.indexOf(UNDECODED) >= 0) {
            throw new Conflict("it is not UTF-8 text");
        }
    }

    private boolean isTable() {
        return name.endsWith(".csv");
    }

    private boolean hasParts() {
        return isTable() || name.endsWith(".drl");
    }

    private Syntax syntax(String leading, String other) throws Conflict {
        return isTable() ? new TableSyntax(leading, other) : new DrlSyntax();
    }
}
