package io.tocsin.cli.rules.update.merge;

import io.tocsin.cli.rules.update.merge.TokenMerge.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Cuts DRL into its rules, functions, declarations and imports. It accepts any text, also one that does not compile. */
final class DrlSyntax implements Syntax {
    /**
     * A comment or a token, with the blanks before it. A call such as {@code .holdFor(} is one token, so that its name touches its
     * argument, and a new name conflicts with a new argument.
     */
    private static final Pattern NEXT = Pattern.compile("\\G(\\s*+)(?:(?<comment>//[^\\n]*+|/\\*(?s:.*?)\\*/)|(?<token>"
            + "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'"
            + "|\\d[\\w.]*+|\\.?[\\p{L}_$][\\p{L}\\w$]*+\\(?|[<>=!]=|&&|\\|\\||->|\\S))");

    private static final Set<String> NAMED = Set.of("rule", "function", "declare");
    private static final Set<String> OF_HEADER = Set.of("package", "import", "global");

    static List<Token> tokens(String text) {
        List<Token> tokens = new ArrayList<>();
        List<String> comments = new ArrayList<>();
        Matcher next = NEXT.matcher(text);
        int end = 0;
        while (next.find()) {
            end = next.end();
            if (next.group("comment") != null) {
                comments.add(next.group());
            } else {
                tokens.add(new Token(new Gap(List.copyOf(comments), next.group(1)), next.group("token")));
                comments.clear();
            }
        }
        tokens.add(new Token(new Gap(List.copyOf(comments), text.substring(end)), ""));
        return tokens;
    }

    @Override
    public List<Part> cut(String text) {
        List<Token> tokens = tokens(text);
        List<Part> parts = new ArrayList<>();
        int last = tokens.size() - 1;
        for (int start = 0, at = 1; at <= last; at++) {
            if (at == last || beginsPart(tokens.get(at))) {
                parts.add(part(tokens.subList(start, at)));
                start = at;
            }
        }
        parts.add(Part.end(tokens.get(last).before()));
        return parts;
    }

    private static boolean beginsPart(Token token) {
        return (NAMED.contains(token.text()) || OF_HEADER.contains(token.text()))
                && token.before().blanks().contains("\n");
    }

    private static Part part(List<Token> tokens) {
        List<String> words = tokens.stream().map(Token::text).toList();
        String code = words.get(0)
                + tokens.stream()
                        .skip(1)
                        .map(token -> token.before().text() + token.text())
                        .collect(Collectors.joining());
        boolean named = NAMED.contains(words.get(0)) && words.size() > 1;
        String title = named ? title(words) : "the line " + String.join(" ", code.split("\\s+"));
        Set<String> pairs = IntStream.range(1, named ? words.size() : 0)
                .mapToObj(at -> words.get(at - 1) + " " + words.get(at))
                .collect(Collectors.toSet());
        return new Part(title, title, null, tokens.get(0).before(), code, words, pairs);
    }

    private static String title(List<String> words) {
        return switch (words.get(0)) {
            case "rule" -> "the rule " + words.get(1);
            case "declare" -> "the fact " + words.get(1);
            default -> "the function " + nameBeforeBracket(words);
        };
    }

    private static String nameBeforeBracket(List<String> words) {
        for (int at = 1; at < words.size(); at++) {
            if (words.get(at).endsWith("(")) {
                return words.get(at).equals("(")
                        ? words.get(at - 1)
                        : words.get(at).replace("(", "");
            }
        }
        return words.get(1);
    }

    @Override
    public String merged(Part base, Part site, Part ours) throws Conflict {
        return new TokenMerge(tokens(base.code()), tokens(site.code()), tokens(ours.code()), site.title()).text();
    }

    @Override
    public List<String> commentsInside(Part site, Part base) {
        List<String> former = tokens(base.code()).stream()
                .flatMap(token -> token.before().wording().stream())
                .toList();
        return tokens(site.code()).stream()
                .flatMap(token -> token.before().commentsBeyond(former).stream())
                .map(comment -> "\n" + comment.strip())
                .toList();
    }
}
