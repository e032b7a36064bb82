package io.tocsin.notify.mail;

import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds the text and the HTML form of one message side by side. Every value is escaped here. The HTML is one column with
 * styles of its own, since mail programs ignore style sheets, and loads nothing.
 */
final class MailBody {
    private static final String OUTPUT = "margin:0 0 14px;padding:8px 10px;border:1px solid #8c959f;border-radius:6px;"
            + "font:13px/1.4 Menlo,Consolas,monospace;white-space:pre-wrap";
    private static final String BUTTON =
            "display:inline-block;margin:0 8px 8px 0;padding:10px 16px;border-radius:6px;text-decoration:none;";

    private final StringBuilder text = new StringBuilder();
    private final StringBuilder html = new StringBuilder();

    /** @param alert gives the message its colour */
    MailBody(Alert alert) {
        html.append("<!doctype html>\n<html><head><meta charset=\"utf-8\">")
                .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">")
                .append("<meta name=\"color-scheme\" content=\"light dark\"></head>\n")
                .append(
                        "<body style=\"margin:0;padding:12px;font:16px/1.45 -apple-system,'Segoe UI',Roboto,Arial,sans-serif\">")
                .append(
                        "\n<div style=\"max-width:600px;padding-left:14px;overflow-wrap:anywhere;border-left:6px solid ")
                .append(colour(alert))
                .append("\">\n");
    }

    static String colour(Alert alert) {
        if (!alert.open()) {
            return alert.hasEndedUnconfirmed() ? colour(Severity.INFO) : "#1a7f37";
        }
        return colour(alert.severity());
    }

    private static String colour(Severity severity) {
        return switch (severity) {
            case CRITICAL -> "#cf222e";
            case WARNING -> "#bf8700";
            case INFO -> "#0969da";
        };
    }

    /** The first line, which mail programs show beside the subject. */
    MailBody title(String line) {
        return paragraph(line, "margin:0 0 8px;font-size:19px;font-weight:600");
    }

    MailBody paragraph(String line) {
        return paragraph(line, "margin:0 0 12px");
    }

    /** A paragraph whose line ends are kept. */
    MailBody lines(String lines) {
        List<String> all = lines.lines().toList();
        text.append(all.stream().map(Text::clean).collect(Collectors.joining("\n")))
                .append("\n\n");
        html.append("<p style=\"margin:0 0 12px\">")
                .append(all.stream().map(Text::html).collect(Collectors.joining("<br>\n")))
                .append("</p>\n");
        return this;
    }

    MailBody small(String line) {
        return paragraph(line, "margin:12px 0 0;font-size:13px;color:#68707a");
    }

    private MailBody paragraph(String line, String style) {
        text.append(Text.clean(line)).append("\n\n");
        html.append("<p style=\"")
                .append(style)
                .append("\">")
                .append(Text.html(line))
                .append("</p>\n");
        return this;
    }

    /** The last lines of a job's output, in a fixed-width font; nothing if there are none. */
    MailBody output(List<String> lines) {
        if (lines.isEmpty()) {
            return this;
        }
        paragraph("End of the output:", "margin:0 0 4px;font-size:13px;color:#68707a");
        lines.forEach(line -> text.append("    ").append(Text.clean(line)).append('\n'));
        text.append('\n');
        html.append("<pre style=\"")
                .append(OUTPUT)
                .append("\">")
                .append(lines.stream().map(Text::html).collect(Collectors.joining("\n")))
                .append("</pre>\n");
        return this;
    }

    /** Links by their text, the first one most prominent; the addresses have been checked. */
    MailBody links(Map<String, String> links) {
        if (links.isEmpty()) {
            return this;
        }
        html.append("<p style=\"margin:0\">");
        String first = links.keySet().iterator().next();
        links.forEach((name, url) -> {
            text.append(name).append(": ").append(url).append('\n');
            String colours =
                    name.equals(first) ? "background:#0969da;color:#ffffff" : "border:1px solid #68707a;color:#0969da";
            html.append("<a href=\"")
                    .append(Text.html(url))
                    .append("\" style=\"")
                    .append(BUTTON)
                    .append(colours);
            html.append("\">").append(Text.html(name)).append("</a>");
        });
        text.append('\n');
        html.append("</p>\n");
        return this;
    }

    String text() {
        return text.toString().strip() + "\n";
    }

    String html() {
        return html + "</div></body></html>\n";
    }
}
