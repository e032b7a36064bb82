package io.tocsin.collect.host;

import io.tocsin.model.ResourceType;
import io.tocsin.model.Telemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import oshi.hardware.GlobalMemory;

/**
 * Main memory, or that of the container. Used is what a new program could not get, so caches that can be freed do not
 * count. The cache of ZFS is one of them, though Linux counts it as used. Huge pages are set aside for the programs that ask for
 * them, so they are no part of the total.
 */
final class MemorySampler implements Sampler {
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private final UsageReadings usage;
    private final Supplier<GlobalMemory> memory;
    private final ContainerLimits container;
    private final Path zfs;
    private final Path meminfo;

    /** @param root the folder of {@code proc} and {@code sys} */
    MemorySampler(UsageReadings usage, Supplier<GlobalMemory> memory, Path root) {
        this.usage = usage;
        this.memory = memory;
        this.container = new ContainerLimits(root);
        this.zfs = root.resolve("proc/spl/kstat/zfs/arcstats");
        this.meminfo = root.resolve("proc/meminfo");
    }

    @Override
    public List<Telemetry> sample(Instant now) throws IOException {
        GlobalMemory found = memory.get();
        long total = found.getTotal();
        if (total <= 0) {
            throw new IllegalStateException("the system reports no memory size");
        }
        Map<String, Long> kernel = figures(meminfo, 1);
        long programs = 1024 * (kernel.getOrDefault("Active(anon):", 0L) + kernel.getOrDefault("Inactive(anon):", 0L));
        long huge = 1024 * kernel.getOrDefault("HugePages_Total:", 0L) * kernel.getOrDefault("Hugepagesize:", 0L);
        // an LXC guest sees the huge pages and the ZFS cache of its host, which may be larger than all of its own
        // memory
        total = Math.max(total - huge, Math.min(total, programs + found.getAvailable()));
        long cache = Math.min(zfsCache(total), Math.max(0, total - programs - found.getAvailable()));
        long available = Math.min(total, found.getAvailable() + cache);
        var limited = container.memory(total).orElse(null);
        if (limited != null) {
            // the host may have less left than the container may still take
            total = limited.limit();
            available = Math.min(available, limited.limit() - limited.used());
        }
        long used = Math.min(total, Math.max(0, total - available));
        return List.of(usage.of(ResourceType.MEMORY, now, Map.of(), used, total));
    }

    /** What ZFS gives back when memory is needed: its cache down to the smallest size. */
    private long zfsCache(long total) throws IOException {
        Map<String, Long> cache = figures(zfs, 2);
        long size = cache.getOrDefault("size", 0L);
        return size > total ? 0 : Math.max(0, size - cache.getOrDefault("c_min", 0L));
    }

    /** The numbers in one column of a file, by the first word of their line. Empty without the file. */
    private static Map<String, Long> figures(Path file, int column) throws IOException {
        Map<String, Long> figures = new HashMap<>();
        for (String line : Files.isReadable(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] words = BLANKS.split(line.trim());
            if (words.length > column && NUMBER.matcher(words[column]).matches()) {
                figures.put(words[0], Long.parseLong(words[column]));
            }
        }
        return figures;
    }
}
