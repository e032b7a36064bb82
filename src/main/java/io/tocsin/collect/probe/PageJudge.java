package io.tocsin.collect.probe;

import com.fasterxml.jackson.core.JsonToken;
import io.tocsin.connect.SecretFilter;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Decides whether the text of a page passes the checks of a probe, and words the error. Thread-safe. */
final class PageJudge {
    private static final int LONGEST_QUOTE = 80;

    private final ProbeSettings.Http settings;
    private final PageChecks checks;
    private final BodySearch wanted;
    private final BodySearch forbidden;
    private final SecretFilter filter;

    /** So much of a text is filtered for a quote, as all of it would cost more than the search. No secret in the quote is cut by it. */
    private final int filteredLength;

    /**
     * What the checks have found.
     *
     * @param error of the first check that fails, to follow the address of the page; null if all pass
     * @param values the numbers for metrics, each with the name of its metric as its label; also if a check fails
     * @param cut whether the page may go on after what was read
     */
    record Verdict(String error, List<PerformanceValue> values, boolean cut) {}

    PageJudge(ProbeSettings.Http settings) {
        this.settings = settings;
        this.checks = settings.checks();
        this.wanted = settings.body() == null ? null : new BodySearch(settings.body());
        this.forbidden = checks.bodyNot() == null ? null : new BodySearch(checks.bodyNot());
        List<String> secrets = settings.secrets();
        this.filter = new SecretFilter(secrets);
        // each *** of the quote may stand for the longest secret
        this.filteredLength = 1024
                + LONGEST_QUOTE
                        * secrets.stream().mapToInt(String::length).max().orElse(0);
    }

    /**
     * Runs all checks. Can take seconds, so it must not run on an event loop.
     *
     * @param mayQuote whether the page is from the configured server, as a site must not bring a page of the internal network into
     *     an alert
     */
    Verdict judge(PageText page, boolean mayQuote) {
        List<PerformanceValue> values = new ArrayList<>();
        String inJson = checks.readsJson() ? jsonError(page, mayQuote, values) : null;
        // a forbidden text such as "Fatal error" says more than what is missing because of it
        BodySearch.Result banned = forbidden == null ? BodySearch.Result.NOT_FOUND : forbidden.in(page.text());
        String error = switch (banned) {
            case FOUND -> "contains the forbidden text " + PageWords.expression(checks.bodyNot());
            case TOO_COSTLY -> tooCostly(page, checks.bodyNot());
            case NOT_FOUND -> wanted == null ? null : wantedError(page, mayQuote);
        };
        if (error == null && forbidden != null && page.cut()) {
            error = "is longer than " + ResponseBody.MOST + ", where the probe stopped reading, so the rest may contain"
                    + " the forbidden text " + PageWords.expression(checks.bodyNot());
        }
        return new Verdict(error == null ? inJson : error, values, page.cut());
    }

    private String wantedError(PageText page, boolean mayQuote) {
        String missing = page.cut()
                ? "has no match of " + PageWords.expression(settings.body()) + " in its first " + ResponseBody.MOST
                        + ", where the probe stopped reading"
                : returned(page) + " without " + PageWords.match(settings.body());
        return switch (wanted.in(page.text())) {
            case FOUND -> null;
            case NOT_FOUND -> missing + beginning(page, mayQuote) + page.remark();
            case TOO_COSTLY -> tooCostly(page, settings.body());
        };
    }

    private static String returned(PageText page) {
        return "returned a body of " + page.text().length() + " characters";
    }

    private static String tooCostly(PageText page, String expression) {
        return returned(page) + ", in which the search for /" + expression
                + "/ takes too long; simplify the expression,"
                + " or write it in RE2 syntax, without lookaround and backreferences";
    }

    /** The response to a request body is not quoted, as it may repeat that in any spelling, or have the token of a log-in. */
    private String beginning(PageText page, boolean mayQuote) {
        return mayQuote && settings.request().body() == null && !page.text().isEmpty()
                ? PageWords.title(page.text())
                        .map(title -> ", its title is " + quoted(title))
                        .orElseGet(() -> ", it begins " + quoted(page.text()))
                : "";
    }

    private String quoted(String text) {
        return '"' + filter.quote(Text.cut(text.stripLeading(), filteredLength), LONGEST_QUOTE) + '"';
    }

    /** Null if all values are as expected. Adds the numbers that it finds to a list. */
    private String jsonError(PageText page, boolean mayQuote, List<PerformanceValue> numbers) {
        if (page.cut()) {
            return "is longer than " + ResponseBody.MOST
                    + ", where the probe stopped reading, so its JSON cannot be checked";
        }
        Map<String, JsonValues.Value> found;
        try {
            found = JsonValues.find(
                    page.text(),
                    Stream.concat(checks.json().keySet().stream(), checks.jsonMetrics().values().stream())
                            .toList());
        } catch (PageText.Unreadable invalid) {
            return invalid.getMessage() + beginning(page, mayQuote);
        }
        List<String> errors = new ArrayList<>();
        checks.json().forEach((pointer, expected) -> {
            JsonValues.Value value = found.get(pointer);
            if (value == null || !value.is(expected)) {
                errors.add(unexpected(pointer, value, mayQuote) + Text.quoted(expected, LONGEST_QUOTE));
            }
        });
        checks.jsonMetrics().forEach((metric, pointer) -> {
            JsonValues.Value value = found.get(pointer);
            OptionalDouble number = value == null ? OptionalDouble.empty() : value.number();
            number.ifPresentOrElse(
                    one -> numbers.add(new PerformanceValue(metric, one, "", Map.of())),
                    () -> errors.add(unexpected(pointer, value, mayQuote) + "a number for the metric " + metric));
        });
        return errors.isEmpty() ? null : errors.get(0);
    }

    private String unexpected(String pointer, JsonValues.Value value, boolean mayQuote) {
        String found;
        if (value == null) {
            found = "no value";
        } else if (value.token().isStructStart()) {
            found = value.token() == JsonToken.START_ARRAY ? "a list" : "an object";
        } else {
            found = mayQuote ? quoted(value.text()) : "another value";
        }
        return "returned " + found + " at " + pointer + ", expected ";
    }
}
