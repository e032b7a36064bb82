package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.LauncherFlags;
import io.tocsin.Release;
import io.tocsin.bench.load.WriteRequests;
import io.tocsin.bench.load.WriteRequests.Sample;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A sender of ever new series, by remote write: an appliance takes those for which its heap has room and refuses the others
 * quickly, while the existing ones go on. With {@code -Dtocsin.figures=true} it prints what that costs.
 */
@Release
class HeapLimitIT {
    private static final int SAMPLES = 2000;
    private static final int REFUSALS = 20;

    /** The megabytes of the heap that is full with fewer series than a recording file may begin with. */
    private static final int SMALLEST = 256;

    private static final String LEFT_OUT = "tocsin_recording_state_left_out_total";

    @TempDir
    Path folder;

    private ProcessAppliance appliance;
    private int next;

    /**
     * To fill the largest heap takes minutes beside three other tests.
     *
     * @param existingEvery after how many requests the existing series are sent while there is room; from the first refusal on, after each
     */
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @ParameterizedTest(name = "{0} MB, {1}")
    @CsvSource({"256, serial, 1", "256, g1, 1", "512, g1, 5", "1024, g1, 20"})
    void newSeriesAreRefusedInTimeAndExistingOnesGoOn(int megabytes, String collector, int existingEvery) {
        try (ProcessAppliance started = new ProcessAppliance(folder, PackagedJar.PROJECT.resolve("rules"))) {
            appliance = started.flags(LauncherFlags.ofRun(collector).toArray(String[]::new))
                    .flag("-Xmx" + megabytes + "m")
                    .set("telemetry.record_file_mb=" + (megabytes == SMALLEST ? 3 : 64))
                    .start();
            List<Duration> refusals = new ArrayList<>();
            for (int request = 0; refusals.size() < REFUSALS; request++) {
                Duration before = started.cpu();
                HttpCaller.Answer answer = send(i -> "new-" + next++);
                if (answer.status() == 400) {
                    refusals.add(started.cpu().minus(before));
                    assertThat(answer.body()).contains("samples were refused: series: the limit is reached");
                } else {
                    assertThat(answer.status()).as(answer.body()).isEqualTo(204);
                }
                if (!refusals.isEmpty() || request % existingEvery == 0) {
                    assertThat(send(i -> "known-" + i).status())
                            .as("existing series")
                            .isEqualTo(204);
                }
            }
            await().untilAsserted(() -> assertThat(started.http().alerts("&alert_type=member_problem"))
                    // beside other tests, the member can also be short of CPU, and rightly says so
                    .filteredOn(alert -> !alert.getString("subject").endsWith("/load"))
                    .singleElement()
                    .satisfies(alert -> assertThat(alert.getString("message")).contains("the heap of " + megabytes)));
            refusals.sort(null);
            if (Boolean.getBoolean("tocsin.figures")) {
                printFigures(megabytes, refusals);
            }
            assertThat(refusals.get(REFUSALS / 2)).isLessThan(Duration.ofSeconds(2));
            if (megabytes == SMALLEST) {
                questionsAboutAllSeriesAreAnsweredOrRefused();
                existingSeriesGoOnIntoTheNextRecordingFile();
            }
        }
    }

    /** The page of the rules and each edit ask for the inputs, and {@code try} asks for the excerpts. */
    private void questionsAboutAllSeriesAreAnsweredOrRefused() {
        HttpCaller http = appliance.http();
        assertThat(http.get("/api/v1/rules?inputs=true").json().getJsonObject("input_search"))
                .isNotNull();
        HttpCaller.Answer newest = http.get("/api/v1/clusters/default/excerpt?metric=requests_1");
        assertThat(newest.status()).as(newest.body()).isEqualTo(200);
        HttpCaller.Answer recorded = http.get("/api/v1/clusters/default/excerpt?metric=requests_1&since=1h");
        if (recorded.status() != 200) {
            assertThat(recorded.body()).contains("the heap is too full to read the recording");
        }
        assertThat(send(i -> "known-" + i).status()).isEqualTo(204);
    }

    /** A file begins with the newest readings, for which the full heap has no room. */
    private void existingSeriesGoOnIntoTheNextRecordingFile() {
        double before = appliance.http().metric(LEFT_OUT);
        while (appliance.http().metric(LEFT_OUT) == before) {
            IntStream.range(0, 10)
                    .forEach(_ -> assertThat(send(i -> "known-" + i).status()).isEqualTo(204));
        }
        assertThat(send(i -> "known-" + i).status()).isEqualTo(204);
    }

    /**
     * The pods are spread over so many metrics that none has a hundred of them on a node. Otherwise, once a slow run has taken
     * five minutes, {@code pod} counts as a label that varies, its series are merged, and the heap never fills.
     */
    private HttpCaller.Answer send(IntFunction<String> pod) {
        List<Sample> samples = IntStream.range(0, SAMPLES)
                .mapToObj(i -> sample(i, pod.apply(i)))
                .toList();
        byte[] body = WriteRequests.compressed(WriteRequests.version1(samples));
        // as senders do, repeats what is to be tried again
        return await().until(
                        () -> appliance.http().post("/api/v1/write", "application/x-protobuf", body),
                        answer -> answer.status() != 503);
    }

    private static Sample sample(int i, String pod) {
        return new Sample(
                Map.of(
                        "__name__", "requests_" + Math.floorMod(pod.hashCode(), 499),
                        "instance", "10.0.0." + i % 200 + ":9100",
                        "job", "node",
                        "namespace", "shop",
                        "pod", "checkout-7d9f8b6c5-" + pod),
                i,
                0);
    }

    private void printFigures(int megabytes, List<Duration> refusals) {
        System.out.printf(
                "heap of %d MB: %,.0f series; a request with %d new ones is refused after %d ms of CPU time (median), %d ms (maximum);"
                        + " CPU per refused sample %.1f µs, per taken one %.1f µs%n",
                megabytes,
                appliance.http().metric("tocsin_series{"),
                SAMPLES,
                refusals.get(REFUSALS / 2).toMillis(),
                refusals.get(REFUSALS - 1).toMillis(),
                cpuMicros(i -> "new-" + next++),
                cpuMicros(i -> "known-" + i));
    }

    /** The processor time of the appliance for a sample. */
    private double cpuMicros(IntFunction<String> pod) {
        int requests = 50;
        Duration before = cpu();
        for (int i = 0; i < requests; i++) {
            send(pod);
        }
        return cpu().minus(before).toNanos() / 1e3 / requests / SAMPLES;
    }

    private Duration cpu() {
        return ProcessHandle.of(appliance.pid())
                .orElseThrow()
                .info()
                .totalCpuDuration()
                .orElseThrow();
    }
}
