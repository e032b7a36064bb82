package io.tocsin.api;

import static io.tocsin.monitor.port.CommandReader.MAX_NAME;

import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.monitor.port.Command;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.serve.Access;
import io.tocsin.serve.BusCommand;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.History;
import io.tocsin.store.kept.Note;
import io.tocsin.store.kept.NoteStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Adds, lists and deletes the notes on alerts, with their verdicts. */
final class NoteRoutes {
    @Limit("characters of a note")
    private static final int MAX_MESSAGE_LENGTH = 4096;

    private static final int MAX_WORD_LENGTH = 64;
    private static final int ID_BYTES = 6;
    private static final CommandKeys KEYS = CommandKeys.of("message", "verdict", "created_by");
    private static final String EXAMPLE =
            "{\"message\": \"the nightly backup\", \"verdict\": \"noise\", \"created_by\": \"ann\"}";

    private final BlockingReads reads;
    private final History history;
    private final NoteStore notes;
    private final Clock clock;

    NoteRoutes(BlockingReads reads, History history, NoteStore notes, Clock clock) {
        this.reads = reads;
        this.history = history;
        this.notes = notes;
        this.clock = clock;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/notes", Access.VIEWER, this::list)
                        .parameters("alert_type", "since", "limit", "cursor"),
                HttpRoute.get("/api/v1/alerts/:id/notes", Access.VIEWER, this::ofAlert),
                HttpRoute.post("/api/v1/alerts/:id/notes", Access.RESPONDER, this::add)
                        .touchesNoTeam()
                        .audited("note"),
                HttpRoute.delete("/api/v1/notes/:id", Access.RESPONDER, this::delete)
                        .parameters("deleted_by")
                        .touchesNoTeam()
                        .audited("delete_note"));
    }

    /** Takes the same commands from applications on the event bus, who may delete only the notes with their name. */
    void serve(Vertx vertx) {
        new BusCommand(Address.COMMAND_NOTE, "note", "created_by", KEYS.with("alert_id")::check).serve(vertx, body -> {
            BodyFields fields = BodyFields.of(body, KEYS);
            return add(fields.required("alert_id", MAX_WORD_LENGTH), fields.required("created_by", MAX_NAME), fields)
                    .map(NoteRoutes::json);
        });
        CommandKeys deletion = CommandKeys.of("note_id", "deleted_by");
        new BusCommand(Address.COMMAND_DELETE_NOTE, "delete_note", "deleted_by", deletion::check).serve(vertx, body -> {
            BodyFields fields = BodyFields.of(body, deletion);
            return delete(fields.required("note_id", MAX_WORD_LENGTH), fields.required("deleted_by", MAX_NAME)::equals)
                    .map(NoteRoutes::json);
        });
        vertx.eventBus().<JsonObject>localConsumer(Address.LATE_MESSAGE, request -> {
            JsonObject ack = request.body();
            Refusals.reply(
                    request,
                    keepOnce(ack.getString("acknowledged_by"), ack.getString("message"), ack.getJsonObject("alert"))
                            .recover(failure -> failure instanceof HttpFault fault
                                    ? Refusals.failed(fault.status(), fault.getMessage())
                                    : Future.failedFuture(failure)));
        });
    }

    /** A program that repeats its acknowledgement leaves one note. */
    private Future<JsonObject> keepOnce(String by, String message, JsonObject alert) {
        Predicate<Note> same =
                note -> note.author().equals(by) && note.message().equals(message.strip());
        return reads.read(() -> notes.of(alert.getString("id")).stream().anyMatch(same))
                .compose(kept -> kept ? Future.succeededFuture(alert) : keepLateMessage(by, message, alert));
    }

    private static JsonObject json(Note note) {
        return JsonBinder.toJson(NoteResponse.of(note));
    }

    private void add(RoutingContext ctx) {
        String alertId = RequestParameters.path(ctx, "id", "alert", MAX_WORD_LENGTH);
        BodyFields fields = BodyFields.of(ctx, KEYS, EXAMPLE);
        Caller caller = Caller.of(ctx);
        Responses.send(
                ctx, add(alertId, caller.actorIn(fields, "created_by"), fields).map(stored -> audited(caller, stored)));
    }

    private Future<Note> add(String alertId, String author, BodyFields fields) {
        String message = fields.lines("message", MAX_MESSAGE_LENGTH);
        Note.Verdict verdict = verdict(fields.optional("verdict", MAX_WORD_LENGTH));
        if (message.isEmpty() && verdict == null) {
            throw HttpFault.invalid("message: is missing or blank; a note needs a message, a verdict or both");
        }
        return reads.read(() -> fired(alertId)).compose(alert -> store(alert, author, verdict, message));
    }

    private Future<Note> store(Alert alert, String author, Note.Verdict verdict, String message) {
        String id = HexFormat.of().formatHex(Tokens.random(ID_BYTES));
        return written(notes.add(new Note(id, alert.id(), alert.key(), clock.instant(), author, verdict, message)))
                .map(stored -> stored.orElseThrow(NoteRoutes::tooMany));
    }

    /**
     * Stores the message of an acknowledgement as a note, if an earlier acknowledgement has kept its place.
     *
     * @param reply the alert after the command, which is also the result
     */
    private Future<JsonObject> keepLateMessage(String by, String message, JsonObject reply) {
        boolean late = reply.getBoolean("unchanged", false)
                || reply.getString("acknowledged_by") != null && !by.equals(reply.getString("acknowledged_by"));
        if (!late || message.isBlank() || message.equals(reply.getString("ack_message"))) {
            return Future.succeededFuture(reply);
        }
        return store(AlertJson.decode(reply), by, null, message.strip()).map(reply);
    }

    /** The same for a request over HTTP, which fails if the note is not saved. */
    Future<JsonObject> keepLateMessage(RoutingContext ctx, Command.Acknowledge ack, JsonObject reply) {
        return keepLateMessage(ack.by(), ack.message(), reply).recover(failure -> {
            HttpFault why = Responses.fault(ctx, failure);
            return Future.failedFuture(new HttpFault(
                    why.status(),
                    "the alert is already acknowledged, and your note was not saved: " + why.getMessage()));
        });
    }

    /** A pending alert that does not fire is discarded, and a later one gets its id. */
    private Alert fired(String alertId) {
        Alert alert = AlertRoutes.stored(history, alertId).alert();
        if (alert.firedAt() == null) {
            throw new HttpFault(409, "alert " + alertId + " has not fired; only an alert that has fired takes notes");
        }
        return alert;
    }

    private static HttpFault tooMany() {
        return new HttpFault(
                409, "the alert has " + NoteStore.MOST_PER_ALERT + " notes, which is the limit; delete one first");
    }

    private static Note.Verdict verdict(String word) {
        return word == null
                ? null
                : Arrays.stream(Note.Verdict.values())
                        .filter(verdict -> verdict.wire().equals(word))
                        .findFirst()
                        .orElseThrow(() -> HttpFault.invalid(
                                "verdict: found " + HttpFault.quoted(word) + "; allowed: real, noise"));
    }

    private void delete(RoutingContext ctx) {
        String id = Caller.endedId(ctx, "deleted_by", "note");
        Caller caller = Caller.of(ctx);
        Predicate<String> mayDeleteOf = author -> caller.identity().role().grants(Access.ADMIN)
                || author.equals(caller.identity().name());
        Responses.send(ctx, delete(id, mayDeleteOf).map(note -> audited(caller, note)));
    }

    private Future<Note> delete(String id, Predicate<String> mayDeleteOf) {
        return reads.read(() -> notes.find(id))
                .map(found -> found.orElseThrow(() -> HttpFault.notFound(
                        "there is no note " + HttpFault.quoted(id) + "; GET /api/v1/notes lists them")))
                .compose(note -> {
                    if (!mayDeleteOf.test(note.author())) {
                        throw new HttpFault(
                                403, "the note is by " + note.author() + "; only its author or an admin may delete it");
                    }
                    return written(notes.remove(id)).map(note);
                });
    }

    /** The audit log does not get the text, so that a password that was pasted by mistake can be deleted. */
    private static NoteResponse audited(Caller caller, Note note) {
        caller.auditDetails(
                note.alertId(),
                "note " + note.id()
                        + (note.verdict() == null ? "" : ", " + note.verdict().wire())
                        + (caller.detail() == null ? "" : "; " + caller.detail()));
        return NoteResponse.of(note);
    }

    private static <T> Future<T> written(CompletionStage<T> write) {
        return Future.fromCompletionStage(write, Vertx.currentContext());
    }

    private void ofAlert(RoutingContext ctx) {
        String id = ctx.pathParam("id");
        Responses.send(
                ctx,
                reads.read(() -> JsonBinder.toJson(
                                ofAlert(AlertRoutes.stored(history, id).alert()))
                        .toBuffer()));
    }

    private NoteResponse.OfAlert ofAlert(Alert alert) {
        List<Note> own = notes.of(alert.id());
        Note previous = notes.previous(alert).orElse(null);
        return new NoteResponse.OfAlert(
                alert.id(),
                Note.verdictOf(own),
                shown(own),
                previous == null ? null : NoteResponse.of(previous),
                previous == null ? null : Note.verdictOf(notes.of(previous.alertId())));
    }

    private void list(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Duration since = parameters.duration("since", null);
        NoteStore.Query query = new NoteStore.Query(
                parameters.text("alert_type"),
                since == null ? null : clock.instant().minus(since),
                parameters.cursor(),
                parameters.number("limit", 100, 1, 1000));
        Responses.send(ctx, reads.read(() -> JsonBinder.toJson(page(query)).toBuffer()));
    }

    private record NotePage(List<NoteResponse> notes, String nextCursor) {}

    private NotePage page(NoteStore.Query query) {
        try {
            NoteStore.Page page = notes.page(query);
            return new NotePage(shown(page.notes()), page.next());
        } catch (IllegalArgumentException e) {
            throw HttpFault.invalid(e.getMessage());
        }
    }

    private static List<NoteResponse> shown(List<Note> notes) {
        return notes.stream().map(NoteResponse::of).toList();
    }
}
