package io.tocsin.evaluate.earlier;

import io.tocsin.evaluate.parse.RuleProblem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Leaves out a default file that was split off another one, while that other file is deleted or still has its rules. Package managers
 * and git add the new file whatever a site has done to the old one, and a rule that is there twice would keep the whole folder from
 * compiling.
 */
public final class SplitDefaults {
    private static final String ORIGIN = "cause/likely.drl";
    private static final List<String> PARTS =
            List.of("etcd/likely.drl", "mongodb/likely.drl", "program/likely.drl", "proxmox/likely.drl");

    /** The fact by which the parts hand their links to the origin. */
    private static final String LINK = "LikelyLink";

    private static final Pattern DECLARES_LINK = Pattern.compile("(?m)^[ \\t]*+declare\\s++" + LINK + "\\b");
    private static final Pattern DEFINITION =
            Pattern.compile("(?m)^(?:rule \"[^\"\\n]++\"|declare \\w++|function [^(\\n]++)");

    private final Map<String, String> texts;
    private final List<RuleProblem> warnings = new ArrayList<>();

    /** Of the texts of a folder, by file name. */
    public SplitDefaults(Map<String, String> written) {
        texts = new LinkedHashMap<>(written);
        PARTS.stream().filter(written::containsKey).forEach(this::leaveOutIfInTheWay);
    }

    /**
     * The default file without which another one has no effect; null if there is none.
     *
     * @param file a rule file or its scenario, by its path below the rules folder
     */
    public static String originOf(String file) {
        return PARTS.contains(file.replace(".scenario.yaml", ".drl")) ? ORIGIN : null;
    }

    private void leaveOutIfInTheWay(String part) {
        String text = texts.get(part);
        Set<String> twice = new TreeSet<>(definitions(text));
        twice.retainAll(definitions(texts.getOrDefault(ORIGIN, "")));
        if (!twice.isEmpty()) {
            leaveOut(
                    part,
                    ORIGIN + " still has its rules",
                    "run \"tocsin rules update\", or delete these there: " + String.join(", ", twice));
        } else if (text.contains("new " + LINK + "(")
                && texts.values().stream()
                        .noneMatch(one ->
                                one.contains(LINK) && DECLARES_LINK.matcher(one).find())) {
            leaveOut(part, ORIGIN + " is missing", "delete this file and its scenario too, or restore that one");
        }
    }

    private static Set<String> definitions(String text) {
        return DEFINITION.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private void leaveOut(String part, String why, String hint) {
        texts.remove(part);
        warnings.add(RuleProblem.error(part, 1, 1, "this file has no effect, as " + why, hint)
                .asWarning());
    }

    /** The texts of the folder, without the files that are left out. */
    public Map<String, String> texts() {
        return texts;
    }

    /** One for each file that is left out. */
    public List<RuleProblem> warnings() {
        return warnings;
    }
}
