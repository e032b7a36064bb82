package io.tocsin.platform.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Collects the problems, warnings and values that are found while the configuration is read. */
public final class ProblemCollector {
    private static final Pattern DERIVED = Pattern.compile("receivers\\.[^:]+:\\w+=");

    private final List<SettingProblem> problems = new ArrayList<>();
    private final List<SettingProblem> warnings = new ArrayList<>();
    private final Map<String, SettingValue> values = new LinkedHashMap<>();
    private final Set<String> unreadable = new HashSet<>();

    /** Reports a mistake in a dotted key, unless that key or a section above it has the wrong form already. */
    public void problem(SettingPlace place, String key, String what) {
        if (unreadable.stream().noneMatch(above -> (key + ".").startsWith(above + "."))) {
            problems.add(new SettingProblem(place, key, what));
        }
    }

    /** Reports a value of the wrong form. What follows from that, such as keys that are missing in it, is not reported. */
    void wrongForm(SettingPlace place, String key, String what) {
        problem(place, key, what);
        unreadable.add(key);
    }

    /** Reports that the value of a dotted key is allowed but probably not intended. */
    public void warning(SettingPlace place, String key, String what) {
        warnings.add(new SettingProblem(place, key, what));
    }

    /** Records the value in force of a dotted key, as it may be shown. A later call for that key replaces it. */
    public void value(String key, String shown, SettingPlace from) {
        values.put(key, new SettingValue(key, shown, from.text()));
    }

    boolean hasProblem(String key) {
        return problems.stream().anyMatch(problem -> problem.key().equals(key));
    }

    /** Whether a mistake was reported; warnings do not count. */
    public boolean failed() {
        return !problems.isEmpty();
    }

    /** The mistakes, each once, in the order of their places. */
    public List<SettingProblem> problems() {
        return once(problems);
    }

    /** The warnings, each once, in the order of their places. */
    public List<SettingProblem> warnings() {
        return once(warnings);
    }

    /** In the order of their places. Receivers that are derived for a label do not repeat what is wrong with their origin. */
    private static List<SettingProblem> once(List<SettingProblem> all) {
        return all.stream()
                .distinct()
                .filter(one -> !DERIVED.matcher(one.key()).lookingAt()
                        || all.stream()
                                .noneMatch(other -> other.place().equals(one.place())
                                        && other.what().equals(one.what())
                                        && !DERIVED.matcher(other.key()).lookingAt()))
                .sorted(byPlace())
                .toList();
    }

    /** The values in force, in the order in which their keys were first read. */
    public List<SettingValue> values() {
        return List.copyOf(values.values());
    }

    private static Comparator<SettingProblem> byPlace() {
        return Comparator.comparing((SettingProblem p) -> p.place().source())
                .thenComparingInt(p -> p.place().line())
                .thenComparingInt(p -> p.place().column());
    }
}
