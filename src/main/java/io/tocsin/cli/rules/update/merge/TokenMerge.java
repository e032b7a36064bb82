package io.tocsin.cli.rules.update.merge;

import com.github.difflib.DiffUtils;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The three-way merge of one rule, token by token. Two changes conflict if they overlap, or if they replace neighbouring tokens: the
 * site's {@code > 91} for {@code > 90} merges with our {@code > limit(90)}, but not with our {@code < 90}.
 */
final class TokenMerge {
    /** A word, number, text or sign; the last one of a list is empty. */
    record Token(Gap before, String text) {}

    /** Puts some tokens in the place of those of the base from {@code from} up to the one before {@code to}. */
    private record Edit(boolean ofSite, int from, int to, List<Token> tokens) {
        boolean inserts() {
            return from == to;
        }

        boolean replaces() {
            return from < to && !tokens.isEmpty();
        }

        boolean equalsButForLayout(Edit other) {
            return from == other.from && to == other.to && words(tokens).equals(words(other.tokens));
        }
    }

    private final List<Token> base;
    private final List<Token> site;
    private final List<Token> ours;
    private final String title;

    private final List<Token> result = new ArrayList<>();

    /** The site's comments on tokens that are gone, which wait for the next token. */
    private final List<String> orphans = new ArrayList<>();

    TokenMerge(List<Token> base, List<Token> site, List<Token> ours, String title) {
        this.base = base;
        this.site = site;
        this.ours = ours;
        this.title = title;
    }

    /** The merged code. Call it once. */
    String text() throws Conflict {
        List<Edit> ofSite = edits(true, site);
        List<Edit> ofOurs = edits(false, ours);
        List<Gap> siteGaps = gaps(ofSite, site);
        List<Gap> ourGaps = gaps(ofOurs, ours);
        int at = 0;
        for (Edit edit : combined(ofSite, ofOurs)) {
            for (; at < edit.from; at++) {
                add(Gap.merged(base.get(at).before, siteGaps.get(at), ourGaps.get(at)), base.get(at).text);
            }
            // the first new token takes the place of the first former one, with what stands before it
            int kept = edit.replaces() ? 1 : 0;
            if (edit.replaces()) {
                add(Gap.merged(base.get(at).before, siteGaps.get(at), ourGaps.get(at)), edit.tokens.get(0).text);
            }
            for (at += kept; at < edit.to; at++) {
                if (!edit.ofSite) {
                    orphans.addAll(
                            siteGaps.get(at).commentsBeyond(base.get(at).before.wording()));
                }
            }
            edit.tokens.stream().skip(kept).forEach(token -> add(token.before, token.text));
        }
        for (; at < base.size(); at++) {
            add(Gap.merged(base.get(at).before, siteGaps.get(at), ourGaps.get(at)), base.get(at).text);
        }
        requireNoCallTwice();
        return written();
    }

    private void add(Gap before, String text) {
        result.add(new Token(before.below(orphans), text));
        orphans.clear();
    }

    private List<Edit> edits(boolean ofSite, List<Token> changed) {
        return DiffUtils.diff(words(base), words(changed)).getDeltas().stream()
                .map(delta -> {
                    int from = delta.getSource().getPosition();
                    int first = delta.getTarget().getPosition();
                    return new Edit(
                            ofSite,
                            from,
                            from + delta.getSource().size(),
                            changed.subList(first, first + delta.getTarget().size()));
                })
                .toList();
    }

    /** For each token of the base, what one side has before it. Where that side has no such token, it is what the base has. */
    private List<Gap> gaps(List<Edit> edits, List<Token> changed) {
        List<Gap> gaps = new ArrayList<>();
        int shift = 0;
        for (Edit edit : edits) {
            while (gaps.size() < edit.from) {
                gaps.add(changed.get(gaps.size() + shift).before);
            }
            if (edit.replaces()) {
                gaps.add(edit.tokens.get(0).before);
            }
            while (gaps.size() < edit.to) {
                gaps.add(base.get(gaps.size()).before);
            }
            shift += edit.tokens.size() - (edit.to - edit.from);
        }
        while (gaps.size() < base.size()) {
            gaps.add(changed.get(gaps.size() + shift).before);
        }
        return gaps;
    }

    /** The edits of both sides in their order; one that both have made is the site's. */
    private List<Edit> combined(List<Edit> ofSite, List<Edit> ofOurs) throws Conflict {
        List<Edit> onlyOurs = ofOurs.stream()
                .filter(edit -> ofSite.stream().noneMatch(edit::equalsButForLayout))
                .toList();
        for (Edit mine : ofSite) {
            for (Edit other : onlyOurs) {
                if (clash(mine, other)) {
                    throw conflict();
                }
            }
        }
        return Stream.concat(onlyOurs.stream(), ofSite.stream())
                .sorted(Comparator.comparingInt(Edit::from).thenComparingInt(Edit::to))
                .toList();
    }

    private boolean clash(Edit one, Edit other) {
        if (one.inserts() && other.inserts()) {
            return one.from == other.from && !(standsAlone(one) && standsAlone(other));
        }
        return one.replaces() && other.replaces()
                ? one.from <= other.to && other.from <= one.to
                : one.from < other.to && other.from < one.to;
    }

    /** Whether an insertion is a further attribute, constraint or call, whose order among others does not matter. */
    private boolean standsAlone(Edit insertion) {
        String first = insertion.tokens.get(0).text;
        return insertion.from <= words(base).indexOf("when") || first.equals(",") || isCall(first);
    }

    private static boolean isCall(String word) {
        return word.startsWith(".") && word.endsWith("(");
    }

    /** If both sides have given a finding its first {@code .holdFor(}, the one would silently override the other. */
    private void requireNoCallTwice() throws Conflict {
        List<String> merged = words(result);
        for (String word : merged) {
            if (isCall(word)
                    && !words(base).contains(word)
                    && Collections.frequency(merged, word)
                            > Math.max(
                                    Collections.frequency(words(site), word),
                                    Collections.frequency(words(ours), word))) {
                throw conflict();
            }
        }
    }

    private Conflict conflict() {
        return new Conflict("your edit and ours change the same place in " + title);
    }

    private String written() {
        StringBuilder text = new StringBuilder();
        for (Token token : result) {
            String before = token.before.text();
            boolean wordsWouldJoin = before.isEmpty()
                    && !text.isEmpty()
                    && !token.text.isEmpty()
                    && Character.isJavaIdentifierPart(text.charAt(text.length() - 1))
                    && Character.isJavaIdentifierPart(token.text.charAt(0));
            text.append(wordsWouldJoin ? " " : before).append(token.text);
        }
        return text.toString();
    }

    private static List<String> words(List<Token> tokens) {
        return tokens.stream().map(Token::text).toList();
    }
}
