package io.tocsin.collect.push;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.CodedOutputStream;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.RequestBudget;
import io.tocsin.model.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts requests of OTLP from JSON to protobuf, so that both have one decoder. Fields that Tocsin does not use are left out,
 * unknown ones too.
 */
final class OtlpJson {
    /** The messages, each with its fields: name, number, and the kind of value or the message that it is. */
    private static final String MESSAGES = """
            Request: resourceMetrics 1 ResourceMetrics
            ResourceMetrics: resource 1 Resource, scopeMetrics 2 ScopeMetrics
            Resource: attributes 1 KeyValue
            ScopeMetrics: metrics 2 Metric
            Metric: name 1 text, unit 3 text, gauge 5 Numbers, sum 7 Numbers, histogram 9 Histogram, exponentialHistogram 10 Exponential, summary 11 Summary
            Numbers: dataPoints 1 NumberPoint, aggregationTemporality 2 number, isMonotonic 3 flag
            NumberPoint: attributes 7 KeyValue, startTimeUnixNano 2 fixed, timeUnixNano 3 fixed, asDouble 4 double, asInt 6 fixed, flags 8 number
            Histogram: dataPoints 1 HistogramPoint, aggregationTemporality 2 number
            HistogramPoint: attributes 9 KeyValue, startTimeUnixNano 2 fixed, timeUnixNano 3 fixed, count 4 fixed, sum 5 double, bucketCounts 6 fixed, explicitBounds 7 double, flags 10 number
            Exponential: dataPoints 1 ExponentialPoint, aggregationTemporality 2 number
            ExponentialPoint: attributes 1 KeyValue, startTimeUnixNano 2 fixed, timeUnixNano 3 fixed, count 4 fixed, sum 5 double, scale 6 signed, zeroCount 7 fixed, positive 8 Buckets, negative 9 Buckets, flags 10 number
            Buckets: offset 1 signed, bucketCounts 2 number
            Summary: dataPoints 1 SummaryPoint
            SummaryPoint: attributes 7 KeyValue, startTimeUnixNano 2 fixed, timeUnixNano 3 fixed, count 4 fixed, sum 5 double, quantileValues 6 Quantile, flags 8 number
            Quantile: quantile 1 double, value 2 double
            KeyValue: key 1 text, value 2 Value
            Value: stringValue 1 text, boolValue 2 flag, intValue 3 number, doubleValue 4 double, arrayValue 5 Array, kvlistValue 6 Map, bytesValue 7 bytes
            Array: values 1 Value
            Map: values 1 KeyValue
            """;

    private static final Map<String, Map<String, Field>> FIELDS = fields();
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(100)
                    .maxStringLength(1024 * 1024)
                    .build())
            .build();

    /** A message is written to a buffer, copied out of it, and copied into that of the message around it. */
    private static final int COPIES = 3;

    private static final int TAG_BYTES = 2;

    private record Field(int number, String kind) {}

    private OtlpJson() {}

    private static Map<String, Map<String, Field>> fields() {
        Map<String, Map<String, Field>> messages = new HashMap<>();
        for (String line : MESSAGES.split("\n")) {
            Map<String, Field> fields = new HashMap<>();
            for (String field : line.substring(line.indexOf(':') + 1).split(",")) {
                String[] words = field.strip().split(" ");
                fields.put(words[0], new Field(Integer.parseInt(words[1]), words[2]));
            }
            messages.put(line.substring(0, line.indexOf(':')), fields);
        }
        return messages;
    }

    /**
     * The request as protobuf.
     *
     * @throws InvalidMessage if it is not JSON, or a value has another type than OTLP gives it
     */
    static byte[] toProtobuf(byte[] json, RequestBudget budget) {
        try (JsonParser in = JSON.createParser(json)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new InvalidMessage("the body is not a JSON object");
            }
            return message(in, FIELDS.get("Request"), budget);
        } catch (JsonProcessingException broken) {
            throw new InvalidMessage("the body is not valid JSON: " + Text.clean(broken.getOriginalMessage()));
        } catch (IOException broken) {
            throw new InvalidMessage("the body cannot be read: " + Text.clean(broken.getMessage()));
        }
    }

    /** Converts the object that begins at the present token. */
    private static byte[] message(JsonParser in, Map<String, Field> fields, RequestBudget budget) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 256);
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            Field field = fields.get(in.currentName());
            JsonToken value = in.nextToken();
            if (field == null) {
                in.skipChildren();
            } else if (value == JsonToken.START_ARRAY) {
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    write(in, field, out, budget);
                }
            } else if (value != JsonToken.VALUE_NULL) {
                write(in, field, out, budget);
            }
        }
        out.flush();
        return bytes.toByteArray();
    }

    private static void write(JsonParser in, Field field, CodedOutputStream out, RequestBudget budget)
            throws IOException {
        Map<String, Field> message = FIELDS.get(field.kind());
        if ((message != null) != (in.currentToken() == JsonToken.START_OBJECT)
                || in.currentToken() == JsonToken.START_ARRAY) {
            throw wrong(in, message == null ? "a value" : "an object");
        }
        if (message != null) {
            budget.spend(COPIES * TAG_BYTES);
            out.writeByteArray(field.number(), message(in, message, budget));
            return;
        }
        budget.spend(COPIES * (TAG_BYTES + Math.max(Long.BYTES, (long) in.getTextLength())));
        String text = in.getText();
        try {
            switch (field.kind()) {
                case "text" -> out.writeString(field.number(), text);
                case "flag" -> out.writeBool(field.number(), Boolean.parseBoolean(text));
                case "double" -> out.writeDouble(field.number(), Double.parseDouble(text));
                case "bytes" ->
                    out.writeByteArray(field.number(), Base64.getDecoder().decode(text));
                case "signed" -> out.writeSInt32(field.number(), Integer.parseInt(text));
                case "fixed" -> out.writeFixed64(field.number(), whole(text));
                default -> out.writeUInt64(field.number(), whole(text));
            }
        } catch (IllegalArgumentException notOne) {
            throw wrong(in, field.kind().equals("bytes") ? "Base64" : "a number");
        }
    }

    private static long whole(String text) {
        return text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
    }

    private static InvalidMessage wrong(JsonParser in, String expected) throws IOException {
        return new InvalidMessage("line " + in.currentTokenLocation().getLineNr() + ", "
                + Text.clean(String.valueOf(in.currentName())) + ": expected " + expected + ", found "
                + Text.clean(Text.cut(String.valueOf(in.getText()), 40)));
    }
}
