package io.tocsin.api;

import io.tocsin.display.RuleInfo;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.Port;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.tocsin.store.History;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;

/** Serves the active rules with the result of the last reload; reloads them, and what else is read again at a reload. */
final class RuleRoutes {

    /** A reload compiles the rules and runs every scenario. */
    private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(55);

    private final RuleReloads reloads;
    private final RuleReloads reloader;
    private final Runnable reloadAccess;
    private final Queries queries;
    private final BlockingReads reads;
    private final History history;

    /** @param reloadAccess has certificates and accounts read again */
    RuleRoutes(Port<RuleReloads> rules, Queries queries, BlockingReads reads, History history, Runnable reloadAccess) {
        this.reloads = rules.caller();
        this.reloader = rules.caller(RELOAD_TIMEOUT);
        this.reloadAccess = reloadAccess;
        this.queries = queries;
        this.reads = reads;
        this.history = history;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/rules", Access.VIEWER, this::rules).parameters("inputs"),
                HttpRoute.get("/api/v1/rules/:rule", Access.VIEWER, this::rule),
                HttpRoute.get("/api/v1/rule-files", Access.VIEWER, ctx -> Responses.send(ctx, reloads.files())),
                HttpRoute.post("/-/reload", Access.ADMIN, this::reload)
                        .parameters("force", "all")
                        .audited("reload"));
    }

    private void rules(RoutingContext ctx) {
        Future<JsonObject> inputs = RequestParameters.of(ctx).flag("inputs", false)
                ? queries.ask(Query.ruleInputs()).otherwiseEmpty()
                : null;
        Future<JsonObject> lastReload = reloads.last().otherwiseEmpty();
        Future<JsonObject> ofConfiguration = reloads.lastOfConfiguration().otherwiseEmpty();
        Future<JsonObject> sharing = reloads.sharing().otherwiseEmpty();
        Responses.send(
                ctx,
                queries.ask(Query.rules())
                        .compose(rules -> sharing.map(state -> state == null ? rules : rules.put("sharing", state)))
                        .compose(rules -> inputs == null
                                ? Future.succeededFuture(rules)
                                : inputs.map(found -> withInputs(rules, found)))
                        .compose(rules -> lastReload.map(last -> rules.put("last_reload", last)))
                        .compose(rules -> ofConfiguration.map(last -> rules.put("last_configuration_reload", last))));
    }

    /** @param found null if there was no answer in time; it is also of no use if the rules have changed meanwhile */
    private static JsonObject withInputs(JsonObject rules, JsonObject found) {
        if (found == null || !rules.getString("rule_hash").equals(found.remove("rule_hash"))) {
            return rules.putNull("input_search");
        }
        if (found.remove("warnings") instanceof JsonArray ofAlerts) {
            rules.put(
                    "warnings",
                    rules.getJsonArray("warnings", new JsonArray()).copy().addAll(ofAlerts));
        }
        JsonObject byRule = (JsonObject) found.remove("by_rule");
        JsonObject none = JsonObject.of("input_state", "none", "inputs", new JsonArray());
        for (Object one : rules.getJsonArray("rules")) {
            JsonObject rule = (JsonObject) one;
            rule.mergeIn(byRule.getJsonObject(rule.getString("name"), none));
        }
        return rules.put("input_search", found);
    }

    private void rule(RoutingContext ctx) {
        String name = ctx.pathParam("rule");
        Responses.send(
                ctx,
                queries.ask(Query.rules())
                        .compose(rules -> reads.read(() -> rule(name, rules)))
                        .compose(this::addScenarios));
    }

    private JsonObject rule(String name, JsonObject rules) {
        JsonObject rule = rules.getJsonArray("rules").stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("name").equals(name))
                .findFirst()
                .orElseThrow(() -> HttpFault.notFound(
                        "there is no rule " + HttpFault.quoted(name) + "; GET /api/v1/rules lists the active ones"));
        String hash = rules.getString("rule_hash");
        RuleInfo text = history.rule(hash, name).orElse(null);
        return rule.put("rule_hash", hash)
                .put("doc", text == null ? null : text.doc())
                .put("drl", text == null ? null : text.text());
    }

    /** Adds the results of the scenarios next to the rule's file; null if these rules were not tested. */
    private Future<JsonObject> addScenarios(JsonObject rule) {
        String file = rule.getString("file").replaceFirst("\\.[^./]*$", "") + ".scenario.yaml";
        return reloads.scenarios(rule.getString("rule_hash"), file)
                .otherwiseEmpty()
                .map(cases -> rule.put("scenarios", cases));
    }

    private void reload(RoutingContext ctx) {
        boolean force = RequestParameters.of(ctx).flag("force", false);
        boolean all = RequestParameters.of(ctx).flag("all", false);
        reloadAccess.run();
        (all ? reloader.reloadAllFiles(force) : reloader.reload(force))
                .map(result -> {
                    JsonObject body = result.document();
                    JsonObject configuration = body.getJsonObject("configuration");
                    String detail = body.getString("result") + ", hash " + body.getString("rule_hash")
                            + (configuration == null ? "" : "; configuration " + configuration.getString("result"));
                    Caller.of(ctx).auditDetails("rules", detail);
                    Responses.json(ctx, result.status(), withIgnoredKeys(body, RequestBody.ignored(ctx)));
                    return null;
                })
                .onFailure(ctx::fail);
    }

    /** The warnings of a reload are about files, so those about the request get the same form. */
    private static JsonObject withIgnoredKeys(JsonObject result, List<String> ignored) {
        JsonArray warnings = result.getJsonArray("warnings", new JsonArray()).copy();
        ignored.forEach(what -> warnings.add(JsonObject.of(
                "file", "request", "line", 0, "column", 0, "what", what, "hint", "force and all belong in the URL")));
        return ignored.isEmpty() ? result : result.copy().put("warnings", warnings);
    }
}
