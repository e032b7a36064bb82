package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileOwner;
import io.tocsin.platform.files.FileText;
import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code rules pull}. */
@Command(
        name = "pull",
        description = {
            "Write a member's active rules into the rules folder.",
            "A copy of each file that is replaced or removed is kept in a hidden folder below it. Drafts stay."
        },
        footer = {"", "Examples:", "  ./tocsin rules pull", "  ./tocsin rules pull --url https://tocsin.example.org"})
@WorkingFolder(WorkingFolder.Of.CALLER)
final class RulesPullCommand extends RemoteCommand {
    /** The route with the files in force. */
    static final String FILES = "/api/v1/rule-files";

    /** How long a member may take to read a folder that has changed. */
    private static final Duration NOTICE_WITHIN = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(250);

    @Option(names = "--rules", paramLabel = "DIR", description = "Rules folder. Default: rules.")
    private Path folder = Path.of("rules");

    /** The files in an answer of {@link #FILES}. */
    static RuleTree filesOf(JsonNode answer) {
        Map<String, String> texts = new TreeMap<>();
        answer.path("files")
                .properties()
                .forEach(file -> texts.put(file.getKey(), file.getValue().asText()));
        if (texts.isEmpty()) {
            throw Exit.failure("the answer has no rule files; is this a Tocsin member?");
        }
        try {
            return new RuleTree(texts);
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure("the answer is refused: " + invalid.getMessage());
        }
    }

    @Override
    protected int run() throws InterruptedException {
        JsonNode answer = api().get(FILES);
        RuleTree inForce = filesOf(answer);
        List<String> differing = answer.path("shared").asBoolean() ? differingOnMember() : List.of();
        Path copies = folder.resolve(".before-pull-"
                + terminal.clock()
                        .instant()
                        .truncatedTo(ChronoUnit.MILLIS)
                        .toString()
                        .replace(":", ""));
        List<String> changed;
        try {
            changed = inForce.differences(present(answer.path("shared").asBoolean()));
            replace(changed, inForce, copies);
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure("nothing was written: " + invalid.getMessage());
        } catch (IOException fault) {
            throw Exit.failure(List.of(
                    "the rules cannot be written to " + folder + ": " + FileErrors.text(fault),
                    "if the folder is read-only, pull into another one with --rules DIR, and deploy that"));
        }
        ObjectNode result = Json.object().put("copies", Files.exists(copies) ? copies.toString() : null);
        changed.forEach(result.putArray("changed")::add);
        reply.print(result, changed, () -> {
            reply.done(changed.isEmpty() ? "nothing to pull" : "pulled " + Text.counted(changed.size(), "file"), "");
            changed.forEach(name -> reply.line((inForce.texts().containsKey(name) ? "  wrote " : "  removed ") + name));
            if (Files.exists(copies)) {
                reply.line("the former files are in " + copies);
            }
        });
        boolean isOfMember = !changed.isEmpty() && changed.equals(differing);
        if (isOfMember && !(answer.path("watched").asBoolean() && noticed())) {
            reply.note(
                    "run \"tocsin reload\" before you edit these files, so that the member knows what you started from");
        }
        return 0;
    }

    private List<String> differingOnMember() {
        return Json.texts(api().get("/api/v1/rules").path("sharing").path("differing_files"));
    }

    /** Waits until the member has read the files; else it would take the next edit for one of their former version. */
    private boolean noticed() throws InterruptedException {
        long end = System.nanoTime() + NOTICE_WITHIN.toNanos();
        while (!differingOnMember().isEmpty()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            Thread.sleep(POLL.toMillis());
        }
        return true;
    }

    /** The files of the folder without drafts; without scenarios too if the member does not keep them. */
    private RuleTree present(boolean withScenarios) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (Map.Entry<String, Path> file : RuleFolderListing.of(folder, ".drl", ".csv", ScenarioFile.ENDING)
                .files()
                .entrySet()) {
            texts.put(file.getKey(), RuleFolder.normal(FileText.beginning(Files.readAllBytes(file.getValue()))));
        }
        for (String name : List.copyOf(texts.keySet())) {
            if (RuleFolder.isRules(name) && RuleFolder.isDraft(texts.get(name))) {
                texts.remove(name);
                texts.remove(ScenarioFile.beside(name));
            }
        }
        texts.keySet().removeIf(name -> !withScenarios && RuleTree.isScenario(name));
        return new RuleTree(texts);
    }

    /** Makes all copies before it changes a file. */
    private void replace(List<String> names, RuleTree inForce, Path copies) throws IOException {
        for (String name : names) {
            Path file = folder.resolve(name);
            if (Files.exists(file)) {
                if (!Files.isWritable(file) || !Files.isWritable(file.getParent())) {
                    throw new AccessDeniedException(file.toString());
                }
                FileOwner.createFolders(copies.resolve(name).getParent());
                Files.copy(file, copies.resolve(name));
            }
        }
        for (String name : names) {
            Path file = folder.resolve(name);
            if (!inForce.texts().containsKey(name)) {
                Files.delete(file);
                continue;
            }
            boolean isNew = Files.notExists(file);
            FileOwner.createFolders(file.getParent());
            Files.writeString(file, inForce.texts().get(name));
            if (isNew) {
                FileOwner.copy(file.getParent(), file);
            }
        }
    }
}
