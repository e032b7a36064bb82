package io.tocsin.notify.template;

import io.tocsin.notify.ReceiverSettings.Mistake;
import io.tocsin.platform.secret.Secret;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How the messages of a receiver are worded.
 *
 * @param title one line that says what happened to which alert; null for the built-in one
 * @param text what is wrong, in one or several lines; null for the built-in one
 * @param zone the time zone of its readers
 * @param jobOutput whether a message about a failed job has the end of its output
 * @param sendResolved whether the end of an alert has a message
 */
public record WordingSettings(String title, String text, ZoneId zone, boolean jobOutput, boolean sendResolved) {
    /** The built-in title and text. */
    public static final WordingSettings BUILT_IN = new WordingSettings(null, null, ZoneOffset.UTC, false, true);

    /**
     * The mistakes in the templates; the built-in wording would be sent instead.
     *
     * @param fields the texts that the configuration adds as {@code fields.x}
     */
    public List<Mistake> mistakes(Map<String, Secret> fields) {
        List<Mistake> mistakes = new ArrayList<>();
        add(mistakes, "title", title, fields);
        add(mistakes, "text", text, fields);
        return mistakes;
    }

    private static void add(List<Mistake> mistakes, String key, String template, Map<String, Secret> fields) {
        if (template != null) {
            TemplateCheck.faults(template, Medium.TEXT, fields)
                    .forEach(fault -> mistakes.add(new Mistake(key, fault.line(), fault.what())));
        }
    }
}
