package io.tocsin.scenario;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Collects the problems of one scenario file, at most one a place, as others there are usually its consequence. */
final class ScenarioProblems {
    private static final int MAX_PROBLEMS = 50;
    private static final int MAX_ALLOWED_SHOWN = 16;
    private static final int MAX_FOUND_LENGTH = 60;

    private final String file;
    private final List<RuleProblem> problems = new ArrayList<>();

    ScenarioProblems(String file) {
        this.file = file;
    }

    void add(SettingPlace place, String what, String hint) {
        boolean known =
                problems.stream().anyMatch(other -> other.line() == place.line() && other.column() == place.column());
        if (problems.size() < MAX_PROBLEMS && !known) {
            problems.add(
                    new RuleProblem(file, Math.max(1, place.line()), Math.max(1, place.column()), what, hint, false));
        }
    }

    /** A value of the wrong kind. */
    void expected(YamlNode node, String path, String expected) {
        add(node.place(), path + ": expected " + expected + ", found " + found(node), "");
    }

    void missing(YamlNode.Mapping mapping, String path, String expected) {
        add(mapping.place(), path + " is missing", "expected " + expected);
    }

    /** Every key that is not allowed. */
    void unknownKeys(YamlNode.Mapping mapping, Collection<String> allowed) {
        for (String key : mapping.entries().keySet()) {
            if (!allowed.contains(key)) {
                add(mapping.place(key), "unknown key \"" + shown(key) + "\"", hint(key, allowed));
            }
        }
    }

    /** A value outside of a closed choice. */
    void unknownValue(YamlNode node, String path, String value, Collection<String> allowed) {
        add(node.place(), path + ": unknown value \"" + shown(value) + "\"", hint(value, allowed));
    }

    /** The allowed word nearest to one that was found; all of them if none is near. */
    static String hint(String found, Collection<String> allowed) {
        return DidYouMean.of(Text.cut(found, MAX_FOUND_LENGTH), allowed)
                .map(near -> "did you mean " + near + "?")
                .orElseGet(() -> "allowed here: "
                        + allowed.stream().limit(MAX_ALLOWED_SHOWN).collect(Collectors.joining(", "))
                        + (allowed.size() > MAX_ALLOWED_SHOWN ? ", …" : ""));
    }

    static String found(YamlNode node) {
        if (node instanceof YamlNode.Mapping mapping) {
            return mapping.entries().isEmpty() ? "{}" : "keys";
        }
        if (node instanceof YamlNode.Sequence list) {
            return list.items().isEmpty() ? "[]" : "a list";
        }
        Object value = node.plain();
        return value == null
                ? "nothing"
                : value instanceof String text ? "\"" + shown(text) + "\"" : shown(value.toString());
    }

    private static String shown(String text) {
        return Text.clean(Text.cut(text, MAX_FOUND_LENGTH));
    }

    void throwIfAny() throws ScenarioFault {
        if (!problems.isEmpty()) {
            throw new ScenarioFault(problems.stream().sorted().toList());
        }
    }
}
