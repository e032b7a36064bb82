package io.tocsin.api;

import io.tocsin.bus.Failure;
import io.tocsin.model.Sha256;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.service.OnCallRequests;
import io.tocsin.oncall.service.OnCallResponse.NewFeed;
import io.tocsin.oncall.service.OnCallResponse.TakeoverEntry;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/** Serves who is on call, also as a calendar, and accepts takeovers, swaps, absences and requests for feeds; {@code oncall/service/OnCallVerticle} checks them. */
final class OnCallRoutes {

    private static final int MAX_NAME_LENGTH = 256;
    private static final int MOST_DAYS = 92;
    private static final int TOKEN_BYTES = 20;
    private static final String CALENDARS = "/api/v1/oncall/calendars/";
    private static final String CALENDAR = ".ics";
    private static final String WRONG_TOKEN =
            "token: is not that of a feed of this calendar, or was revoked; ./tocsin oncall feed makes one";
    private static final String EXAMPLE = "{\"rota\": \"oncall\", \"person\": \"ann\", \"until\": \"18:00\"}";
    private static final CommandKeys SWAP = CommandKeys.of("rota", "person", "with", "give", "take", "created_by");
    private static final CommandKeys ABSENCE = CommandKeys.of("person", "from", "until", "created_by");

    private final OnCallRequests onCall;
    private final Supplier<String> link;

    /** @param link gives {@code http.link}, or null */
    OnCallRoutes(OnCallRequests onCall, Supplier<String> link) {
        this.onCall = onCall;
        this.link = link;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/oncall", Access.VIEWER, this::list).parameters("days"),
                HttpRoute.get(CALENDARS + ":file", Access.VIEWER, this::calendar)
                        .parameters("token")
                        .orToken(),
                HttpRoute.post("/api/v1/oncall/takeovers", Access.RESPONDER, this::take)
                        .checksScope()
                        .audited("take_over"),
                HttpRoute.delete("/api/v1/oncall/takeovers/:id", Access.RESPONDER, this::end)
                        .parameters("ended_by")
                        .checksScope()
                        .audited("end_takeover"),
                HttpRoute.post("/api/v1/oncall/swaps", Access.RESPONDER, this::swap)
                        .checksScope()
                        .audited("swap_shifts"),
                HttpRoute.delete("/api/v1/oncall/swaps/:id", Access.RESPONDER, this::undoSwap)
                        .parameters("ended_by")
                        .checksScope()
                        .audited("undo_swap"),
                HttpRoute.get("/api/v1/oncall/absence-preview", Access.VIEWER, this::previewAbsence)
                        .parameters("person", "from", "until"),
                HttpRoute.post("/api/v1/oncall/absences", Access.RESPONDER, this::addAbsence)
                        .checksScope()
                        .audited("add_absence"),
                HttpRoute.delete("/api/v1/oncall/absences/:id", Access.RESPONDER, this::endAbsence)
                        .parameters("ended_by")
                        .checksScope()
                        .audited("end_absence"),
                HttpRoute.post("/api/v1/oncall/feeds", Access.RESPONDER, this::addFeed)
                        .checksScope()
                        .audited("add_feed"),
                HttpRoute.delete("/api/v1/oncall/feeds/:id", Access.RESPONDER, this::revokeFeed)
                        .parameters("revoked_by")
                        .checksScope()
                        .audited("revoke_feed"));
    }

    private void list(RoutingContext ctx) {
        int days = RequestParameters.of(ctx).number("days", 14, 1, MOST_DAYS);
        Responses.send(ctx, onCall.list(Duration.ofDays(days)));
    }

    private void calendar(RoutingContext ctx) {
        // as AuthorizationHandler reads it: an empty token is a wrong one
        String token = ctx.queryParams().get("token");
        String file = RequestParameters.path(ctx, "file", "calendar", MAX_NAME_LENGTH);
        if (!file.endsWith(CALENDAR)) {
            throw token != null
                    ? new HttpFault(401, WRONG_TOKEN)
                    : HttpFault.notFound("there is no calendar " + HttpFault.quoted(file) + "; allowed: ROTA.ics");
        }
        String rota = file.substring(0, file.length() - CALENDAR.length());
        onCall.calendar(rota, token == null ? null : Sha256.hex(token))
                .onSuccess(text -> Responses.write(ctx, 200, "text/calendar; charset=utf-8", Buffer.buffer(text)))
                .onFailure(fault -> ctx.fail(
                        token != null && Refusals.code(fault) == Failure.NOT_FOUND
                                ? new HttpFault(401, WRONG_TOKEN)
                                : fault));
    }

    private void take(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, CommandKeys.TAKEOVER, EXAMPLE);
        Caller caller = Caller.of(ctx);
        JsonObject takeover = fields.unchecked().put("created_by", caller.actorIn(fields, "created_by"));
        caller.auditDetails(fields.optional("rota", MAX_NAME_LENGTH), caller.detail());
        Responses.send(
                ctx,
                onCall.takeOver(takeover, caller.scope())
                        .onSuccess(taken -> caller.auditDetails(taken.rota(), shift(taken))));
    }

    private static String shift(TakeoverEntry takeover) {
        return span(takeover.person(), takeover.startsAt(), takeover.endsAt());
    }

    private static String span(String person, Instant from, Instant to) {
        return person + " from " + from + " to " + to;
    }

    private void swap(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(ctx, SWAP, "{\"person\": \"ann\", \"with\": \"bob\"}");
        Caller caller = Caller.of(ctx);
        JsonObject request = fields.unchecked().put("created_by", caller.actorIn(fields, "created_by"));
        caller.auditDetails(fields.optional("rota", MAX_NAME_LENGTH), caller.detail());
        Responses.send(ctx, onCall.swap(request, caller.scope()).onSuccess(swap -> {
            List<TakeoverEntry> both = swap.takeovers();
            caller.auditDetails(
                    swap.rota(), shift(both.getFirst()) + ", " + shift(both.getLast()) + ", swap " + swap.id());
        }));
    }

    private void undoSwap(RoutingContext ctx) {
        Responses.send(
                ctx,
                onCall.undoSwap(
                        Caller.endedId(ctx, "ended_by", "swap"), Caller.of(ctx).scope()));
    }

    private void end(RoutingContext ctx) {
        String id = Caller.endedId(ctx, "ended_by", "takeover");
        Responses.send(ctx, onCall.endTakeover(id, Caller.of(ctx).scope()));
    }

    private void addAbsence(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(
                ctx, ABSENCE, "{\"person\": \"ann\", \"from\": \"2026-07-06\", \"until\": \"2026-07-19\"}");
        Caller caller = Caller.of(ctx);
        JsonObject request = fields.unchecked().put("created_by", caller.actorIn(fields, "created_by"));
        caller.auditDetails(fields.optional("person", MAX_NAME_LENGTH), caller.detail());
        Responses.send(ctx, onCall.addAbsence(request, caller.scope()).onSuccess(added -> {
            Absence absence = added.absence();
            caller.auditDetails(absence.id(), span(absence.person(), absence.from(), absence.until()));
        }));
    }

    private void previewAbsence(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        String person = parameters.text("person");
        if (person == null) {
            throw HttpFault.invalid("person: is missing; write who would be away");
        }
        JsonObject request = JsonObject.of(
                "person",
                person,
                "created_by",
                person,
                "from",
                parameters.text("from"),
                "until",
                parameters.text("until"));
        Responses.send(ctx, onCall.previewAbsence(request));
    }

    private void endAbsence(RoutingContext ctx) {
        Responses.send(
                ctx,
                onCall.endAbsence(
                        Caller.endedId(ctx, "ended_by", "absence"),
                        Caller.of(ctx).scope()));
    }

    /** The token leaves this class only in the answer; the store gets its hash. */
    private void addFeed(RoutingContext ctx) {
        BodyFields fields = BodyFields.of(
                ctx, CommandKeys.of("rota", "created_by"), "{\"rota\": \"oncall\", \"created_by\": \"ann\"}");
        Caller caller = Caller.of(ctx);
        String token = HexFormat.of().formatHex(Tokens.random(TOKEN_BYTES));
        String rota = fields.optional("rota", MAX_NAME_LENGTH);
        String by = caller.actorIn(fields, "created_by");
        Responses.send(
                ctx, onCall.addFeed(rota, Sha256.hex(token), by, caller.scope()).map(added -> {
                    caller.auditDetails(added.id(), "for rota " + added.rota());
                    String file = URLEncoder.encode(added.rota(), StandardCharsets.UTF_8) + CALENDAR;
                    String path = CALENDARS + file + "?token=" + token;
                    String base = link.get();
                    return new NewFeed(added, path, base == null ? null : base.replaceFirst("/$", "") + path);
                }));
    }

    private void revokeFeed(RoutingContext ctx) {
        String id = Caller.endedId(ctx, "revoked_by", "feed");
        Responses.send(ctx, onCall.revokeFeed(id, Caller.of(ctx).scope()));
    }
}
