package io.tocsin.collect.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.model.ResourceUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import oshi.hardware.CentralProcessor;
import oshi.hardware.GlobalMemory;

/** Memory and processors of a host with 16 GB and 8 processors, by folders like /proc and /sys. */
class ContainerLimitsTest {
    private static final long GB = 1_000_000_000L;
    private static final String UNLIMITED_V1 = "9223372036854771712";

    private final UsageReadings usage =
            new UsageReadings(new HostSettings(true, Duration.ofSeconds(5), "main", "here"));
    private final AtomicLong nanos = new AtomicLong();

    @TempDir
    Path root;

    private void write(String file, String... lines) throws Exception {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.write(path, List.of(lines));
    }

    private ResourceUsage memory(long available) throws Exception {
        GlobalMemory host = FakeHardware.of(GlobalMemory.class, Map.of("getTotal", 16 * GB, "getAvailable", available));
        return (ResourceUsage) new MemorySampler(usage, () -> host, root)
                .sample(FakeClusterRouter.NOW)
                .get(0);
    }

    private CpuSampler cpu() {
        CentralProcessor host = FakeHardware.of(
                CentralProcessor.class,
                Map.of(
                        "getLogicalProcessorCount",
                        8,
                        "getSystemCpuLoadTicks",
                        new long[8],
                        "getSystemCpuLoadBetweenTicks",
                        0.25));
        return new CpuSampler(usage, () -> host, root, nanos::get);
    }

    /** The load after a second in which a file changed. */
    private double load(CpuSampler cpu, String file, String... lines) throws Exception {
        assertThat(cpu.sample(FakeClusterRouter.NOW)).isEmpty();
        nanos.addAndGet(1_000_000_000);
        write(file, lines);
        return ((ResourceUsage) cpu.sample(FakeClusterRouter.NOW).get(0)).usagePercent();
    }

    @Test
    void cacheOfZfsIsFreeDownToItsSmallestSize() throws Exception {
        assertThat(memory(2 * GB).usagePercent()).isEqualTo(87.5);
        write(
                "proc/spl/kstat/zfs/arcstats",
                "13 1 0x01 147 39984 8205 118",
                "name                            type data",
                "c_min                           4    1000000000",
                "size                            4    9000000000");
        assertThat(memory(2 * GB).usagePercent()).isEqualTo(37.5);
    }

    @Test
    void cacheOfAnotherMachineIsNotFree() throws Exception {
        write("proc/spl/kstat/zfs/arcstats", "size 4 20000000000");
        assertThat(memory(2 * GB).usagePercent())
                .as("it is larger than the memory")
                .isEqualTo(87.5);
        write("proc/spl/kstat/zfs/arcstats", "size 4 9000000000");
        write("proc/meminfo", "Active(anon): 11718750 kB");
        assertThat(memory(2 * GB).usagePercent()).as("programs hold its place").isEqualTo(75);
    }

    @Test
    void hugePagesAreNoPartOfTheMemory() throws Exception {
        write("proc/meminfo", "HugePages_Total: 3", "Hugepagesize: 3906250 kB");
        assertThat(memory(2 * GB).usagePercent()).isEqualTo(50);
    }

    @Test
    void memoryLimitOfAContainerCountsWithoutCaches() throws Exception {
        write("proc/self/cgroup", "0::/");
        write("sys/fs/cgroup/memory.max", "2000000000");
        write("sys/fs/cgroup/memory.current", "1900000000");
        write("sys/fs/cgroup/memory.stat", "anon 1000000000", "inactive_file 600000000", "active_file 300000000");

        ResourceUsage container = memory(10 * GB);
        assertThat(container.totalAvailable()).isEqualTo(2 * GB);
        assertThat(container.currentUsed()).isEqualTo(GB);
        assertThat(memory(GB / 10).usagePercent()).as("the host is full").isEqualTo(95);
        write("sys/fs/cgroup/memory.max", "max");
        assertThat(memory(12 * GB).totalAvailable()).isEqualTo(16 * GB);
    }

    @Test
    void memoryLimitOfVersionOneCounts() throws Exception {
        write("proc/self/cgroup", "4:memory:/docker/0123", "1:cpu,cpuacct:/docker/0123");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "4000000000");
        write("sys/fs/cgroup/memory/memory.usage_in_bytes", "3500000000");
        write("sys/fs/cgroup/memory/memory.stat", "total_inactive_file 500000000");
        assertThat(memory(12 * GB).usagePercent()).isEqualTo(75);
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", UNLIMITED_V1);
        assertThat(memory(12 * GB).usagePercent()).isEqualTo(25);
    }

    @Test
    void limitOfAServiceOnAHostDoesNotCountAndThatOfAPrivilegedContainerDoes() throws Exception {
        write("proc/self/cgroup", "0::/system.slice/tocsin.service");
        write("sys/fs/cgroup/system.slice/tocsin.service/memory.max", "1000000000");
        assertThat(memory(12 * GB).totalAvailable()).isEqualTo(16 * GB);

        write("proc/self/cgroup", "0::/kubepods.slice/pod1/cri-containerd-2.scope");
        write("sys/fs/cgroup/kubepods.slice/pod1/memory.max", "3000000000");
        write("sys/fs/cgroup/kubepods.slice/pod1/cri-containerd-2.scope/memory.max", "max");
        assertThat(memory(12 * GB).totalAvailable()).isEqualTo(3 * GB);
    }

    @Test
    void processorsOfTheContainerCount() throws Exception {
        write("sys/fs/cgroup/cpu.max", "max 100000");
        write("sys/fs/cgroup/cpuset.cpus.effective", "0-7");
        assertThat(load(cpu(), "sys/fs/cgroup/cpu.stat", "usage_usec 0")).isEqualTo(25);

        write("sys/fs/cgroup/cpu.max", "200000 100000");
        assertThat(load(cpu(), "sys/fs/cgroup/cpu.stat", "usage_usec 1500000", "user_usec 1"))
                .isEqualTo(75);
        write("sys/fs/cgroup/cpuset.cpus.effective", "0,7");
        write("sys/fs/cgroup/cpu.max", "max 100000");
        assertThat(load(cpu(), "sys/fs/cgroup/cpu.stat", "usage_usec 2500000")).isEqualTo(50);
    }

    @Test
    void processorsOfVersionOneCount() throws Exception {
        write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "50000");
        write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000");
        assertThat(load(cpu(), "sys/fs/cgroup/cpu,cpuacct/cpuacct.usage", "400000000"))
                .isEqualTo(80);
    }
}
