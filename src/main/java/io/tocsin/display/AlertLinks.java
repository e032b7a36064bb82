package io.tocsin.display;

import io.tocsin.model.Alert;
import io.tocsin.model.Symptom;
import io.tocsin.model.Text;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an alert refers to: its runbook, and the addresses that another system has sent with it. */
public final class AlertLinks {
    private static final String SUFFIX = "_url";
    private static final String RUNBOOK = "runbook_url";
    private static final int MOST = 5;

    private AlertLinks() {}

    /** The web address of the runbook: the alert's own {@code runbook_url}, else that of its rule; empty if neither has one. */
    public static Optional<String> runbookUrl(Alert alert) {
        Symptom symptom = alert.symptom();
        return Optional.ofNullable(symptom.context().get(RUNBOOK))
                .flatMap(url -> web(url.toString()))
                .or(() -> web(symptom.runbook()));
    }

    /** The {@code generatorURL} that the alert was sent with, unchecked; empty if it had none. */
    public static Optional<String> generator(Alert alert) {
        return Optional.ofNullable(alert.symptom().context().get("generator_url"))
                .map(Object::toString);
    }

    /** The path of the runbook as its rule names it; empty if there is none, or a {@link #runbookUrl} takes its place. */
    public static Optional<String> runbookFile(Alert alert) {
        return Optional.ofNullable(alert.symptom().runbook())
                .filter(name -> !name.isBlank() && !name.contains("://"))
                .filter(name -> runbookUrl(alert).isEmpty());
    }

    /**
     * The other addresses by what they lead to, such as {@code Source} and {@code Dashboard}; at most five. In the context of the
     * alert their names end in {@code _url}.
     */
    public static SortedMap<String, String> others(Alert alert) {
        SortedMap<String, String> links = new TreeMap<>();
        alert.symptom().context().forEach((name, value) -> {
            if (name.endsWith(SUFFIX)
                    && name.length() > SUFFIX.length()
                    && !name.equalsIgnoreCase(RUNBOOK)
                    && links.size() < MOST) {
                web(value.toString()).ifPresent(url -> links.put(title(name), url));
            }
        });
        return links;
    }

    private static String title(String name) {
        String target = name.equals("generator_url")
                ? "source"
                : name.substring(0, name.length() - SUFFIX.length()).replace('_', ' ');
        return Text.clean(target.substring(0, 1).toUpperCase(Locale.ROOT) + target.substring(1));
    }

    /** The text if it is a plain http or https address that is safe to link; empty for null. */
    public static Optional<String> web(String text) {
        if (text == null || text.length() > 2000 || !text.matches("(?i)https?://[\\x21-\\x7e]+")) {
            return Optional.empty();
        }
        try {
            return new URI(text).getHost() == null || text.matches("(?>.*?[<>\"|`\\\\]).*")
                    ? Optional.empty()
                    : Optional.of(text);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
