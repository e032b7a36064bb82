package io.tocsin.record;

import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers the {@link MessageTemplate}s of one file from 1, in the order of their first use.
 *
 * <p>A source mostly sends its series in the same order each time. So the template that followed the previous one last time is
 * compared first. That spares the lookup in a large hash table, and with it about a third of the recorder's time.
 */
final class TemplateTable {
    /** Stands in a file for a template that has no number yet, and follows in full. */
    static final int NEW = 0;

    private static final class Numbered {
        private final MessageTemplate template;
        private final int number;
        /** The one that was used next, the last time that this one was used; may be null. */
        private Numbered successor;

        private Numbered(MessageTemplate template, int number) {
            this.template = template;
            this.number = number;
        }
    }

    private final Map<MessageTemplate, Numbered> templates = new HashMap<>();
    private Numbered previous = new Numbered(null, NEW);

    int size() {
        return templates.size();
    }

    /** The template of a message. A metric that comes in its usual place needs no new object. */
    MessageTemplate of(Telemetry message) {
        Numbered expected = previous.successor;
        return expected != null && message instanceof Metric metric && expected.template.isOf(metric)
                ? expected.template
                : MessageTemplate.of(message);
    }

    /** The number of a template. At its first use it is given the next number, and the result is {@link #NEW}. */
    int use(MessageTemplate template) {
        int known = templates.size();
        Numbered found = previous.successor;
        if (found == null || !found.template.equals(template)) {
            found = templates.computeIfAbsent(template, added -> new Numbered(added, known + 1));
            previous.successor = found;
        }
        previous = found;
        return found.number > known ? NEW : found.number;
    }
}
