package io.tocsin.api;

import io.tocsin.oncall.service.WayRequests;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.serve.Access;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;

/**
 * Shows and changes how a person is reached. A person is the account of the same name: people change their own ways, admins those of
 * all, and only these see a number. The audit log has the last digits of a number, and no code.
 */
final class PersonRoutes {
    private static final String PATH = "/api/v1/oncall/people/:person";
    private static final int MAX_NAME_LENGTH = 256;
    private static final int MAX_TEXT_LENGTH = 200;
    private static final int MAX_WAYS = 100;
    private static final int AUDITED_DIGITS = 3;

    /** They have a number, or can quote one. */
    private static final List<String> PRIVATE = List.of("phone", "pending_phone", "test");

    private final WayRequests ways;

    PersonRoutes(WayRequests wayRequests) {
        this.ways = wayRequests;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get(PATH, Access.VIEWER, this::show),
                HttpRoute.post(PATH + "/ways", Access.RESPONDER, this::choose)
                        .touchesNoTeam()
                        .audited("choose_ways"),
                HttpRoute.delete(PATH + "/ways", Access.RESPONDER, ctx -> Responses.send(ctx, ways.resetWays(own(ctx))))
                        .touchesNoTeam()
                        .audited("reset_ways"),
                HttpRoute.post(PATH + "/phone", Access.RESPONDER, this::sendCode)
                        .touchesNoTeam()
                        .audited("send_code"),
                HttpRoute.post(PATH + "/phone/confirm", Access.RESPONDER, this::confirm)
                        .touchesNoTeam()
                        .audited("confirm_phone"),
                HttpRoute.delete(
                                PATH + "/phone",
                                Access.RESPONDER,
                                ctx -> Responses.send(ctx, ways.removeNumber(own(ctx))))
                        .touchesNoTeam()
                        .audited("remove_phone"),
                HttpRoute.postWithoutBody(
                                PATH + "/test", Access.RESPONDER, ctx -> Responses.send(ctx, ways.test(own(ctx))))
                        .touchesNoTeam()
                        .audited("test_ways"));
    }

    private void show(RoutingContext ctx) {
        String person = person(ctx);
        boolean own = isOwn(Caller.of(ctx), person);
        Responses.send(ctx, ways.show(person).map(JsonBinder::toJson).map(shown -> {
            if (!own) {
                PRIVATE.forEach(shown::remove);
            }
            return shown;
        }));
    }

    private void choose(RoutingContext ctx) {
        String person = own(ctx);
        BodyFields fields = BodyFields.of(
                ctx,
                CommandKeys.of("ways", "quiet_hours", "time_zone"),
                "{\"ways\": [\"push\", \"call after 5m every 10m\"], \"quiet_hours\": \"22:00-07:00\"}");
        List<String> chosen = fields.texts("ways", MAX_WAYS, MAX_TEXT_LENGTH);
        String quiet = fields.optional("quiet_hours", MAX_TEXT_LENGTH);
        Caller.of(ctx).auditDetails(person, String.join(", ", chosen) + (quiet == null ? "" : "; quiet " + quiet));
        Responses.send(ctx, ways.choose(person, chosen, quiet, fields.optional("time_zone", MAX_TEXT_LENGTH)));
    }

    private void sendCode(RoutingContext ctx) {
        String person = own(ctx);
        BodyFields fields = BodyFields.of(ctx, CommandKeys.of("phone", "way"), "{\"phone\": \"+43 660 1234567\"}");
        String number = fields.secret("phone", MAX_TEXT_LENGTH);
        String word = fields.optional("way", MAX_TEXT_LENGTH);
        ContactMethodKind way = word == null
                ? null
                : ContactMethodKind.named(word)
                        .filter(ContactMethodKind::needsNumber)
                        .orElseThrow(() ->
                                HttpFault.invalid("way: found " + HttpFault.quoted(word) + "; allowed: sms, call"));
        auditNumber(ctx, person, number);
        Responses.send(ctx, ways.sendCode(person, number, way));
    }

    private void confirm(RoutingContext ctx) {
        String person = own(ctx);
        String code = BodyFields.of(ctx, CommandKeys.of("code"), "{\"code\": \"123456\"}")
                .secret("code", MAX_TEXT_LENGTH);
        Responses.send(
                ctx,
                ways.confirm(person, code)
                        .onSuccess(shown -> auditNumber(ctx, person, Objects.toString(shown.phone(), ""))));
    }

    private static void auditNumber(RoutingContext ctx, String person, String number) {
        String digits = number.replaceAll("\\D", "");
        Caller.of(ctx)
                .auditDetails(person, "number …" + digits.substring(Math.max(0, digits.length() - AUDITED_DIGITS)));
    }

    private static String person(RoutingContext ctx) {
        return RequestParameters.path(ctx, "person", "person", MAX_NAME_LENGTH);
    }

    private static boolean isOwn(Caller caller, String person) {
        return caller.identity().role().grants(Access.ADMIN)
                || person.equals(caller.identity().name());
    }

    /** The person whose ways the request changes; refuses the request unless the caller may. */
    private static String own(RoutingContext ctx) {
        String person = person(ctx);
        Caller caller = Caller.of(ctx);
        caller.auditDetails(person, null);
        if (!isOwn(caller, person)) {
            throw new HttpFault(
                    403,
                    "the contact methods of others need the role admin; "
                            + caller.identity().name() + " has "
                            + caller.identity().role().wire());
        }
        return person;
    }
}
