package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.config.Settings;
import io.tocsin.notify.ReceiverSettings;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code notify preview}. */
@Command(
        name = "preview",
        description = {
            "Show the messages that receivers would get for an alert, without sending them.",
            "Uses the configuration file, whether or not it is active.",
            "Without an open alert or a running member, it shows a sample alert."
        },
        footer = {"", "Examples:", "  ./tocsin notify preview slack", "  ./tocsin notify preview slack --alert 3f2a"})
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class NotifyPreviewCommand extends RemoteCommand {
    private static final List<String> SEVERITIES = List.of("info", "warning", "critical");
    private static final int MOST_ALERTS = 1000;

    @Parameters(
            paramLabel = "RECEIVER",
            arity = "0..1",
            description = "Name of a receiver in the configuration. Default: all.")
    private String receiver;

    @Option(
            names = "--alert",
            paramLabel = "ID",
            description = "Alert to show, or the beginning of its id. Default: the most severe open one.")
    private String alert;

    @Mixin
    private ConfigOptions config;

    @Override
    protected int run() {
        List<ReceiverSettings> receivers = receivers();
        JsonNode shown = alert();
        Map<String, String> messages = services.previews()
                .of(
                        receivers,
                        shown == null ? null : new JsonObject(shown.toString()),
                        terminal.clock().instant());
        ObjectNode document = Json.object().put("alert_id", shown == null ? null : Json.text(shown, "id"));
        messages.forEach(document.putObject("messages")::put);
        reply.print(() -> document, () -> messages.forEach(this::print));
        return 0;
    }

    private void print(String name, String message) {
        reply.styled(reply.ansi().bold("── " + name + " ──"));
        message.strip().lines().forEach(reply::line);
        reply.line("");
    }

    private List<ReceiverSettings> receivers() {
        Settings settings = config.valid(terminal, null, "correct them first").settings();
        if (receiver == null) {
            return settings.receiversWithoutWays();
        }
        return List.of(settings.receivers().stream()
                .filter(one -> one.name().equals(receiver))
                .findFirst()
                .orElseThrow(() -> Exit.negative("no receiver " + receiver + "; configured: "
                        + String.join(
                                ", ",
                                settings.receiversWithoutWays().stream()
                                        .map(ReceiverSettings::name)
                                        .toList()))));
    }

    /** The alert as the API describes it; null for the sample alert. */
    private JsonNode alert() {
        // an invalid address or token is an error; a member that does not answer is none
        ApiClient api = api();
        if (alert != null) {
            return api.get(alertPath(alert));
        }
        String why = "no alert is open";
        try {
            JsonNode worst = ApiOption.alerts(api, "&state=firing,acknowledged", MOST_ALERTS).stream()
                    .max(Comparator.comparing(one -> SEVERITIES.indexOf(Json.text(one, "severity"))))
                    .orElse(null);
            if (worst != null) {
                return worst;
            }
        } catch (Exit unreachable) {
            why = unreachable.getMessage();
        }
        reply.warn("tocsin: showing a sample alert: " + why);
        return null;
    }
}
