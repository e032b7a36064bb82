package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.InstalledProgram;
import io.tocsin.ProductCommands;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** An appliance that records, on a clock that the test sets, with the commands that a user runs on its rules folder. */
final class RecordedNights implements AutoCloseable {
    /** A longer step would count as a pause of the process. */
    private static final Duration STEP = Duration.ofSeconds(5);

    final ManualClock clock;
    final LocalAppliance tocsin;
    final Path rules;

    /** Starts it. The receivers {@code slack} and {@code pagerduty} only log. */
    RecordedNights(Path home, Path rules, Instant at) {
        this.rules = rules;
        clock = new ManualClock(at);
        tocsin = new LocalAppliance(home, rules)
                .withClock(clock)
                .config("receivers: {log: {}, slack: {type: log}, pagerduty: {type: log}, oncall: {type: log}}\n")
                .set("telemetry.record=true")
                .set("rules.watch=false")
                .start();
    }

    /** Lets time pass in steps, each with the messages for its second since the call. */
    void play(Duration time, LongFunction<List<JsonObject>> messages) {
        for (long second = 0; second < time.toSeconds(); second += STEP.toSeconds()) {
            List<JsonObject> batch = messages.apply(second);
            // also without readings, the monitor has to see each step
            JsonArray all = new JsonArray(new ArrayList<>(batch)).add(metric("clock", "tick", 0));
            var answer = tocsin.http().post("/api/v1/telemetry", "application/json", all.encode());
            assertThat(answer.status()).as(answer.body()).isEqualTo(202);
            clock.advance(STEP);
        }
    }

    static JsonObject metric(String node, String name, double value) {
        return JsonObject.of("type", "metric", "node", node, "name", name, "value", value);
    }

    /** Sets the clock forward while the appliance is stopped, as its timers would otherwise have to run for all that time. */
    void skipTo(Instant time) {
        tocsin.stop();
        while (clock.instant().isBefore(time)) {
            Duration left = Duration.between(clock.instant(), time);
            clock.advance(left.toSeconds() < 30 ? left : Duration.ofSeconds(30));
        }
        tocsin.start();
    }

    /** The stored alerts of a type that have fired, oldest first. */
    List<JsonObject> fired(String type) {
        return tocsin.http().alerts("&alert_type=" + type).stream()
                .filter(alert -> alert.getString("fired_at") != null)
                .sorted(Comparator.comparing(alert -> Instant.parse(alert.getString("since"))))
                .toList();
    }

    /** Runs a command at the time of the clock. */
    PackagedJar.Result run(String... words) {
        CapturedTerminal paper = new CapturedTerminal();
        int code = ProductCommands.run(paper.terminal(Map.of("TOCSIN_URL", tocsin.url()), false, 120, clock), words);
        return new PackagedJar.Result(code, paper.out(), paper.err());
    }

    /** The same with {@code --rules}. */
    PackagedJar.Result onRules(String... words) {
        return run(Stream.concat(Stream.of(words), Stream.of("--rules", rules.toString()))
                .toArray(String[]::new));
    }

    void mark(JsonObject alert, String verdict) {
        PackagedJar.Result result = run("note", alert.getString("id"), "--" + verdict, "--by", "ann");
        assertThat(result.code()).as(result.all()).isZero();
    }

    /** Applies a diff to the rules with the program {@code patch}, which must find every line as it is. */
    void patch(String diff) throws IOException, InterruptedException {
        Process patch = new ProcessBuilder(
                        InstalledProgram.find("patch").toString(), "-p0", "--fuzz=0", "--batch", "-d", rules.toString())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = patch.getOutputStream()) {
            in.write(diff.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(patch.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(patch.waitFor()).as(output + diff).isZero();
    }

    /** Cuts a guard, and returns its file. */
    Path guard(JsonObject alert, String... options) {
        PackagedJar.Result result = onRules(
                Stream.concat(Stream.of("new", "scenario", "-q", "--from", alert.getString("id")), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(result.code()).as(result.all()).isZero();
        Path file = Path.of(result.out().strip());
        assertThat(Files.isRegularFile(file)).isTrue();
        return file;
    }

    @Override
    public void close() {
        tocsin.close();
    }
}
