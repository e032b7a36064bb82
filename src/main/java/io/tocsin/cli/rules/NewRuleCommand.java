package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.cli.rules.template.NewRule;
import io.tocsin.cli.rules.template.RuleKind;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code new rule}. */
@Command(
        name = "rule",
        description = {
            "Create a rule and its scenario from a template.",
            "Both pass check and test unchanged. The rule is a draft, which running members ignore, until its first line"
                    + " is deleted. Existing files are not overwritten. ./tocsin help guides/cookbook explains the"
                    + " kinds."
        },
        footer = {"", "Examples:", "  ./tocsin new rule --list", "  ./tocsin new rule threshold queue_depth"})
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class NewRuleCommand extends Subcommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "KIND",
            description = "Kind of rule, such as threshold; --list shows all.")
    private String kind;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "File name and alert type, such as queue_length.")
    private String name;

    @Option(names = "--list", description = "List the kinds with their folders.")
    private boolean list;

    @Option(names = "--rules", paramLabel = "DIR", description = "Rules folder. Default: rules.")
    private Path rules;

    @Override
    protected int run() {
        if (list) {
            reply.print(NewRuleCommand::kinds, RuleKind.words(), this::printKinds);
            return 0;
        }
        NewRule rule = rule();
        try {
            String taken = rule.taken(folder());
            if (taken != null) {
                throw Exit.failure("nothing written: " + taken + "; choose another name");
            }
            rule.write();
        } catch (UncheckedIOException fault) {
            throw notWritten(rule, fault.getCause());
        } catch (IOException fault) {
            throw notWritten(rule, fault);
        }
        reply.print(() -> document(rule), () -> print(rule));
        return 0;
    }

    private static Exit notWritten(NewRule rule, IOException fault) {
        return Exit.failure(rule.rule() + " cannot be written: " + FileErrors.reason(fault));
    }

    private Path folder() {
        return rules == null ? Path.of("rules") : rules;
    }

    private NewRule rule() {
        if (kind == null || name == null) {
            throw Exit.failure("KIND and NAME are required: new rule KIND NAME; --list shows the kinds");
        }
        RuleKind template = RuleKind.of(kind);
        if (template == null) {
            throw Exit.failure("unknown kind \"" + kind + "\"" + DidYouMean.hint(kind, RuleKind.words()));
        }
        String wrong = NewRule.wrong(name);
        if (wrong != null) {
            throw Exit.failure("\"" + Text.cut(name, 60) + "\" " + wrong);
        }
        if (!Files.isDirectory(folder())) {
            throw Exit.failure(folder() + ": no such folder; set the rules folder with --rules");
        }
        return NewRule.in(folder(), template, name);
    }

    private static ObjectNode kinds() {
        ObjectNode kinds = Json.object();
        var all = kinds.putArray("kinds");
        for (RuleKind each : RuleKind.values()) {
            all.addObject()
                    .put("kind", each.word())
                    .put("folder", each.family())
                    .put("says", each.says());
        }
        return kinds;
    }

    private void printKinds() {
        Table table = new Table("KIND", "FOLDER", "PATTERN");
        for (RuleKind each : RuleKind.values()) {
            table.row(each.word(), each.family(), each.says());
        }
        reply.table(table, (column, cell) -> column == 0 ? reply.ansi().cyan(cell) : cell);
    }

    private static ObjectNode document(NewRule rule) {
        return Json.object()
                .put("kind", rule.kind().word())
                .put("name", rule.name())
                .put("rule", rule.rule().toString())
                .put("scenario", rule.scenario().toString());
    }

    private void print(NewRule rule) {
        reply.line(rule.rule().toString());
        reply.line(rule.scenario().toString());
        String where = rules == null ? "" : " --rules " + rules;
        Table steps = new Table("NEXT STEPS", "");
        steps.row("$EDITOR " + rule.rule(), "adapt the condition, the limit and the comments, then the scenario");
        steps.row("./tocsin check" + where, "check the rule");
        steps.row("./tocsin test " + rule.scenario(), "run its scenario");
        steps.row("delete its first line", "running members load it; until then it is a draft");
        reply.nextSteps(steps);
    }
}
