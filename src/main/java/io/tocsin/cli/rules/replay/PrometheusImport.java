package io.tocsin.cli.rules.replay;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * Imports a response of Prometheus to {@code /api/v1/query_range}. Each sample becomes a {@code metric}; its node is the label
 * {@code node}, {@code nodename} or {@code instance}, its monitored cluster the label {@code cluster}.
 */
final class PrometheusImport {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Set<String> FIELDS_NOT_LABELS = Set.of("__name__", "cluster");
    private static final String ALLOWED = "; allowed: the JSON response of Prometheus to /api/v1/query_range";

    private final String file;
    private final ImportedMessages imported;
    private long skipped;
    private int histograms;
    private int series;

    private PrometheusImport(String file, ImportedMessages imported) {
        this.file = file;
        this.imported = imported;
    }

    static void read(Path path, ImportedMessages imported) throws IOException {
        String file = InputFiles.name(path);
        PrometheusImport reader = new PrometheusImport(file, imported);
        try (JsonParser json = MAPPER.getFactory().createParser(FileText.reader(Files.newInputStream(path)))) {
            json.nextToken();
            reader.response(json);
        } catch (CharacterCodingException fault) {
            throw new ReplayFault(file + ": is not UTF-8 text; save the response unchanged");
        } catch (JsonProcessingException fault) {
            throw new ReplayFault(file + ":" + fault.getLocation().getLineNr() + ": is not valid JSON: "
                    + Text.clean(Text.cut(String.valueOf(fault.getOriginalMessage()), 200)) + ALLOWED);
        }
        if (reader.histograms > 0) {
            imported.note(file + ": skipped " + reader.histograms
                    + (reader.histograms == 1 ? " series of a native histogram" : " series of native histograms")
                    + "; histogram_quantile() and histogram_avg() make plain series of them");
        }
        if (reader.skipped > 0) {
            imported.note(file + ": skipped " + reader.skipped
                    + (reader.skipped == 1
                            ? " sample that is not a finite number"
                            : " samples that are not finite numbers"));
        }
    }

    private void response(JsonParser json) throws IOException {
        boolean hasData = false;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            if (field.equals("data") && json.currentToken() == JsonToken.START_OBJECT) {
                hasData = true;
                data(json);
            } else if (field.equals("status") && !"success".equals(json.getText())) {
                throw fault("its status is " + Text.quoted(json.getText(), 40) + ", not success");
            } else {
                json.skipChildren();
            }
        }
        if (!hasData || series == 0) {
            throw fault(hasData ? "has no series" : "has no data");
        }
    }

    private void data(JsonParser json) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            if (field.equals("resultType") && !"matrix".equals(json.getText())) {
                throw fault("its result is a " + Text.clean(Text.cut(json.getText(), 40)) + ", not a matrix");
            } else if (field.equals("result") && json.currentToken() == JsonToken.START_ARRAY) {
                while (json.nextToken() == JsonToken.START_OBJECT) {
                    JsonNode one = MAPPER.readTree(json);
                    series(one);
                }
            } else {
                json.skipChildren();
            }
        }
    }

    private void series(JsonNode one) {
        JsonNode labels = one.path("metric");
        JsonNode values = one.path("values");
        series++;
        if (one.has("histograms")) {
            histograms++;
        }
        if (one.has("histograms") && values.isMissingNode()) {
            return;
        }
        if (!values.isArray()) {
            throw fault("series " + series + " has no values");
        }
        Metric first = null;
        for (JsonNode sample : values) {
            Instant at = Instant.ofEpochMilli(Math.round(sample.path(0).asDouble(Double.NaN) * 1000));
            double value = number(sample.path(1).asText());
            if (!sample.path(0).isNumber()) {
                throw fault("series " + series + " has a sample without a time: "
                        + Text.clean(Text.cut(sample.toString(), 60)));
            }
            if (!Double.isFinite(value)) {
                skipped++;
                continue;
            }
            if (first == null) {
                first = decode(labels, at, value);
                checkName(labels, first);
            }
            Head head = first.head();
            imported.add(
                    new Metric(
                            new Head(head.cluster(), head.node(), at, at, head.labels(), null, true, head.key()),
                            first.name(),
                            value),
                    file);
        }
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text.replace("Inf", "Infinity"));
        } catch (NumberFormatException invalid) {
            return Double.NaN;
        }
    }

    /** Decodes the first sample of a series as the API does; the others differ only in time and value. */
    private Metric decode(JsonNode labels, Instant at, double value) {
        String nodeLabel = labels.has("node") ? "node" : labels.has("nodename") ? "nodename" : "instance";
        JsonObject others = new JsonObject();
        for (Map.Entry<String, JsonNode> label : labels.properties()) {
            if (!FIELDS_NOT_LABELS.contains(label.getKey()) && !label.getKey().equals(nodeLabel)) {
                others.put(label.getKey(), label.getValue().asText());
            }
        }
        JsonObject message = new JsonObject()
                .put("type", Metric.TYPE)
                .put("node", labels.path(nodeLabel).asText("prometheus"))
                .put("cluster", labels.path("cluster").asText(Head.DEFAULT_CLUSTER))
                .put("name", labels.path("__name__").asText("value"))
                .put("value", value)
                .put("labels", others)
                .put("timestamp", at.toString());
        Decoded decoded = TelemetryJson.decode(message, at, Limits.DEFAULT);
        if (!decoded.rejected().isEmpty()) {
            throw fault("series " + series + ": " + decoded.rejected().get(0).error());
        }
        return (Metric) decoded.accepted().get(0);
    }

    /** The result of a function has no name, so that two answers would be one series. */
    private void checkName(JsonNode labels, Metric first) {
        String other = labels.has("__name__") ? file : imported.unnamed().putIfAbsent(first.key(), file);
        if (other != null && !other.equals(file)) {
            throw new ReplayFault(
                    file + ": has a series without a name (__name__) with the same labels as one in " + other
                            + "; name the results in the queries: label_replace(QUERY, \"__name__\", \"cpu_rate\", \"\", \"\")");
        }
    }

    private ReplayFault fault(String what) {
        return new ReplayFault(file + ": " + what + ALLOWED);
    }
}
