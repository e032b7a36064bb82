package io.tocsin.notify.phone;

import java.util.List;
import java.util.regex.Pattern;

/** Turns a line that was written for the eye into one that a voice can say to somebody who has just woken up. */
final class Speech {
    private record Rewrite(Pattern what, String with) {
        Rewrite(String what, String with) {
            this(Pattern.compile(what), with);
        }
    }

    /** The characters of the names that Kubernetes generates; it leaves vowels out. */
    private static final String GENERATED = "[bcdfghjklmnpqrstvwxz2456789]";

    /** In this order. */
    private static final List<Rewrite> REWRITES = List.of(
            // of an address, the host
            new Rewrite("\\b[a-z][a-z0-9+]*://(?:[^\\s/@]*@)?([^\\s/?#]*)(?:\\S*[^\\s.,:;)])?", "$1"),
            // IPv6 addresses, then UUIDs
            new Rewrite(
                    "(?<![\\w:])\\[?(?:(?:\\p{XDigit}{1,4}:){5,7}\\p{XDigit}{1,4}"
                            + "|(?:\\p{XDigit}{1,4}:){1,6}(?::\\p{XDigit}{1,4}){1,6})(?:](?::\\d+)?)?(?!\\w)",
                    ""),
            new Rewrite("-?\\b\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\\b", ""),
            // the ends of the names of pods
            new Rewrite("-" + GENERATED + "{8,10}-" + GENERATED + "{5}\\b", ""),
            new Rewrite("-(?=[a-z]*\\d+[a-z])" + GENERATED + "{5}(?![\\w-])", ""),
            // hashes, also with the prefix of a cloud's id
            new Rewrite("(?:\\b[a-z]{1,3}-|\\bsha\\d+:|-)?\\b(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{12,}\\b", ""),
            // the port of a host, but not the minutes of a time
            new Rewrite("(\\p{L}[\\w.-]*|\\b\\d{1,3}(?:\\.\\d{1,3}){3}):\\d{2,5}\\b(?!:\\d)", "$1"),
            // the domain of an internal host
            new Rewrite("(?<![\\w.-])([\\w-]+)(?:\\.[\\w-]+)*\\.(?:internal|local|localdomain|lan|svc)\\b", "$1"),
            // the registered domain of a numbered host; what stands before it may tell two sites apart
            new Rewrite(
                    "(?<![\\w.-])([a-z][a-z-]*+\\d[\\w-]*+(?:\\.[a-z][\\w-]*+)??)\\.[a-z][\\w-]*+\\.[a-z]{2,}+(?![\\w-]|\\.\\w)",
                    "$1"),
            // joined words, but not PostgreSQL, GiB or iPhone
            new Rewrite("(?<=\\p{L}[\\p{L}\\d])(?=\\p{Lu}\\p{Ll}{2})|(?<=\\p{Ll}{2})(?=\\p{Lu}\\p{Ll}\\b)", " "),
            // slashes in paths, but not those in 2/3, MB/s or I/O, nor the root directory
            new Rewrite("(?<=\\w)/(?=\\p{L}[\\w-])|(?<=\\p{L}{2})/(?=\\d)", ", "),
            new Rewrite("(?<![^\\s(])/+(?=\\w)|(?<=\\w)/+(?!\\w)", " "));

    private Speech() {}

    /** Without addresses, generated ids, ports and slashes, and with joined words apart; may be empty. */
    static String of(String line) {
        String text = line;
        for (Rewrite rewrite : REWRITES) {
            text = rewrite.what.matcher(text).replaceAll(rewrite.with);
        }
        return CallText.speakable(text)
                .replaceAll(" (?=[,:;.](?: |$))", "")
                .replaceAll("([,:;])[,:;]+", "$1")
                .replaceAll("^[,:;\\s]+|(?:\\G|(?<![.,:;!?\\s]))[.,:;!?\\s]+$", "");
    }
}
