package io.tocsin.cli.rules.replay;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.evaluate.tables.CsvNumber;
import io.tocsin.evaluate.tables.CsvReader;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Imports messages from CSV. The first line names the columns: {@code timestamp}, {@code type} and any field of the message
 * types; {@code labels.x} and {@code details.x} are entries of those maps. An empty value is an absent field.
 */
final class CsvImport {
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?");
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern EPOCH = Pattern.compile("\\d{9,13}(\\.\\d+)?");

    /** From this number on, a time since 1970 is in milliseconds; as seconds it would be the year 5138. */
    private static final long MIN_EPOCH_MILLIS = 100_000_000_000L;

    private static final Set<String> NUMERIC_FIELDS = Set.of(
            "usage_percent",
            "total_available",
            "current_used",
            "value",
            "latency_ms",
            "sample_count",
            "count",
            "duration_ms",
            "rate_per_sec",
            "current_value",
            "threshold_value",
            "healthy_nodes",
            "total_nodes");

    private static final Set<String> MAPS = Set.of("labels", "details", "context", "data", "results", "state_data");

    /** The fields of all types. */
    private static final Set<String> FIELDS = TelemetryJson.types().stream()
            .flatMap(type -> TelemetryJson.fields(type).stream())
            .filter(field -> !MAPS.contains(field))
            .collect(Collectors.toUnmodifiableSet());

    private final String file;
    private final ImportedMessages imported;
    private final CsvReader rows;

    /** How many values were not used, by column and type. */
    private final Map<String, Integer> ignored = new TreeMap<>();

    private List<String> columns;

    private CsvImport(String file, ImportedMessages imported, CsvReader rows) {
        this.file = file;
        this.imported = imported;
        this.rows = rows;
    }

    static void read(Path path, ImportedMessages imported) throws IOException {
        String file = InputFiles.name(path);
        try (Reader in = FileText.reader(Files.newInputStream(path))) {
            CsvImport reader = new CsvImport(file, imported, CsvReader.withHeader(in));
            reader.read();
            reader.noteIgnored();
        } catch (CharacterCodingException fault) {
            throw new ReplayFault(file + ": is not UTF-8 text; save it as UTF-8");
        }
    }

    private void read() throws IOException {
        try {
            columns = next(0).stream().map(CsvImport::columnName).toList();
            checkColumns();
            for (List<String> row = next(columns.size()); !row.isEmpty(); row = next(columns.size())) {
                if (row.size() != columns.size()) {
                    throw fault(
                            rows.line(),
                            "has " + Text.counted(row.size(), "value") + ", but the first line has " + columns.size()
                                    + " columns: " + String.join(", ", columns));
                }
                imported.add(message(row, rows.line()), file);
            }
        } catch (IllegalArgumentException fault) {
            throw fault(rows.line(), fault.getMessage());
        }
    }

    /** The values of the next row that has some, without empty ones after the last column; none at the end. */
    private List<String> next(int size) throws IOException {
        CsvReader.Row row = rows.next();
        while (row != null && row.isEmpty()) {
            row = rows.next();
        }
        if (row != null && row.flaw() != null && row.flaw().kind() == CsvReader.FlawKind.NOT_CLOSED) {
            throw new IllegalArgumentException("a quote is never closed");
        }
        return row == null ? List.of() : row.upTo(size).values();
    }

    private static String columnName(String column) {
        String lower = column.toLowerCase(Locale.ROOT);
        return Text.clean(FIELDS.contains(lower) ? lower : column);
    }

    private void checkColumns() {
        for (String required : List.of("timestamp", "type")) {
            if (!columns.contains(required)) {
                throw fault(
                        rows.line(),
                        "has no column " + required + "; timestamp and type are required, found: "
                                + String.join(", ", columns));
            }
        }
        Set<String> names = new HashSet<>();
        for (String column : columns) {
            if (column.isEmpty() || !names.add(column)) {
                throw fault(
                        rows.line(),
                        column.isEmpty() ? "has a column without a name" : "has column " + column + " twice");
            }
            if (!FIELDS.contains(column) && !isEntry(column)) {
                throw fault(rows.line(), "unknown column " + column + hint(column));
            }
        }
    }

    private static String hint(String column) {
        String lower = column.toLowerCase(Locale.ROOT);
        if (MAPS.contains(column)) {
            return "; write a column for each entry, such as " + column + ".pool";
        }
        return isEntry(lower)
                ? "; did you mean " + lower + "?"
                : DidYouMean.of(column, FIELDS)
                        .map(near -> "; did you mean " + near + "?")
                        .orElse("; write labels." + column + " if it tells series apart, else leave it out");
    }

    /** Whether a column is an entry of labels, or of another map of a message. */
    private static boolean isEntry(String column) {
        int dot = column.indexOf('.');
        return dot > 0 && dot < column.length() - 1 && MAPS.contains(column.substring(0, dot));
    }

    private Telemetry message(List<String> row, int line) {
        JsonObject json = new JsonObject();
        Instant at = null;
        for (int i = 0; i < row.size(); i++) {
            String column = columns.get(i);
            String value = row.get(i);
            if (column.equals("timestamp")) {
                at = time(value, line);
                json.put("timestamp", at.toString());
            } else if (!value.isEmpty()) {
                put(json, column, value);
            }
        }
        Decoded decoded = TelemetryJson.decode(json, at, Limits.DEFAULT);
        if (!decoded.rejected().isEmpty()) {
            throw fault(line, decoded.rejected().get(0).error());
        }
        noteUnused(json);
        Telemetry message = decoded.accepted().get(0);
        return message instanceof Reading reading && !json.containsKey("ttl")
                ? ImportedMessages.withTtl(reading, null)
                : message;
    }

    /** Counts values in columns that the type of their message does not have. */
    private void noteUnused(JsonObject json) {
        String type = json.getString("type");
        Set<String> own = TelemetryJson.fields(type);
        if (own.stream().anyMatch(field -> MAPS.contains(field) && !field.equals("labels"))) {
            // its free-form object takes them
            return;
        }
        for (String field : json.fieldNames()) {
            if (!own.contains(field)) {
                ignored.merge("column " + field + " of type " + type, 1, Integer::sum);
            }
        }
    }

    private void noteIgnored() {
        ignored.forEach((what, count) -> imported.note(
                file + ": ignored " + Text.counted(count, "value") + " in " + what + ", which has no such field"));
    }

    private void put(JsonObject json, String column, String value) {
        int dot = column.indexOf('.');
        if (dot < 0) {
            json.put(column, NUMERIC_FIELDS.contains(column) ? number(value) : value);
            return;
        }
        String map = column.substring(0, dot);
        JsonObject entries = json.getJsonObject(map, new JsonObject());
        entries.put(column.substring(dot + 1), map.equals("labels") ? value : typed(value));
        json.put(map, entries);
    }

    /** The value of a field that is a number; the text if it is none, which is then refused. */
    private Object number(String value) {
        String plain = CsvNumber.plain(value, rows.separator());
        return plain == null ? value : typed(plain);
    }

    /** The value as a number or boolean if it reads as one. */
    private static Object typed(String value) {
        if (INTEGER.matcher(value).matches()) {
            return Long.valueOf(value);
        }
        if (NUMBER.matcher(value).matches()) {
            return Double.valueOf(value);
        }
        return value.equals("true") || value.equals("false") ? Boolean.valueOf(value) : value;
    }

    private Instant time(String value, int line) {
        if (EPOCH.matcher(value).matches()) {
            double number = Double.parseDouble(value);
            return Instant.ofEpochMilli(Math.round(number >= MIN_EPOCH_MILLIS ? number : number * 1000));
        }
        try {
            return OffsetDateTime.parse(value.replace(' ', 'T')).toInstant();
        } catch (DateTimeParseException fault) {
            throw fault(
                    line,
                    "timestamp: expected a time such as 2026-01-05T03:00:00Z, or seconds or milliseconds since"
                            + " 1970, found " + Text.quoted(value, 40));
        }
    }

    private ReplayFault fault(int line, String what) {
        return new ReplayFault(file + ":" + line + ": " + what);
    }
}
