package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.Main;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.probe.RecordedProbe;
import io.tocsin.config.Settings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sets Tocsin up for the {@link RealSite} with {@code add} alone, and records that site in each of its states. It needs root. */
class SiteDrill extends Drill {
    /** Series that no rule reads in these states, and that would only slow the replay down. */
    private static final String UNREAD =
            "template|datname=\"\"|state=\"(disabled|fastpath|idle in transaction .ab|DRAIN|NOLB)|,mode=\"(s|rowshare|exclusive)"
                    + "|proxy=\"metrics|code=\"(1xx|other)|server_check_status(?!.*L7STS)|node_uname";

    private static final Duration BETWEEN_PAGES = Duration.ofSeconds(24);

    @Test
    void record() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "port 443 needs root");
        Vertx vertx = Vertx.vertx();
        Connector connector = new Connector(
                vertx, "drill", ProxySettings.NONE, name -> InetAddress.getAllByName(RealSite.address("lb")));
        String programs = lab.versions(
                "haproxy",
                "nginx",
                "postgresql-15",
                "redis-server",
                "prometheus-node-exporter",
                "prometheus-nginx-exporter",
                "prometheus-postgres-exporter",
                "prometheus-redis-exporter");
        try (RealSite site = new RealSite(lab)) {
            site.visitors.visitFor(BETWEEN_PAGES);
            ProbeSettings probe = setUp(Path.of(lab.run("pwd"))).probes().get(0);
            Recorder pages = new Recorder(lab, programs, RealSite.exporters())
                    .only("(?!.*(" + UNREAD + "))" + ReplicaDrill.namedByDefaults("node|haproxy|nginx|pg|redis"));
            for (SiteState state : SiteState.values()) {
                RealSite.Repair repair = site.enter(state);
                // PostgreSQL publishes its counters up to ten seconds late, and HAProxy gives up on a request after 15
                site.visitors.visitFor(Duration.ofSeconds(18));
                pages.step(state.name());
                double first = site.visitors.seconds();
                site.visitors.visitFor(BETWEEN_PAGES);
                pages.step(state.name() + RecordedSite.LATER)
                        .header("seconds", String.valueOf(site.visitors.seconds() - first));
                site.visitors.request(List.of(""));
                pages.header("probe", RecordedProbe.record(probe, connector).encode());
                repair.run();
                site.visitors.request(Visitors.BY_DAY);
                site.visitors.visitFor(Duration.ofSeconds(6));
            }
            pages.save("../incidents/site/states");
        } finally {
            vertx.close().await();
        }
    }

    private Settings setUp(Path home) throws Exception {
        Path config = Files.copy(Path.of("config/tocsin.yaml"), home.resolve("tocsin.yaml"));
        add(home, String.join(" ", RealSite.MACHINES));
        add(
                home,
                "https://shop.example.org --ca " + home.resolve("site.crt") + " --depends-on "
                        + String.join(",", RealSite.MACHINES));
        // the replay adds the receivers, whose addresses are those of its fakes
        Files.createDirectories(RecordedSite.FOLDER);
        Files.write(
                RecordedSite.FOLDER.resolve("tocsin.yaml"),
                Files.readAllLines(config).stream()
                        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                        .map(line -> line.replace(home.toString(), RecordedSite.FOLDER.toString()))
                        .toList());
        Files.copy(
                home.resolve("site.crt"), RecordedSite.FOLDER.resolve("site.crt"), StandardCopyOption.REPLACE_EXISTING);
        return RecordedSite.load(config, Map.of());
    }

    /** In a process of its own, which knows the names of the machines. */
    private void add(Path home, String arguments) throws IOException {
        String classes = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Djdk.net.hosts.file=hosts",
                "-cp",
                classes,
                Main.class.getName(),
                "add",
                "--config=tocsin.yaml",
                "--rules=" + Path.of("rules").toAbsolutePath(),
                "--timeout=1m",
                "--url=http://127.0.0.1:" + port));
        command.addAll(List.of(arguments.split(" ")));
        Process add =
                lab.start(new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true));
        assertThat(add.onExit().join().exitValue())
                .as("add %s; see target/drills.log", arguments)
                .isZero();
    }
}
