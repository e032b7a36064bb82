package io.tocsin.plugin;

import io.tocsin.model.Text;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Words the exceptions of a verticle for the log and for alerts. An exception may quote a password, and any text in the verticle's
 * {@code config} may be one, so these texts are replaced by stars.
 */
final class VerticleFaults {
    /** Shorter texts, such as the project {@code OPS}, are hardly passwords, and would be found inside other words. */
    private static final int SHORTEST_PASSWORD = 6;

    private static final int LONGEST_TEXT = 250;
    private static final int MOST_CAUSES = 5;

    private final String loader;
    private final List<Secret> hidden;

    /** @param loader the name of the verticle's class loader */
    VerticleFaults(PluginSettings settings, String loader) {
        this.loader = loader;
        Stream<Secret> inConfig = texts(new JsonObject(settings.config().reveal()))
                .filter(text -> text.length() >= SHORTEST_PASSWORD)
                .map(Secret::of);
        // the longest first, as a URL may contain a shorter text
        this.hidden = Stream.concat(settings.secrets().values().stream(), inConfig)
                .sorted(Comparator.comparingInt(secret -> -secret.reveal().length()))
                .toList();
    }

    private static Stream<String> texts(Object json) {
        if (json instanceof JsonObject keys) {
            return keys.stream().flatMap(entry -> texts(entry.getValue()));
        }
        if (json instanceof JsonArray list) {
            return list.stream().flatMap(VerticleFaults::texts);
        }
        return json instanceof String text ? Stream.of(text) : Stream.empty();
    }

    /** What to do about a missing class or method, beginning with a semicolon; empty for other faults. */
    static String hint(Throwable fault) {
        return fault instanceof NoClassDefFoundError || fault instanceof IncompatibleClassChangeError
                ? "; pack its libraries into the jar, and build it against Vert.x " + VertxInternal.version()
                : "";
    }

    /** One line, such as {@code java.io.IOException: refused at com.example.Tickets.open(Tickets.java:31)}. */
    String text(Throwable fault) {
        return headline(fault) + place(fault.getStackTrace()) + hint(fault);
    }

    /** The innermost line of the verticle's own code, as {@code " at …"}; empty if there is none. */
    String place(StackTraceElement[] stack) {
        return Stream.of(stack)
                .filter(frame -> loader.equals(frame.getClassLoaderName()))
                .findFirst()
                .map(frame -> " at %s.%s(%s:%d)"
                        .formatted(
                                frame.getClassName(),
                                frame.getMethodName(),
                                frame.getFileName(),
                                frame.getLineNumber()))
                .orElse("");
    }

    /** An exception with the same stack traces that may be logged. */
    Throwable redacted(Throwable fault) {
        return redacted(fault, MOST_CAUSES);
    }

    private Throwable redacted(Throwable fault, int causes) {
        Throwable cause = fault.getCause() == null || causes == 0 ? null : redacted(fault.getCause(), causes - 1);
        Throwable copy = new Redacted(headline(fault), cause);
        copy.setStackTrace(fault.getStackTrace());
        return copy;
    }

    /** A text with stars for the secrets; null for null. */
    String redacted(String text) {
        String rest = text;
        for (Secret secret : hidden) {
            rest = secret.redact(rest);
        }
        return rest;
    }

    private String headline(Throwable fault) {
        String message = redacted(fault.getMessage());
        return fault.getClass().getName() + (message == null ? "" : ": " + Text.clean(Text.cut(message, LONGEST_TEXT)));
    }

    /** Stands for an exception of the verticle, whose class is at the beginning of the message. */
    private static final class Redacted extends Exception {
        Redacted(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
