package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.alerting.PrometheusImport.Remainder;
import io.tocsin.cli.run.importer.alerting.RuleImport.Translated;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a person what is left to do after an import, in two lines and in a page of Markdown. Whatever comes from the imported files
 * stands in backticks there.
 *
 * @param jobs how many scrape jobs there are
 * @param folder the new folder, as the person has named it
 */
record ImportReport(
        List<Translated> translated, List<Remainder> rulesLeft, List<Remainder> jobsLeft, int jobs, Path folder) {
    /** The path of the page below the new folder. */
    static final String FILE = "NOT-IMPORTED.md";

    private static final String REMOTE_WRITE = """

            ## Send Tocsin the series

            No scrape jobs were imported, so the translated rules see nothing until Prometheus passes its samples on. Add this to
            `prometheus.yml`, and reload Prometheus:

            ```yaml
            remote_write:
              - url: http://127.0.0.1:8626/api/v1/write
                write_relabel_configs:
                  - source_labels: [__name__]
                    regex: %s
                    action: keep
            ```

            The rules expect their series in one cluster. If Prometheus has an external label `cluster`, or its targets have several,
            import `prometheus.yml` instead.
            """;

    private static final String REMAINING = """

            ## Keep these rules in Prometheus

            When you switch, put this into `prometheus.yml` in place of your rule files and your Alertmanager. Keep its scrape jobs, as
            these rules need them. The file also has all your recording rules.

            ```yaml
            rule_files:
              - %s
            alerting:
              alertmanagers:
                - static_configs: [{targets: ["127.0.0.1:8626"]}]
            ```
            """;

    private static final String OVERLAPS = """
            A default alert has another name and other labels than yours, so your routes and silences might miss it. That is why both stay,
            and one fault can raise both, even for different receivers. To switch yours off, delete it and its cases in `rules/prometheus/`. To switch a default alert
            off, give it a row in a table such as `rules/site/exceptions.csv`:

            ```csv
            alert,severity,node,labels,limit,hold,becomes
            %s,,,,,,off
            ```""";

    private static final String DIFFERENCES = """

            ## What works differently

            Tocsin keeps an alert open while its data is missing, and counts increases without extrapolating them. These and a few more
            [differences are deliberate](http://127.0.0.1:8626/#/manual/reference/rules/windows?section=differences-from-promql); `tocsin help differences from promql`
            shows them without a running Tocsin.
            """;

    List<String> summary() {
        List<String> lines = new ArrayList<>();
        long overlapping =
                translated.stream().filter(one -> !one.overlaps().isEmpty()).count();
        lines.add(Text.counted(translated.size() + rulesLeft.size(), "alerting rule") + ": " + translated.size()
                + " translated"
                + (overlapping == 0 ? "" : " (" + overlapping + " beside a default rule)")
                + ", " + rulesLeft.size() + " left in Prometheus (" + folder.resolve(FILE) + ")");
        if (jobs > 0) {
            String reasons = jobsLeft.stream().map(Remainder::reason).distinct().collect(Collectors.joining("; "));
            lines.add(Text.counted(jobs, "scrape job") + ": " + (jobs - jobsLeft.size()) + " translated, "
                    + jobsLeft.size() + " left" + (jobsLeft.isEmpty() ? "" : " (" + Text.cut(reasons, 100) + ")"));
        }
        return lines;
    }

    /** @param anyRemains whether there is a file of rules for Prometheus */
    String text(boolean anyRemains, List<String> notes) {
        Path remaining = folder.toAbsolutePath().normalize().resolve(RemainingRules.FILE);
        return "# What the import has left to you\n"
                + (jobs > 0 || translated.isEmpty() ? "" : REMOTE_WRITE.formatted(YamlText.quoted(metrics())))
                + (anyRemains ? REMAINING.formatted(YamlText.of(remaining.toString())) : "")
                + section(
                        "Rules that are not translated",
                        "",
                        rulesLeft.stream()
                                .map(rule ->
                                        code(rule.name()) + " in " + code(rule.place()) + ": " + plain(rule.reason())))
                + section(
                        "Scrape jobs that are not translated",
                        "",
                        jobsLeft.stream().map(job -> code(job.name()) + ": " + plain(job.reason())))
                + section(
                        "Rules that run in both",
                        "These may also apply to a job that stays in Prometheus, which goes on evaluating them for such jobs only.",
                        translated.stream()
                                .filter(one -> one.remainder() != null)
                                .map(ImportReport::named))
                + section(
                        "Default alerts on the same metrics",
                        OVERLAPS.formatted(firstOverlap()),
                        translated.stream()
                                .filter(one -> !one.overlaps().isEmpty())
                                .map(one -> named(one) + ": "
                                        + one.overlaps().stream()
                                                .map(ImportReport::code)
                                                .collect(Collectors.joining(", "))))
                + DIFFERENCES
                + longestWindow()
                + list(Stream.concat(
                        notes.stream().map(ImportReport::plain),
                        translated.stream()
                                .flatMap(one -> one.notes().stream().map(note -> named(one) + ": " + plain(note)))));
    }

    /** The expression for all metrics that the rules read, and for those by which Tocsin knows that a scrape is healthy. */
    private String metrics() {
        return Stream.concat(
                        Stream.of("up", ".*_up", ".*_success", ".*_error"),
                        selectors().map(Selector::metric).sorted())
                .distinct()
                .collect(Collectors.joining("|"));
    }

    private String firstOverlap() {
        return translated.stream()
                .flatMap(one -> one.overlaps().stream())
                .findFirst()
                .orElse("");
    }

    private Stream<Selector> selectors() {
        return translated.stream().flatMap(one -> one.rule().expression().all(Selector.class).stream());
    }

    private String longestWindow() {
        return selectors()
                .map(Selector::range)
                .filter(Objects::nonNull)
                .max(Comparator.<Duration>naturalOrder())
                .map(range ->
                        "\nWindows begin empty, so a rule on too few events can fire until its window is full. Your longest one has "
                                + Text.duration(range) + ".\nRun the trial for that long before you switch.\n")
                .orElse("");
    }

    private static String section(String title, String introduction, Stream<String> items) {
        String list = list(items);
        return list.isEmpty()
                ? ""
                : "\n## " + title + "\n" + (introduction.isEmpty() ? "" : "\n" + introduction + "\n") + list;
    }

    private static String list(Stream<String> items) {
        String list = items.map(item -> "* " + item + "\n").collect(Collectors.joining());
        return list.isEmpty() ? "" : "\n" + list;
    }

    private static String named(Translated one) {
        return code(one.rule().name()) + " in " + code(one.rule().source().place());
    }

    private static String code(String text) {
        return "`" + Text.clean(Text.cut(text, 200)).replace('`', '\'') + "`";
    }

    private static String plain(String text) {
        return Text.clean(text).replaceAll("[\\\\`*<\\[&]", "\\\\$0");
    }
}
