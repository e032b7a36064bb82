package io.tocsin.it;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.KeptRules;
import io.tocsin.ProductCommands;
import io.tocsin.StartException;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.ConfigSource;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.store.SqliteTemplate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * An appliance in the test's process, with its own folder and port. It starts in a tenth of the time of a
 * {@link ProcessAppliance}, for cases that are not about the packaged program. It can be stopped and started again on the same
 * data.
 */
public final class LocalAppliance implements AutoCloseable {
    private final Path home;
    private final Path rules;
    private final int port = FreePorts.free();
    private final int busPort = FreePorts.free();
    private final Map<String, String> sets = new LinkedHashMap<>();
    private final HttpCaller http = new HttpCaller(url());
    private final ApplianceLog log = new ApplianceLog();
    /** Null for the real time. */
    private RunningClock time;

    private Clock clock = Clock.systemUTC();
    private boolean keyed = true;
    private Path data;
    private Appliance appliance;

    /**
     * Does not start it.
     *
     * @param home the folder of its configuration and data
     */
    public LocalAppliance(Path home, Path rules) {
        this.home = home;
        this.rules = rules;
        this.data = home.resolve("data");
        set("http.port=" + port);
        set("hazelcast.enabled=false");
        set("collect.host.enabled=false");
    }

    /** Writes its configuration file. */
    public LocalAppliance config(String yaml) {
        try {
            Files.createDirectories(home);
            Files.writeString(home.resolve("tocsin.yaml"), yaml);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a configuration with the fake receivers. */
    LocalAppliance receivers(String slack, String pagerduty) {
        return config(ProcessAppliance.receiverSection(slack, pagerduty));
    }

    /** Starts as a member of a Hazelcast cluster, with itself and these other ports as its members. */
    public LocalAppliance clustered(int... others) {
        StringBuilder members = new StringBuilder("127.0.0.1:" + busPort);
        for (int other : others) {
            members.append(",127.0.0.1:").append(other);
        }
        return set("hazelcast.enabled=true").set("hazelcast.port=" + busPort).set("hazelcast.members=" + members);
    }

    /** Gives it a clock whose time a test can {@linkplain #skipping skip}. */
    public LocalAppliance withSkips() {
        time = new RunningClock();
        return withClock(time.clock());
    }

    /** Gives it another clock than the real one. */
    public LocalAppliance withClock(Clock other) {
        clock = other;
        return this;
    }

    /** A wait that skips up to so many seconds. */
    public ConditionFactory skipping(int seconds) {
        return Objects.requireNonNull(time, "it was started without withSkips()")
                .skipping(Duration.ofSeconds(seconds));
    }

    /** Sets a value of the configuration, as {@code --set} does. */
    public LocalAppliance set(String value) {
        int equals = value.indexOf('=');
        sets.put(value.substring(0, equals), value.substring(equals + 1));
        return this;
    }

    /** Takes back a value of {@link #set}. */
    public LocalAppliance unset(String key) {
        sets.remove(key);
        return this;
    }

    /** Leaves out the key that a member with PostgreSQL gets otherwise. */
    public LocalAppliance withoutKey() {
        keyed = false;
        return unset("hazelcast.key_file");
    }

    /** Starts it and waits until it is ready. */
    public LocalAppliance start() {
        SqliteTemplate.copyTo(data);
        KeptRules.keep(rules);
        try {
            begin();
            return this;
        } catch (StartException e) {
            throw new AssertionError(e);
        }
    }

    /** Tries to start it; returns the reasons why it cannot start, a line each. */
    public String failToStart() {
        try {
            begin();
        } catch (StartException e) {
            return String.join("\n", e.reasons());
        }
        throw new AssertionError("started:\n" + output());
    }

    private void begin() throws StartException {
        Path file = home.resolve("tocsin.yaml");
        if (keyed && sets.getOrDefault("store.url", "").startsWith("postgresql:")) {
            // other members may join it, also if it does not list them
            sets.putIfAbsent("hazelcast.key_file", TestKey.FILE.toString());
        }
        LoadedConfig config;
        try {
            config = ConfigLoader.loadForStart(
                    new ConfigSource(file, true, sets, Map.of(), new Overrides(rules, data())));
        } catch (ConfigProblems e) {
            throw new AssertionError(e.problems().toString(), e);
        }
        log.enterThread();
        try {
            appliance = Appliance.start(config.settings(), clock);
            appliance.announce(config.warnings().stream().map(Object::toString).toList());
        } catch (StartException e) {
            log.stop();
            throw e;
        } finally {
            log.leaveThread();
        }
    }

    /** Starts it again on a copy of its files that was made while it ran, which is what {@code kill -9} would leave. */
    public void restartAsAfterACrash() {
        try {
            Path left = Files.createTempDirectory(home, "left");
            // as long as a reader is open, SQLite keeps in its journal what the copy of the database lacks
            try (Connection reader = DriverManager.getConnection("jdbc:sqlite:" + data().resolve("tocsin.db"))) {
                reader.setAutoCommit(false);
                try (Statement statement = reader.createStatement();
                        ResultSet any = statement.executeQuery("SELECT COUNT(*) FROM alert")) {
                    any.next();
                    copy(data(), left);
                }
            }
            stop();
            data = left;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        start();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path one : all.skip(1).toList()) {
                Files.copy(one, to.resolve(from.relativize(one)));
            }
        }
    }

    /** Stops it as a signal does. */
    public void stop() {
        log.enterThread();
        try {
            appliance.close();
        } finally {
            log.leaveThread();
        }
        appliance = null;
        log.stop();
    }

    public HttpCaller http() {
        return http;
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    public int busPort() {
        return busPort;
    }

    public Path data() {
        return data;
    }

    /** Everything that it logged since the first start, as on the console. */
    public String output() {
        return log.text();
    }

    /** Runs a command of the program on it, in the test's process. */
    public PackagedJar.Result run(String... words) {
        return run(Map.of(), words);
    }

    /** The same with more environment variables. */
    public PackagedJar.Result run(Map<String, String> environment, String... words) {
        Map<String, String> all = new HashMap<>(environment);
        all.put("TOCSIN_URL", url());
        return command(all, words);
    }

    /** Runs any command of the program in the test's process, in the project's folder. */
    public static PackagedJar.Result command(Map<String, String> environment, String... words) {
        Map<String, String> all = new HashMap<>(System.getenv());
        // tests look for whole sentences
        all.put("COLUMNS", "1000");
        all.putAll(environment);
        CapturedTerminal paper = new CapturedTerminal();
        int code = ProductCommands.run(paper.terminal(all, false, 120, Clock.systemUTC()), words);
        return new PackagedJar.Result(code, paper.out(), paper.err());
    }

    @Override
    public void close() {
        if (appliance != null) {
            stop();
        }
        if (time != null) {
            time.close();
        }
    }
}
