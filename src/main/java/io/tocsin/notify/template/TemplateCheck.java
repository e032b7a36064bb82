package io.tocsin.notify.template;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.samskivert.mustache.Mustache;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.notify.Digest;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.template.MessageFields.Rows;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds mistakes in templates before a message needs them: by their tags, and by writing sample messages. */
public final class TemplateCheck implements Mustache.Visitor {
    /** Tags that would end elsewhere than their author thinks. */
    private static final Pattern OPEN = Pattern.compile("\\{\\{(?![^{}]*}}|\\{[^{}]*}}}|!)");

    private static final Pattern OTHER_DELIMITERS = Pattern.compile("\\{\\{=");
    private static final Pattern EMPTY = Pattern.compile("\\{\\{\\{?[#^/&>]?\\s*}}");
    private static final Pattern SYNTAX = Pattern.compile("(.*) @ line (\\d+)", Pattern.DOTALL);
    private static final Set<String> SPECIAL = Set.of(".", "this", "-first", "-last", "-index");
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final MessageLinks LINKS =
            new MessageLinks("https://tocsin.example.org", notification -> Optional.of("/answer/a.b"));
    private static final MessageLinks NO_LINKS = MessageLinks.of(null);
    private static final String OWN = "fields.";

    @Limit("characters of the template of a message")
    private static final int MAX_CHARACTERS = 100_000;

    private final String text;
    private final Set<String> own;
    private final Set<String> names = names();
    private final List<Fault> faults = new ArrayList<>();
    private int position;

    /** A mistake in a line of a template, from 1. */
    public record Fault(int line, String what) {}

    private TemplateCheck(String text, Set<String> own) {
        this.text = text;
        this.own = own;
    }

    /** The names that templates can use. */
    public static Set<String> names() {
        Set<String> names = new TreeSet<>();
        collect(
                MessageFields.of(
                        SampleAlert.notification(true, ChangeKind.FIRED), LINKS, Map.of(), WordingSettings.BUILT_IN),
                names);
        return names;
    }

    private static void collect(Map<?, ?> fields, Set<String> names) {
        fields.forEach((name, value) -> {
            names.add(name.toString());
            if (value instanceof Rows rows
                    && !rows.items().isEmpty()
                    && rows.items().get(0) instanceof Map<?, ?> row) {
                collect(row, names);
            }
        });
    }

    /**
     * The mistakes of a template.
     *
     * @param medium what it writes
     * @param own the texts that the configuration adds as {@code fields.x}
     */
    public static List<Fault> faults(String text, Medium medium, Map<String, Secret> own) {
        if (text.length() > MAX_CHARACTERS) {
            return List.of(
                    new Fault(1, "has " + text.length() + " characters; at most " + MAX_CHARACTERS + " are allowed"));
        }
        for (Map.Entry<Pattern, String> wrong : Map.of(
                        OPEN, "{{ begins a field that does not end with }}",
                        OTHER_DELIMITERS, "other delimiters than {{ and }} are not supported",
                        EMPTY, "a tag without a name")
                .entrySet()) {
            Matcher found = wrong.getKey().matcher(text);
            if (found.find()) {
                return List.of(new Fault(line(text, found.start()), wrong.getValue()));
            }
        }
        MessageTemplate template;
        try {
            template = new MessageTemplate(text, medium, TextFormat.PLAIN);
        } catch (RuntimeException fault) {
            Matcher syntax = SYNTAX.matcher(String.valueOf(fault.getMessage()));
            return List.of(
                    syntax.matches()
                            ? new Fault(Integer.parseInt(syntax.group(2)), Text.clean(syntax.group(1)))
                            : new Fault(1, "is not a valid template: " + Text.clean(fault.getMessage())));
        }
        TemplateCheck check = new TemplateCheck(text, own.keySet());
        template.visit(check);
        return check.faults.isEmpty() ? written(text, template, medium, own) : check.faults;
    }

    /** Mistakes that only a whole message shows. */
    private static List<Fault> written(String text, MessageTemplate template, Medium medium, Map<String, Secret> own) {
        for (Map.Entry<String, Map<String, Object>> sample : samples(own).entrySet()) {
            String message;
            try {
                message = template.write(sample.getValue());
            } catch (RuntimeException fault) {
                return List.of(new Fault(1, Text.clean(fault.getMessage())));
            }
            if (medium == Medium.JSON) {
                try {
                    JSON.readTree(message);
                } catch (JsonProcessingException fault) {
                    int number = fault.getLocation() == null
                            ? 1
                            : fault.getLocation().getLineNr();
                    String line = message.lines()
                            .skip(Math.max(0, number - 1))
                            .findFirst()
                            .orElse("");
                    // the line itself can contain a secret
                    String what = fault.getOriginalMessage().replaceFirst(" \\(JSON.*", "");
                    return List.of(new Fault(
                            mostSimilarLine(text, line),
                            "gives no valid JSON for " + sample.getKey() + ": " + Text.clean(Text.cut(what, 100))));
                }
            }
        }
        return List.of();
    }

    private static Map<String, Map<String, Object>> samples(Map<String, Secret> own) {
        Map<String, Map<String, Object>> samples = new LinkedHashMap<>();
        Notification first = SampleAlert.notification(true, ChangeKind.FIRED);
        Notification least = SampleAlert.notification(false, ChangeKind.FIRED);
        samples.put("an alert", MessageFields.of(first, LINKS, own, WordingSettings.BUILT_IN));
        samples.put(
                "an alert without value, node, runbook and link",
                MessageFields.of(least, NO_LINKS, own, WordingSettings.BUILT_IN));
        samples.put(
                "a resolved alert",
                MessageFields.of(
                        SampleAlert.notification(false, ChangeKind.RESOLVED), NO_LINKS, own, WordingSettings.BUILT_IN));
        samples.put(
                "several alerts",
                MessageFields.of(
                        new Digest(List.of(first, least), SampleAlert.AT),
                        NO_LINKS,
                        own,
                        WordingSettings.BUILT_IN,
                        TextFormat.PLAIN,
                        MessageTemplate.MAX_TEXT));
        return samples;
    }

    /** The line of the template that a written line probably comes from. */
    private static int mostSimilarLine(String text, String line) {
        int best = 1;
        int most = 0;
        int number = 0;
        for (String one : text.lines().toList()) {
            number++;
            int same = 0;
            while (same < Math.min(one.length(), line.length()) && one.charAt(same) == line.charAt(same)) {
                same++;
            }
            if (same > most) {
                most = same;
                best = number;
            }
        }
        return best;
    }

    private static int line(String text, int position) {
        return 1
                + (int) text.substring(0, position)
                        .chars()
                        .filter(c -> c == '\n')
                        .count();
    }

    /** The line of the next tag with this name; tags are visited in their order. */
    private int next(String name) {
        Matcher tag = Pattern.compile("\\{\\{\\{?[#^&><$]?\\s*" + Pattern.quote(name) + "\\s*}}")
                .matcher(text);
        if (tag.find(position)) {
            position = tag.end();
        }
        return line(text, position);
    }

    private void check(String name) {
        int line = next(name);
        if (SPECIAL.contains(name)
                || names.contains(name)
                || name.startsWith("labels.")
                || name.startsWith("annotations.")) {
            return;
        }
        String shown = "{{" + Text.clean(Text.cut(name, 60)) + "}}";
        if (name.startsWith(OWN)) {
            if (!own.contains(name.substring(OWN.length()))) {
                faults.add(new Fault(line, shown + " is not set below fields:"));
            }
            return;
        }
        String hint = Text.nearest(name, names, 2)
                .map(near -> "; did you mean {{" + near + "}}?")
                .orElseGet(() -> "; allowed: " + String.join(", ", names));
        faults.add(new Fault(line, "unknown field " + shown + hint));
    }

    @Override
    public void visitText(String constant) {}

    @Override
    public void visitVariable(String name) {
        check(name);
    }

    @Override
    public boolean visitSection(String name) {
        check(name);
        return true;
    }

    @Override
    public boolean visitInvertedSection(String name) {
        return visitSection(name);
    }

    @Override
    public boolean visitInclude(String name) {
        faults.add(new Fault(next(name), "a template cannot include another one"));
        return false;
    }

    @Override
    public boolean visitParent(String name) {
        return visitInclude(name);
    }

    @Override
    public boolean visitBlock(String name) {
        return visitInclude(name);
    }
}
