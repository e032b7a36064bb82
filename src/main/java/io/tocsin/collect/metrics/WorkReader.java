package io.tocsin.collect.metrics;

import io.tocsin.collect.metrics.ExporterSettings.Computed;
import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.collect.metrics.ExporterSettings.Type;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the sections {@code work} and {@code replica} of a mapping. Their readings have the same names for all programs, so that one
 * rule judges them all, and the label {@code program} says whose they are.
 */
final class WorkReader {
    static final String WORK = "work";
    static final String REPLICA = "replica";
    private static final String PROGRAM = "program";

    private static final Pattern START_OF_TYPE = Pattern.compile("[a-zA-Z][\\w.-]{0,63}");
    private static final Term ZERO = new Term("0", List.of(), false, true, Term.Figure.NUMBER, false);

    private final ConfigSection entry;
    private final String program;
    private final Map<String, String> labels;
    private final List<List<LabelMatcher>> except;

    private WorkReader(ConfigSection file, ConfigSection entry) {
        this.entry = entry;
        this.program = Objects.toString(entry.text(PROGRAM), file.name());
        this.labels = entry.value("labels");
        this.except = ExportersReader.except(entry);
    }

    /** The readings of both sections of a file. An entry with a mistake is reported, and gives none. */
    static List<Computed> read(ConfigSection file) {
        List<Computed> all = new ArrayList<>();
        file.entries(WORK, entry -> new WorkReader(file, entry).work()).forEach(all::addAll);
        all.addAll(new WorkReader(file, file.section(REPLICA)).replica());
        return all;
    }

    private List<Computed> work() {
        List<List<Term>> succeeded = ExportersReader.sums(entry, "succeeded");
        List<List<Term>> failed = ExportersReader.sums(entry, "failed");
        if (!entry.has("succeeded") || !entry.has("failed")) {
            entry.problem("needs succeeded and failed");
            return List.of();
        }
        if (succeeded.isEmpty() || failed.isEmpty()) {
            return List.of();
        }
        Map<String, String> fixed = Map.of(PROGRAM, program, WORK, entry.name());
        return checked(List.of(
                reading("work_succeeded", zeroIfMissing(succeeded, failed), fixed),
                reading("work_failed", zeroIfMissing(failed, succeeded), fixed)));
    }

    /**
     * Makes a figure that is at least 0, and that exists as soon as any metric of the pair does: {@code a} beside {@code b} becomes
     * {@code max(0 * count(b)?, a?)}. A program that has restarted into a fault may have a counter of errors and none of successes.
     */
    private static List<List<Term>> zeroIfMissing(List<List<Term>> figure, List<List<Term>> other) {
        Stream<Term> presence = other.stream()
                .map(Term::leaves)
                .flatMap(List::stream)
                .filter(term -> term.figure() != Term.Figure.NUMBER)
                .map(term -> new Term(term.metric(), term.matchers(), false, true, Term.Figure.COUNT, true))
                .distinct();
        return Stream.concat(
                        Stream.of(Stream.concat(Stream.of(ZERO), presence).toList()),
                        figure.stream()
                                .map(sum ->
                                        sum.stream().map(WorkReader::optional).toList()))
                .toList();
    }

    private static Term optional(Term term) {
        return new Term(
                term.metric(),
                term.matchers(),
                term.subtracted(),
                true,
                term.figure(),
                term.factor(),
                term.operation() == null ? null : optional(term.operation()));
    }

    /** What stands before an {@code or} can still be missing, as the fallback would never be taken otherwise. */
    private static Operation optional(Operation operation) {
        List<List<Term>> operands = new ArrayList<>(operation.operands());
        int first = operation.operator() == Operation.Operator.OR ? operands.size() - 1 : 0;
        operands.subList(first, operands.size())
                .replaceAll(sum -> sum.stream().map(WorkReader::optional).toList());
        return new Operation(operation.operator(), operands);
    }

    private List<Computed> replica() {
        Map<String, String> fixed = Map.of(PROGRAM, program);
        List<Computed> readings = Stream.of(
                        reading("replica_applied", ExportersReader.sums(entry, "applied"), fixed),
                        reading("replica_behind", ExportersReader.sums(entry, "behind"), fixed),
                        reading("replica_delay_seconds", ExportersReader.sums(entry, "delay"), fixed))
                .filter(reading -> !reading.used().isEmpty())
                .toList();
        if (!readings.isEmpty() && !(entry.has("applied") && entry.has("behind"))) {
            entry.problem("needs applied and behind");
            return List.of();
        }
        return readings.isEmpty() ? readings : checked(readings);
    }

    private Computed reading(String name, List<List<Term>> value, Map<String, String> fixed) {
        List<Term> none = List.of();
        return new Computed(
                Type.METRIC,
                name,
                labels,
                value,
                List.of(),
                none,
                none,
                none,
                none,
                null,
                List.of(),
                except,
                none,
                fixed);
    }

    /** None, after reporting why, if the entry has a mistake. */
    private List<Computed> checked(List<Computed> readings) {
        if (!START_OF_TYPE.matcher(program).matches()) {
            entry.problem("has the program " + Text.quoted(program, 80)
                    + ", with which no type of alert can begin; allowed: a name such as program: shop");
            return List.of();
        }
        for (Computed reading : readings) {
            String problem = ExportersReader.problem(reading.terms());
            if (problem != null) {
                entry.problem(problem);
                return List.of();
            }
        }
        return readings;
    }
}
