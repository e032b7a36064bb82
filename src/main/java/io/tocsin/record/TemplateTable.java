package io.tocsin.record;

import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Numbers the {@link MessageTemplate}s of one file from 1, in the order of their first use.
 *
 * <p>A source mostly sends its series in the same order each time. So the template that followed the previous one last time is
 * compared first. That spares the lookup in a large hash table, and with it about a third of the recorder's time.
 *
 * <p>The table has no object for a series. It refers to the name and the labels, which collectors share among series, and to the rest
 * of the template, which the series of a source have in common.
 */
final class TemplateTable {
    /** Stands in a file for a template that has no number yet, and follows in full. */
    static final int NEW = 0;

    private static final int FIRST_LENGTH = 16;
    private static final int FIBONACCI = 0x9E3779B9;

    private final Map<MessageTemplate, MessageTemplate> shared = new HashMap<>();

    /** By number, as are the next three: the {@link MessageTemplate#common} part; null at {@link #NEW}. */
    private MessageTemplate[] commons = new MessageTemplate[FIRST_LENGTH];

    private String[] names = new String[FIRST_LENGTH];
    private final List<Map<String, String>> labels = new ArrayList<>(List.of(Map.of()));

    /** The number that was used next, the last time that this one was used. */
    private int[] successors = new int[FIRST_LENGTH];

    /** A hash table of the numbers with linear probing. It is at most half full, and its length is a power of two. */
    private int[] slots = new int[2 * FIRST_LENGTH];

    private int size;
    private int previous = NEW;

    int size() {
        return size;
    }

    /** The number of a message's template. At its first use it is given the next number, and the result is {@link #NEW}. */
    int use(Telemetry message) {
        int expected = successors[previous];
        if (message instanceof Metric metric && isOf(expected, metric)) {
            previous = expected;
            return expected;
        }
        MessageTemplate template = MessageTemplate.of(message);
        int known = is(expected, template) ? expected : slots[slotOf(template)];
        int number = known == NEW ? add(template) : known;
        successors[previous] = number;
        previous = number;
        return known;
    }

    /** A metric that comes in its usual place needs no new object. */
    private boolean isOf(int number, Metric metric) {
        return number != NEW
                && metric.name().equals(names[number])
                && labels.get(number).equals(metric.labels())
                && commons[number].isCommonOfMetric(metric.head());
    }

    private boolean is(int number, MessageTemplate template) {
        return number != NEW
                && Objects.equals(names[number], template.name())
                && commons[number].isCommonOf(template)
                && labels.get(number).equals(template.labels());
    }

    /** The slot that has the number of a template, or the free one where it belongs. */
    private int slotOf(MessageTemplate template) {
        int slot = firstSlot(template, template.name(), template.labels());
        while (slots[slot] != NEW && !is(slots[slot], template)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private int firstSlot(MessageTemplate rest, String name, Map<String, String> itsLabels) {
        // Fibonacci hashing spreads the adjacent hash codes of names such as web-1 and web-2
        int hash = rest.cluster().hashCode();
        hash = hash * FIBONACCI + Objects.hashCode(rest.node());
        hash = hash * FIBONACCI + Objects.hashCode(rest.ttl());
        hash = hash * FIBONACCI + Objects.hashCode(rest.part());
        hash = hash * FIBONACCI + Objects.hashCode(name);
        hash = hash * FIBONACCI + itsLabels.hashCode();
        return hash * FIBONACCI >>> Integer.numberOfLeadingZeros(slots.length - 1);
    }

    private int add(MessageTemplate template) {
        if (++size == names.length) {
            int length = size + size / 2;
            commons = Arrays.copyOf(commons, length);
            names = Arrays.copyOf(names, length);
            successors = Arrays.copyOf(successors, length);
        }
        commons[size] = shared.computeIfAbsent(template.common(), same -> same);
        names[size] = template.name();
        labels.add(template.labels());
        if (size > slots.length / 2) {
            slots = new int[2 * slots.length];
            for (int number = 1; number < size; number++) {
                index(number);
            }
        }
        index(size);
        return size;
    }

    private void index(int number) {
        int slot = firstSlot(commons[number], names[number], labels.get(number));
        while (slots[slot] != NEW) {
            slot = (slot + 1) & (slots.length - 1);
        }
        slots[slot] = number;
    }
}
