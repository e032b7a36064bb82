package io.tocsin.api;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Reloads the rules and the configuration. A reload is refused while one runs and another waits. */
public interface RuleReloads {
    /**
     * How a reload has ended.
     *
     * @param status that of {@code POST /-/reload}
     * @param document its body
     */
    record Result(int status, JsonObject document) {}

    /**
     * Reloads for a client of the API.
     *
     * @param force also if scenarios fail, a row would lose its last receiver, or nobody would hear of a critical alert
     */
    Future<Result> reload(boolean force);

    /** Reloads after {@code SIGHUP}. */
    Future<Result> reloadOnSignal();

    /** The document of the last reload of the rules; null if there was none. */
    Future<JsonObject> last();

    /** The same of the configuration. */
    default Future<JsonObject> lastOfConfiguration() {
        return Future.succeededFuture();
    }

    /**
     * {@code [{name, line, passed}]} of the cases in a scenario file.
     *
     * @param ruleHash of the rules in force; the result is null if these were not tested
     */
    Future<JsonArray> scenarios(String ruleHash, String file);

    /** Reloads, and takes the whole folder as an edit, whatever other members have changed. */
    default Future<Result> reloadAllFiles(boolean force) {
        return reload(force);
    }

    /** {@code sharing} in {@code GET /api/v1/rules}; null unless the rules are shared. */
    default Future<JsonObject> sharing() {
        return Future.succeededFuture();
    }

    /** The body of {@code GET /api/v1/rule-files}. */
    default Future<JsonObject> files() {
        return Future.succeededFuture(JsonObject.of("shared", false, "files", new JsonObject()));
    }
}
