package io.tocsin.config.reload;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.config.Settings;
import io.tocsin.config.SiteConversion;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.Required;
import io.tocsin.scenario.CaseThreads;
import io.tocsin.scenario.GuardCheck;
import io.tocsin.scenario.ScenarioFile;
import io.tocsin.scenario.ScenarioReader;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the guards that came with the rules in force, and has edits {@linkplain GuardCheck checked} against them. They are
 * stored for each member, so that a restart does not put a refused edit in force. Blocks.
 */
final class Guards {
    private static final Logger LOG = LoggerFactory.getLogger(Guards.class);
    private static final DocumentKind DOCUMENTS = DocumentKind.of("guards", "list of guards");
    private static final Duration MAX_ACTION_TIME = Duration.ofSeconds(10);

    /** The name of the document of a process without other members, whose host name may change with each container. */
    private static final String ALONE = "(alone)";

    private final Path folder;
    private final Store store;
    private final String member;
    private final Conversion.Loader site;
    private final CaseThreads threads = new CaseThreads(MAX_ACTION_TIME);

    /** What the store has of this member; null if nothing. */
    private Document stored;

    private Map<String, String> inForce = Map.of();
    private Map<String, String> edited;
    private String editedHash;

    /** The texts of the guards in force by their files, and the rules that were judged last. */
    record Document(String ruleHash, @Required SortedMap<String, String> guards) {}

    /** Takes the guards that this member had last as those in force, or else those of its rules folder. */
    Guards(Path folder, Settings settings, Store store) {
        this.folder = folder;
        this.store = store;
        this.site = SiteConversion.of(settings);
        this.member = settings.hazelcast().enabled() ? settings.host().node() : ALONE;
        String document = store.documents(DOCUMENTS).read(member);
        stored = document == null ? null : JsonBinder.decode(document, Document.class);
        inForce = stored == null ? read() : stored.guards();
    }

    private Guards(Guards other, Map<String, String> files, Path folder) {
        this.folder = folder;
        this.store = other.store;
        this.site = other.site;
        this.member = other.member;
        this.inForce = GuardCheck.guardsAmong(files, Map.of());
    }

    /** For one edit of shared rules: from the files in force to those in a folder. */
    Guards between(Map<String, String> files, Path merged) {
        return new Guards(this, files, merged);
    }

    /** Whether an edit of shared rules at a start keeps the guards of both versions. True if the former rules cannot be run. */
    static boolean allow(RuleTree inForce, RuleTree edited, Conversion.Loader site) {
        Map<String, String> before = GuardCheck.guardsAmong(inForce.texts(), Map.of());
        Map<String, String> after = GuardCheck.guardsAmong(edited.texts(), before);
        if (before.isEmpty() && after.isEmpty()) {
            return true;
        }
        try (RuleSet former = RuleSet.of(inForce.rules());
                RuleSet next = RuleSet.of(edited.rules())) {
            return new GuardCheck(new CaseThreads(MAX_ACTION_TIME), site)
                    .judge(new GuardCheck.Version(former, before), new GuardCheck.Version(next, after)).stream()
                            .allMatch(RuleProblem::warning);
        } catch (RuleProblems outdated) {
            LOG.warn("⚠️ the rule guards are not checked, as this version cannot run the shared rules");
            return true;
        }
    }

    /** Reads the guards of an edit, and returns its problems; none if it is forced. */
    List<RuleProblem> judge(RuleSet before, RuleSet after, boolean force) {
        edited = read();
        editedHash = after.hash();
        return force
                ? List.of()
                : new GuardCheck(threads, site)
                        .judge(new GuardCheck.Version(before, inForce), new GuardCheck.Version(after, edited));
    }

    /**
     * Judges the files of a start as an edit of the rules that were last in force, and accepts them if they pass. A member
     * whose rule files are as it had them, or that is new among others, has edited nothing.
     *
     * @return the errors
     */
    List<RuleProblem> judgeStart(RuleSet files) {
        edited = read();
        editedHash = files.hash();
        boolean isEdit = stored == null ? member.equals(ALONE) : !files.hash().equals(stored.ruleHash());
        Map<String, String> last = isEdit && !(inForce.isEmpty() && edited.isEmpty()) ? store.lastRules() : Map.of();
        List<RuleProblem> errors = List.of();
        if (!last.isEmpty() && !last.equals(files.texts())) {
            try (RuleSet before = RuleSet.of(RuleReload.textsOf(last))) {
                errors = judge(before, files, false).stream()
                        .filter(one -> !one.warning())
                        .toList();
            } catch (RuleProblems outdated) {
                LOG.warn("⚠️ the rule guards are not checked, as this version cannot run the last active rules");
            }
        }
        if (errors.isEmpty()) {
            accept().toCompletableFuture().join();
        }
        return errors;
    }

    /** Puts the guards of the edit in force that was judged last. The stage completes when they are stored or that has failed. */
    CompletionStage<?> accept() {
        if (edited == null) {
            // the folder has appeared since the reload found none
            return CompletableFuture.completedFuture(null);
        }
        inForce = edited;
        if (stored == null && inForce.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        stored = new Document(editedHash, new TreeMap<>(inForce));
        String document = JsonBinder.encode(stored);
        return store.documents(DOCUMENTS).update(member, former -> document).exceptionally(fault -> {
            LOG.warn(
                    "⚠️ the active rule guards cannot be stored, so the next start checks against the former ones: {}",
                    fault.getMessage());
            return null;
        });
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
