package io.tocsin.notify.phone;

import io.tocsin.model.Limit;
import java.text.Normalizer;
import java.util.Map;

/**
 * Fits a text into few SMS. One character outside the alphabet of GSM 03.38 makes all of them UCS-2, which holds less than half as
 * much; so symbols are left out and accents that the alphabet lacks are removed. Letters of other scripts stay.
 */
final class SmsCoding {
    /** Two segments. */
    @Limit("characters of an SMS in the GSM alphabet")
    private static final int GSM_LENGTH = 306;

    /** Four segments, of which a link takes two. */
    @Limit("characters of an SMS with letters of other scripts")
    private static final int UCS2_LENGTH = 268;

    private static final String BASIC = "@£$¥èéùìòÇ\nØøÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?¡"
            + "ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà";

    /** These take two places. */
    private static final String EXTENSION = "^{}\\[~]|€";

    /** Ends a text that was shortened. */
    static final String CUT = "...";

    /** What is written for each of some characters. */
    private static final Map<String, String> REPLACED = Map.of(
            "‘’‚`´", "'", "“”„«»", "\"", "‐‑–—−·•", "-", "→", "->", "≥", ">=", "≤", "<=", "×", "x", "µ", "u", "ł", "l");

    private SmsCoding() {}

    /** The text, shortened as far as needed, and then the ending. An ending that would leave no room is left out. */
    static String fit(String text, String ending) {
        String plain = plain(text);
        boolean gsm = (plain + ending).chars().allMatch(SmsCoding::isGsm);
        int most = gsm ? GSM_LENGTH : UCS2_LENGTH;
        // the extension's pairs are not split between segments, which can leave a place empty
        int room = most - 1 - places(ending, gsm);
        if (room < most / 8) {
            return fit(text, "");
        }
        if (places(plain, gsm) <= room) {
            return plain + ending;
        }
        int end = Math.min(plain.length(), room);
        while (places(plain.substring(0, end), gsm) > room - CUT.length()
                || Character.isHighSurrogate(plain.charAt(end - 1))) {
            end--;
        }
        return plain.substring(0, end) + CUT + ending;
    }

    private static String plain(String text) {
        StringBuilder plain = new StringBuilder();
        Normalizer.normalize(text, Normalizer.Form.NFC).codePoints().forEach(c -> plain.append(plain(c)));
        return plain.toString().replaceAll(" {2,}", " ").strip();
    }

    private static String plain(int c) {
        String same = Character.toString(c);
        if (isGsm(c)) {
            return same;
        }
        for (Map.Entry<String, String> group : REPLACED.entrySet()) {
            if (group.getKey().contains(same)) {
                return group.getValue();
            }
        }
        String base = Normalizer.normalize(same, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
        if (!base.isEmpty() && base.chars().allMatch(SmsCoding::isGsm)) {
            return base;
        }
        boolean writing = Character.isLetterOrDigit(c)
                || same.matches("\\p{M}") && Character.UnicodeScript.of(c) != Character.UnicodeScript.INHERITED;
        return writing ? same : same.matches("[\\p{P}\\p{Z}]") ? " " : "";
    }

    private static boolean isGsm(int c) {
        return BASIC.indexOf(c) >= 0 || EXTENSION.indexOf(c) >= 0;
    }

    private static int places(String text, boolean gsm) {
        return text.length()
                + (gsm
                        ? (int) text.chars()
                                .filter(c -> EXTENSION.indexOf(c) >= 0)
                                .count()
                        : 0);
    }
}
