package io.tocsin.cli.rules.test;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import io.tocsin.scenario.CaseResult;
import io.tocsin.scenario.ExpectationMismatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes results as JUnit XML, one suite for each scenario file. The XML is valid under both schemas in use: Ant's, which
 * requires more attributes and elements, and that of the build servers.
 */
final class JunitXml {
    private static final String HEAD = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

    private final String timestamp;
    private int suites;

    JunitXml(Instant now) {
        this.timestamp = LocalDateTime.ofInstant(now, ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.SECONDS)
                .format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
    }

    /** Writes one file; into a folder one file for each suite. */
    void write(Path target, ScenarioResults results) throws IOException {
        Map<String, String> all = suites(results);
        if (Files.isDirectory(target) || target.toString().endsWith("/")) {
            Files.createDirectories(target);
            for (Map.Entry<String, String> suite : all.entrySet()) {
                Files.writeString(target.resolve("TEST-" + name(suite.getKey()) + ".xml"), HEAD + suite.getValue());
            }
            return;
        }
        if (target.toAbsolutePath().getParent() != null) {
            Files.createDirectories(target.toAbsolutePath().getParent());
        }
        Files.writeString(target, HEAD + "<testsuites>\n" + String.join("", all.values()) + "</testsuites>\n");
    }

    private Map<String, String> suites(ScenarioResults results) {
        Map<String, List<CaseResult>> byFile = new LinkedHashMap<>();
        results.cases()
                .forEach(result -> byFile.computeIfAbsent(result.file(), file -> new ArrayList<>())
                        .add(result));
        Map<String, String> suites = new LinkedHashMap<>();
        byFile.forEach((file, cases) ->
                suites.put(file, suite(file, cases, results.knownToFail().contains(file))));
        Map<String, List<RuleProblem>> invalid = new LinkedHashMap<>();
        results.problems()
                .forEach(problem -> invalid.computeIfAbsent(problem.file(), file -> new ArrayList<>())
                        .add(problem));
        invalid.forEach((file, problems) -> suites.put(file, invalid(file, problems)));
        return suites;
    }

    private String suite(String file, List<CaseResult> results, boolean knownToFail) {
        StringBuilder cases = new StringBuilder();
        Duration took = Duration.ZERO;
        long failures = 0;
        for (CaseResult result : results) {
            took = took.plus(result.took());
            failures += result.passed() || knownToFail ? 0 : 1;
            cases.append("    <testcase classname=\"")
                    .append(escaped(name(file)))
                    .append("\" name=\"")
                    .append(escaped(result.name()))
                    .append("\" time=\"")
                    .append(seconds(result.took()));
            if (result.passed()) {
                cases.append("\"/>\n");
            } else if (knownToFail) {
                cases.append("\">\n      <skipped/>\n    </testcase>\n");
            } else {
                cases.append("\">\n").append(failure(result)).append("    </testcase>\n");
            }
        }
        return suite(file, results.size(), failures, 0, took, cases.toString());
    }

    private static String failure(CaseResult result) {
        StringBuilder text = new StringBuilder();
        for (ExpectationMismatch mismatch : result.mismatches()) {
            text.append(result.file()).append(": ").append(mismatch).append('\n');
            if (mismatch.expected() != null || mismatch.got() != null) {
                mismatch.why().forEach(why -> text.append("    ").append(why).append('\n'));
            }
        }
        text.append("\nwhat happened\n");
        result.timeline().forEach(line -> text.append(line).append('\n'));
        return "      <failure message=\"" + escaped(result.failures().get(0)) + "\" type=\"expectation\">"
                + escapedLines(text.toString()) + "</failure>\n";
    }

    private String invalid(String file, List<RuleProblem> problems) {
        StringBuilder text = new StringBuilder();
        problems.forEach(problem -> text.append(problem).append('\n'));
        String one = "    <testcase classname=\"" + escaped(name(file)) + "\" name=\"can be read\" time=\"0\">\n"
                + "      <error message=\"" + escaped(problems.get(0).toString()) + "\" type=\"mistake\">"
                + escapedLines(text.toString()) + "</error>\n    </testcase>\n";
        return suite(file, 1, 0, 1, Duration.ZERO, one);
    }

    private String suite(String file, int tests, long failures, int errors, Duration took, String cases) {
        return "  <testsuite name=\"" + escaped(name(file)) + "\" package=\"scenarios\" id=\"" + suites++
                + "\" timestamp=\"" + timestamp + "\" hostname=\"localhost\" tests=\"" + tests + "\" failures=\""
                + failures + "\" errors=\"" + errors + "\" time=\"" + seconds(took) + "\">\n    <properties/>\n" + cases
                + "    <system-out/>\n    <system-err/>\n  </testsuite>\n";
    }

    private static String seconds(Duration took) {
        return String.format(Locale.ROOT, "%.3f", took.toNanos() / 1e9);
    }

    /** {@code rules/threshold/memory.scenario.yaml} as {@code rules.threshold.memory}. */
    private static String name(String file) {
        return file.replaceAll("\\.scenario\\.yaml$", "")
                .replaceAll("^[./\\\\]+", "")
                .replaceAll("[/\\\\:]+", ".");
    }

    private static String escapedLines(String text) {
        StringBuilder lines = new StringBuilder();
        text.lines().forEach(line -> lines.append(escaped(line)).append('\n'));
        return lines.toString();
    }

    /** XML has no way to write most control characters, not even escaped; they are made visible as on a terminal. */
    private static String escaped(String text) {
        // XML allows neither of the two; an apostrophe may stay, as attributes are in double quotes
        return Text.html(text).replace("&#39;", "'").replaceAll("[\\uFFFE\\uFFFF]", "\uFFFD");
    }
}
