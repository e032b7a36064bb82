package io.tocsin.drill;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows node_exporter the faults of a machine in private {@code /proc} and {@code /sys} folders. This machine stays as it is. */
class LinuxDrill extends Drill {
    private static final String NET = "sys/class/net/";
    private static final String POOL = "proc/spl/kstat/zfs/tank/state";
    private static final String CONNTRACK = "proc/sys/net/netfilter/nf_conntrack_count";
    private static final String FILES = "proc/sys/fs/file-nr";
    private static final String ECC = "sys/devices/system/edac/mc/mc0/";
    private static final String MIRROR = "md0 : active raid1 sdb1[1] sda1[0]\n      248896 blocks [2/2] [UU]\n";

    @Test
    void arraysAndPools() throws IOException {
        array(MIRROR);
        lab.write(POOL, "ONLINE\n");
        lab.write(
                "proc/spl/kstat/zfs/tank/objset-0x1",
                "23 1 0x01 7 2160 1 1\nname type data\ndataset_name 7 tank\nwrites 4 1\n");
        Recorder pages = exporter("mdadm", "zfs")
                .step("all is healthy", "node_md_disks_required.* 2", "node_zfs_zpool_state.*online.* 1");
        array(MIRROR + "      [=>...................]  check =  5.7% (14187/248896) finish=1.2min speed=25000K/sec\n");
        pages.step("the monthly check runs", "node_md_state.*check.* 1");
        array("md0 : active raid1 sdb1[1](F) sda1[0]\n      248896 blocks [2/1] [U_]\n");
        pages.step("a disk fails").raises("linux_raid_degraded critical", "md0 has 1 of 2 disks");
        array(MIRROR);
        pages.step("it is replaced");
        array(MIRROR.replace("sdb1[1]", "sdc1[2] sdb1[1](F)"));
        pages.step("a spare has taken over").raises("linux_raid_degraded warning", "md0");
        array(MIRROR);
        pages.step("the failed disk is removed");
        array("");
        pages.step("the array vanishes").raises("linux_raid_gone warning", "md0");
        array(MIRROR);
        pages.step("it is assembled");
        array("md0 : inactive sda1[0](S)\n      248896 blocks\n");
        pages.step("it cannot be started").raises("linux_raid_gone warning", "md0");
        array(MIRROR);
        pages.step("it is started");

        lab.write(POOL, "DEGRADED\n");
        pages.step("a disk of the pool fails").raises("linux_zfs_pool critical", "tank is degraded");
        lab.write(POOL, "ONLINE\n");
        pages.step("it is replaced");
        lab.delete(POOL);
        pages.step("the pool vanishes").raises("linux_zfs_pool_gone warning", "tank");
        lab.write(POOL, "ONLINE\n");
        pages.step("it is imported").save("linux/arrays");
    }

    /** The container of a firmware RAID is always inactive. */
    private void array(String lines) throws IOException {
        lab.write(
                "proc/mdstat",
                "Personalities : [raid1]\n" + lines
                        + "\nmd127 : inactive sdd[0](S)\n      5201 blocks super external:imsm\n\nunused devices: <none>\n");
    }

    /** QNAP's system mirrors have 32 slots, and Synology's have one for each bay. */
    @Test
    void nas() throws IOException {
        nas("[4/4] [UUUU]");
        Recorder pages = exporter("mdadm")
                .step("the system mirrors have empty slots", "node_md_disks_required.*md9.* 32")
                .header("for", "5m");
        nas("[4/3] [UUU_]");
        pages.step("the array with the data lacks a disk")
                .header("for", "5m")
                .raises("linux_raid_degraded critical", "md2 has 3 of 4 disks");
        nas("[4/4] [UUUU]");
        pages.step("it is rebuilt").header("for", "5m").save("linux/nas");
    }

    private void nas(String disksOfTheData) throws IOException {
        lab.write("proc/mdstat", """
                Personalities : [raid1] [raid6] [raid5] [raid4]
                md2 : active raid5 sdd3[3] sdc3[2] sdb3[1] sda3[0]
                      11691190848 blocks super 1.0 level 5, 512k chunk, algorithm 2 %s

                md9 : active raid1 sdd1[3] sdc1[2] sdb1[1] sda1[0]
                      530048 blocks super 1.0 [32/4] [UUUU____________________________]

                md0 : active raid1 sdd2[3] sdc2[2] sdb2[1] sda2[0]
                      2490176 blocks [5/4] [UUUU_]

                unused devices: <none>
                """.formatted(disksOfTheData));
    }

    @Test
    void slowDisk() throws IOException {
        lab.write("sys/block/sda/size", "1000\n");
        requests(1000, 10, 0);
        Recorder pages = exporter("diskstats", "stat")
                .step("the disk is idle", "node_disk_io_now.*sda.* 0")
                .header("for", "2m");
        requests(7000, 1810, 60);
        pages.step("a backup keeps it busy").header("for", "8m").header("growing", "node_disk.*_total.*");
        requests(7300, 2710, 30);
        pages.step("each request takes seconds")
                .header("for", "10m")
                .header("growing", "node_disk.*_total.*")
                .raises("linux_disk_slow warning", "sda takes 3 seconds");
        requests(7300, 2710, 0);
        pages.step("it is idle again").header("for", "4m");
        requests(7300, 2710, 30);
        pages.step("it completes nothing").header("for", "10m").raises("linux_disk_stuck critical", "sda hangs");
        requests(7330, 2711, 0);
        pages.step("it answers").header("for", "5m").save("linux/slow-disk");
    }

    /** The volume on the disk has the same figures. */
    private void requests(int completed, int seconds, int waiting) throws IOException {
        String figures = "%d 0 0 %d 0 0 0 0 %d 0 0\n".formatted(completed, seconds * 1000, waiting);
        lab.write("proc/diskstats", "8 0 sda " + figures + "253 0 dm-0 " + figures);
        lab.write("proc/stat", "btime 1700000000\nprocs_blocked " + waiting + "\n");
    }

    @Test
    void guestOfAZfsHost() throws IOException {
        lab.write(
                "proc/spl/kstat/zfs/arcstats",
                "13 1 0x01 147 39984 8205 118\nname type data\nc_min 4 500000000\nsize 4 6300000000\n");
        guest(1_500_000);
        stalled(0);
        Recorder pages = exporter("meminfo", "zfs", "pressure")
                .step("the guest sees the cache and the huge pages of its host", "node_zfs_arc_size 6.*")
                .header("for", "3m");
        guest(10_000);
        pages.step("its memory is exhausted").header("for", "4m").raises("memory_usage critical", "memory at 99");
        guest(1_500_000);
        pages.step("it is freed").header("for", "3m");
        stalled(24);
        pages.step("programs wait for swap")
                .header("for", "10m")
                .header("growing", "node_pressure.*")
                .raises("linux_memory_pressure warning", "wait for memory");
        pages.step("that is over").header("for", "3m").save("linux/guest");
    }

    private void guest(int availableKilobytes) throws IOException {
        lab.write("proc/meminfo", """
                MemTotal: 2000000 kB
                MemAvailable: %d kB
                Active(anon): %d kB
                HugePages_Total: 4096
                Hugepagesize: 2048 kB
                """.formatted(availableKilobytes, 1_950_000 - availableKilobytes));
    }

    private void stalled(int seconds) throws IOException {
        String line = " avg10=0.00 avg60=0.00 avg300=0.00 total=" + seconds * 1_000_000 + "\n";
        for (String resource : List.of("cpu", "io", "memory")) {
            lab.write("proc/pressure/" + resource, "some" + line + "full" + line);
        }
    }

    /** The mounts are links to {@code /dev}, so that their sizes do not depend on how full this machine is. */
    @Test
    void fileSystems() throws IOException {
        lab.run("mkdir root && for mount in data data-again archive; do ln -s /dev root/$mount; done");
        mounts("rw");
        Recorder pages = exporter("filesystem")
                .step(
                        "one mount has always been read-only, and one is hidden from the exporter",
                        "node_filesystem_device_error.*private.* 1");
        mounts("ro");
        pages.step("a disk with two mounts turns read-only")
                .header("for", "2h")
                .raises("linux_filesystem_read_only critical", "/data has turned read-only");
        mounts("rw");
        pages.step("it is repaired");
        lab.run("rm root/data root/data-again");
        pages.step("it cannot be read").header("for", "2h").raises("linux_filesystem_unreadable critical", "/data");
        lab.run("ln -s /dev root/data && ln -s /dev root/data-again");
        pages.step("it is mounted again").save("linux/file-systems");
    }

    private void mounts(String option) throws IOException {
        lab.write("proc/1/mounts", """
                /dev/sdb1 /data ext4 %1$s 0 0
                /dev/sdb1 /data-again ext4 %1$s 0 0
                /dev/sdc1 /archive ext4 ro 0 0
                /dev/sdd1 /private ext4 rw 0 0
                """.formatted(option));
    }

    @Test
    void network() throws IOException {
        lab.write(NET + "bonding_masters", "bond0\n");
        lab.write(NET + "bond0/bonding/slaves", "eth0 eth1\n");
        for (String device : List.of("eth0", "eth1", "eth2", "eth3", "veth1a2b", "docker0")) {
            link(device, !device.equals("eth3"));
        }
        Recorder pages = exporter("bonding", "netclass").step("a spare port is unplugged", "node_bonding_active.* 2");
        link("veth1a2b", false);
        link("docker0", false);
        pages.step("a container stops");
        lab.delete(NET + "veth1a2b/carrier", NET + "veth1a2b/operstate", NET + "veth1a2b");
        pages.stepWithout("its interface goes away", ".*veth1a2b.*");
        link("eth1", false);
        pages.step("a link of the bond fails").raises("linux_bond_degraded warning", "bond0 has 1 of 2 links");
        link("eth1", true);
        pages.step("it is back");
        link("eth2", false);
        pages.step("another link fails")
                .header("for", "2h")
                .raises("linux_link_down warning", "eth2 has lost its link");
        link("eth2", true);
        pages.step("it is back").save("linux/network");
    }

    private void link(String device, boolean up) throws IOException {
        lab.write(NET + device + "/carrier", up ? "1\n" : "0\n");
        lab.write(NET + device + "/operstate", up ? "up\n" : "down\n");
        lab.write(NET + "bond0/lower_" + device + "/bonding_slave/mii_status", up ? "up\n" : "down\n");
    }

    @Test
    void kernel() throws IOException {
        lab.write("proc/stat", "btime 1700000000\n");
        lab.write("proc/vmstat", "oom_kill 3\n");
        lab.write(CONNTRACK, "100\n");
        lab.write("proc/sys/net/netfilter/nf_conntrack_max", "65536\n");
        lab.write(FILES, "1024\t0\t65536\n");
        available(5_000_000);
        for (String counter : List.of("ce_count", "ce_noinfo_count", "ue_count", "ue_noinfo_count")) {
            lab.write(ECC + counter, "0\n");
        }
        Recorder pages = exporter("stat", "vmstat", "conntrack", "filefd", "meminfo", "edac");
        pages.step("processes were killed long ago", "node_vmstat_oom_kill 3").header("for", "2m");
        lab.write("proc/stat", "btime " + lab.run("date +%s") + "\n");
        lab.write("proc/vmstat", "oom_kill 0\n");
        pages.step("the machine reboots").header("for", "4m").raises("linux_rebooted info", "booted");
        pages.step("it stays up");
        lab.write("proc/vmstat", "oom_kill 1\n");
        pages.step("a process is killed").header("for", "20m").raises("linux_oom_kill warning", "lack of memory");
        pages.step("no other follows");
        available(100_000);
        pages.step("memory is exhausted").raises("memory_usage critical", "98.75 %");
        available(5_000_000);
        pages.step("it is freed");
        lab.write(CONNTRACK, "65536\n");
        pages.step("the table of connections is full").raises("linux_conntrack critical", "100 % full");
        lab.write(CONNTRACK, "100\n");
        pages.step("it empties");
        lab.write(FILES, "65530\t0\t65536\n");
        pages.step("file descriptors run out").raises("linux_descriptors critical", "file descriptors");
        lab.write(FILES, "1024\t0\t65536\n");
        pages.step("they are closed");
        lab.write(ECC + "ue_count", "1\n");
        pages.step("memory has an uncorrectable error").raises("linux_memory_errors warning", "uncorrectable");
        pages.step("no other follows").header("for", "1h").save("linux/kernel");
    }

    private void available(int kilobytes) throws IOException {
        lab.write("proc/meminfo", "MemTotal: 8000000 kB\nMemAvailable: " + kilobytes + " kB\n");
    }

    private Recorder exporter(String... collectors) throws IOException {
        Recorder pages = record("prometheus-node-exporter");
        lab.start("prometheus-node-exporter --web.listen-address 127.0.0.1:$METRICS --web.disable-exporter-metrics"
                + " --path.procfs proc --path.sysfs $HOME/sys --path.rootfs $HOME/root --collector.disable-defaults --collector."
                + String.join(" --collector.", collectors));
        return pages;
    }
}
