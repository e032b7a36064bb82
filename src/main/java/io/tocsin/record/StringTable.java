package io.tocsin.record;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes repeated strings, such as names of clusters and nodes, only once a file, and then their number. */
final class StringTable {
    private static final int NULL = 0;
    private static final int ADDED = 1;
    private static final int NOT_ADDED = 2;
    private static final int FIRST_NUMBER = 3;
    private static final int MAX_STRINGS = 1 << 20;

    private final Map<String, Integer> numbers = new HashMap<>();
    private final List<String> strings = new ArrayList<>();
    private long characters;

    /** The characters of the strings that were written, which are kept until the file ends. */
    long characters() {
        return characters;
    }

    void write(BinaryWriter out, String string) {
        if (string == null) {
            out.writeByte(NULL);
            return;
        }
        Integer number = numbers.get(string);
        if (number != null) {
            out.writeVarint(number);
        } else if (numbers.size() < MAX_STRINGS) {
            numbers.put(string, numbers.size() + FIRST_NUMBER);
            characters += string.length();
            out.writeByte(ADDED);
            out.writeText(string);
        } else {
            out.writeByte(NOT_ADDED);
            out.writeText(string);
        }
    }

    String read(BinaryReader in) {
        long number = in.readVarint();
        if (number == NULL) {
            return null;
        }
        if (number == ADDED) {
            String string = in.readText();
            strings.add(string);
            return string;
        }
        if (number == NOT_ADDED) {
            return in.readText();
        }
        if (number - FIRST_NUMBER >= strings.size()) {
            throw new IllegalStateException("a string is used before it is written");
        }
        return strings.get((int) number - FIRST_NUMBER);
    }
}
