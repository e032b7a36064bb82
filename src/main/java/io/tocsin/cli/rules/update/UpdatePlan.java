package io.tocsin.cli.rules.update;

import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an update does with each default file that is not up to date. A rule and its scenario change together or not at all, and so do the
 * two files of a {@link Move}.
 *
 * @param entries sorted by name
 * @param moves what we have moved from one of these files to another
 * @param found the bases of the files before the update
 */
public record UpdatePlan(List<Entry> entries, List<Move> moves, BaseRecord found) {
    /** What becomes of a file. */
    public enum Outcome {
        /** It is as an earlier release shipped it, or the user has asked for the default. */
        REPLACED,
        /** It was edited, and gets the changes of the default too. */
        MERGED,
        /** It is later than the release of its folder, or the user has asked for it. */
        ADDED,
        /** It is as an earlier release shipped it, and no longer a default. */
        REMOVED,
        /** It stays, as it was edited, and the default has not changed since or cannot be merged. */
        EDITED,
        /** It stays, as a file that it changes together with was edited or deleted. */
        PAIRED,
        /** It stays away, as the user has deleted it or has never taken any default. */
        DELETED;

        /** Whether the update writes or removes the file. */
        public boolean changes() {
            return this == REPLACED || this == MERGED || this == ADDED || this == REMOVED;
        }
    }

    /**
     * One file.
     *
     * @param name such as {@code rules/threshold/cpu.drl}
     * @param present its text in the installation; null if it is missing
     * @param shipped its text in this build; null if there is none
     * @param merge null unless it is an edit of a version of the default, or gets the edit of a rule that has moved there
     */
    public record Entry(String name, Outcome outcome, String present, String shipped, Merge merge) {
        /** What is written if the file changes; null if it is removed. */
        String result() {
            return outcome == Outcome.MERGED ? merge.text() : shipped;
        }

        /** What a rule and its scenario have in common: the name of the scenario. */
        String pair() {
            return ScenarioFile.beside(name);
        }

        /** Whether it is the default of this build after the update, with or without an edit. */
        boolean becomesCurrent() {
            return outcome.changes() || outcome == Outcome.EDITED && merge != null && merge.objection() == null;
        }

        private Entry heldBack() {
            return outcome.changes() ? new Entry(name, Outcome.PAIRED, present, shipped, merge) : this;
        }

        private Entry kept(String objection) {
            return merge == null
                    ? heldBack()
                    : new Entry(name, Outcome.EDITED, present, shipped, merge.refused(objection));
        }
    }

    /**
     * Plans the update of an installation, or the rest of an interrupted one. Blocks.
     *
     * @param taken the names of files that get the default although they were edited or deleted
     * @param named by the name of a file, the {@linkplain DefaultFiles#versionIn(String, String) version} that the user says it is from
     * @throws IOException if a file cannot be read
     */
    public static UpdatePlan of(
            Installation site, DefaultFiles defaults, Collection<String> taken, Map<String, String> named)
            throws IOException {
        List<String> names = site.names(defaults);
        Map<String, String> present = site.read(names);
        Optional<UpdateJournal> journal = UpdateJournal.read(site);
        Set<String> wanted = new HashSet<>(taken);
        // the files that an interrupted update has written prove this release, so those still to add would look deleted
        journal.ifPresent(unfinished -> wanted.addAll(unfinished.open(present)));
        BaseRecord record = BaseRecord.read(site);
        Bases bases = new Bases(defaults, record, present, named, journal.isPresent());
        return new UpdatePlanner(defaults, present, bases, wanted).plan(names, record);
    }

    /** The same if the user has asked for nothing. */
    public static UpdatePlan of(Installation site, DefaultFiles defaults) throws IOException {
        return of(site, defaults, List.of(), Map.of());
    }

    /** The same plan, in which no file changes while one that it goes together with stays behind. */
    UpdatePlan withoutLoneChanges() {
        List<Entry> next = entries.stream()
                .map(one -> one.outcome().changes() && !holdingBack(one).isEmpty() ? one.heldBack() : one)
                .toList();
        return next.equals(entries) ? this : new UpdatePlan(next, moves, found).withoutLoneChanges();
    }

    /** The files that a file goes together with, and that stay behind. */
    private List<Entry> holdingBack(Entry file) {
        String pair = file.pair();
        return entries.stream()
                .filter(other -> other != file && !other.becomesCurrent())
                .filter(other -> other.pair().equals(pair) || moves.stream().anyMatch(move -> ties(move, file, other)))
                .toList();
    }

    /** A file that the site has deleted does not keep its rules' new file away, which gets them deleted too. */
    private static boolean ties(Move move, Entry file, Entry other) {
        return move.from().equals(file.name()) && move.to().equals(other.name())
                || move.to().equals(file.name()) && move.from().equals(other.name()) && other.present() != null;
    }

    /** The files about which the user has to decide: edited ones that lack our changes, and deleted ones that hold others back. */
    public List<Entry> kept() {
        Set<Entry> causes = with(Outcome.PAIRED).stream()
                .flatMap(paired -> causesOf(paired).stream())
                .collect(Collectors.toSet());
        return entries.stream()
                .filter(one -> one.outcome() == Outcome.EDITED && !one.becomesCurrent() || causes.contains(one))
                .toList();
    }

    /** The files that would change but for one of the {@link #kept}. */
    public List<Entry> heldBackBy(Entry kept) {
        return with(Outcome.PAIRED).stream()
                .filter(paired -> causesOf(paired).contains(kept))
                .toList();
    }

    /** The edited or deleted files because of which a {@link Outcome#PAIRED} one stays, directly or through others. */
    private List<Entry> causesOf(Entry paired) {
        List<Entry> reached = new ArrayList<>(List.of(paired));
        for (int at = 0; at < reached.size(); at++) {
            if (reached.get(at).outcome() == Outcome.PAIRED) {
                holdingBack(reached.get(at)).stream()
                        .filter(other -> !reached.contains(other))
                        .forEach(reached::add);
            }
        }
        return reached.stream().filter(one -> one.outcome() != Outcome.PAIRED).toList();
    }

    /** The versions that a file may come from, the oldest first. */
    public List<String> basesOf(Entry file) {
        return found.of(file.name()).stream()
                .limit(1)
                .flatMap(line -> line.bases().stream())
                .toList();
    }

    /** For each folder whose record of bases was ignored, a sentence that says why. */
    public List<String> ignoredRecords() {
        return found.problems();
    }

    /** The record after the update. The base of a file changes only if it now has all our changes. */
    BaseRecord record() {
        Map<String, List<BaseRecord.Line>> lines = new TreeMap<>(found.lines());
        for (Entry one : entries) {
            if (one.becomesCurrent() && one.shipped() != null) {
                String text = one.outcome().changes() ? one.result() : one.present();
                BaseRecord.Line after =
                        new BaseRecord.Line(List.of(DefaultFiles.hash(one.shipped())), DefaultFiles.hash(text));
                Stream<BaseRecord.Line> before = found.of(one.name()).stream()
                        .filter(line -> !line.isAwaited() && !line.hash().equals(after.hash()))
                        .limit(1);
                lines.put(one.name(), Stream.concat(Stream.of(after), before).toList());
            }
        }
        return new BaseRecord(lines, List.of());
    }

    /** The {@linkplain Entry#pair pairs} in which an edit meets a change of ours, except runbooks, which can break nothing. */
    List<String> mergedPairs() {
        Set<String> changing = changes().stream().map(Entry::pair).collect(Collectors.toSet());
        return entries.stream()
                .filter(one -> one.merge() != null && Area.of(one.name()) != Area.RUNBOOKS)
                .map(Entry::pair)
                .filter(changing::contains)
                .distinct()
                .toList();
    }

    /** The same plan, in which some of the {@link #mergedPairs} stay as they are, each for a reason. */
    UpdatePlan keeping(Map<String, String> objections) {
        List<Entry> kept = entries.stream()
                .map(one -> objections.containsKey(one.pair()) ? one.kept(objections.get(one.pair())) : one)
                .toList();
        return new UpdatePlan(kept, moves, found).withoutLoneChanges();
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
