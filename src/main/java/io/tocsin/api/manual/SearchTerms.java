package io.tocsin.api.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Turns English text into the terms by which it is found: "Silencing the hosts" has {@code silenc} and {@code host}. */
final class SearchTerms {
    /** Words that say nothing about a page. */
    private static final Set<String> FILLERS =
            Set.of(("a about all also am an and any are as at be been but by can could did do does"
                            + " doesn don for from get gets got has have how i if into is isn it its just me my need of or our s should so some"
                            + " t than that the their them then there these they this to tocsin too us use want was way we were what when"
                            + " where which will with would you your aren cannot couldn didn hasn haven ll m re shouldn ve wasn won"
                            + " cant didnt doesnt dont isnt wont anyone anybody someone somebody something please possible make using"
                            + " getting had being really")
                    .split(" "));

    /** Words that say something only beside another, as in "log in" and "on call". */
    private static final Set<String> PARTICLES = Set.of("in", "no", "not", "off", "on", "out", "up");

    private static final List<String> ENDINGS = List.of("ing", "ed", "ment", "ion");

    /** Forms that no ending leads to their word, and words that only look like a form of another. */
    private static final Map<String, String> STEMS = Map.ofEntries(
            Map.entry("woke", "wak"),
            Map.entry("woken", "wak"),
            Map.entry("sent", "send"),
            Map.entry("kept", "keep"),
            Map.entry("ran", "run"),
            Map.entry("rang", "ring"),
            Map.entry("lost", "los"),
            Map.entry("held", "hold"),
            Map.entry("came", "com"),
            Map.entry("wrote", "writ"),
            Map.entry("written", "writ"),
            Map.entry("broke", "break"),
            Map.entry("broken", "break"),
            Map.entry("forgot", "forget"),
            Map.entry("forgotten", "forget"),
            Map.entry("died", "die"),
            Map.entry("people", "person"),
            Map.entry("https", "https"),
            Map.entry("setting", "setting"),
            Map.entry("settings", "setting"));

    private SearchTerms() {}

    /** The term of each word that has a meaning of its own, in their order. */
    static List<String> of(String text) {
        return words(text).stream()
                .filter(word -> !FILLERS.contains(word) && !PARTICLES.contains(word))
                .map(SearchTerms::stem)
                .toList();
    }

    /** A term for each two neighbours, written as one word. So "backup" finds "Back up", and a phrase counts more than its words. */
    static List<String> pairs(String text) {
        List<String> words = words(text);
        List<String> pairs = new ArrayList<>();
        for (int i = 1; i < words.size(); i++) {
            if (!FILLERS.contains(words.get(i - 1)) && !FILLERS.contains(words.get(i))) {
                pairs.add(stem(words.get(i - 1) + words.get(i)));
            }
        }
        return pairs;
    }

    private static List<String> words(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int at = 0; at <= lower.length(); at++) {
            if (at == lower.length() || !Character.isLetterOrDigit(lower.charAt(at))) {
                if (at > start) {
                    words.add(lower.substring(start, at));
                }
                start = at + 1;
            }
        }
        return words;
    }

    /** Strips the endings by which forms of a word differ: "notify", "notified" and "notifications" all give {@code notifi}. */
    private static String stem(String word) {
        if (STEMS.containsKey(word)) {
            return STEMS.get(word);
        }
        boolean plural = !word.endsWith("ss") && !word.endsWith("us") && !word.endsWith("is");
        String stem = plural ? without(word, "s", 3) : word;
        for (String ending : ENDINGS) {
            stem = without(stem, ending, ending.length() > 2 && !ending.equals("ing") ? 4 : 3);
        }
        stem = without(without(without(stem, "e", 3), "cat", 5), "at", 5);
        int last = stem.length() - 1;
        if (last > 2 && stem.charAt(last) == 'y') {
            return stem.substring(0, last) + "i";
        }
        boolean doubled =
                last > 2 && Character.isLetter(stem.charAt(last)) && stem.charAt(last) == stem.charAt(last - 1);
        return doubled ? stem.substring(0, last) : stem;
    }

    private static String without(String word, String ending, int shortest) {
        int length = word.length() - ending.length();
        return length >= shortest && word.endsWith(ending) ? word.substring(0, length) : word;
    }
}
