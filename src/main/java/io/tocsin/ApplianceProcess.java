package io.tocsin;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.config.Settings;
import io.tocsin.platform.files.TemporaryFolders;
import io.tocsin.platform.log.ColourMode;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.log.LogOutput;
import io.tocsin.platform.process.HeapUpkeep;
import io.tocsin.platform.process.JarOverwriteDetector;
import io.tocsin.platform.process.JnaLibrary;
import io.tocsin.platform.process.SighupHandler;
import io.tocsin.platform.process.SystemdNotifier;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the appliance as a process until a signal stops it; stopping takes a few seconds at most. */
final class ApplianceProcess {
    private static final int CANNOT_START = 2;
    /** How long a signal waits for the end of a start. */
    private static final long START_SECONDS = 5;

    /**
     * The time limit of a stop: three times that of open deliveries, as closing the rest takes seconds on a busy machine.
     */
    private static final long STOP_SECONDS = 9;

    private ApplianceProcess() {}

    static int run(Settings settings, List<String> warnings, ProductServices.OutputOptions output)
            throws InterruptedException {
        LogOutput.configure(output.colour() ? ColourMode.ALWAYS : ColourMode.NEVER, output.json(), false);
        JarOverwriteDetector.watch();
        JnaLibrary.load(settings.store().data());
        SystemdNotifier systemd = SystemdNotifier.of(System.getenv());
        CountDownLatch ended = new CountDownLatch(1);
        CompletableFuture<Optional<Runnable>> started = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(started, systemd, ended), "tocsin-stop"));
        try {
            Appliance appliance;
            try (StartReporter reporter = new StartReporter(systemd)) {
                appliance = Appliance.start(settings, Clock.systemUTC(), reporter::waitsFor);
            }
            appliance.announce(warnings);
            started.complete(Optional.of(appliance::close));
            SighupHandler.install(appliance::reload);
            systemd.ready(appliance.vertx(), appliance.address(), appliance::healthy);
            TemporaryFolders.deleteLeftovers(settings.store().data());
            HeapUpkeep.start(settings.store().server() != null, appliance::series);
            ended.await();
            return 0;
        } catch (StartException fault) {
            LogOutput.stop();
            fault.reasons().forEach(reason -> System.err.println("tocsin: " + reason));
            return CANNOT_START;
        } finally {
            // no effect after a complete start
            started.complete(Optional.empty());
        }
    }

    /**
     * Stops the process after a signal. A signal during the start takes effect when the start is complete, or after a
     * few seconds.
     *
     * @param started what closes the appliance; empty after a failed start
     */
    private static void stop(
            CompletableFuture<Optional<Runnable>> started, SystemdNotifier systemd, CountDownLatch ended) {
        Optional<Runnable> close;
        try {
            close = started.get(START_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException incomplete) {
            close = Optional.of(() -> {});
        }
        if (close.isEmpty()) {
            return;
        }
        Thread halt = new Thread(ApplianceProcess::halt, "tocsin-halt");
        halt.setDaemon(true);
        halt.start();
        systemd.stopping();
        Logger log = LoggerFactory.getLogger(ApplianceProcess.class);
        log.info(LogFamily.ACTION, "stopping: no new telemetry, finishing open work");
        close.get().run();
        log.info(LogFamily.SUCCESS, "★ stopped");
        LogOutput.stop();
        ended.countDown();
        System.out.flush();
        // Java's own exit code after a signal, 143 or 130, would read as a failure
        Runtime.getRuntime().halt(0);
    }

    /** Ends the process after a few seconds, even if a part hangs. */
    private static void halt() {
        try {
            TimeUnit.SECONDS.sleep(STOP_SECONDS);
        } catch (InterruptedException stopped) {
            return;
        }
        Runtime.getRuntime().halt(1);
    }
}
