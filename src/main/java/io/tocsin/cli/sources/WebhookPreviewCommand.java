package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.ServiceFiles;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.collect.webhook.BodyReader;
import io.tocsin.collect.webhook.IncomingWebhook;
import io.tocsin.collect.webhook.Meaning;
import io.tocsin.collect.webhook.UnfitBodyException;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.sources.WebhookMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code webhook preview}. */
@Command(
        name = "preview",
        description = {
            "Show what a saved body would become, without raising an alert.",
            "Reads the configuration, and needs no running member. Exits with 1 if the body would be refused."
        },
        footer = {"", "Example:", "  ./tocsin webhook preview aws alarm.json"})
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class WebhookPreviewCommand extends Subcommand {
    private static final int NAME_WIDTH = 12;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the webhook.")
    private String name;

    @Parameters(index = "1", paramLabel = "FILE", description = "File with the body of one request.")
    private Path file;

    @Mixin
    private ConfigOptions config;

    @Override
    protected int run() {
        Meaning meaning;
        try {
            meaning = BodyReader.read(webhook(), body(), UnaryOperator.identity());
        } catch (UnfitBodyException unfit) {
            throw Exit.negative("the body would be refused, and raise a warning: " + unfit.getMessage());
        }
        if (meaning instanceof Meaning.Change change) {
            print(change);
        } else if (meaning instanceof Meaning.Nothing nothing) {
            reply.print(
                    () -> Json.object().put("kind", "ignored").put("reason", nothing.why()),
                    () -> reply.line("It changes nothing: " + nothing.why() + "."));
        } else if (meaning instanceof Meaning.Subscription asked) {
            reply.print(
                    () -> Json.object().put("kind", "subscription").put("topic", asked.topic()),
                    () -> reply.line("It raises no alert. SNS asks to confirm the subscription to " + asked.topic()
                            + ", and ./tocsin webhook address " + name + " would show the link."));
        }
        return 0;
    }

    private IncomingWebhook webhook() {
        List<IncomingWebhook> all = config.valid(terminal, config.rules(), "correct them first")
                .settings()
                .webhooks();
        List<String> names = all.stream().map(IncomingWebhook::name).toList();
        if (!names.contains(name)) {
            throw Exit.failure("there is no webhook " + Text.quoted(name, 80) + " below collect.webhooks in "
                    + config.place() + (names.isEmpty() ? "" : DidYouMean.hint(name, names)));
        }
        return all.get(names.indexOf(name));
    }

    /** One byte more than a body may have, so that a larger one is refused. */
    private byte[] body() {
        try (InputStream in = Files.newInputStream(ServiceFiles.ofCaller(file))) {
            return in.readNBytes(BodyReader.MOST_BYTES + 1);
        } catch (IOException unreadable) {
            throw Exit.failure(file + ": " + FileErrors.reason(unreadable));
        }
    }

    private void print(Meaning.Change change) {
        ObjectNode fields = fields(change.message());
        ObjectNode document = Json.object().put("kind", change.message().kind().wire());
        document.setAll(fields);
        change.warnings().forEach(document.putArray("warnings")::add);
        reply.print(() -> document, () -> {
            reply.line(change.message().content() == null ? "It ends this alert:" : "It starts this alert:");
            fields.properties().forEach(field -> {
                String value = field.getValue().isObject()
                        ? field.getValue().properties().stream()
                                .map(label ->
                                        label.getKey() + "=" + label.getValue().asText())
                                .collect(Collectors.joining(", "))
                        : field.getValue().asText();
                reply.line("  " + Columns.pad(field.getKey(), NAME_WIDTH) + value);
            });
            change.warnings().forEach(warning -> reply.warn("warning: " + warning));
        });
    }

    private static ObjectNode fields(WebhookMessage message) {
        ObjectNode fields = Json.object()
                .put("alert_type", WebhookAlert.type(message.webhook()))
                .put("key", message.key());
        Json.putIfSet(fields, "time", Objects.toString(message.time(), null));
        WebhookMessage.Content content = message.content();
        if (content != null) {
            fields.put("severity", content.severity().wire()).put("message", content.message());
            Json.putIfSet(fields, "node", content.node());
            new TreeMap<>(content.labels()).forEach(fields.putObject("labels")::put);
            Json.putIfSet(fields, "link", content.link());
            Json.putIfSet(fields, "group", content.group());
            Json.putIfSet(
                    fields, "ends_after", content.endsAfter() == null ? null : Text.duration(content.endsAfter()));
        }
        return fields;
    }
}
