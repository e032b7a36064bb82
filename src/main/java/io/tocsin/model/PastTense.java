package io.tocsin.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts what an alert says into the past tense, for the message about its end. It knows the verbs of the default rules. */
final class PastTense {
    /** Only the listed forms count, as "use" and "writes" are more often nouns. */
    private static final Map<String, String> PAST = table("""
            is/was are/were has,have/had does,do/did can/could cannot/could_not may/may_have_been
            accepts/accepted answers/answered applies/applied asks/asked blocks/blocked carries/carried closes/closed
            commits/committed completes/completed confirms/confirmed contains/contained differs/differed end/ended evicts/evicted
            fail,fails/failed fills/filled finds/found gets/got grows/grew hang,hangs/hung holds/held keep,keeps/kept lack,lacks/lacked
            leave,leaves/left makes/made moves/moved needs/needed pass/passed pile,piles/piled reach,reaches/reached reads/read
            redirects/redirected refuse,refuses/refused reports/reported responds/responded runs/ran seems/seemed sees/saw stays/stayed
            stop,stops/stopped supplies/supplied take,takes/took times/timed uses/used wait,waits/waited
            """);

    private static final Set<String> PAST_ALREADY = Set.of("was", "were", "had", "could", "did");

    /** A word after one of these is a noun or an infinitive. */
    private static final Set<String> BEFORE_NO_VERB =
            Set.of("the", "a", "an", "its", "of", "for", "to", "not", "no", "should");

    /** Quoted text is matched as one word, so that it stays as it is. */
    private static final Pattern WORD = Pattern.compile("\"[^\"]*+\"|[^\\s,:;]++");

    private static final Pattern CLAUSE = Pattern.compile(
            "\\G(?:\"[^\"]*+\"|.)(?:\"[^\"]*+\"|(?![,:;] |(?<!,) (?:and|or|while|that|because) ).)*+", Pattern.DOTALL);
    private static final Pattern WITH_OWN_VERB = Pattern.compile(", (?:and|or|so|which) ");
    private static final Pattern WITHOUT_VERB = Pattern.compile(" (?:still |saturated )?at -?\\d++(?!:)");

    private PastTense() {}

    private static Map<String, String> table(String pairs) {
        Map<String, String> past = new HashMap<>();
        for (String pair : pairs.split("\\s+")) {
            String[] forms = pair.split("/");
            for (String present : forms[0].split(",")) {
                past.put(present, forms[1].replace('_', ' '));
            }
        }
        return Map.copyOf(past);
    }

    /** The text in the past tense. It stays as it is if one of its clauses has an unknown verb, which would mix two tenses. */
    static String of(String text) {
        StringBuilder past = new StringBuilder();
        boolean hasVerb = false;
        boolean inReason = false;
        Matcher clauses = CLAUSE.matcher(text);
        while (clauses.find()) {
            String clause = clauses.group();
            Optional<String> changed = ofClause(clause);
            // what follows a colon often has no verb: "is filling up: 80 % now, and full in an hour"
            inReason |= hasVerb && clause.startsWith(": ");
            if (!inReason && WITH_OWN_VERB.matcher(clause).lookingAt() && changed.isPresent() != hasVerb) {
                return text;
            }
            hasVerb |= changed.isPresent();
            past.append(changed.orElse(clause));
        }
        // "memory at 96 %"
        return hasVerb ? past.toString() : WITHOUT_VERB.matcher(text).replaceFirst(" was$0");
    }

    /** The clause with its first verb in the past tense; empty if it has none that is known. */
    private static Optional<String> ofClause(String clause) {
        List<MatchResult> words = WORD.matcher(clause).results().toList();
        boolean seemsPast = false;
        for (int i = 0; i < words.size(); i++) {
            MatchResult word = words.get(i);
            // two spaces are left by a label that the series lacks
            String before = i == 0 || clause.startsWith("  ", words.get(i - 1).end())
                    ? ""
                    : words.get(i - 1).group();
            String next = i + 1 == words.size() ? "" : words.get(i + 1).group();
            if (PAST_ALREADY.contains(word.group())) {
                return Optional.of(clause);
            }
            if (word.start() > 0 && isVerb(before, word.group(), next)) {
                int end = word.group().equals("may") ? words.get(i + 1).end() : word.end();
                return Optional.of(clause.substring(0, word.start()) + PAST.get(word.group()) + clause.substring(end));
            }
            seemsPast |= word.group().equals("failed");
        }
        return seemsPast ? Optional.of(clause) : Optional.empty();
    }

    private static boolean isVerb(String before, String word, String next) {
        return switch (word) {
            case "is", "are", "has", "cannot" -> true;
            case "runs" -> next.equals("for");
            case "commits" -> !next.isEmpty() && !PAST.containsKey(next);
            case "may" -> next.equals("be");
            case "times" -> next.equals("out");
            // in "12 blocks are bad", the second one is the verb
            default ->
                PAST.containsKey(word)
                        && !BEFORE_NO_VERB.contains(before)
                        && !PAST.containsKey(next)
                        && !PAST_ALREADY.contains(next);
        };
    }
}
