package io.tocsin.cli.rules.update;

import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import io.tocsin.cli.rules.update.UpdatePlan.Outcome;
import io.tocsin.cli.rules.update.merge.Conflict;
import io.tocsin.cli.rules.update.merge.FileMerge;
import io.tocsin.evaluate.earlier.SplitDefaults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides what would become of each file by itself, and then takes the edits of moved rules to their new files. It reads no folder. */
final class UpdatePlanner {
    private final DefaultFiles defaults;
    private final Map<String, String> present;
    private final Bases bases;
    private final Set<String> taken;

    private final Map<String, Entry> entries = new TreeMap<>();
    private final List<Move> moves = new ArrayList<>();

    /** By the key of a rule or row, the file that has it in this build; null until it is needed. */
    private Map<String, String> shippedIn;

    /** @param taken the names of files that get the default although they were edited or deleted */
    UpdatePlanner(DefaultFiles defaults, Map<String, String> present, Bases bases, Set<String> taken) {
        this.defaults = defaults;
        this.present = present;
        this.bases = bases;
        this.taken = taken;
    }

    /** Plans for the default files of some names, given the record that the folders have now. Call it once. */
    UpdatePlan plan(Collection<String> names, BaseRecord record) {
        Map<String, List<String>> found = new TreeMap<>();
        for (String name : names) {
            found.put(name, bases.of(name));
            if (!Objects.equals(present.get(name), defaults.text(name))) {
                entries.put(name, alone(name, found.get(name)));
            } else if (present.containsKey(name)) {
                found.put(name, List.of(defaults.hash(name, present.get(name))));
            } else {
                // it is gone on both sides, but the site may have deleted it before we moved its rules
                movesOutOf(name, texts(name, bases.isNew(name) ? List.of() : found.get(name)));
            }
        }
        moves.removeIf(move -> !present.containsKey(move.from()) && hasArrived(move, found.get(move.to())));
        moves.forEach(move -> follow(move, texts(move.from(), found.get(move.from()))));
        return new UpdatePlan(List.copyOf(entries.values()), List.copyOf(moves), recorded(found, record))
                .withoutLoneChanges();
    }

    private Entry alone(String name, List<String> versions) {
        String text = present.get(name);
        String shipped = defaults.text(name);
        if (text == null) {
            boolean added = taken.contains(name) || bases.isNew(name) && !wasSplitOffADeletedFile(name);
            movesOutOf(name, texts(name, added ? List.of() : versions));
            return new Entry(name, added ? Outcome.ADDED : Outcome.DELETED, null, shipped, null);
        }
        Entry replaced = new Entry(name, shipped == null ? Outcome.REMOVED : Outcome.REPLACED, text, shipped, null);
        if (versions.isEmpty()) {
            return taken.contains(name) ? replaced : new Entry(name, Outcome.EDITED, text, shipped, null);
        }
        List<String> texts = texts(name, versions);
        Set<String> moved = movesOutOf(name, texts);
        if (taken.contains(name)) {
            return replaced;
        }
        Merge merge = Merge.of(name, texts, text, shipped == null ? "" : shipped, moved);
        if (merge.text() != null && merge.base().equals(text) || shipped == null && "".equals(merge.text())) {
            return replaced;
        }
        if (shipped == null) {
            return new Entry(name, Outcome.EDITED, text, null, null);
        }
        boolean changes = merge.text() != null && !merge.text().equals(text);
        return new Entry(name, changes ? Outcome.MERGED : Outcome.EDITED, text, shipped, merge);
    }

    private boolean wasSplitOffADeletedFile(String name) {
        String rules = Area.RULES.prefix;
        String origin = name.startsWith(rules) ? SplitDefaults.originOf(name.substring(rules.length())) : null;
        return origin != null
                && !present.containsKey(rules + origin)
                && !taken.contains(rules + origin)
                && !bases.isNew(rules + origin);
    }

    private List<String> texts(String name, List<String> versions) {
        return versions.stream()
                .map(version -> present.containsKey(name) && version.equals(defaults.hash(name, present.get(name)))
                        ? present.get(name)
                        : defaults.text(name, version))
                .toList();
    }

    /** Notes what we have moved out of a file since any of its possible bases, and returns its keys. */
    private Set<String> movesOutOf(String name, List<String> baseTexts) {
        String shipped = Objects.requireNonNullElse(defaults.text(name), "");
        if (baseTexts.stream().allMatch(shipped::equals)) {
            return Set.of();
        }
        FileMerge file = new FileMerge(name);
        Set<String> stayed = file.keys(shipped);
        // what only an older base has was moved by an earlier release, so it counts only if the site still has it here
        Set<String> kept = new HashSet<>(file.keys(last(baseTexts)));
        kept.addAll(file.keys(present.getOrDefault(name, "")));
        List<Move> found = baseTexts.stream()
                .flatMap(base -> file.keys(base).stream())
                .distinct()
                .filter(kept::contains)
                .filter(key -> !stayed.contains(key) && shippedIn().containsKey(key))
                .map(key -> new Move(key, name, shippedIn().get(key)))
                .toList();
        moves.addAll(found);
        return found.stream().map(Move::key).collect(Collectors.toSet());
    }

    private Map<String, String> shippedIn() {
        if (shippedIn == null) {
            shippedIn = new HashMap<>();
            defaults.names().stream()
                    .filter(name -> defaults.text(name) != null)
                    .forEach(name -> new FileMerge(name)
                            .keys(defaults.text(name))
                            .forEach(key -> shippedIn.putIfAbsent(key, name)));
        }
        return shippedIn;
    }

    /** Whether the site has got the new file of a rule before, or asks for it. Then its deletion of the former file no longer counts. */
    private boolean hasArrived(Move move, List<String> versionsOfTarget) {
        return present.containsKey(move.to())
                && (taken.contains(move.to())
                        || texts(move.to(), versionsOfTarget).stream()
                                .anyMatch(base ->
                                        new FileMerge(move.to()).keys(base).contains(move.key())));
    }

    private void follow(Move move, List<String> baseTexts) {
        Entry source = entries.get(move.from());
        String shipped = defaults.text(move.to());
        Entry target = entries.getOrDefault(move.to(), new Entry(move.to(), Outcome.REPLACED, shipped, shipped, null));
        boolean sourceStays = source != null && source.present() != null && !source.becomesCurrent();
        if (taken.contains(move.from()) || sourceStays || !target.becomesCurrent()) {
            return;
        }
        String before = target.outcome().changes() ? target.result() : target.present();
        try {
            String after = followed(move, baseTexts, before);
            if (!after.equals(before)) {
                Merge merge = new Merge(
                        target.merge() == null ? shipped : target.merge().base(), after, null, List.of());
                Outcome outcome = after.equals(target.present()) ? Outcome.EDITED : Outcome.MERGED;
                entries.put(move.to(), new Entry(move.to(), outcome, target.present(), shipped, merge));
            }
        } catch (Conflict conflict) {
            Entry blamed = present.containsKey(move.from()) ? source : target;
            String base = blamed == source ? last(baseTexts) : shipped;
            Merge refused =
                    new Merge(base, null, conflict.getMessage() + ", which has moved to " + move.to(), List.of());
            entries.put(
                    blamed.name(),
                    new Entry(blamed.name(), Outcome.EDITED, blamed.present(), blamed.shipped(), refused));
        }
    }

    /**
     * The target with the site's edit of a moved rule. All possible bases have to agree: a file that lacks the rule may have lost it
     * by an edit, or come from a release that did not have it yet.
     */
    private String followed(Move move, List<String> baseTexts, String target) throws Conflict {
        FileMerge file = new FileMerge(move.from());
        String site = present.getOrDefault(move.from(), "");
        boolean hasIt = file.keys(site).contains(move.key());
        List<String> results = new ArrayList<>();
        for (String base : baseTexts.contains(site) ? List.of(site) : baseTexts) {
            if (file.keys(base).contains(move.key())) {
                results.add(file.follow(move.key(), base, site, target));
            } else if (!hasIt) {
                results.add(target);
            }
        }
        String newest = results.isEmpty() ? target : last(results);
        if (results.stream().allMatch(other -> file.differences(other, newest).isEmpty())) {
            return newest;
        }
        if (!present.containsKey(move.from())) {
            // no file could be kept instead, and a rule too many loses no page
            return target;
        }
        throw new Conflict("it is not certain which release it comes from, and so whether you have changed "
                + String.join(
                        ", ",
                        results.stream()
                                .flatMap(other -> file.differences(other, newest).stream())
                                .distinct()
                                .toList()));
    }

    /** The record for the files as they are now. That of a deleted file stays, as it tells that the site has had it. */
    private BaseRecord recorded(Map<String, List<String>> found, BaseRecord former) {
        Map<String, List<BaseRecord.Line>> lines = new TreeMap<>();
        found.forEach((name, versions) -> {
            if (!present.containsKey(name)) {
                if (bases.isNew(name) && defaults.text(name) != null) {
                    lines.put(name, List.of(BaseRecord.Line.awaiting(DefaultFiles.hash(defaults.text(name)))));
                } else if (former.of(name).stream().anyMatch(line -> !line.isAwaited())) {
                    lines.put(name, former.of(name));
                }
            } else if (!versions.isEmpty()) {
                BaseRecord.Line line = new BaseRecord.Line(versions, defaults.hash(name, present.get(name)));
                boolean same = former.of(name).stream().limit(1).anyMatch(line::equals);
                lines.put(name, same ? former.of(name) : List.of(line));
            }
        });
        return new BaseRecord(lines, former.problems());
    }

    private static String last(List<String> texts) {
        return texts.get(texts.size() - 1);
    }
}
