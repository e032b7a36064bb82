package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Expression;
import io.tocsin.cli.run.importer.promql.Expression.Aggregation;
import io.tocsin.cli.run.importer.promql.Expression.Binary;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.Grouping;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.cli.run.importer.scrape.ScrapeJobs;
import io.tocsin.cli.run.importer.scrape.ScrapeJobs.Job;
import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Head;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says whether Tocsin would have all series of an expression, and in one cluster. They come from the scrape jobs that are translated.
 * Without any jobs, Prometheus is to send them by remote write.
 */
final class SeriesSources {
    private static final String JOB = "job";
    private static final String CLUSTER = "cluster";
    private static final String NODE = "node";
    private static final String INSTANCE = "instance";

    /** Null for remote write. */
    private final ScrapeJobs scrapes;

    private final List<Job> translated;
    private final List<Job> left;
    private final Set<String> clusters;
    private final Set<String> targetJobs;
    private final boolean targetsNameNodes;

    /** The metrics that some rule selects or groups by {@code cluster}. */
    private final Set<String> ofClusters = new HashSet<>();

    /** @param scrapes null if there are none */
    SeriesSources(ScrapeJobs scrapes, List<Expression> expressions) {
        this.scrapes = scrapes;
        List<Job> jobs = scrapes == null ? List.of() : scrapes.jobs();
        translated = jobs.stream().filter(job -> job.leftBecause() == null).toList();
        left = jobs.stream().filter(job -> job.leftBecause() != null).toList();
        clusters = scrapes == null ? Set.of() : scrapes.targetValues(CLUSTER);
        targetJobs = scrapes == null ? Set.of() : scrapes.targetValues(JOB);
        targetsNameNodes = targetsHave(NODE);
        for (Expression expression : expressions) {
            List<Selector> selectors = expression.all(Selector.class);
            if (groupings(expression).anyMatch(grouping -> grouping.names().contains(CLUSTER))
                    || selectors.stream()
                            .anyMatch(one -> !matchers(one, CLUSTER).isEmpty())) {
                selectors.forEach(selector -> ofClusters.add(selector.metric()));
            }
        }
    }

    boolean targetsHave(String label) {
        return scrapes != null && scrapes.targetValues(label).stream().anyMatch(value -> !value.isEmpty());
    }

    /** By remote write, and for kube-state-metrics, any label {@code node} names the node. */
    boolean nodeFollowsInstance(Expression expression) {
        return scrapes != null
                && !targetsNameNodes
                && translated.stream().allMatch(job -> job.jobLabels() != null)
                && expression.all(Selector.class).stream()
                        .noneMatch(selector -> selector.metric().startsWith("kube_"));
    }

    /** The longest time until each series of an expression has arrived once. */
    Duration interval(Expression expression) {
        return expression.all(Selector.class).stream()
                .flatMap(selector -> translated.stream().filter(job -> mayGive(job, selector)))
                .map(Job::interval)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ofMinutes(1));
    }

    /** The cluster in which the series of {@code absent} are expected. */
    String clusterOf(Selector missed) {
        if (!matchers(missed, CLUSTER).isEmpty() || isOfSeveralClusters(missed)) {
            throw new Untranslatable("it misses a series in one of several clusters");
        }
        if (translated.size() == 1 && missed.metric().equals(MetricNeeds.UP)) {
            throw new Untranslatable("without the targets of the only job, no scrape would show that they are missing");
        }
        return clusters.stream().filter(name -> !name.isEmpty()).findAny().orElse(Head.DEFAULT_CLUSTER);
    }

    /**
     * Checks an expression.
     *
     * @return what Prometheus has to go on evaluating for the jobs that stay there, with {@code %s} for the expression; null if nothing
     * @throws Untranslatable if Tocsin would lack series, and the rule cannot be divided between the two
     */
    String check(Expression expression) {
        List<Selector> selectors = expression.all(Selector.class);
        if (selectors.stream().anyMatch(this::isOfSeveralClusters)
                && groupings(expression).anyMatch(one -> !one.keeps(CLUSTER) && !one.keeps(INSTANCE))) {
            throw new Untranslatable("it adds up or joins the series of several clusters, which Tocsin keeps apart");
        }
        checkNodeLabel(expression);
        if (scrapes == null) {
            return null;
        }
        for (Selector selector : selectors) {
            if (translated.stream().noneMatch(job -> mayGive(job, selector))) {
                throw new Untranslatable("no job that Tocsin scrapes gives " + Text.cut(selector.metric(), 80)
                        + (matchers(selector, JOB).isEmpty()
                                ? ""
                                : " with " + matchers(selector, JOB).getFirst()));
            }
            if (selector.metric().equals(MetricNeeds.UP)
                    && targetJobs.stream().filter(accepts(selector)).anyMatch(job -> !namesItsCheck(job))) {
                throw new Untranslatable("it reads up of a job whose name in Tocsin is not its label job");
            }
        }
        Job other = left.stream()
                .filter(job -> selectors.stream().anyMatch(selector -> mayGive(job, selector)))
                .findFirst()
                .orElse(null);
        if (other == null) {
            return null;
        }
        if (ExpressionTranslator.absentOf(expression) != null
                || groupings(expression).anyMatch(one -> !one.keeps(JOB) || !one.keeps(INSTANCE))) {
            throw new Untranslatable("it may combine its series with those of the job " + Text.quoted(other.name(), 80)
                    + ", which stays in Prometheus");
        }
        // the line break ends a comment at the end of the expression
        return "(%s\n) unless on (job, instance) up{"
                + new LabelMatcher(
                                JOB,
                                targetJobs.stream().map(SeriesSources::escaped).collect(Collectors.joining("|")),
                                true,
                                true)
                        .toString()
                        .replace("%", "%%")
                + "}";
    }

    /** Each series has a node in Tocsin, so a rule must not depend on whether it has that label in Prometheus. */
    private void checkNodeLabel(Expression expression) {
        List<Selector> selectors = expression.all(Selector.class);
        boolean allHaveIt = targetsNameNodes && !scrapes.targetValues(NODE).contains("");
        boolean ofKubernetes =
                selectors.stream().allMatch(selector -> selector.metric().startsWith("kube_"));
        boolean groups = groupings(expression).anyMatch(one -> one.only() && one.keeps(NODE) && !one.keeps(INSTANCE));
        boolean selects = selectors.stream()
                .flatMap(selector -> matchers(selector, NODE).stream())
                .anyMatch(matcher ->
                        !ofKubernetes || matcher.isRegex() || matcher.value().isEmpty());
        if (!allHaveIt && (selects || groups && !ofKubernetes)) {
            throw new Untranslatable("it depends on the label node, which Tocsin gives to every series");
        }
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0");
    }

    private boolean namesItsCheck(String jobLabel) {
        return ScrapeJobs.keepsName(jobLabel)
                && translated.stream().anyMatch(job -> job.name().equals(jobLabel));
    }

    private boolean isOfSeveralClusters(Selector selector) {
        boolean ofOne =
                matchers(selector, CLUSTER).stream().anyMatch(matcher -> matcher.isEqual() && !matcher.isRegex());
        return !ofOne && (scrapes == null ? ofClusters.contains(selector.metric()) : clusters.size() > 1);
    }

    private static boolean mayGive(Job job, Selector selector) {
        return job.jobLabels() == null || job.jobLabels().stream().anyMatch(accepts(selector));
    }

    private static Predicate<String> accepts(Selector selector) {
        var all = MatcherList.compile(matchers(selector, JOB));
        return job -> all.test(_ -> job);
    }

    private static List<LabelMatcher> matchers(Selector selector, String label) {
        return selector.matchers().stream()
                .filter(matcher -> matcher.name().equals(label))
                .toList();
    }

    /** Those of all aggregations and joins. */
    static Stream<Grouping> groupings(Expression expression) {
        return Stream.concat(
                expression.all(Aggregation.class).stream().map(Aggregation::grouping),
                expression.all(Binary.class).stream()
                        .map(binary -> binary.matching().on()));
    }
}
