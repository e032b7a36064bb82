package io.tocsin.collect.host;

import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.PollLoop;
import io.tocsin.collect.SourceReporter;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors this host: at each interval one {@code resource_usage} for the processor, the memory, each file system and
 * each network interface. Sampling blocks, so it runs on a worker thread. Source {@code host}.
 */
public final class HostVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(HostVerticle.class);

    private static final Duration FIRST = Duration.ofSeconds(1);

    private final HostSettings settings;
    private final CollectorContext collector;
    private final Sampler sampler;
    private PollLoop pollLoop;
    private Future<List<Telemetry>> last = Future.succeededFuture();

    /** Monitors this host according to the settings. */
    public HostVerticle(HostSettings settings, CollectorContext collector) {
        this(settings, collector, null);
    }

    /** With another way to read the host; null for the real one. */
    HostVerticle(HostSettings settings, CollectorContext collector, Sampler sampler) {
        this.settings = settings;
        this.collector = collector;
        this.sampler = sampler == null ? new HostSampler(settings, collector.registry()) : sampler;
    }

    @Override
    public Future<?> start() {
        Duration timeout = settings.every().multipliedBy(3);
        SourceReporter reporter = new SourceReporter(vertx, "host", collector, timeout);
        pollLoop = new PollLoop(reporter, collector, settings.every(), timeout);
        // loads and rates need an interval, so this sample only provides their starting point
        sample();
        pollLoop.start(FIRST.compareTo(settings.every()) < 0 ? FIRST : settings.every(), this::sample);
        log.info(
                LogFamily.SUCCESS,
                "★ collector host monitors {} every {}",
                Text.clean(settings.node()),
                Text.duration(settings.every()));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        pollLoop.stop();
        return Future.succeededFuture();
    }

    /** Takes one sample after the other. */
    private Future<List<Telemetry>> sample() {
        // not as an ordered task of Vert.x: a verticle stops only after those, and the first sample takes long
        last = last.transform(before -> vertx.executeBlocking(() -> sampler.sample(collector.now()), false));
        return last;
    }
}
