package io.tocsin.cli.rules.tune;

import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.record.RecordingHeader;
import io.tocsin.scenario.ScenarioFault;
import io.tocsin.scenario.ScenarioReader;
import io.tocsin.scenario.ScenarioRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes recorded readings as one case of a scenario file, for {@code new scenario} and {@code try --save}. */
public final class CaseWriter {
    private final SensitiveValues sensitive;
    private final Instant begin;
    private final ZoneId zone;
    private final String readings;
    private String clusters = "";

    /**
     * For some readings.
     *
     * @param recorded in the order of their receipt; of those before the beginning, it takes what is still fresh
     * @param exact false to even out times, round numbers and leave out free-form fields
     * @param redact whether to replace what looks like a secret, a mail address or a phone number
     */
    public CaseWriter(RecordingHeader header, List<Telemetry> recorded, Instant begin, boolean exact, boolean redact) {
        this.sensitive = new SensitiveValues(redact);
        this.begin = begin;
        this.zone = header.zone();
        ReadingsYaml yaml = new ReadingsYaml(begin, exact);
        GuardReadings.from(recorded, begin).forEach(one -> yaml.add(one, header.defaultTtl(), sensitive));
        this.readings = yaml.readings();
    }

    /** Lists the configured nodes of a cluster in the case. */
    void declare(String cluster, Topology topology) {
        Map<String, Object> keys = Map.of("nodes", topology.nodes(), "quorum", topology.quorum());
        clusters = "  clusters: " + ReadingsYaml.value(Map.of(redacted(cluster), new TreeMap<>(sensitive.check(keys))))
                + "\n";
    }

    /** A text, such as the subject of an alert, with the same placeholders as the readings. */
    public String redacted(String text) {
        return sensitive.derived(text);
    }

    /** Where the case has, or had, what looks like a secret, a mail address or a phone number. */
    List<String> sensitive() {
        return sensitive.found();
    }

    /** The case as an item of {@code cases}, with some entries as its timeline. */
    public String item(String name, String timeline) {
        return "- name: " + ReadingsYaml.value(name) + "\n"
                + "  begins: " + begin + "\n"
                + (zone.normalized().equals(ZoneOffset.UTC) ? "" : "  zone: " + ReadingsYaml.value(zone.getId()) + "\n")
                + clusters
                + "  readings:\n" + readings
                + "  timeline:\n" + timeline;
    }

    /** An entry of the timeline that only lets time pass. */
    String entry(Instant at) {
        return "  - at: " + after(at) + "\n";
    }

    /**
     * An entry of the timeline that expects an alert.
     *
     * @param from since when; null for since the previous expectation
     * @param list {@code fires} or {@code does_not_fire}
     * @param subject null for any
     * @param severity the least; null for any
     */
    public String expect(Instant from, Instant at, String list, String type, String subject, Severity severity) {
        return entry(at) + "    expect:\n"
                + (from == null ? "" : "      from: " + after(from) + "\n")
                + "      " + list + ": [{alert_type: " + ReadingsYaml.value(type)
                + (subject == null ? "" : ", subject: " + ReadingsYaml.value(subject))
                + (severity == null ? "" : ", severity: " + severity.wire()) + "}]\n";
    }

    /** The time since the beginning, rounded up to a second. */
    private String after(Instant at) {
        return Text.duration(Duration.ofSeconds(
                Math.max(0, Duration.between(begin, at).plusNanos(999_999_999).toSeconds())));
    }

    /** Whether the text of a file is a valid scenario whose first case passes. Blocks. */
    public static boolean passes(ScenarioRunner runner, String text) {
        try {
            return runner.run(
                            "draft", ScenarioReader.read("draft", text).cases().getFirst())
                    .passed();
        } catch (ScenarioFault _) {
            return false;
        }
    }
}
