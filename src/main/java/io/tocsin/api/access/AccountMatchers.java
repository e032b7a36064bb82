package io.tocsin.api.access;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.silence.AccountScope;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads, checks and writes the matchers of an account, which are words such as {@code match:team="web"} at the end of its line. An
 * earlier release takes such a line for a mistake, so it never reads it as an account with all rights.
 */
final class AccountMatchers {
    private static final String PREFIX = "match:";

    private AccountMatchers() {}

    /** The words of a line before its matchers. */
    static String[] before(String[] words) {
        int end = words.length;
        while (end > 1 && words[end - 1].startsWith(PREFIX)) {
            end--;
        }
        return Stream.of(words).limit(end).toArray(String[]::new);
    }

    /** The matchers at the end of a line. */
    static List<LabelMatcher> in(String[] words) {
        return parse(Stream.of(words)
                .skip(before(words).length)
                .map(word -> word.substring(PREFIX.length()))
                .toList());
    }

    static List<LabelMatcher> parse(List<String> texts) {
        try {
            return texts.stream().map(LabelMatcher::parse).distinct().toList();
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("matcher: " + invalid.getMessage(), invalid);
        }
    }

    /** A copy of matchers that an account with a role can have. */
    static List<LabelMatcher> checked(Role role, List<LabelMatcher> matchers) {
        if (matchers.isEmpty()) {
            return List.of();
        }
        if (role == Role.ADMIN) {
            throw new IllegalArgumentException(
                    "an admin may do everything, and so takes no matchers; give the account the role responder");
        }
        if (role == Role.INGEST) {
            throw new IllegalArgumentException(
                    "the role ingest may send readings and alerts for any team, and so takes no matchers; leave them out");
        }
        for (LabelMatcher matcher : matchers) {
            if (!Text.isClean(matcher.toString()) || matcher.toString().chars().anyMatch(Character::isWhitespace)) {
                throw new IllegalArgumentException(
                        "matcher: " + Text.quoted(matcher.toString(), 80)
                                + " has a blank; give each matcher by itself, and write a blank in a value as in team=~web\\sshop");
            }
        }
        AccountScope.check(matchers);
        return List.copyOf(matchers);
    }

    /** The end of a line, with its leading blank; empty without matchers. */
    static String words(List<LabelMatcher> matchers) {
        return matchers.stream().map(one -> " " + PREFIX + one).collect(Collectors.joining());
    }

    /** The matchers for people; {@code none} without any. */
    static String text(List<LabelMatcher> matchers) {
        return matchers.isEmpty()
                ? "none"
                : matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(" "));
    }
}
