package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblems;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The option {@code --rules} of the commands that replay a member's alerts under the rules of a folder. */
final class RulesFolderOption {
    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description = "Rules folder. Default: rules, or the active rules if members share them.")
    private Path given;

    Path folder() {
        return given == null ? Path.of("rules") : given;
    }

    /**
     * Compiles the rules as a member would. Without the option they are the shared ones if there are any, as the folder may lack the
     * edits of other members. The caller closes them.
     *
     * @throws Exit if there is no such folder, or it has errors
     */
    RuleSet load(ApiClient api, Reply reply) {
        Path folder = folder();
        RuleTree shared = given == null ? sharedRules(api) : null;
        if (shared != null) {
            return compile(shared, reply);
        }
        if (!Files.isDirectory(folder)) {
            throw Exit.failure(folder + ": no such rules folder; set it with --rules, or let tocsin init write one");
        }
        try {
            return RuleSet.loadWithoutDrafts(folder);
        } catch (RuleProblems problems) {
            throw Exit.failure(
                    problems.problems().stream().map(one -> folder + "/" + one).toList());
        }
    }

    /** Null if the member shares none. */
    static RuleTree sharedRules(ApiClient api) {
        ApiClient.Response response = api.request(RulesPullCommand.FILES);
        JsonNode answer = response.status() == 404 ? Json.object() : api.document(RulesPullCommand.FILES, response);
        return answer.path("shared").asBoolean() ? RulesPullCommand.filesOf(answer) : null;
    }

    private RuleSet compile(RuleTree shared, Reply reply) {
        if (!shared.rules()
                .equals(RuleFolder.read(folder(), false).withoutDrafts().texts())) {
            reply.warn("this uses the active rules, from which the folder " + folder()
                    + " differs; run \"tocsin rules pull\" before you edit it");
        }
        try {
            return RuleSet.of(shared.rules());
        } catch (RuleProblems problems) {
            throw Exit.failure("this version cannot run the active rules: "
                    + problems.problems().get(0));
        }
    }
}
