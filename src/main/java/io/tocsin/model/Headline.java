package io.tocsin.model;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An alert in a line that the screen of a locked phone shows: {@code n1: db is unhealthy}, {@code Pod is crash looping: shop/cart-1}. */
public final class Headline {
    /** The most characters of what the alert says. */
    private static final int MOST = 150;

    /** A line of more characters is split, as a locked phone shows little more of a title. */
    private static final int TITLE = 60;

    /** The beginning of a message, of two words at least: up to the colon before its reason, or up to a question. */
    private static final Pattern CLAUSE = Pattern.compile("(\\S++ \\S.*?)(: |, (?=does |is ))");

    /** A message whose first clause has an opposite that can stand for its end. */
    private static final Pattern DOWN = Pattern.compile(
            "([^,:]{1,100}?) (?:is down|keeps going down|failed \\d++ of its last \\d++ checks)(?:$|[,:] )");

    /** The most characters of a summary; the name of the alert stands for a longer one. */
    private static final int LONGEST_SUMMARY = 100;

    /** The message of an alert of Prometheus is its summary, a colon and its description. A summary has two words at least. */
    private static final Pattern SUMMARY = Pattern.compile("\\S+ +\\S.*?(?=[.!]?: |[.!] +\\p{Lu})");

    /** Many published rules end their summary with the address of the exporter. */
    private static final Pattern END = Pattern.compile("(?: \\(instance [^()]*\\))?[.!]?$");

    private Headline() {}

    /**
     * What an alert says, for a message that has a title and a text.
     *
     * @param title what is wrong, and where: {@code web-1.example.org is down}
     * @param rest what it says beyond that, such as {@code port 9100 cannot be reached}; empty if the title has it all. Not cleaned
     * @param line the title with as much of the rest as one line holds, for a medium without a text, such as an SMS
     */
    public record Parts(String title, String rest, String line) {}

    /** What is wrong, and where. */
    public static String of(Alert alert) {
        return parts(alert).line();
    }

    /** The same as long as the alert lives, with the figures of the moment when it fired. */
    public static String lasting(Alert alert) {
        return lastingParts(alert).line();
    }

    /** What an alert said while it was open, as a quotation: {@code "n1: db is unhealthy"}. */
    public static String past(Alert alert) {
        return pastParts(alert).line();
    }

    /** {@link #of} in parts. */
    public static Parts parts(Alert alert) {
        return parts(alert, alert.message());
    }

    /** {@link #lasting} in parts. */
    public static Parts lastingParts(Alert alert) {
        return parts(alert, alert.firedMessage() == null ? alert.message() : alert.firedMessage());
    }

    /** {@link #past} in parts. The page of a colleague names its author, so it needs no quotation marks. */
    public static Parts pastParts(Alert alert) {
        Parts now = parts(alert);
        if (PageAlert.is(alert)) {
            return now;
        }
        // a question is advice on what to look at, which nobody needs any more
        boolean asks = !isNamed(alert) && now.rest.endsWith("?") && !now.line.startsWith(now.title + ": ");
        return new Parts(quoted(now.title), asks ? "" : now.rest, quoted(asks ? now.title : now.line));
    }

    /** Marks words as those of an alert. Their tense stays, because "so the disk fills" is a risk and "so the disk filled" a fact. */
    public static String quoted(String words) {
        return '"' + words + '"';
    }

    /** What is back, if an alert that said that it is down has ended with a good reading: {@code Redis is back on db-1}. */
    public static Optional<String> back(Alert alert) {
        Matcher down = DOWN.matcher(alert.message());
        if (alert.resolution() == null || alert.hasEndedUnconfirmed() || isNamed(alert) || !down.lookingAt()) {
            return Optional.empty();
        }
        String back = Text.clean(down.group(1)) + " is back";
        return Optional.of(placed(alert, back).equals(back) ? back : back + " on " + place(alert));
    }

    /** Any message that an alert has had, worded for people. */
    public static String retold(Alert alert, String message) {
        return isNamed(alert) || PageAlert.is(alert) ? message : Quantities.tidied(message);
    }

    /** The words of a colleague stay as they are, and the title has the author however long they are. */
    private static Parts ofPage(Alert page) {
        String text = PageAlert.text(page);
        String author = Text.cut(PageAlert.author(page), TITLE);
        return new Parts(
                PageAlert.signed(Text.cut(text, TITLE), author),
                text.length() <= TITLE ? "" : text,
                PageAlert.signed(Text.cut(text, MOST), author));
    }

    private static Parts parts(Alert alert, String message) {
        if (PageAlert.is(alert)) {
            return ofPage(alert);
        }
        if (isNamed(alert) || message.isBlank()) {
            String what = summary(message).orElse(alert.alertType());
            String where = LabelledPlace.of(alert, what);
            String title = where.isEmpty() ? what : what + ": " + where;
            return new Parts(title, message.equals(alert.alertType()) ? "" : description(message.strip()), title);
        }
        String text = portsWithoutHost(
                ofMonitoringSystem(alert, message).orElseGet(() -> Quantities.tidied(message)), alert.node());
        Matcher split = CLAUSE.matcher(text).region(0, Math.min(text.length(), MOST));
        boolean fits = placed(alert, text).length() <= TITLE && !text.contains("://");
        if (fits || !split.lookingAt() || split.group(2).startsWith(",") && !text.endsWith("?")) {
            String line = placed(alert, text);
            return new Parts(line, text.length() <= MOST ? "" : text.strip(), line);
        }
        String title = placed(alert, split.group(1));
        String rest = text.substring(split.end()).strip();
        String end = Text.cut(Text.clean(withoutOwnAddress(rest, alert.node())), Math.max(2, MOST - split.end()));
        return new Parts(title, rest, end.isEmpty() ? title : title + split.group(2) + end);
    }

    /** The text in one line, behind the place of the alert unless it names that itself. */
    private static String placed(Alert alert, String message) {
        String place = place(alert);
        String text = Text.cut(Text.clean(message), MOST);
        String name = alert.node() == null ? place : alert.node();
        return place.isEmpty() || mentions(text, name) ? text : place + ": " + text;
    }

    /**
     * What the silence of a system that sends alerts means, which its address does not tell. The rule words it as that of any node,
     * and scenarios compare those words; other words, of a rule that was edited, stay.
     */
    private static Optional<String> ofMonitoringSystem(Alert alert, String message) {
        String silent = alert.node() + " has not reported since ";
        return Boolean.TRUE.equals(alert.symptom().context().get(UnknownImpact.MONITORING_SYSTEM))
                        && message.startsWith(silent)
                ? Optional.of("monitoring system " + alert.node() + " is silent: its alerts are missing since "
                        + message.substring(silent.length()) + ", and Prometheus may be down")
                : Optional.empty();
    }

    /** {@code n1 is down: n1:9100 cannot be reached} becomes {@code n1 is down: port 9100 cannot be reached}. */
    private static String portsWithoutHost(String text, String node) {
        if (node == null || !text.startsWith(node + " ")) {
            return text;
        }
        return text.replaceAll(" " + Pattern.quote(node) + ":(\\d{1,5})(?![\\w/])", " port $1");
    }

    /** Of a URL of the node itself, only the path. */
    private static String withoutOwnAddress(String text, String node) {
        if (node == null || !text.contains("://")) {
            return text;
        }
        // "status 502 from" needs its address
        String address = "(?<! from | at )https?://" + Pattern.quote(node) + "(?::\\d{1,5})?";
        return text.replaceAll(address + "/?:?(?: |$)", "").replaceAll(address + "(?=/)", "");
    }

    /** What a message says behind its {@link #summary}; all of it if it has none. */
    private static String description(String message) {
        if (summary(message).isEmpty()) {
            return message;
        }
        String text = Text.clean(Text.cut(message, 3 * LONGEST_SUMMARY));
        Matcher first = SUMMARY.matcher(text);
        String summary = first.lookingAt() ? first.group() : text;
        return message.startsWith(summary)
                ? message.substring(summary.length())
                        .replaceFirst("^[.!]?:?", "")
                        .strip()
                : message;
    }

    /** The first sentence of a message; empty if there is none that is short enough. */
    private static Optional<String> summary(String message) {
        String text = Text.clean(Text.cut(message.strip(), 3 * LONGEST_SUMMARY));
        Matcher first = SUMMARY.matcher(text);
        return Optional.of(END.matcher(first.lookingAt() ? first.group() : text).replaceFirst(""))
                .filter(summary -> !summary.isEmpty() && summary.length() <= LONGEST_SUMMARY);
    }

    /** The name that people have given an alert, if its summary has taken that name's place in the headline; empty otherwise. */
    public static Optional<String> replacedName(Alert alert) {
        return Optional.of(alert.alertType())
                .filter(name ->
                        isNamed(alert) && !summary(alert.message()).orElse(name).equals(name));
    }

    /** Whether the headline has all that the alert says. */
    public static boolean saysAll(Alert alert) {
        String message = alert.message();
        if (!isNamed(alert)) {
            return message.length() <= MOST;
        }
        return message.equals(alert.alertType())
                || summary(message)
                        .filter(summary -> message.equals(summary) || message.equals(summary + "."))
                        .isPresent();
    }

    /** Whether people have named what is wrong, as in Prometheus and Grafana. Types of Tocsin have small letters. */
    private static boolean isNamed(Alert alert) {
        return !alert.alertType().equals(alert.alertType().toLowerCase(Locale.ROOT))
                || alert.message().equals(alert.alertType())
                || alert.symptom().context().containsKey("generator_url");
    }

    /** The node, behind its cluster unless that is the default one; empty for the default cluster as a whole. */
    private static String place(Alert alert) {
        String cluster = alert.cluster().equals(Head.DEFAULT_CLUSTER) ? "" : alert.cluster();
        if (alert.node() == null) {
            return cluster;
        }
        return cluster.isEmpty() ? alert.node() : cluster + "/" + alert.node();
    }

    /** Whether a text already has a name, so that it need not be added. */
    public static boolean mentions(String text, String name) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-])")
                .matcher(text)
                .find();
    }

    /** How long the problem of a resolved alert lasted, without the time in which its readings were good again: {@code 8 minutes}. */
    public static String lasted(Alert alert) {
        Duration open = Duration.between(alert.since(), alert.resolution().at());
        Duration quiet = Rules.given(alert.symptom().quietFor(), Duration.ZERO);
        return Text.roughly(alert.hasEndedUnconfirmed() || quiet.compareTo(open) >= 0 ? open : open.minus(quiet));
    }

    /** A message without what a rule cannot foresee between its fixed words, such as {@code 1 minutes}. */
    public static String tidied(String message) {
        return Quantities.tidied(message);
    }
}
