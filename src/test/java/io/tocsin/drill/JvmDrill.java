package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Meter;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Breaks and repairs a Java application with Micrometer. */
class JvmDrill extends Drill {
    private static final String REQUESTS = "http_server_requests_seconds_(count|sum).*";

    @Test
    void application() throws IOException {
        Recorder pages = recorder();
        Process application = start();
        pages.step("it is healthy");
        ask("fail?1");
        pages.step("one request in a hundred fails").header("growing", REQUESTS);
        ask("fail?20");
        pages.step("a fifth fail").header("growing", REQUESTS).raises("jvm_http_errors warning", "of the requests");
        ask("fail?100");
        pages.step("all fail").header("growing", REQUESTS).raises("jvm_http_errors critical", "of the requests");
        ask("fail?20");
        pages.step("most work again").header("growing", REQUESTS).raises("jvm_http_errors warning", "of the requests");
        ask("fail?0");
        pages.step("none fails").header("growing", REQUESTS);

        ask("leak");
        pages.step("the heap is full before a collection").header("for", "5m");
        ask("free");
        pages.step("it is collected");
        ask("leak");
        pages.step("the heap stays full").raises("jvm_heap_full warning", "heap");
        ask("free");
        pages.step("it is freed");

        ask("deadlock");
        pages.step("two threads wait for each other", "jvm_threads_deadlocked_threads 2.0")
                .raises("jvm_deadlock warning", "2 threads");
        Lab.kill(application);
        start();
        pages.step("it is restarted", "jvm_threads_deadlocked_threads 0.0").save("jvm/micrometer");
    }

    @Test
    void pool() throws IOException {
        Recorder pages = recorder().only("hikaricp_");
        start();
        await().untilAsserted(() -> ask("batch"));
        pages.step("it is healthy").lasts("2m");
        ask("exhaust");
        pages.step("the pool is exhausted once").lasts("8m");
        ask("exhaust");
        pages.step("it stays exhausted")
                .lasts("8m")
                .header("growing", "hikaricp_connections_timeout_total.*")
                .raises("jvm_pool_exhausted warning", "the pool shop");
        ask("batch");
        pages.step("connections are returned again").lasts("5m").save("jvm/pool");
    }

    private Recorder recorder() {
        return new Recorder(
                lab,
                "Java " + Runtime.version().feature() + ", Micrometer "
                        + Meter.class.getPackage().getImplementationVersion(),
                metrics,
                "/metrics");
    }

    private Process start() throws IOException {
        return lab.start(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx300m",
                        "-XX:+UseG1GC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FaultyApplication.class.getName(),
                        String.valueOf(metrics))
                .redirectErrorStream(true));
    }

    private void ask(String path) {
        lab.run("curl -sSf \"http://127.0.0.1:$METRICS/" + path + "\"");
    }
}
