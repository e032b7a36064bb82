package io.tocsin.platform.settings;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.time.WeekTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The types that keys are declared with. A value is a text unless its type names another class. For a value that only one
 * feature knows, such as a mail address, the feature's reader calls {@link ConfigSection#parsedBy}.
 */
enum ValueType {
    /** One line. */
    TEXT,
    /** One or several lines, such as an expression. */
    LINES,
    /** A {@code Boolean}. */
    FLAG,
    /** An {@code Integer}. */
    NUMBER,
    /** A {@code Duration}. */
    DURATION,
    /** A {@code Path}. */
    PATH,
    /** The {@code Path} of a readable PEM file. */
    PEM,
    /** A {@code ZoneId}. */
    ZONE,
    /** A {@code DayOfWeek}. */
    DAY,
    /** A {@code LocalTime}. */
    TIME,
    /** An address to which Tocsin may send: https, or http on loopback. */
    URL,
    /** The same for a receiver, whose reader decides on http to another host: see {@link Addresses#checkEncrypted}. */
    RECEIVER_URL,
    /** The address of a database, which can contain a password. */
    DATABASE,
    /** {@code host:port}. */
    HOST_PORT,
    /** A phone number or a sender of SMS; invisible direction marks in it are left out. */
    PHONE,
    /** A regular expression. */
    REGEX,
    /** A {@link LabelMatcher}. */
    MATCHER,
    /** Several lines, which can be in a file. */
    TEMPLATE,
    /** A list of a program and its arguments. These can be empty, contain variables, and have blanks at their ends. */
    COMMAND,
    /** Texts by names that users choose. */
    MAP,
    /** Any keys with values, lists and further keys, as a {@code Map} for JSON. It is never shown, as it can contain passwords. */
    JSON,
    /** Secrets by the names of HTTP headers. */
    HEADERS;

    /**
     * The value that a text stands for.
     *
     * @throws IllegalArgumentException saying what is wrong and what is allowed; it does not repeat a URL or a proxy
     */
    Object parse(String text) {
        return switch (this) {
            case FLAG ->
                unless(
                        !text.matches("true|false"),
                        Text.quoted(text, 40) + " is neither true nor false",
                        text.equals("true"));
            case NUMBER -> Integer.valueOf(text);
            case DURATION -> Text.duration(text);
            case PATH -> Path.of(text);
            case PEM ->
                unless(
                        !Files.isReadable(Path.of(text)) || Files.isDirectory(Path.of(text)),
                        "names a file that does not exist or cannot be read; it must be a PEM file",
                        Path.of(text));
            case ZONE -> zone(text);
            case DAY -> WeekTime.day(text);
            case TIME -> WeekTime.time(text);
            case URL -> Addresses.refusal(text).map(ValueType::refuse).orElse(text);
            case RECEIVER_URL -> Addresses.mistake(text).map(ValueType::refuse).orElse(text);
            case HOST_PORT ->
                unless(
                        Addresses.hostPort(text).isEmpty(),
                        "is not a host and port; write host:port, port 1 to 65535",
                        text);
            case REGEX -> regex(text);
            case MATCHER -> LabelMatcher.parse(text);
            default -> text;
        };
    }

    private static Object unless(boolean wrong, String what, Object value) {
        return wrong ? refuse(what) : value;
    }

    private static Object refuse(String what) {
        throw new IllegalArgumentException(what);
    }

    private static Object zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException none) {
            return refuse("\"" + text + "\" is not a time zone; allowed: UTC, Europe/Vienna, +02:00, …"
                    + DidYouMean.question(text, ZoneId.getAvailableZoneIds()));
        }
    }

    private static Object regex(String text) {
        try {
            return Pattern.compile(text).pattern();
        } catch (PatternSyntaxException wrong) {
            return refuse("is not a valid regular expression: " + wrong.getDescription());
        }
    }
}
