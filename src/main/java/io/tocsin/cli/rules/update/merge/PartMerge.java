package io.tocsin.cli.rules.update.merge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The three-way merge of a file, part by part.
 *
 * <pre>
 * the site has   we have              the result has
 * deleted it     folded it elsewhere  a conflict
 * deleted it     done anything else   nothing
 * left it        removed it           only the site's comments on it
 * changed it     removed it           a conflict
 * changed it     changed or left it   what the syntax merges
 * added it       added it too         a conflict, unless both mean the same
 * </pre>
 */
final class PartMerge {
    /** A part that is gone and a new one count as one renamed part from this {@linkplain Part#likeness likeness} on. */
    private static final double MIN_LIKENESS = 0.7;

    private final Syntax syntax;

    // each by the key that its parts have in the base, in the order of its file
    private final Map<String, Part> base;
    private final Map<String, Part> site;
    private final Map<String, Part> ours;

    /** @param moved the keys of the parts that we have moved to other files, which the caller follows there */
    PartMerge(Syntax syntax, String base, String site, String ours, Set<String> moved) throws Conflict {
        this.syntax = syntax;
        this.base = byKey(syntax.parts(base));
        this.site = byKeyOfBase(this.base, syntax.parts(site));
        moved.forEach(this.base::remove);
        moved.forEach(this.site::remove);
        this.ours = byKeyOfBase(this.base, syntax.parts(ours));
    }

    static Map<String, Part> byKey(List<Part> parts) {
        return parts.stream()
                .collect(Collectors.toMap(Part::key, part -> part, (one, same) -> one, LinkedHashMap::new));
    }

    /** Gives each renamed part its former key. The most alike are paired first. */
    static Map<String, Part> byKeyOfBase(Map<String, Part> base, List<Part> parts) {
        record Pair(String former, String present, double likeness) {}
        Set<String> keys = byKey(parts).keySet();
        List<Pair> pairs = base.values().stream()
                .filter(gone -> !keys.contains(gone.key()))
                .flatMap(gone -> parts.stream()
                        .filter(added -> !base.containsKey(added.key()))
                        .map(added -> new Pair(gone.key(), added.key(), gone.likeness(added))))
                .filter(pair -> pair.likeness >= MIN_LIKENESS)
                .sorted(Comparator.comparingDouble(Pair::likeness).reversed())
                .toList();
        Map<String, String> formerKeys = new HashMap<>();
        for (Pair pair : pairs) {
            if (!formerKeys.containsValue(pair.former)) {
                formerKeys.putIfAbsent(pair.present, pair.former);
            }
        }
        Map<String, Part> byKey = new LinkedHashMap<>();
        parts.forEach(part -> byKey.put(formerKeys.getOrDefault(part.key(), part.key()), part));
        return byKey;
    }

    String text() throws Conflict {
        for (String key : base.keySet()) {
            if (!site.containsKey(key) && !ours.containsKey(key)) {
                requireNotFolded(base.get(key));
            }
        }
        Set<String> formerComments = new HashSet<>();
        base.values().forEach(part -> formerComments.addAll(part.above().wording()));
        List<Part> result = new ArrayList<>();
        List<String> orphans = new ArrayList<>();
        for (String key : order()) {
            Part former = base.get(key);
            Part edited = site.get(key);
            Part shipped = ours.get(key);
            if (former != null && shipped == null) {
                if (!edited.words().equals(former.words())) {
                    throw new Conflict("you have changed " + edited.title() + ", which we have removed or replaced");
                }
                orphans.addAll(edited.above().commentsBeyond(formerComments));
                orphans.addAll(syntax.commentsInside(edited, former));
            } else {
                Part part = former == null ? added(edited, shipped) : merged(syntax, former, edited, shipped);
                result.add(part.with(part.above().below(orphans), part.code()));
                orphans.clear();
            }
        }
        return written(result);
    }

    static Part merged(Syntax syntax, Part base, Part site, Part ours) throws Conflict {
        return ours.with(Gap.merged(base.above(), site.above(), ours.above()), syntax.merged(base, site, ours));
    }

    private Part added(Part edited, Part shipped) throws Conflict {
        if (edited == null) {
            requireAlertNotDeleted(shipped);
            return shipped;
        }
        if (shipped != null && !shipped.words().equals(edited.words())) {
            throw new Conflict("we have added " + shipped.title() + " too, and yours differs");
        }
        return shipped == null
                ? edited
                : edited.with(Gap.merged(Gap.NONE, edited.above(), shipped.above()), edited.code());
    }

    /** What a part did that both have deleted may return with our change of a related one, as when a rule has become a {@code staysWhile}. */
    private void requireNotFolded(Part deleted) throws Conflict {
        for (String key : ours.keySet()) {
            Part shipped = ours.get(key);
            boolean staysAway = base.containsKey(key) && !site.containsKey(key);
            boolean isNews = Stream.of(base.get(key), site.get(key))
                    .noneMatch(known -> known != null && known.words().equals(shipped.words()));
            if (isNews && !staysAway && shipped.isRelatedTo(deleted)) {
                throw new Conflict(
                        "you have deleted " + deleted.title() + ", which we may have folded into " + shipped.title());
            }
        }
    }

    /** A further row of ours would bring back an alert whose rows the site has all deleted. */
    private void requireAlertNotDeleted(Part added) throws Conflict {
        String alert = added.family();
        List<String> formerRows = base.values().stream()
                .filter(part -> alert != null && alert.equals(part.family()))
                .map(Part::key)
                .toList();
        if (!formerRows.isEmpty() && formerRows.stream().noneMatch(site::containsKey)) {
            throw new Conflict("you have deleted the alert " + alert + ", and we have added " + added.title());
        }
    }

    /**
     * The keys in our order, unless the site has changed its own. The first row that fits a node counts, so a row that the site has
     * added stays before all rows that followed it.
     */
    private List<String> order() {
        boolean reordered = !common(site, base).equals(common(base, site));
        List<String> leading = List.copyOf((reordered ? site : ours).keySet());
        List<String> others = List.copyOf((reordered ? ours : site).keySet());
        Map<String, Integer> places = new HashMap<>();
        leading.forEach(key -> places.put(key, places.size()));
        int[] firstOfFollowing = new int[others.size() + 1];
        firstOfFollowing[others.size()] = leading.size();
        for (int at = others.size() - 1; at >= 0; at--) {
            firstOfFollowing[at] =
                    Math.min(firstOfFollowing[at + 1], places.getOrDefault(others.get(at), leading.size()));
        }
        Map<Integer, List<String>> insertedBefore = new HashMap<>();
        for (int at = 0, place = 0; at < others.size(); at++) {
            if (places.containsKey(others.get(at))) {
                place = places.get(others.get(at)) + 1;
            } else {
                place = Math.min(place, firstOfFollowing[at]);
                insertedBefore.computeIfAbsent(place, any -> new ArrayList<>()).add(others.get(at));
            }
        }
        // both files have the same last part, so nothing is inserted after it
        List<String> order = new ArrayList<>();
        for (String key : leading) {
            order.addAll(insertedBefore.getOrDefault(places.get(key), List.of()));
            order.add(key);
        }
        order.removeIf(key -> base.containsKey(key) && !site.containsKey(key));
        return order;
    }

    private static List<String> common(Map<String, Part> one, Map<String, Part> other) {
        return one.keySet().stream().filter(other::containsKey).toList();
    }

    /** Each part begins a line, and the file ends with a line end. */
    static String written(List<Part> parts) {
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            String above = part.above().text();
            boolean glued = !text.isEmpty() && (above.isEmpty() || !Character.isWhitespace(above.charAt(0)));
            text.append(glued ? "\n" : "").append(above).append(part.code());
        }
        return text.toString().isBlank() ? "" : text + (text.charAt(text.length() - 1) == '\n' ? "" : "\n");
    }
}
