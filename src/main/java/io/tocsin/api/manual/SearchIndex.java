package io.tocsin.api.manual;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/**
 * An inverted index of the pages. A term counts most in a title, then in a heading, and least in the text, however often it stands there.
 * As in BM25, a rare term counts more than a common one, and a long page needs more repetitions than a short one.
 */
final class SearchIndex {
    private static final double IN_TITLE = 3;
    private static final double IN_HEADING = 1.8;
    private static final double IN_TEXT = 1.5;
    private static final double IN_INTRODUCTION = 0.6;

    /** What other pages call a page in their links. */
    private static final double IN_LINKS = 1;

    /** The share that a synonym, a completion or a correction gets of the word that was typed. */
    private static final double OTHER_WORD = 0.7;

    /** The share of two neighbours, which have already counted one by one. */
    private static final double PAIR = 0.5;

    /** Who searches mostly wants to do something, so these folders come after the guides and overviews. */
    private static final Map<String, Double> FOLDERS =
            Map.of("reference", 0.8, "runbooks", 0.65, "examples", 0.65, "development", 0.5);

    private static final int USUAL_TERMS_OF_A_PAGE = 350;
    private static final int EXCERPT_LENGTH = 200;

    private final List<String> names;
    private final NavigableMap<String, List<Posting>> postings = new TreeMap<>();
    private final Map<String, Set<String>> synonyms = synonyms();

    /** How much a term says about the page with this place in {@link #names}. */
    private record Posting(int page, float weight) {}

    SearchIndex(List<ManualPage> pages) {
        names = pages.stream().map(ManualPage::name).toList();
        List<Map<String, Double>> weights = new ArrayList<>();
        Map<String, List<String>> called = new HashMap<>();
        for (ManualPage page : pages) {
            Node document = page.document();
            weights.add(weights(page, document));
            page.links(document)
                    .forEach(link -> called.computeIfAbsent(link.page(), any -> new ArrayList<>())
                            .addAll(SearchTerms.of(link.text())));
        }
        for (int page = 0; page < names.size(); page++) {
            String name = names.get(page);
            addRepeated(weights.get(page), called.getOrDefault(name, List.of()), IN_LINKS, 1);
            double share = FOLDERS.getOrDefault(name.split("/")[0], 1.0);
            for (Map.Entry<String, Double> term : weights.get(page).entrySet()) {
                postings.computeIfAbsent(term.getKey(), any -> new ArrayList<>(1))
                        .add(new Posting(page, (float) (share * term.getValue())));
            }
        }
    }

    private static Map<String, Double> weights(ManualPage page, Node document) {
        Map<String, Double> weights = new HashMap<>();
        List<String> text = SearchTerms.of(PageText.plain(document));
        addRepeated(weights, text, IN_TEXT, 0.5 + 1.5 * text.size() / USUAL_TERMS_OF_A_PAGE);
        String file = page.name().substring(page.name().lastIndexOf('/') + 1);
        Set<String> title = termsAndPairs(Stream.of(page.title(), file));
        // of two titles with a word, the shorter one is more about it
        title.forEach(term -> weights.merge(term, IN_TITLE + 1.0 / title.size(), Double::sum));
        termsAndPairs(ManualPage.below(document, Heading.class).stream().map(PageText::plain)).stream()
                .filter(term -> !title.contains(term))
                .forEach(term -> weights.merge(term, IN_HEADING, Double::sum));
        termsAndPairs(ManualPage.below(document, Paragraph.class).stream()
                        .limit(1)
                        .map(PageText::plain))
                .forEach(term -> weights.merge(term, IN_INTRODUCTION, Double::sum));
        return weights;
    }

    private static Set<String> termsAndPairs(Stream<String> texts) {
        return texts.flatMap(text -> Stream.concat(SearchTerms.of(text).stream(), SearchTerms.pairs(text).stream()))
                .collect(Collectors.toSet());
    }

    /** Adds a weight that approaches {@code most} with each repetition, and is half of that after {@code half} of them. */
    private static void addRepeated(Map<String, Double> weights, List<String> terms, double most, double half) {
        terms.stream()
                .collect(Collectors.groupingBy(term -> term, Collectors.counting()))
                .forEach((term, count) -> weights.merge(term, most * count / (count + half), Double::sum));
    }

    private static Map<String, Set<String>> synonyms() {
        Map<String, Set<String>> synonyms = new HashMap<>();
        new String(ManualFiles.resource("synonyms.txt"), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(SearchTerms::of)
                .forEach(group -> group.forEach(term ->
                        synonyms.computeIfAbsent(term, any -> new HashSet<>()).addAll(group)));
        return synonyms;
    }

    /** @param pages reads a page by its name, as the index keeps no text */
    List<Manual.Hit> search(String query, int most, Function<String, ManualPage> pages) {
        List<Map<String, Double>> words = Stream.concat(
                        SearchTerms.of(query).stream().distinct().map(this::meanings),
                        SearchTerms.pairs(query).stream().distinct().map(this::synonymsOfPhrase))
                .toList();
        double[] scores = new double[names.size()];
        int[] found = new int[names.size()];
        for (Map<String, Double> word : words) {
            best(word).forEach((page, score) -> {
                scores[page] += score;
                found[page]++;
            });
        }
        for (String pair : SearchTerms.pairs(query)) {
            best(Map.of(pair, PAIR * rarity(pair))).forEach((page, score) -> scores[page] += score);
        }
        return IntStream.range(0, scores.length)
                .filter(page -> scores[page] > 0)
                .boxed()
                // a page with all the words comes before one that is much about one of them
                .sorted(Comparator.comparingDouble(page -> -scores[page] * (1 + found[page])))
                .limit(most)
                .map(page -> hit(pages.apply(names.get(page)), words))
                .toList();
    }

    /** The terms for which a typed one may stand, each with its weight. One that no page has is completed, or else corrected. */
    private Map<String, Double> meanings(String typed) {
        Set<String> others = new HashSet<>(synonyms.getOrDefault(typed, Set.of()));
        if (others.isEmpty() && !postings.containsKey(typed) && typed.length() > 2) {
            others.addAll(postings.subMap(typed, typed + Character.MAX_VALUE).keySet());
            if (others.isEmpty() && typed.length() > 4) {
                DidYouMean.of(typed, postings.keySet())
                        .filter(near -> Text.edits(typed, near) <= typed.length() / 4)
                        .ifPresent(others::add);
            }
        }
        Map<String, Double> meanings = new HashMap<>();
        others.forEach(other -> meanings.put(other, OTHER_WORD * Math.min(rarity(other), rarity(typed))));
        meanings.put(typed, rarity(typed));
        return meanings;
    }

    /** The terms that mean a phrase, as "disable" means "turn off". Each replaces two words, and so has twice the weight of a synonym. */
    private Map<String, Double> synonymsOfPhrase(String pair) {
        return synonyms.getOrDefault(pair, Set.of()).stream()
                .filter(other -> !other.equals(pair))
                .collect(Collectors.toMap(other -> other, other -> 2 * OTHER_WORD * rarity(other)));
    }

    /** The inverse document frequency. */
    private double rarity(String term) {
        return Math.log(
                1 + names.size() / (postings.getOrDefault(term, List.of()).size() + 1.0));
    }

    /** The score of each page that has one of the terms, for the term that fits it best. */
    private Map<Integer, Double> best(Map<String, Double> terms) {
        Map<Integer, Double> scores = new HashMap<>();
        terms.forEach((term, weight) -> postings.getOrDefault(term, List.of())
                .forEach(posting -> scores.merge(posting.page(), weight * posting.weight(), Math::max)));
        return scores;
    }

    /** The page with its paragraph, row or block of code that fits best, together with the heading above it. */
    private static Manual.Hit hit(ManualPage page, List<Map<String, Double>> words) {
        // what the title says holds for the whole page, and so chooses no section
        List<Map<String, Double>> rest = words.stream()
                .filter(word -> fit(page.title(), List.of(word)) == 0)
                .toList();
        Manual.Hit hit = new Manual.Hit(page.name(), page.title(), Optional.empty(), "");
        Optional<ManualPage.Section> section = Optional.empty();
        double ofHeading = 0;
        double best = -1;
        for (Node node : ManualPage.below(page.document(), Node.class)) {
            if (node instanceof Heading heading && heading.getLevel() > 1) {
                section = Optional.of(ManualPage.section(heading));
                ofHeading = IN_HEADING * fit(PageText.plain(heading), rest);
            } else if (node instanceof Paragraph || node instanceof TableRow || node instanceof FencedCodeBlock) {
                String text = PageText.plain(node);
                double score = ofHeading + fit(text, rest) * (node instanceof FencedCodeBlock ? 0.5 : 1);
                if (score > best) {
                    best = score;
                    hit = new Manual.Hit(page.name(), page.title(), section, excerpt(text));
                }
            }
        }
        return hit;
    }

    private static String excerpt(String text) {
        return Text.cut(
                Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).collect(Collectors.joining(" ")),
                EXCERPT_LENGTH);
    }

    private static double fit(String text, List<Map<String, Double>> words) {
        Set<String> terms = termsAndPairs(Stream.of(text));
        return words.stream()
                .mapToDouble(word -> terms.stream()
                        .mapToDouble(term -> word.getOrDefault(term, 0.0))
                        .max()
                        .orElse(0))
                .sum();
    }
}
