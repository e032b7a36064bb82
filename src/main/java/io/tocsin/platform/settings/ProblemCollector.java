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

    public void warning(SettingPlace place, String key, String what) {
        warnings.add(new SettingProblem(place, key, what));
    }

    public void value(String key, String shown, SettingPlace from) {
        values.put(key, new SettingValue(key, shown, from.text()));
    }

    boolean hasProblem(String key) {
        return problems.stream().anyMatch(problem -> problem.key().equals(key));
    }

    public boolean failed() {
        return !problems.isEmpty();
    }

    public List<SettingProblem> problems() {
        return once(problems);
    }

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

    public List<SettingValue> values() {
        return List.copyOf(values.values());
    }

    private static Comparator<SettingProblem> byPlace() {
        return Comparator.comparing((SettingProblem p) -> p.place().source())
                .thenComparingInt(p -> p.place().line())
                .thenComparingInt(p -> p.place().column());
    }
}
