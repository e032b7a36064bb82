package io.tocsin.cli.rules.update;

import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What an update does with each default file that is not up to date. A rule and its scenario change together or not at all.
 *
 * @param entries sorted by name, with a rule next to its scenario
 */
public record UpdatePlan(List<Entry> entries) {
    /** What becomes of a file. */
    public enum Outcome {
        /** It is as an earlier release shipped it, or the user has asked for the default. */
        REPLACED,
        /** It is later than the release of its folder, or the user has asked for it. */
        ADDED,
        /** It is as an earlier release shipped it, and no longer a default. */
        REMOVED,
        /** It stays, as no release shipped it like this. */
        EDITED,
        /** It stays, as the rule or scenario that belongs to it was edited or deleted. */
        PAIRED,
        /** It stays away, as the user has deleted it or has never taken any default. */
        DELETED;

        /** Whether the update writes or removes the file. */
        public boolean changes() {
            return this == REPLACED || this == ADDED || this == REMOVED;
        }
    }

    /**
     * One file.
     *
     * @param name such as {@code rules/threshold/cpu.drl}
     * @param present its text in the installation; null if it is missing
     * @param shipped its text in this build; null if there is none
     */
    public record Entry(String name, Outcome outcome, String present, String shipped) {}

    /**
     * Plans the update of an installation, or the rest of an interrupted one. Blocks.
     *
     * @param taken the names of files that get the default although they were edited or deleted
     * @throws IOException if a file cannot be read
     */
    public static UpdatePlan of(Installation site, DefaultFiles defaults, Collection<String> taken) throws IOException {
        List<String> names = site.names(defaults);
        Map<String, String> present = site.read(names);
        Set<String> wanted = new HashSet<>(taken);
        // the files that an interrupted update has written prove this release, so those still to add would look deleted
        UpdateJournal.read(site).ifPresent(journal -> wanted.addAll(journal.open(present)));
        return of(names, present, defaults, wanted);
    }

    static UpdatePlan of(
            Collection<String> names, Map<String, String> present, DefaultFiles defaults, Set<String> taken) {
        Map<Area, Integer> proven = new EnumMap<>(Area.class);
        present.forEach((name, text) -> proven.merge(Area.of(name), defaults.releaseOf(name, text), Math::max));
        proven.values().removeIf(release -> release == DefaultFiles.NO_RELEASE);
        Map<String, List<String>> pairs =
                names.stream().collect(Collectors.groupingBy(ScenarioFile::beside, TreeMap::new, Collectors.toList()));
        List<Entry> entries = new ArrayList<>();
        for (List<String> pair : pairs.values()) {
            int release = releaseOf(Area.of(pair.get(0)), proven);
            List<Entry> outdated = pair.stream()
                    .filter(name -> !Objects.equals(present.get(name), defaults.text(name)))
                    .map(name -> alone(name, present.get(name), defaults, release, taken.contains(name)))
                    .toList();
            boolean together = outdated.stream().allMatch(one -> one.outcome().changes());
            for (Entry one : outdated) {
                boolean heldBack = !together && one.outcome().changes();
                entries.add(heldBack ? new Entry(one.name(), Outcome.PAIRED, one.present(), one.shipped()) : one);
            }
        }
        return new UpdatePlan(List.copyOf(entries));
    }

    /** A folder that proves no release goes by the others, and first by the rules, so that new rules get their mappings. */
    private static int releaseOf(Area area, Map<Area, Integer> proven) {
        int newest = proven.values().stream().reduce(DefaultFiles.NO_RELEASE, Math::max);
        return proven.getOrDefault(area, proven.getOrDefault(Area.RULES, newest));
    }

    /** What would become of a file if no other belonged to it. */
    private static Entry alone(String name, String present, DefaultFiles defaults, int provenRelease, boolean taken) {
        Outcome outcome;
        if (present == null) {
            boolean later = provenRelease != DefaultFiles.NO_RELEASE && defaults.firstRelease(name) > provenRelease;
            outcome = taken || later ? Outcome.ADDED : Outcome.DELETED;
        } else if (!taken && defaults.releaseOf(name, present) == DefaultFiles.NO_RELEASE) {
            outcome = Outcome.EDITED;
        } else {
            outcome = defaults.text(name) == null ? Outcome.REMOVED : Outcome.REPLACED;
        }
        return new Entry(name, outcome, present, defaults.text(name));
    }

    /** The files that are written or removed. */
    public List<Entry> changes() {
        return entries.stream().filter(one -> one.outcome().changes()).toList();
    }

    /** The files with one outcome. */
    public List<Entry> with(Outcome outcome) {
        return entries.stream().filter(one -> one.outcome() == outcome).toList();
    }
}
