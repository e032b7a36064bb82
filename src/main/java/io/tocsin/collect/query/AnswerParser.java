package io.tocsin.collect.query;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tocsin.collect.query.QueryAnswer.Result;
import io.tocsin.connect.SecretFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads one response of {@code /api/v1/query}, in the format of https://prometheus.io/docs/prometheus/latest/querying/api/. Stops
 * at the first result beyond the limit.
 */
final class AnswerParser {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();
    private static final int MAX_WARNINGS = 5;
    private static final int MAX_QUOTED = 300;

    /**
     * Prometheus begins its remarks about the expression itself with {@code PromQL}. It lists ten of them, and counts the rest in an
     * eleventh, such as "3 more warning annotations omitted".
     */
    private static final Pattern HARMLESS =
            Pattern.compile("PromQL .*|\\d+ more (warning |info )?annotations omitted", Pattern.DOTALL);

    private final int limit;
    private final List<String> harmless;
    private final SecretFilter secrets;
    private final List<String> warnings = new ArrayList<>();
    private JsonParser json;
    private String status;
    private String error;
    private String resultType;
    private List<Result> results;
    private String scalar;
    private String partial;

    /**
     * @param limit the most results
     * @param harmless as {@link QuerySettings#harmlessWarnings}
     * @param secrets what must not be repeated from the server's texts
     */
    AnswerParser(int limit, List<String> harmless, SecretFilter secrets) {
        this.harmless = harmless;
        this.limit = limit;
        this.secrets = secrets;
    }

    /**
     * Reads the first bytes of a body.
     *
     * @throws QueryFailure unless it has an instant vector or a scalar within the limit
     */
    QueryAnswer parse(int httpStatus, byte[] body, int length) {
        try (JsonParser opened = JSON.createParser(body, 0, length)) {
            json = opened;
            json.nextToken();
            readEnvelope();
        } catch (IOException | NumberFormatException notTheFormat) {
            status = null;
        }
        if ("error".equals(status)) {
            String why = secrets.quote(error, MAX_QUOTED);
            throw httpStatus == 400 || httpStatus == 422
                    ? QueryFailure.refused("the server refuses it: " + why)
                    : QueryFailure.unanswered("returned status " + httpStatus + ": " + why);
        }
        if (httpStatus != 200) {
            String text = new String(body, 0, length, StandardCharsets.UTF_8).strip();
            boolean readable = !text.isEmpty() && !text.startsWith("<");
            throw QueryFailure.unanswered("returned status " + httpStatus
                    + (readable ? ": " + secrets.quote(text, MAX_QUOTED) : ", expected 200"));
        }
        if (!"success".equals(status) || resultType == null || results == null) {
            throw QueryFailure.unanswered(
                    "returned something else than the JSON of Prometheus' query API; is url the address of such a server?");
        }
        return new QueryAnswer(results, warnings, partial);
    }

    private void readEnvelope() throws IOException {
        expect(JsonToken.START_OBJECT);
        for (String field = nextField(); field != null; field = nextField()) {
            switch (field) {
                case "status" -> status = text();
                case "error" -> error = text();
                case "warnings" -> readWarnings();
                case "isPartial" -> readIsPartial();
                case "data" -> readData();
                default -> json.skipChildren();
            }
        }
    }

    /** A cluster of VictoriaMetrics sets this when one of its storage nodes is away. */
    private void readIsPartial() throws IOException {
        if (text().equals("true") && partial == null) {
            partial = "the server sets isPartial, as it does when a storage node is down";
        }
    }

    /** A warning that is not known to be harmless may be about missing data. */
    private void readWarnings() throws IOException {
        expect(JsonToken.START_ARRAY);
        while (json.nextToken() != JsonToken.END_ARRAY) {
            String warning = text();
            if (partial == null && !isHarmless(warning)) {
                partial = "the server warns: " + secrets.quote(warning, MAX_QUOTED)
                        + "; if no data is missing, add a part of this text to harmless_warnings of the query";
            }
            if (warnings.size() < MAX_WARNINGS) {
                warnings.add(secrets.quote(warning, MAX_QUOTED));
            }
        }
    }

    private boolean isHarmless(String warning) {
        return HARMLESS.matcher(warning).matches() || harmless.stream().anyMatch(warning::contains);
    }

    private void readData() throws IOException {
        expect(JsonToken.START_OBJECT);
        for (String field = nextField(); field != null; field = nextField()) {
            switch (field) {
                case "resultType" -> resultType = usable(text());
                case "result" -> readResults();
                default -> json.skipChildren();
            }
        }
        // a string has the same form, and its type may follow it
        if (scalar != null) {
            results.add(new Result(Map.of(), number(scalar)));
        }
    }

    private String usable(String type) {
        return switch (type) {
            case "vector", "scalar" -> type;
            case "matrix" ->
                throw QueryFailure.refused("the result is a range vector, expected one number for each series;"
                        + " apply a function such as rate or avg_over_time to it");
            default ->
                throw QueryFailure.refused("the result is of the type " + secrets.quote(type, 40)
                        + ", expected an instant vector or a scalar");
        };
    }

    private void readResults() throws IOException {
        expect(JsonToken.START_ARRAY);
        results = new ArrayList<>();
        if (json.nextToken().isNumeric()) {
            scalar = valueAfterTime();
            return;
        }
        for (; !json.hasToken(JsonToken.END_ARRAY); json.nextToken()) {
            if (results.size() == limit) {
                throw QueryFailure.refused("more than " + limit + " results, the limit result_limit;"
                        + " aggregate them, as with sum by (service), or select fewer");
            }
            results.add(result());
        }
    }

    private Result result() throws IOException {
        expect(JsonToken.START_OBJECT);
        Map<String, String> labels = new HashMap<>();
        Double value = null;
        for (String field = nextField(); field != null; field = nextField()) {
            if (field.equals("metric")) {
                expect(JsonToken.START_OBJECT);
                for (String label = nextField(); label != null; label = nextField()) {
                    labels.put(label, text());
                }
            } else if (field.equals("value")) {
                expect(JsonToken.START_ARRAY);
                json.nextToken();
                value = number(valueAfterTime());
            } else {
                json.skipChildren();
            }
        }
        return new Result(labels, value);
    }

    /** Reads the rest of a pair such as {@code [1435781451.781, "1"]}. */
    private String valueAfterTime() throws IOException {
        json.nextToken();
        String text = text();
        json.nextToken();
        expect(JsonToken.END_ARRAY);
        return text;
    }

    private static double number(String text) {
        return Double.parseDouble(text.endsWith("Inf") ? text + "inity" : text);
    }

    /** Moves to the value of the next field that is not null; returns null at the end of the object. */
    private String nextField() throws IOException {
        String field = json.nextFieldName();
        while (field != null && json.nextToken() == JsonToken.VALUE_NULL) {
            field = json.nextFieldName();
        }
        return field;
    }

    private String text() throws IOException {
        if (json.currentToken() == null || !json.currentToken().isScalarValue()) {
            throw new JsonParseException(json, "expected a text");
        }
        return json.getText();
    }

    private void expect(JsonToken token) throws IOException {
        if (!json.hasToken(token)) {
            throw new JsonParseException(json, "expected " + token);
        }
    }
}
