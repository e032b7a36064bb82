package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code note}. */
@Command(
        name = "note",
        description = {
            "Add a note to an alert, or mark it as real or as noise.",
            "The alert may have ended. Without an option, its notes are shown."
        },
        footer = {"", "Examples:", "  ./tocsin note 3f2a", "  ./tocsin note 3f2a --noise -m \"the nightly backup\""})
public final class NoteCommand extends RemoteCommand {
    @Parameters(paramLabel = "ID", description = "Alert id, or its unique beginning.")
    private String id;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "What you found out or did. The next alert of this type and subject shows it.")
    private String message;

    @Option(names = "--real", description = "Mark the alert as real: somebody had to know.")
    private boolean real;

    @Option(names = "--noise", description = "Mark the alert as noise: nobody needed to know.")
    private boolean noise;

    @Option(names = "--delete", paramLabel = "NOTE", description = "Delete the note with this id, and its verdict.")
    private String deleted;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        boolean adds = message != null || real || noise;
        if (real && noise) {
            throw Exit.failure("--real and --noise contradict each other; give one of them");
        }
        if (adds && deleted != null) {
            throw Exit.failure("--delete cannot be combined with -m, --real or --noise");
        }
        String path = alertPath(id) + "/notes";
        if (adds) {
            add(path);
        } else if (deleted != null) {
            delete(api().get(path));
        } else {
            show(api().get(path));
        }
        return 0;
    }

    private void add(String path) {
        ObjectNode body = Json.object().put("created_by", actor.name(terminal));
        Json.putIfSet(body, "message", message);
        Json.putIfSet(body, "verdict", real ? "real" : noise ? "noise" : null);
        JsonNode note = api().post(path, body);
        reply.changed(note, real || noise ? "marked as " + Json.text(note, "verdict") : "noted", alertOf(note));
    }

    private void delete(JsonNode ofAlert) {
        if (!Json.texts(ofAlert.path("notes"), "id").contains(deleted)) {
            String alert = Json.text(ofAlert, "alert_id");
            throw Exit.negative(
                    "alert " + alert + " has no note " + deleted + "; ./tocsin note " + alert + " lists its notes");
        }
        JsonNode note = api().delete("/api/v1/notes/" + ApiClient.encode(deleted) + "?deleted_by="
                + ApiClient.encode(actor.name(terminal)));
        reply.changed(note, "deleted", "note " + deleted + " of " + alertOf(note));
    }

    private static String alertOf(JsonNode note) {
        return Json.text(note, "alert_id") + "  " + Json.text(note, "alert_type") + " " + Json.text(note, "subject");
    }

    private void show(JsonNode ofAlert) {
        reply.print(ofAlert, Json.texts(ofAlert.path("notes"), "id"), () -> {
            JsonNode previous = ofAlert.path("previous");
            if (previous.isObject()) {
                print(
                        previous,
                        Json.text(ofAlert, "previous_verdict"),
                        "on the earlier alert " + Json.text(previous, "alert_id"));
            }
            ofAlert.path("notes")
                    .forEach(note -> print(note, Json.text(note, "verdict"), "note " + Json.text(note, "id")));
            if (ofAlert.path("notes").isEmpty()) {
                reply.note("alert " + Json.text(ofAlert, "alert_id")
                        + " has no notes; add one with -m, --real or --noise");
            }
        });
    }

    private void print(JsonNode note, String verdict, String which) {
        reply.styled(api().times().minute(Json.text(note, "created_at")) + "  "
                + reply.ansi().bold(Json.text(note, "created_by"))
                + (verdict.isEmpty() ? "" : "  marked as " + verdict) + "  "
                + reply.ansi().faint("(" + which + ")"));
        note.path("message").asText().lines().forEach(line -> reply.line("    " + line));
    }
}
