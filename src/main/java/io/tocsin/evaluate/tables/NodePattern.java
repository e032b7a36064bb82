package io.tocsin.evaluate.tables;

/**
 * The nodes that a row of a limit table or a key of the configuration applies to: {@code *} stands for any run of characters, {@code ?} for one character.
 *
 * @param text as written there
 */
public record NodePattern(String text) {
    /** Whether it is the name of a single node. */
    public boolean exact() {
        return text.indexOf('*') < 0 && text.indexOf('?') < 0;
    }

    /** The text before the first wildcard. */
    String beginning() {
        int end = 0;
        while (end < text.length() && "*?".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return text.substring(0, end);
    }

    /** Whether some node may fit both patterns; false only if that is certain. */
    public boolean overlaps(NodePattern other) {
        if (exact() || other.exact()) {
            return exact() ? other.fits(text) : fits(other.text);
        }
        String one = beginning();
        String two = other.beginning();
        return one.startsWith(two) || two.startsWith(one);
    }

    /** Whether it applies to a node. */
    public boolean fits(String node) {
        int inPattern = 0;
        int inNode = 0;
        int star = -1;
        int starEnd = 0;
        while (inNode < node.length()) {
            char wanted = inPattern < text.length() ? text.charAt(inPattern) : 0;
            if (wanted == '*') {
                star = inPattern++;
                starEnd = inNode;
            } else if (inPattern < text.length() && (wanted == '?' || wanted == node.charAt(inNode))) {
                inPattern++;
                inNode++;
            } else if (star >= 0) {
                // the last star takes one more character
                inPattern = star + 1;
                inNode = ++starEnd;
            } else {
                return false;
            }
        }
        while (inPattern < text.length() && text.charAt(inPattern) == '*') {
            inPattern++;
        }
        return inPattern == text.length();
    }

    /** The regular expression for the operator {@code matches}, without characters that need an escape in DRL text. */
    String regex() {
        StringBuilder regex = new StringBuilder();
        for (char c : text.toCharArray()) {
            if (c == '*') {
                regex.append(".*");
            } else if (c == '?') {
                regex.append('.');
            } else if (Character.isLetterOrDigit(c) || "_-:/".indexOf(c) >= 0) {
                regex.append(c);
            } else {
                regex.append('[').append(c).append(']');
            }
        }
        return regex.toString();
    }
}
