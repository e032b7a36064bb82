package io.tocsin.platform.binary;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes a record with all that it contains, for the same build to read back. The bytes name no class: the declared types of the
 * components decide what is made, so no input can create anything else. Equal records give equal bytes.
 *
 * <p>A component is a record, an enum, a text, a boolean, an int, a long, a double, a duration, bytes, a list of these, a set of texts,
 * or a map by texts. Any may be null. Sets and maps come back sorted.
 */
public final class RecordCodec {
    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return Shape.of(type);
        }
    };

    private record Shape(Constructor<?> constructor, List<Method> accessors, List<Type> types) {
        static Shape of(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            if (components == null) {
                throw new IllegalArgumentException(type + " is no record");
            }
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
                List<Method> accessors =
                        Stream.of(components).map(RecordComponent::getAccessor).toList();
                constructor.setAccessible(true);
                accessors.forEach(accessor -> accessor.setAccessible(true));
                return new Shape(
                        constructor,
                        accessors,
                        Stream.of(components)
                                .map(RecordComponent::getGenericType)
                                .toList());
            } catch (NoSuchMethodException impossible) {
                throw new IllegalStateException(type + " has no canonical constructor", impossible);
            }
        }
    }

    private RecordCodec() {}

    /** The bytes of a record. */
    public static byte[] encode(Record value) {
        Encoder encoder = new Encoder();
        try {
            encoder.write(value, value.getClass());
        } catch (ReflectiveOperationException fault) {
            throw new IllegalStateException(value.getClass() + " cannot be written", fault);
        }
        return Arrays.copyOf(encoder.out.bytes(), encoder.out.size());
    }

    /**
     * Reads what {@link #encode} has returned for a record of this type.
     *
     * @throws IllegalArgumentException if the bytes do not fit the type; other wrong bytes give wrong values
     */
    public static <T extends Record> T decode(byte[] bytes, Class<T> type) {
        Decoder decoder = new Decoder();
        decoder.in.setBytes(bytes, bytes.length);
        try {
            Object value = decoder.read(type);
            if (value == null || decoder.in.hasMore()) {
                throw new IllegalStateException("the record does not end with the bytes");
            }
            return type.cast(value);
        } catch (ReflectiveOperationException | RuntimeException other) {
            throw new IllegalArgumentException("the bytes are no " + type.getSimpleName(), other);
        }
    }

    private static final class Encoder {
        private final BinaryWriter out = new BinaryWriter();

        /** A text is written once, and then by its number. */
        private final Map<String, Integer> texts = new HashMap<>();

        void write(Object value, Type type) throws ReflectiveOperationException {
            out.writeByte(value == null ? 0 : 1);
            switch (value) {
                case null -> {}
                case String text -> writeText(text);
                case Boolean flag -> out.writeByte(flag ? 1 : 0);
                case Integer number -> out.writeSigned(number);
                case Long number -> out.writeSigned(number);
                case Double number -> out.writeDouble(number);
                case Duration duration -> writeText(duration.toString());
                case Enum<?> constant -> out.writeVarint(constant.ordinal());
                case byte[] bytes -> out.writeBytes(bytes, bytes.length);
                case List<?> list -> writeAll(list, argument(type, 0));
                case Set<?> set -> writeAll(new TreeSet<>(set), String.class);
                case Map<?, ?> map -> {
                    Map<?, ?> sorted = new TreeMap<>(map);
                    writeAll(sorted.keySet(), String.class);
                    writeAll(sorted.values(), argument(type, 1));
                }
                default -> {
                    Shape shape = SHAPES.get((Class<?>) type);
                    for (int i = 0; i < shape.types.size(); i++) {
                        write(shape.accessors.get(i).invoke(value), shape.types.get(i));
                    }
                }
            }
        }

        private void writeAll(Collection<?> values, Type type) throws ReflectiveOperationException {
            out.writeVarint(values.size());
            for (Object one : values) {
                write(one, type);
            }
        }

        private void writeText(String text) {
            Integer known = texts.putIfAbsent(text, texts.size() + 1);
            out.writeVarint(known == null ? 0 : known);
            if (known == null) {
                out.writeText(text);
            }
        }
    }

    private static final class Decoder {
        private final BinaryReader in = new BinaryReader();
        private final List<String> texts = new ArrayList<>();

        Object read(Type type) throws ReflectiveOperationException {
            if (in.readByte() == 0) {
                return null;
            }
            if (type instanceof ParameterizedType generic) {
                return readCollection(generic);
            }
            Class<?> plain = (Class<?>) type;
            if (plain.isEnum()) {
                return plain.getEnumConstants()[(int) in.readVarint()];
            }
            return switch (plain.getName()) {
                case "java.lang.String" -> readText();
                case "boolean", "java.lang.Boolean" -> in.readByte() != 0;
                case "int", "java.lang.Integer" -> (int) in.readSigned();
                case "long", "java.lang.Long" -> in.readSigned();
                case "double", "java.lang.Double" -> in.readDouble();
                case "java.time.Duration" -> Duration.parse(readText());
                case "[B" -> in.readBytes();
                default -> readRecord(SHAPES.get(plain));
            };
        }

        private Object readCollection(ParameterizedType type) throws ReflectiveOperationException {
            List<Object> first = readAll(argument(type, 0));
            if (type.getRawType() == List.class) {
                return Collections.unmodifiableList(first);
            }
            if (type.getRawType() == Set.class) {
                return Collections.unmodifiableSet(new TreeSet<>(first));
            }
            List<Object> values = readAll(argument(type, 1));
            Map<Object, Object> map = new TreeMap<>();
            for (int i = 0; i < first.size(); i++) {
                map.put(first.get(i), values.get(i));
            }
            return Collections.unmodifiableMap(map);
        }

        private List<Object> readAll(Type type) throws ReflectiveOperationException {
            int count = in.readCount();
            List<Object> values = new ArrayList<>(count);
            while (values.size() < count) {
                values.add(read(type));
            }
            return values;
        }

        private Object readRecord(Shape shape) throws ReflectiveOperationException {
            Object[] values = new Object[shape.types.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = read(shape.types.get(i));
            }
            return shape.constructor.newInstance(values);
        }

        private String readText() {
            int known = (int) in.readVarint();
            if (known == 0) {
                texts.add(in.readText());
            }
            return known == 0 ? texts.getLast() : texts.get(known - 1);
        }
    }

    private static Type argument(Type generic, int index) {
        return ((ParameterizedType) generic).getActualTypeArguments()[index];
    }
}
