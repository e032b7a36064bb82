package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads all sockets of this process")
@EnabledOnOs(OS.LINUX)
class ListeningPortsTest {
    @Test
    void noPortIsOpenOnOtherInterfaces() throws Exception {
        List<String> before = listeningBeyondLoopback();
        Membership member = new Membership(
                MembershipFixtures.hazelcastSettings(true, "tocsin", "127.0.0.1", FreePorts.free(), List.of()),
                MembershipFixtures.localMember("here", "1", true, Instant::now),
                new VertxOptions(),
                new SimpleMeterRegistry());
        try {
            member.start().await(60, TimeUnit.SECONDS);

            assertThat(member.address()).startsWith("127.0.0.1:");
            assertThat(listeningBeyondLoopback()).isSubsetOf(before);
        } finally {
            member.stop().await(60, TimeUnit.SECONDS);
        }
    }

    private static List<String> listeningBeyondLoopback() throws Exception {
        List<String> found = new ArrayList<>();
        List<String> inodes = new ArrayList<>();
        try (var files = Files.list(Path.of("/proc/self/fd"))) {
            for (var file : files.toList()) {
                try {
                    inodes.add(Files.readSymbolicLink(file).toString());
                } catch (IOException gone) {
                    continue;
                }
            }
        }
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            for (String line : Files.readAllLines(Path.of(table))) {
                String[] cells = line.trim().split("\\s+");
                boolean listens = cells.length > 9 && cells[3].equals("0A");
                if (listens
                        && inodes.contains("socket:[" + cells[9] + "]")
                        && !cells[1].startsWith("0100007F")
                        && !cells[1].startsWith("0000000000000000FFFF00000100007F")) {
                    found.add(cells[1]);
                }
            }
        }
        return found;
    }
}
