package io.tocsin.collect.probe;

import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.execute.CommandRun;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Understands plugins of Nagios, Icinga and the like, by their <a
 * href="https://www.monitoring-plugins.org/doc/guidelines.html">guidelines</a>. The exit code is the state: 0 ok, 1 warning, 2
 * critical, 3 unknown. The first line of the output is for people; further lines are its long text; what follows {@code |}
 * is performance data.
 */
final class NagiosPlugin implements CommandProbe.Kind {
    @Limit("values of a plugin's performance data")
    static final int MOST_VALUES = 200;

    private static final int LONGEST_LINE = 500;
    private static final int LONGEST_OUTPUT = 4000;
    private static final int LONGEST_LABEL = 200;
    private static final List<String> STATES = List.of("ok", "warning", "critical", "unknown");

    @Override
    public CommandRun start(List<String> words) throws IOException {
        return CommandRun.startWithErrorsApart(words);
    }

    @Override
    public ProbeResult evaluate(String program, CommandRun run, Map<String, Object> details) {
        Output output = Output.of(run.output());
        int exitCode = run.exitCode();
        String state = exitCode >= 0 && exitCode < STATES.size() ? STATES.get(exitCode) : "unknown";
        details.put("state", state);
        if (!output.text.isEmpty()) {
            details.put("output", Text.cut(output.text, LONGEST_OUTPUT));
        }
        List<PerformanceValue> values = List.of();
        if (run.leftOut() > 0) {
            // a value may be cut in two
            details.put("performance_ignored", "the output is too long: " + run.leftOut() + " bytes were not read");
        } else {
            values = PerformanceValue.parse(output.performanceData);
        }
        if (values.size() > MOST_VALUES) {
            details.put("performance_ignored", values.size() - MOST_VALUES + " values, more than " + MOST_VALUES);
            values = values.subList(0, MOST_VALUES);
        }
        Map<String, Object> thresholds = thresholds(values);
        if (!thresholds.isEmpty()) {
            details.put("thresholds", thresholds);
        }
        if (exitCode == 0) {
            return ProbeResult.pass(details).with(values);
        }
        details.put(HealthCheck.SEVERITY, exitCode == 2 ? Severity.CRITICAL.wire() : Severity.WARNING.wire());
        return ProbeResult.fail(details, error(program, run, output)).with(values);
    }

    private static Map<String, Object> thresholds(List<PerformanceValue> values) {
        Map<String, Object> thresholds = new LinkedHashMap<>();
        for (PerformanceValue value : values) {
            if (!value.thresholds().isEmpty()) {
                thresholds.put(label(value), value.thresholds());
            }
        }
        return thresholds;
    }

    private static String error(String program, CommandRun run, Output output) {
        String line = firstLine(output.text);
        line = line.isEmpty() ? firstLine(run.errors()) : line;
        int exitCode = run.exitCode();
        if (exitCode == 1 || exitCode == 2) {
            return line.isEmpty() ? program + " reports " + STATES.get(exitCode) + " without a reason" : line;
        }
        String what = exitCode == 3
                ? program + " cannot tell the state"
                : program + " ended with exit code " + exitCode + ", a plugin ends with 0 to 3";
        return line.isEmpty() ? what : what + ": " + line;
    }

    private static String firstLine(String text) {
        return Text.cut(text.strip().lines().findFirst().orElse("").strip(), LONGEST_LINE);
    }

    /** The texts and the performance data of an output. */
    private record Output(String text, String performanceData) {
        /** In the first line, and once in the lines after it, a bar separates text and performance data. */
        static Output of(String output) {
            String all = output.strip();
            int lineEnd = all.indexOf('\n');
            String first = lineEnd < 0 ? all : all.substring(0, lineEnd);
            String more = lineEnd < 0 ? "" : all.substring(lineEnd + 1);
            return new Output(
                    (before(first).strip() + "\n" + before(more).strip()).strip(), after(first) + " " + after(more));
        }

        private static String before(String text) {
            int bar = text.indexOf('|');
            return bar < 0 ? text : text.substring(0, bar);
        }

        private static String after(String text) {
            int bar = text.indexOf('|');
            return bar < 0 ? "" : text.substring(bar + 1);
        }
    }

    /** The result of a plugin as one {@code health_check} with its severity, and a {@code metric} for each value. */
    static List<Telemetry> telemetry(
            ProbeSettings probe, List<String> words, ProbeResult result, double tookMs, Head head) {
        Map<String, Object> details = new LinkedHashMap<>(result.details());
        if (result.result() != CheckResult.PASS && !details.containsKey("state")) {
            // one that could not be started or did not end has not said it itself
            details.put("state", "unknown");
            details.put(HealthCheck.SEVERITY, Severity.WARNING.wire());
            details.put(HealthCheck.INCONCLUSIVE, true);
        }
        details.put("component", probe.component());
        List<Telemetry> messages = new ArrayList<>();
        messages.add(new HealthCheck(
                head, HealthCheck.PLUGIN + probe.name(), result.result(), tookMs, details, result.error()));
        for (PerformanceValue value : result.values()) {
            Head series = head.labelled(Map.of("check", probe.name(), "label", label(value)));
            messages.add(new Metric(series, metric(words, value.unit()), value.value()));
        }
        return messages;
    }

    private static String label(PerformanceValue value) {
        return Text.clean(Text.cut(value.label(), LONGEST_LABEL));
    }

    /** The name of the plugin with the unit: {@code check_disk_bytes}. An interpreter or {@code sudo} may come before it. */
    private static String metric(List<String> words, String unit) {
        String plugin = words.stream()
                .map(NagiosPlugin::fileName)
                .filter(name -> name.startsWith("check_"))
                .findFirst()
                .orElse(fileName(words.get(0)));
        String name = plugin.replaceFirst("\\.(?:sh|pl|py|rb|exe)$", "");
        String suffix = unit.replaceAll("[^A-Za-z0-9]+", "_");
        return Text.clean(Text.cut(suffix.isEmpty() ? name : name + "_" + suffix, LONGEST_LABEL));
    }

    private static String fileName(String word) {
        return word.substring(word.lastIndexOf('/') + 1);
    }
}
