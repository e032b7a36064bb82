package io.tocsin.evaluate.parse;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Warns of files in a rules folder that Drools takes for rules and Tocsin does not read. */
final class UnreadFiles {
    private static final Map<String, String> HINTS = new HashMap<>();

    static {
        add(
                ".xlsx .xlsm .xls .ods .gdst .template .drt",
                "save thresholds or routes as a .csv table, and write other rules as .drl");
        add(".dsl .dslr .rdslr", "write the rules as .drl, with a function for each phrase that they share");
        add(".dmn", "write its decision table as a .csv table of thresholds or routes, or as rules in a .drl file");
        add(".rdrl .drlx .xdrl .tdrl .gdrl", "write the rules as DRL in a file that ends in .drl");
        add(
                ".bpmn .bpmn2 .rf .drf .pmml .scgd",
                "write rules in a .drl file; Escalation and Recovery describe what follows an alert");
    }

    private UnreadFiles() {}

    private static void add(String endings, String hint) {
        for (String ending : endings.split(" ")) {
            HINTS.put(ending, hint);
        }
    }

    /**
     * The warnings about a folder. A file beside a rule file of the same name is taken for its source, and gets none. Blocks.
     *
     * @param read the names of the rule files
     */
    static List<RuleProblem> warnings(Path folder, boolean alone, Collection<String> read) {
        List<String> stems = read.stream().map(UnreadFiles::stem).toList();
        return RuleFolderListing.of(folder, alone, HINTS.keySet().toArray(String[]::new)).files().keySet().stream()
                .filter(name -> !stems.contains(stem(name)) && !isLockFile(name))
                .map(name -> {
                    String ending = name.substring(stem(name).length()).toLowerCase(Locale.ROOT);
                    String what = "is ignored, as " + ending + " files are not read";
                    return RuleProblem.error(name, 1, 1, what, HINTS.get(ending))
                            .asWarning();
                })
                .toList();
    }

    private static String stem(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    /** Excel keeps such a file beside each that is open. */
    private static boolean isLockFile(String name) {
        return name.startsWith("~$", name.lastIndexOf('/') + 1);
    }
}
