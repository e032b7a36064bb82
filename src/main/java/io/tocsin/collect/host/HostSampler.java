package io.tocsin.collect.host;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import oshi.SystemInfo;

/**
 * Samples all parts of the host. A part that cannot be read (a container without the permission, for example) is
 * omitted, counted each time and logged once until it works again. If no part can be read, the host collector fails.
 */
final class HostSampler implements Sampler {
    private static final Logger log = LoggerFactory.getLogger(HostSampler.class);

    /** The folder of proc and sys. */
    private static final Path ROOT = Path.of("/");

    private final Map<String, Sampler> parts;
    private final TreeSet<String> broken = new TreeSet<>();
    private final MeterRegistry registry;

    HostSampler(HostSettings settings, MeterRegistry registry) {
        this(parts(new UsageReadings(settings), new SystemInfo()), registry);
    }

    HostSampler(Map<String, Sampler> parts, MeterRegistry registry) {
        this.parts = parts;
        this.registry = registry;
    }

    private static Map<String, Sampler> parts(UsageReadings usage, SystemInfo system) {
        Map<String, Sampler> parts = new LinkedHashMap<>();
        // each looks for its hardware when first sampled, as that blocks and may fail
        parts.put("cpu", new CpuSampler(usage, () -> system.getHardware().getProcessor(), ROOT, System::nanoTime));
        parts.put("memory", new MemorySampler(usage, () -> system.getHardware().getMemory(), ROOT));
        parts.put(
                "disk",
                new DiskSampler(
                        usage, () -> system.getOperatingSystem().getFileSystem().getFileStores(true), ROOT));
        // with those that have no hardware address, such as tunnels
        parts.put(
                "network", new NetworkSampler(usage, () -> system.getHardware().getNetworkIFs(true), ROOT));
        return parts;
    }

    @Override
    public List<Telemetry> sample(Instant now) {
        List<Telemetry> found = new ArrayList<>();
        String error = null;
        for (var part : parts.entrySet()) {
            try {
                found.addAll(part.getValue().sample(now));
                if (broken.remove(part.getKey())) {
                    log.info(LogFamily.SUCCESS, "★ collector host reads {} again", part.getKey());
                }
            } catch (Exception | LinkageError e) {
                error = leftOut(part.getKey(), e);
            }
        }
        if (broken.size() == parts.size()) {
            throw new IllegalStateException("no part of this host can be read; " + error);
        }
        return found;
    }

    private String leftOut(String part, Throwable cause) {
        registry.counter("tocsin_collect_failures_total", "source", "host", "reason", part)
                .increment();
        String error = part + ": " + Text.clean(String.valueOf(cause));
        if (broken.add(part)) {
            log.warn(LogFamily.FAILURE, "❌ collector host cannot read {}; other parts are not affected", error);
        }
        return error;
    }
}
