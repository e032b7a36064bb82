package io.tocsin.record;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Encodes free-form JSON objects; each value keeps its Java type. */
final class FreeFormBinary {
    private static final int NULL = 0;
    private static final int TRUE = 1;
    private static final int FALSE = 2;
    private static final int INT = 3;
    private static final int LONG = 4;
    private static final int DOUBLE = 5;
    private static final int TEXT = 6;
    private static final int OBJECT = 7;
    private static final int LIST = 8;

    private FreeFormBinary() {}

    static void write(BinaryWriter out, StringTable strings, Map<String, Object> map) {
        out.writeVarint(map.size());
        map.forEach((name, value) -> {
            strings.write(out, name);
            writeValue(out, strings, value);
        });
    }

    @SuppressWarnings("unchecked")
    private static void writeValue(BinaryWriter out, StringTable strings, Object value) {
        if (value == null) {
            out.writeByte(NULL);
        } else if (value instanceof Boolean flag) {
            out.writeByte(flag ? TRUE : FALSE);
        } else if (value instanceof Integer number) {
            out.writeByte(INT);
            out.writeSigned(number);
        } else if (value instanceof Long number) {
            out.writeByte(LONG);
            out.writeSigned(number);
        } else if (value instanceof Number number) {
            out.writeByte(DOUBLE);
            out.writeDouble(number.doubleValue());
        } else if (value instanceof Map<?, ?> map) {
            out.writeByte(OBJECT);
            write(out, strings, (Map<String, Object>) map);
        } else if (value instanceof Collection<?> items) {
            out.writeByte(LIST);
            out.writeVarint(items.size());
            items.forEach(item -> writeValue(out, strings, item));
        } else {
            out.writeByte(TEXT);
            out.writeText(value.toString());
        }
    }

    static Map<String, Object> read(BinaryReader in, StringTable strings) {
        int size = in.readCount();
        if (size == 0) {
            return Map.of();
        }
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
            map.put(strings.read(in), readValue(in, strings));
        }
        return map;
    }

    private static Object readValue(BinaryReader in, StringTable strings) {
        int kind = in.readByte();
        return switch (kind) {
            case NULL -> null;
            case TRUE -> true;
            case FALSE -> false;
            case INT -> (int) in.readSigned();
            case LONG -> in.readSigned();
            case DOUBLE -> in.readDouble();
            case TEXT -> in.readText();
            case OBJECT -> read(in, strings);
            case LIST -> {
                List<Object> items = new ArrayList<>();
                for (int left = in.readCount(); left > 0; left--) {
                    items.add(readValue(in, strings));
                }
                yield items;
            }
            default -> throw new IllegalStateException("a value of kind " + kind + " is not known");
        };
    }
}
