package io.tocsin.cli.rules;

import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Settings;
import io.tocsin.config.reload.RuleReload;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.cache.RuleCache;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.store.RuleLookup;
import io.tocsin.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code rules compile}. */
@Command(
        name = "compile",
        description = {
            "Compile the rules for the next start.",
            "Run it with a new version while the old one still watches. Exits with 1 if the rules have errors."
        },
        footer = {"", "Example:", "  ./tocsin rules compile"})
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class RulesCompileCommand extends Subcommand {
    @Mixin
    private ConfigOptions config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data folder. Default: data, or /var/lib/tocsin for the service.")
    private Path data;

    @Override
    protected int run() {
        Settings settings = prepare();
        Path folder = settings.rules().path();
        Map<String, String> compiled = Map.of();
        List<String> errors = List.of();
        try (RuleSet rules = RuleSet.loadWithoutDrafts(folder)) {
            compiled = rules.texts();
        } catch (RuleProblems found) {
            errors = found.problems().stream().map(one -> folder + "/" + one).toList();
        }
        errors.forEach(reply::warn);
        boolean canFallBack = compileLastInForce(settings, compiled);
        Optional<String> failure = RuleCache.writeFailure();
        if (failure.isPresent()) {
            throw Exit.failure("the compiled rules are not kept, as " + failure.get());
        }
        if (!errors.isEmpty()) {
            throw Exit.negative(Text.counted(errors.size(), "error") + " in the rules; "
                    + (canFallBack
                            ? "a start takes the last active rules"
                            : "Tocsin may not start until you correct them"));
        }
        int files = compiled.size();
        reply.print(
                Json.object().put("files", files),
                List.of(),
                () -> reply.done("compiled", Text.counted(files, "file") + " for the next start"));
        return 0;
    }

    /** Reads the settings as a start would, and chooses its cache. */
    private Settings prepare() {
        Path folder = config.data(null, data);
        try {
            RuleCache.useFolderOfMember(folder);
            return config.loadForStart(terminal, folder).settings();
        } catch (IOException unusable) {
            throw Exit.failure(unusable.getMessage());
        } catch (ConfigProblems problems) {
            problems.problems().forEach(terminal.err()::println);
            throw Exit.failure("the configuration has errors; correct them first");
        }
    }

    /** A start also needs these rules if the folder has errors or guards, or if members share rules. Returns whether they compile. */
    private boolean compileLastInForce(Settings settings, Map<String, String> compiled) {
        try {
            Map<String, String> last = RuleReload.textsOf(RuleLookup.read(settings.store()));
            if (!last.isEmpty() && !last.equals(compiled)) {
                RuleSet.of(last).close();
            }
            return !last.isEmpty();
        } catch (StoreException | RuleProblems fault) {
            reply.warn("the last active rules are not compiled: " + fault.getMessage());
            return false;
        }
    }
}
