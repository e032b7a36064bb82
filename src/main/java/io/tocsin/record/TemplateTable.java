package io.tocsin.record;

import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.util.Arrays;

/**
 * Numbers the {@link MessageTemplate}s of one file from 1, in the order of their first use.
 *
 * <p>A source mostly sends its series in the same order each time. So the template that followed the previous one last time is
 * compared first. That spares the lookup in a large hash table, and with it about a third of the recorder's time. The table holds
 * plain numbers, because the entries of a map would take more memory than the templates.
 */
final class TemplateTable {
    /** Stands in a file for a template that has no number yet, and follows in full. */
    static final int NEW = 0;

    /** By number; null at {@link #NEW}. */
    private MessageTemplate[] templates = new MessageTemplate[16];
    /** By number: the number that was used next, the last time that this one was used. */
    private int[] successors = new int[templates.length];
    /** A hash table of the numbers with linear probing. It is at most half full, and its length is a power of two. */
    private int[] slots = new int[2 * templates.length];

    private int size;
    private int previous = NEW;

    int size() {
        return size;
    }

    /** The template of a message. A metric that comes in its usual place needs no new object. */
    MessageTemplate of(Telemetry message) {
        MessageTemplate expected = templates[successors[previous]];
        return expected != null && message instanceof Metric metric && expected.isOf(metric)
                ? expected
                : MessageTemplate.of(message);
    }

    /** The number of a template. At its first use it is given the next number, and the result is {@link #NEW}. */
    int use(MessageTemplate template) {
        int expected = successors[previous];
        int known = template.equals(templates[expected]) ? expected : slots[slotOf(template)];
        int number = known == NEW ? add(template) : known;
        successors[previous] = number;
        previous = number;
        return known;
    }

    /** The slot that has the number of a template, or the free one where it belongs. */
    private int slotOf(MessageTemplate template) {
        int mask = slots.length - 1;
        // Fibonacci hashing spreads the adjacent hash codes of names such as web-1 and web-2
        int slot = template.hashCode() * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(mask);
        while (slots[slot] != NEW && !template.equals(templates[slots[slot]])) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int add(MessageTemplate template) {
        if (size + 1 == templates.length) {
            grow();
        }
        templates[++size] = template;
        slots[slotOf(template)] = size;
        return size;
    }

    private void grow() {
        templates = Arrays.copyOf(templates, 2 * templates.length);
        successors = Arrays.copyOf(successors, templates.length);
        slots = new int[2 * templates.length];
        for (int number = 1; number <= size; number++) {
            slots[slotOf(templates[number])] = number;
        }
    }
}
