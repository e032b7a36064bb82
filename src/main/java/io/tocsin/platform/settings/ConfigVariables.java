package io.tocsin.platform.settings;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds references to environment variables in values. Values are not expanded, so that a value is what is written; a
 * reference is refused, with the variable that sets its key.
 */
final class ConfigVariables {
    private static final String BRACES = "\\$\\{[A-Za-z_][^{}]*}|\\$\\([A-Za-z_][^()]*\\)";
    private static final Pattern ANYWHERE = Pattern.compile(BRACES + "|\\$[A-Z_][A-Z0-9_]+|^\\$[A-Za-z_]\\w*$");

    /** A password may contain a dollar sign and letters. */
    private static final Pattern IN_SECRET = Pattern.compile(BRACES + "|^\\$[A-Z_][A-Z0-9_]+$");

    private ConfigVariables() {}

    /** The first reference in a value, such as <code>${HOSTNAME}</code>; null if there is none. */
    static String in(String value) {
        return first(ANYWHERE, value);
    }

    /** The same for a value that can contain a secret. */
    static String inSecret(String value) {
        return first(IN_SECRET, value);
    }

    private static String first(Pattern pattern, String value) {
        Matcher found = value == null || value.indexOf('$') < 0 ? null : pattern.matcher(value);
        return found != null && found.find() ? found.group() : null;
    }

    /**
     * Why a reference is refused, and what to do.
     *
     * @param key the dotted key, which the environment can set; empty for a name, or if it is set there already
     */
    static String refusal(String variable, String key) {
        String what = "contains " + variable + ", and variables are not replaced; write the value";
        return key.isEmpty() ? what : what + ", or set " + name(key) + " in the environment";
    }

    /** The variable that sets a dotted key. */
    static String name(String key) {
        return "TOCSIN__" + key.toUpperCase(Locale.ROOT).replace(".", "__").replace('-', '_');
    }
}
