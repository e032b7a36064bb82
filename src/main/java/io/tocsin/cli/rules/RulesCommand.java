package io.tocsin.cli.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleReview;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.model.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code rules}. It asks a running member; its subcommands read files. */
@Command(
        name = "rules",
        description = {
            "List the active rules, and whether their input has been seen.",
            "list, show and diff read the files and need no running member."
        },
        subcommands = {
            RulesCommand.ListRules.class,
            RulesCommand.Show.class,
            RulesDiffCommand.class,
            RulesUpdateCommand.class,
            RulesCompileCommand.class,
            RulesPullCommand.class,
            RulesPushCommand.class
        },
        footer = {"", "Examples:", "  ./tocsin rules", "  ./tocsin rules show \"memory is above 85\""})
public final class RulesCommand extends RemoteCommand {
    private static final String RULES = "/api/v1/rules";

    @Override
    protected int run() throws JsonProcessingException {
        JsonNode document = inForce();
        reply.print(
                document,
                Json.texts(document.path("rules"), "name"),
                new RuleInputText(reply, document, api().times())::print);
        return 0;
    }

    private JsonNode inForce() throws JsonProcessingException {
        ApiClient.Response response;
        try {
            response = api().request(RULES + "?inputs=true");
        } catch (Exit unreachable) {
            throw Exit.failure(List.of(unreachable.getMessage(), "./tocsin rules list shows the rules in the files"));
        }
        // a member of an earlier version refuses the parameter; any other error is reported by the second request
        return response.status() == 200 ? Json.parse(response.body()) : api().get(RULES);
    }

    /** Common options of both subcommands. */
    @WorkingFolder(WorkingFolder.Of.SERVICE)
    abstract static class RulesSubcommand extends Subcommand {

        @Option(names = "--rules", paramLabel = "DIR", description = "Rules folder. Default: rules.")
        private Path folder = Path.of("rules");

        RuleReview review() {
            if (!Files.isDirectory(folder)) {
                throw Exit.failure(folder + ": no such rules folder");
            }
            RuleReview review = RuleReview.read(folder);
            if (!review.problems().isEmpty()) {
                reply.warn(Text.counted(review.problems().size(), "error") + " in the rules; run ./tocsin check");
            }
            return review;
        }

        /** The folder's name to print. */
        String folder() {
            return Text.clean(folder.toString());
        }

        static ObjectNode document(RuleInfo rule) {
            return Json.object()
                    .put("name", rule.ref().name())
                    .put("file", rule.ref().file())
                    .put("line", rule.ref().line())
                    .put("enabled", !RuleAttributes.isDisabled(rule));
        }

        /** What follows the name of a rule that is disabled; else empty. */
        String disabledMark(RuleInfo rule) {
            return RuleAttributes.isDisabled(rule) ? "  " + reply.ansi().amber("(disabled)") : "";
        }
    }

    /** The command {@code rules list}. */
    @Command(
            name = "list",
            description = "List rules and rows of tables by file and line.",
            footer = {"", "Example:", "  ./tocsin rules list"})
    static final class ListRules extends RulesSubcommand {
        @Override
        protected int run() {
            List<RuleInfo> rules = review().rules();
            reply.print(
                    () -> Json.array(
                            rules.stream().map(RulesSubcommand::document).toList()),
                    rules.stream().map(rule -> rule.ref().name()).toList(),
                    () -> print(rules));
            return rules.isEmpty() ? Exit.NEGATIVE : 0;
        }

        private void print(List<RuleInfo> rules) {
            int width = rules.stream()
                    .mapToInt(rule -> Columns.of(rule.ref().place()))
                    .max()
                    .orElse(0);
            for (RuleInfo rule : rules) {
                String place = Columns.pad(Text.clean(rule.ref().place()), width);
                reply.styled(
                        reply.ansi().faint(place) + "  " + Text.clean(rule.ref().name()) + disabledMark(rule));
            }
        }
    }

    /** The command {@code rules show}. */
    @Command(
            name = "show",
            description = {
                "Show the location, comment and text of a rule.",
                "With --drl, a row of a limit table is shown as the equivalent DRL."
            },
            footer = {"", "Example:", "  ./tocsin rules show \"memory is above 85\""})
    static final class Show extends RulesSubcommand {
        @Parameters(
                paramLabel = "RULE",
                description = "Rule name, a unique part of it, or location such as threshold/limits.csv:2.")
        private String rule;

        @Option(names = "--drl", description = "Print DRL, also for a row of a limit table.")
        private boolean drl;

        @Override
        protected int run() {
            RuleReview review = review();
            RuleInfo found = find(review.rules());
            reply.print(
                    () -> document(found)
                            .put("doc", found.doc())
                            .put("text", found.text())
                            .put("drl", review.drl(found)),
                    () -> print(found, drl ? review.drl(found).stripTrailing() : found.text()));
            return 0;
        }

        private void print(RuleInfo found, String text) {
            if (!output.quiet()) {
                reply.styled(reply.ansi().bold(Text.clean(found.ref().name())) + disabledMark(found));
                reply.styled(reply.ansi()
                        .faint(folder() + "/" + Text.clean(found.ref().place())));
                found.doc().lines().forEach(line -> reply.line("  " + line));
                reply.line("");
            }
            text.lines().forEach(line -> reply.line(line.replace("\t", "    ")));
        }

        private RuleInfo find(List<RuleInfo> rules) {
            String wanted = rule.toLowerCase(Locale.ROOT);
            for (RuleInfo one : rules) {
                boolean place = one.ref().place().equals(rule)
                        || (folder() + "/" + one.ref().place()).equals(rule);
                if (place || one.ref().name().equals(rule)) {
                    return one;
                }
            }
            List<RuleInfo> candidates = new ArrayList<>(rules);
            candidates.removeIf(
                    one -> !one.ref().name().toLowerCase(Locale.ROOT).startsWith(wanted));
            if (candidates.isEmpty()) {
                candidates.addAll(rules);
                candidates.removeIf(
                        one -> !one.ref().name().toLowerCase(Locale.ROOT).contains(wanted));
            }
            if (candidates.size() == 1) {
                return candidates.get(0);
            }
            String hint = candidates.isEmpty()
                    ? "./tocsin rules list shows all rules"
                    : "did you mean one of these? "
                            + String.join(
                                    "; ",
                                    candidates.stream()
                                            .limit(8)
                                            .map(one -> one.ref().name())
                                            .toList());
            throw Exit.negative("no rule matches \"" + rule + "\"; " + hint);
        }
    }
}
