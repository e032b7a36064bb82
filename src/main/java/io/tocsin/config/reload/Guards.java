package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFolderListing;
import io.tocsin.evaluate.rules.RuleProblem;
import io.tocsin.model.FileText;
import io.tocsin.monitor.scenario.CaseThreads;
import io.tocsin.monitor.scenario.GuardCheck;
import io.tocsin.monitor.scenario.ScenarioFile;
import io.tocsin.monitor.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Remembers the guards that came with the rules in force, and has edits {@linkplain GuardCheck checked} against them. Blocks. */
final class Guards {
    private static final Duration MAX_ACTION_TIME = Duration.ofSeconds(10);

    private final Path folder;
    private final GuardCheck check = new GuardCheck(new CaseThreads(MAX_ACTION_TIME));
    private Map<String, String> inForce = Map.of();
    private Map<String, String> edited;

    /** Takes the guards of a rules folder as those in force. */
    Guards(Path folder) {
        this.folder = folder;
        inForce = read();
        edited = inForce;
    }

    /** Reads the guards of an edit, and returns its problems; none if it is forced. */
    List<RuleProblem> judge(RuleSet before, RuleSet after, boolean force) {
        edited = read();
        return force
                ? List.of()
                : check.judge(new GuardCheck.Version(before, inForce), new GuardCheck.Version(after, edited));
    }

    /** Puts the guards of the edit in force that was judged last. */
    void accept() {
        inForce = edited;
    }

    private Map<String, String> read() {
        Map<String, String> texts = new TreeMap<>();
        RuleFolderListing.of(folder, ScenarioFile.ENDING).files().forEach((name, path) -> texts.put(name, text(path)));
        return GuardCheck.guardsAmong(texts, inForce);
    }

    /** Empty, which is invalid, if the file is too large or cannot be read; the run of the scenarios reports that. */
    private static String text(Path file) {
        try {
            return Files.size(file) > ScenarioReader.MAX_FILE_BYTES ? "" : FileText.beginning(Files.readAllBytes(file));
        } catch (IOException unreadable) {
            return "";
        }
    }
}
