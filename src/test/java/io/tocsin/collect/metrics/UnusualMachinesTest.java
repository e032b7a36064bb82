package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped mappings of machines, on pages for which a plain formula would be wrong. */
class UnusualMachinesTest {
    private MetricsMapper mapper;
    private ExpositionText source;
    private Instant now = Instant.parse("2026-01-05T03:00:00Z");

    @BeforeEach
    void loadMappings() throws Exception {
        mapper = MetricsMapperTest.withShippedExporters();
        source = new ExpositionText(mapper, Map.of("job", "node", "instance", "db-1:9100"));
    }

    private List<Reading> scrape(String page) {
        now = now.plusSeconds(15);
        SampleBatch batch = mapper.batch(now, Duration.ofMinutes(1));
        source.add(page, batch);
        return batch.telemetry().stream()
                .filter(Reading.class::isInstance)
                .map(Reading.class::cast)
                .toList();
    }

    private List<Double> figures(String metric, String page) {
        return scrape(page).stream()
                .filter(one -> metric.equals(one.metric()))
                .map(Reading::figure)
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a host with a large cache of ZFS                  | 100 |  4 | 10 |  80 |   0 | 19
            a full guest that is smaller than the host's ARC  | 100 |  1 |  0 | 300 |   0 | 99
            a full guest that is larger than the host's ARC   | 100 |  1 | 97 |  40 |   0 | 97
            an idle guest                                     | 100 | 80 | 15 | 300 |   0 | 20
            a hypervisor with most memory in huge pages       | 100 |  3 |  2 |   0 |  47 | 50
            the same when the rest is exhausted               | 100 |  0 |  5 |   0 |  47 | 100
            a guest that is smaller than the host's huge pages| 100 | 70 | 30 |   0 | 200 | 30
            """)
    void memoryCountsOnlyWhatThisMachineCanUse(
            String machine, int total, int available, int programs, int cache, int hugePages, double percent) {
        assertThat(figures("memory_usage", """
                node_memory_MemTotal_bytes %d
                node_memory_MemAvailable_bytes %d
                node_memory_Active_anon_bytes %d
                node_zfs_arc_size %d
                node_zfs_arc_c_min 3
                node_memory_HugePages_Total %d
                node_memory_Hugepagesize_bytes 2
                """.formatted(total, available, programs, cache, hugePages)))
                .containsExactly(percent);
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            tmpfs      | tmpfs           | /tmp                             | 0 | disk_usage
            tmpfs      | tmpfs           | /run                             | 0 | disk_usage
            log2ram    | tmpfs           | /var/log                         | 0 | disk_usage
            tmpfs      | tmpfs           | /dev/shm                         | 0 | tmpfs_percent
            tmpfs      | tmpfs           | /var/cache/nginx                 | 0 | tmpfs_percent
            tmpfs      | tmpfs           | /srv/sealed                      | 1 |
            tmpfs      | tmpfs           | /run/snapd/ns                    | 0 |
            tmpfs      | tmpfs           | /var/lib/kubelet/pods/1/secret   | 0 |
            composefs  | overlay         | /                                | 1 |
            App        | fuse.A.AppImage | /tmp/.mount_App                  | 1 |
            share      | virtiofs        | /mnt/host                        | 0 |
            /dev/md13  | ext4            | /mnt/ext                         | 0 |
            """)
    void fullFileSystemCountsOnlyIfProgramsWriteToIt(
            String device, String type, String mount, int readOnly, String metric) {
        String labels = "{device=\"%s\",fstype=\"%s\",mountpoint=\"%s\"}".formatted(device, type, mount);
        assertThat(scrape("""
                node_filesystem_size_bytes%1$s 100
                node_filesystem_free_bytes%1$s 0
                node_filesystem_avail_bytes%1$s 0
                node_filesystem_readonly%1$s %2$d
                """.formatted(labels, readOnly)))
                .filteredOn(one -> Set.of("disk_usage", "tmpfs_percent").contains(one.metric()))
                .extracting(one -> one.metric() + " " + one.figure())
                .isEqualTo(metric == null ? List.of() : List.of(metric + " 100.0"));
    }

    /** Without a reading in between, the slow first requests of a disk that sleeps would fulfil a hold. */
    @Test
    void requestsOfAnIdleDiskTakeNoTime() {
        assertThat(requestSeconds(100, 1000)).isEmpty();
        assertThat(requestSeconds(116, 1002)).containsExactly(8.0);
        assertThat(requestSeconds(116, 1002)).containsExactly(0.0);
    }

    private List<Double> requestSeconds(int seconds, int requests) {
        return figures("disk_request_seconds", """
                node_disk_read_time_seconds_total{device="sda"} %d
                node_disk_reads_completed_total{device="sda"} %d
                node_disk_write_time_seconds_total{device="sda"} 5
                node_disk_writes_completed_total{device="sda"} 50
                """.formatted(seconds, requests));
    }
}
