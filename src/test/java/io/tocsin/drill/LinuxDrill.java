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
