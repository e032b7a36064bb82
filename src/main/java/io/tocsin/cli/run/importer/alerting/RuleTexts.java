package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.alerting.Template.Choice;
import io.tocsin.cli.run.importer.alerting.Template.Label;
import io.tocsin.cli.run.importer.alerting.Template.Literal;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the labels and annotations of a rule, so that its alerts have what Prometheus would have sent. */
final class RuleTexts {
    /** These make the message, as they do for an alert that Prometheus sends. */
    private static final List<String> MESSAGE = List.of("summary", "description", "message");

    private static final List<String> RUNBOOK = List.of("runbook_url", "runbook");

    /** An address that a cell and a comment can hold as it is. */
    private static final String PLAIN_URL = "https?://[\\w.~:/?#@!$&'()+,;=%-]{1,180}[\\w/]";

    private final Map<String, String> external;
    private final Predicate<String> ofTargets;

    /**
     * @param external the external labels, which an alert gets unless it has the label
     * @param ofTargets whether some scrape target has a label
     */
    RuleTexts(Map<String, String> external, Predicate<String> ofTargets) {
        this.external = external;
        this.ofTargets = ofTargets;
    }

    /**
     * The texts of a rule.
     *
     * @param match null if its alert has only the labels that are given
     * @param given labels that its alert has, besides those of its series and its own
     * @param notes is told of each further annotation that is left out
     */
    TranslatedRule.Texts of(SourceRule rule, SeriesMatch match, Map<String, String> given, Consumer<String> notes) {
        Map<String, Template> labels = new LinkedHashMap<>();
        external.forEach((name, value) -> labels.put(name, externalLabel(name, value, match, rule)));
        given.forEach((name, value) -> labels.put(name, text(value)));
        rule.labels().forEach((name, value) -> labels.put(name, label(name, value, match)));
        labels.remove("alertname");
        Template severity = labels.remove("severity");
        if (severity != null && severity.literal() == null) {
            throw new Untranslatable("its severity depends on the series");
        }

        Map<String, Template> details = new LinkedHashMap<>();
        rule.annotations().forEach((name, value) -> {
            try {
                details.put(name, template(value, match));
            } catch (Untranslatable reason) {
                if (name.equals(MESSAGE.getFirst())) {
                    throw new Untranslatable("of its summary: " + reason.getMessage());
                }
                notes.accept("its annotation " + Text.quoted(name, 40) + " is left out, as " + reason.getMessage());
            }
        });
        details.values().removeIf(template -> template.parts().isEmpty());
        List<Template> message = new ArrayList<>();
        for (String name : MESSAGE) {
            Template part = details.remove(name);
            if (part != null && !message.contains(part)) {
                message.add(part);
            }
        }
        String runbook = RUNBOOK.stream()
                .filter(name -> details.containsKey(name)
                        && String.valueOf(details.get(name).literal()).matches(PLAIN_URL))
                .findFirst()
                .map(name -> details.remove(name).literal())
                .orElse(null);
        return new TranslatedRule.Texts(
                severity == null ? "" : severity.literal(),
                labels,
                message.isEmpty() ? text(rule.name()) : Template.joined(message, ": "),
                runbook,
                details);
    }

    private Template externalLabel(String name, String value, SeriesMatch match, SourceRule rule) {
        boolean likely = SeriesMatch.MOVED.contains(name)
                || ofTargets.test(name)
                || rule.expression().contains(name);
        return match != null && match.mayHave(name) && likely
                ? new Template(List.of(new Choice(name, new Template(List.of(new Label(name))), text(value))))
                : text(value);
    }

    private Template label(String name, String value, SeriesMatch match) {
        try {
            Template template = value.contains("{{") ? template(value, match) : text(value);
            if (template.showsValue() || value.isEmpty() || !Text.isClean(name + value) || value.length() > 1000) {
                throw new Untranslatable("it is empty, very long, has a line break, or changes with the value");
            }
            return template;
        } catch (Untranslatable reason) {
            throw new Untranslatable("of its label " + Text.quoted(name, 40) + ": " + reason.getMessage());
        }
    }

    private Template template(String text, SeriesMatch match) {
        return Template.of(text, external, name -> {
            if (match == null) {
                return null;
            }
            // Prometheus gives every scraped series these two
            boolean always =
                    Set.of("job", "instance").contains(name) && !match.copied().containsKey(name);
            return !match.mayHave(name) ? Boolean.FALSE : always ? Boolean.TRUE : null;
        });
    }

    private static Template text(String text) {
        return new Template(List.of(new Literal(text)));
    }
}
