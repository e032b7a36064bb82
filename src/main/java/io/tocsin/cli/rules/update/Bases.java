package io.tocsin.cli.rules.update;

import io.tocsin.cli.rules.update.BaseRecord.Line;
import io.tocsin.cli.rules.update.merge.FileMerge;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the versions of the default that a file may come from. It never picks the likeliest: a row that is missing may be one that the
 * site has deleted or one that it has never got, and a wrong guess either pages or loses a page. There are three witnesses:
 *
 * <ul>
 *   <li>The {@link BaseRecord} is right for a file that has not changed since. For an edited one it is expected to be, unless git, apt
 *       or a restore has replaced other files of the folder.
 *   <li>Otherwise the expected version is that of the release which most unedited files of the folder are from.
 *   <li>The text <em>fits</em> the versions against which it has the fewest lines that only other versions have.
 * </ul>
 */
final class Bases {
    /** An edit may set a limit or two back to what they were. With this many older lines and no newer one, the file is older. */
    private static final int LINES_THAT_PROVE_AGE = 3;

    private final DefaultFiles defaults;
    private final BaseRecord record;
    private final Map<String, String> present;
    private final Map<String, String> hashes = new HashMap<>();
    private final Map<String, String> named;
    private final boolean interrupted;

    /** The unedited files that are of another version than the record says. */
    private final Set<String> replaced = new HashSet<>();

    private final Map<Area, Integer> releaseOfMost = new EnumMap<>(Area.class);
    private final Map<Area, Integer> newestRelease = new EnumMap<>(Area.class);

    /**
     * @param present the texts of the default files that exist
     * @param named by file, the version that the user has named
     * @param interrupted whether an update has written the record, but perhaps not all files
     */
    Bases(
            DefaultFiles defaults,
            BaseRecord record,
            Map<String, String> present,
            Map<String, String> named,
            boolean interrupted) {
        this.defaults = defaults;
        this.record = record;
        this.present = present;
        this.named = named;
        this.interrupted = interrupted;
        present.forEach((name, text) -> hashes.put(name, defaults.hash(name, text)));
        List<String> unedited =
                present.keySet().stream().filter(this::isAsReleased).toList();
        for (String name : unedited) {
            newestRelease.merge(Area.of(name), defaults.releaseOf(name, hashes.get(name)), Math::max);
            List<Line> lines = record.of(name);
            if (!lines.isEmpty()
                    && !isFor(lines.get(0), name)
                    && !recorded(name, 0).contains(hashes.get(name))) {
                replaced.add(name);
            }
        }
        if (!unedited.isEmpty()) {
            vote(unedited);
        }
    }

    /** A tie goes by the rules, then by all folders, and then to the newer release, which leaves more in doubt. */
    private void vote(List<String> unedited) {
        int count = defaults.releases().size();
        Map<Area, int[]> votes = new EnumMap<>(Area.class);
        Stream.of(Area.values()).forEach(area -> votes.put(area, new int[count + 1]));
        for (String name : unedited) {
            IntStream.rangeClosed(1, count)
                    .filter(release -> hashes.get(name).equals(defaults.versionIn(name, release)))
                    .forEach(release -> votes.get(Area.of(name))[release]++);
        }
        for (Area area : Area.values()) {
            Comparator<Integer> byVotes = Comparator.<Integer>comparingInt(release -> votes.get(area)[release])
                    .thenComparingInt(release -> votes.get(Area.RULES)[release])
                    .thenComparingInt(release -> votes.values().stream()
                            .mapToInt(one -> one[release])
                            .sum())
                    .thenComparingInt(release -> release);
            releaseOfMost.put(
                    area, IntStream.rangeClosed(1, count).boxed().max(byVotes).orElseThrow());
        }
    }

    /** Whether some release has shipped a file just as it is. It may still be an edit of a newer version. */
    boolean isAsReleased(String name) {
        return defaults.releaseOf(name, hashes.get(name)) != DefaultFiles.NO_RELEASE;
    }

    /** Whether a missing file is one that the site has never had. */
    boolean isNew(String name) {
        if (!record.of(name).isEmpty() && recordHolds(name)) {
            return record.of(name).get(0).isAwaited();
        }
        int newestOfAll = newestRelease.values().stream().reduce(DefaultFiles.NO_RELEASE, Math::max);
        // a folder that proves no release goes by the others, and first by the rules, so that new rules get their
        // mappings
        int proven = newestRelease.getOrDefault(Area.of(name), newestRelease.getOrDefault(Area.RULES, newestOfAll));
        return proven != DefaultFiles.NO_RELEASE && defaults.firstRelease(name) > proven;
    }

    /** The versions that a file may come from, the oldest first; none if it is the site's own. A missing file has at most one. */
    List<String> of(String name) {
        if (named.containsKey(name)) {
            return List.of(named.get(name));
        }
        List<String> recorded = recorded(name, 0);
        boolean trusted = !recorded.isEmpty() && recordHolds(name);
        List<String> expected = trusted ? recorded : ofFolder(name);
        if (!present.containsKey(name)) {
            return expected.isEmpty() ? expected : List.of(expected.get(expected.size() - 1));
        }
        if (!recorded.isEmpty() && isFor(record.of(name).get(0), name)) {
            return recorded;
        }
        List<String> beforeUpdate =
                record.of(name).size() > 1 && isFor(record.of(name).get(1), name) ? recorded(name, 1) : List.of();
        if (!beforeUpdate.isEmpty() && (interrupted || !trusted)) {
            return beforeUpdate;
        }
        if (isAsReleased(name) && expected.stream().noneMatch(version -> isOlder(name, hashes.get(name), version))) {
            return List.of(hashes.get(name));
        }
        Set<String> possible = trusted ? despiteRecord(name, recorded) : withoutRecord(name, expected, recorded);
        // git may have put back this one file, or the site may have deleted just what the update brought
        possible.addAll(beforeUpdate);
        return defaults.versions(name).stream().filter(possible::contains).toList();
    }

    private Set<String> despiteRecord(String name, List<String> recorded) {
        List<String> fitting = fitting(foreignLines(name));
        Set<String> possible = new HashSet<>(recorded);
        if (Collections.disjoint(fitting, recorded)) {
            possible.addAll(fitting);
        }
        return possible;
    }

    /** apt and earlier updates leave an edited file as it is, so it may be older than its folder. It is newer only if its text says so. */
    private Set<String> withoutRecord(String name, List<String> ofFolder, List<String> staleRecord) {
        Map<String, Long> foreign = foreignLines(name);
        List<String> fitting = fitting(foreign);
        Set<String> possible = new HashSet<>(fitting);
        for (String expected : ofFolder) {
            if (fitting.contains(expected)) {
                possible.removeIf(version -> isOlder(name, expected, version) && !staleRecord.contains(version));
            } else if (foreign.get(expected) < LINES_THAT_PROVE_AGE
                    || !fitting.stream()
                            .allMatch(version -> foreign.get(version) == 0 && isOlder(name, version, expected))) {
                possible.add(expected);
            }
        }
        FileMerge file = new FileMerge(name);
        boolean own = !isAsReleased(name)
                && possible.stream()
                        .noneMatch(version -> file.isEditOf(defaults.text(name, version), present.get(name)));
        return own ? new HashSet<>() : possible;
    }

    /** For each version, how many lines of the file it lacks although another version has them. */
    private Map<String, Long> foreignLines(String name) {
        Map<String, Set<String>> versions = defaults.versions(name).stream()
                .collect(Collectors.toMap(
                        version -> version, version -> FileMerge.bareLines(defaults.text(name, version))));
        List<String> ours = FileMerge.bareLines(present.get(name)).stream()
                .filter(line -> versions.values().stream().anyMatch(lines -> lines.contains(line)))
                .toList();
        Map<String, Long> foreign = new HashMap<>();
        versions.forEach((version, lines) -> foreign.put(
                version, ours.stream().filter(line -> !lines.contains(line)).count()));
        return foreign;
    }

    private static List<String> fitting(Map<String, Long> foreign) {
        long fewest = Collections.min(foreign.values());
        return foreign.keySet().stream()
                .filter(version -> foreign.get(version) == fewest)
                .toList();
    }

    private List<String> ofFolder(String name) {
        int release = releaseOfMost.getOrDefault(Area.of(name), DefaultFiles.NO_RELEASE);
        return Stream.ofNullable(defaults.versionIn(name, release)).toList();
    }

    /** The bases in one line of the record; none if this build does not know them all, as after a rollback. */
    private List<String> recorded(String name, int line) {
        List<Line> lines = record.of(name);
        List<String> bases = line < lines.size() && !lines.get(line).isAwaited()
                ? lines.get(line).bases()
                : List.of();
        return defaults.versions(name).containsAll(bases) ? bases : List.of();
    }

    private boolean recordHolds(String name) {
        return replaced.stream().noneMatch(other -> !other.equals(name) && Area.of(other) == Area.of(name));
    }

    private boolean isFor(Line line, String name) {
        return line.hash().equals(hashes.get(name));
    }

    private boolean isOlder(String name, String version, String other) {
        return defaults.releaseOf(name, version) < defaults.releaseOf(name, other);
    }
}
