package io.tocsin.cli.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.rules.tune.CannotReplay;
import io.tocsin.cli.rules.tune.RecordedAlerts;
import io.tocsin.cli.rules.tune.RuleFileDiff;
import io.tocsin.cli.rules.tune.Tuner;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Text;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code tune}. */
@Command(
        name = "tune",
        description = {
            "Find a hold or limit that ends false pages and keeps real ones.",
            "It replays the past alerts of one type, and changes no file. An alert that nobody has marked as noise"
                    + " counts as real. Exits with 1 if there is no advice."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin tune memory_usage",
            "  ./tocsin tune memory_usage --diff | patch -p0",
            "  ./tocsin tune queue_depth_high --limit 1500"
        })
@WorkingFolder(WorkingFolder.Of.SERVICE)
public final class TuneCommand extends RemoteCommand {
    @Parameters(paramLabel = "ALERT_TYPE", description = "Type of the alerts, such as memory_usage.")
    private String alertType;

    @Option(names = "--since", paramLabel = "DURATION", description = "How far to look back. Default: 30d.")
    private String since = "30d";

    @Option(names = "--hold", paramLabel = "DURATION", description = "Try only this hold, and show its edit.")
    private String hold;

    @Option(names = "--limit", paramLabel = "NUMBER", description = "Try only this limit, and show its edit.")
    private Double limit;

    @Option(names = "--diff", description = "Print only the edit, for patch. The report goes to stderr.")
    private boolean diffOnly;

    @Mixin
    private RulesFolderOption rules;

    @Override
    protected int run() throws JsonProcessingException {
        if (hold != null && limit != null) {
            throw Exit.failure("--hold and --limit cannot be combined; try one after the other");
        }
        if (limit != null && !Double.isFinite(limit)) {
            throw Exit.failure("--limit: found " + limit + "; allowed: a number such as 1500");
        }
        Tuner.Request request = new Tuner.Request(
                alertType,
                terminal.clock().instant().minus(duration("--since", since)),
                hold == null ? null : duration("--hold", hold),
                limit);
        RuleFileDiff diff = new RuleFileDiff(rules.folder());
        JsonNode report;
        try (RuleSet inFolder = rules.load(api(), reply)) {
            RecordedAlerts recorded =
                    new RecordedAlerts(path -> api().getReplayed(path).toString());
            report = Json.parse(new Tuner(recorded, inFolder, request, this::progress)
                    .tune(diff)
                    .encode());
        } catch (CannotReplay reason) {
            throw Exit.negative(reason.getMessage());
        }
        TuneText text = new TuneText(
                reply, report, api().times().zone(), hold != null || limit != null, diffOnly || output.quiet());
        reply.print(() -> report, () -> text.print(since, rules.folder(), diff.patchCommand()));
        return text.hasEdit() ? 0 : Exit.NEGATIVE;
    }

    private void progress(String step) {
        if (terminal.errIsTerminal()) {
            reply.note(step);
        }
    }

    private static Duration duration(String option, String text) {
        try {
            Duration duration = Text.duration(text);
            if (duration.toSeconds() < 1 || duration.toMillisPart() != 0) {
                throw new IllegalArgumentException("found " + text + "; allowed: whole seconds from 1s");
            }
            return duration;
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure(option + ": " + invalid.getMessage());
        }
    }
}
