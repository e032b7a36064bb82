package io.tocsin.notify.template;

import com.samskivert.mustache.BasicCollector;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.notify.Digest;
import io.tocsin.notify.template.MessageFields.Line;
import io.tocsin.notify.template.MessageFields.Link;
import io.tocsin.notify.template.MessageFields.Rows;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A Mustache template for a body or a header. Whatever a value contains, it stays a value in JSON and in a form. <code>{{x}}</code>
 * also escapes what the service would read as markup; <code>{{{x}}}</code> does not, for places where it reads none. Names are
 * looked up in maps, never by reflection, and templates include no others. Within its limits each template ends.
 */
public final class MessageTemplate {
    @Limit("characters that the template of a message writes")
    private static final int MAX_CHARACTERS = 1_000_000;

    /** All lines together: ntfy takes 4,096 bytes, Telegram and Discord as many characters with the title or links. */
    @Limit("bytes of the text in a message to a webhook")
    public static final int MAX_TEXT = 3_600;

    /** Longer than any text of an alert. */
    private static final int MAX_VALUE = 20_000;

    private final Template template;

    /** @throws RuntimeException if the syntax is wrong; {@link TemplateCheck} says it in words */
    public MessageTemplate(String text, Medium medium, TextFormat format) {
        this(text, medium, format, MAX_TEXT);
    }

    /**
     * For a service with a limit of its own.
     *
     * @param textBytes the most that the lines of a text have together
     */
    public MessageTemplate(String text, Medium medium, TextFormat format, int textBytes) {
        this(value -> new Value(value, medium, format, textBytes), text);
    }

    /** For a text in a markup of the receiver's own, which escapes every value, also between three braces. */
    MessageTemplate(String text, UnaryOperator<String> escape) {
        this(value -> escape.apply(new Value(value, Medium.TEXT, TextFormat.PLAIN, MAX_TEXT).toString()), text);
    }

    private MessageTemplate(Mustache.Formatter formatter, String text) {
        template = Mustache.compiler()
                .withCollector(new Maps())
                .defaultValue("")
                .emptyStringIsFalse(true)
                .withFormatter(formatter)
                .withEscaper(new Markup())
                .compile(text);
    }

    /** @throws RuntimeException if a limit is exceeded */
    public String write(Map<String, Object> fields) {
        StringWriter out = new StringWriter() {
            @Override
            public void write(String text) {
                if (getBuffer().length() + text.length() > MAX_CHARACTERS) {
                    throw new IllegalStateException(
                            "the template writes more than " + Digest.number(MAX_CHARACTERS) + " characters");
                }
                super.write(text);
            }
        };
        template.execute(fields, out);
        return out.toString();
    }

    /** The names in its tags. */
    public Set<String> names() {
        Set<String> names = new HashSet<>();
        template.visit(new Mustache.Visitor() {
            @Override
            public void visitText(String text) {}

            @Override
            public void visitVariable(String name) {
                names.add(name);
            }

            @Override
            public boolean visitInclude(String name) {
                return false;
            }

            @Override
            public boolean visitSection(String name) {
                names.add(name);
                return true;
            }

            @Override
            public boolean visitInvertedSection(String name) {
                return visitSection(name);
            }
        });
        return names;
    }

    /** Calls back for each tag, in the order of the text. */
    void visit(Mustache.Visitor visitor) {
        template.visit(visitor);
    }

    /** A value in the text; {@link #toString} is without the escapes of the markup. */
    private record Value(Object value, Medium medium, TextFormat format, int textBytes) implements CharSequence {
        String escaped(TextFormat markup) {
            if (value instanceof Link link) {
                // it has been checked, so only brackets could end it early
                String url = markup == TextFormat.MARKDOWN
                        ? link.url().replace("(", "%28").replace(")", "%29")
                        : link.url();
                return medium.encode(url);
            }
            if (value instanceof Double number) {
                return Double.isFinite(number) ? Text.number(number) : "";
            }
            if (value instanceof Number || value instanceof Boolean) {
                return value.toString();
            }
            if (value instanceof MessageFields.Paragraph paragraph) {
                return medium.encode(paragraph
                        .text()
                        .strip()
                        .lines()
                        .map(line -> markup.line(line.replace('\t', ' '), MAX_VALUE))
                        .collect(Collectors.joining("\n")));
            }
            if (value instanceof Rows rows) {
                return medium.encode(lines(rows, markup));
            }
            Line line = value instanceof Line own ? own : new Line(value.toString(), MAX_VALUE);
            return medium.encode(markup.line(line.text(), line.most()));
        }

        private String lines(Rows rows, TextFormat markup) {
            StringBuilder text = new StringBuilder();
            int left = textBytes;
            for (Object item : rows.items()) {
                if (item instanceof Line line && left > 0) {
                    String written = markup.line(line.text(), Math.min(line.most(), left));
                    text.append(text.isEmpty() ? "" : "\n").append(written);
                    left -= TextFormat.bytes(written) + 1;
                }
            }
            return text.toString();
        }

        @Override
        public String toString() {
            return escaped(TextFormat.PLAIN);
        }

        @Override
        public int length() {
            return toString().length();
        }

        @Override
        public char charAt(int index) {
            return toString().charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return toString().subSequence(start, end);
        }
    }

    private static final class Markup implements Mustache.Escaper {
        @Override
        public String escape(String raw) {
            return raw;
        }

        @Override
        public CharSequence escape(CharSequence raw) {
            return raw instanceof Value value ? value.escaped(value.format) : raw;
        }
    }

    /** Finds names in maps alone. */
    private static final class Maps extends BasicCollector {
        @Override
        public <K, V> Map<K, V> createFetcherCache() {
            return new ConcurrentHashMap<>();
        }
    }
}
