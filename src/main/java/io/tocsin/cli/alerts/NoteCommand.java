package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.api.NoteResponse;
import io.tocsin.api.NoteResponse.OfAlert;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Text;
import io.tocsin.store.kept.Note;
import java.util.List;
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
            delete(Json.bind(api().get(path), OfAlert.class));
        } else {
            show(api().get(path));
        }
        return 0;
    }

    private void add(String path) {
        ObjectNode body = Json.object().put("created_by", actor.name(terminal));
        Json.putIfSet(body, "message", message);
        Json.putIfSet(body, "verdict", real ? "real" : noise ? "noise" : null);
        JsonNode sent = api().post(path, body);
        NoteResponse note = Json.bind(sent, NoteResponse.class);
        reply.changed(sent, real || noise ? "marked as " + note.verdict().wire() : "noted", alertOf(note));
    }

    private void delete(OfAlert ofAlert) {
        if (!ids(ofAlert).contains(deleted)) {
            String alert = Text.clean(ofAlert.alertId());
            throw Exit.negative(
                    "alert " + alert + " has no note " + deleted + "; ./tocsin note " + alert + " lists its notes");
        }
        JsonNode note = api().delete("/api/v1/notes/" + ApiClient.encode(deleted) + "?deleted_by="
                + ApiClient.encode(actor.name(terminal)));
        reply.changed(note, "deleted", "note " + deleted + " of " + alertOf(Json.bind(note, NoteResponse.class)));
    }

    private static List<String> ids(OfAlert ofAlert) {
        return ofAlert.notes().stream().map(NoteResponse::id).toList();
    }

    private static String alertOf(NoteResponse note) {
        return note.alertId() + "  " + note.alertType() + " " + note.subject();
    }

    private void show(JsonNode sent) {
        OfAlert ofAlert = Json.bind(sent, OfAlert.class);
        reply.print(sent, ids(ofAlert), () -> {
            NoteResponse previous = ofAlert.previous();
            if (previous != null) {
                print(previous, ofAlert.previousVerdict(), "on the earlier alert " + previous.alertId());
            }
            ofAlert.notes().forEach(note -> print(note, note.verdict(), "note " + note.id()));
            if (ofAlert.notes().isEmpty()) {
                reply.note("alert " + ofAlert.alertId() + " has no notes; add one with -m, --real or --noise");
            }
        });
    }

    private void print(NoteResponse note, Note.Verdict verdict, String which) {
        reply.styled(api().times().minute(note.createdAt()) + "  "
                + reply.ansi().bold(Text.clean(note.createdBy()))
                + (verdict == null ? "" : "  marked as " + verdict.wire()) + "  "
                + reply.ansi().faint("(" + Text.clean(which) + ")"));
        note.message().lines().forEach(line -> reply.line("    " + line));
    }
}
