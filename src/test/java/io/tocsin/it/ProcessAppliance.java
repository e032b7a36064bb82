package io.tocsin.it;

import static io.tocsin.FreePorts.free;

import io.tocsin.bench.process.MemberProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An appliance as a process: {@code java -jar target/tocsin.jar run} with its own folder and ports. It can be killed,
 * stopped and started again on the same data; its output is kept over all starts.
 */
public final class ProcessAppliance extends MemberProcess {
    private static final List<String> RESTORE_SIGHUP = restoreHangUpSignal();

    /** A warning of Vert.x, with its stack trace. */
    private static final Pattern DELAYED = Pattern.compile("(?m)^\\S+ WARN +BlockedThreadChecker: .*\\n( .*\\n)*");

    private final Path home;
    private final Path rules;
    private final List<String> sets = new ArrayList<>();
    private final HttpCaller http = new HttpCaller(url());
    private List<String> flags = PackagedJar.QUICK;
    private List<String> before = List.of();
    private Path jar = PackagedJar.JAR;
    private Path data;
    private volatile boolean avoided;

    /**
     * Does not start the process.
     *
     * @param home the folder of its configuration, data and output
     */
    public ProcessAppliance(Path home, Path rules) {
        super(home, new Ports(free(), free()));
        this.home = home;
        this.rules = rules;
        this.data = home.resolve("data");
        config("");
        set("hazelcast.enabled=false");
        set("collect.host.enabled=false");
    }

    /** Writes its configuration file. */
    public ProcessAppliance config(String yaml) {
        try {
            Files.createDirectories(home);
            Files.writeString(home.resolve("tocsin.yaml"), yaml);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a configuration with the fake receivers. */
    public ProcessAppliance receivers(String slack, String pagerduty) {
        return config(receiverSection(slack, pagerduty));
    }

    public static String receiverSection(String slack, String pagerduty) {
        return String.join(
                "\n",
                "receivers:",
                "  log: {}",
                "  slack: {url: \"" + slack + "\"}",
                "  pagerduty: {url: \"" + pagerduty + "\", routing_key: \"" + "k".repeat(32) + "\"}",
                "");
    }

    /** Adds {@code --set}; replaces an earlier value of the same key. */
    public ProcessAppliance set(String value) {
        unset(value.substring(0, value.indexOf('=')));
        sets.add(value);
        return this;
    }

    /** Takes back a value of {@link #set}. */
    public ProcessAppliance unset(String key) {
        sets.removeIf(old -> old.startsWith(key + "="));
        return this;
    }

    /** Starts as the only member of a Hazelcast cluster. */
    public ProcessAppliance clustered() {
        set("hazelcast.enabled=true");
        set("hazelcast.port=" + busPort());
        return set("hazelcast.members=" + address());
    }

    /** Starts as a member of this cluster, on a shared store. It gets the {@link TestKey} unless it has a key. */
    public ProcessAppliance joining(String store, List<Integer> busPorts) {
        clustered();
        set("store.url=" + store);
        if (sets.stream().noneMatch(one -> one.startsWith("hazelcast.key_file="))) {
            set("hazelcast.key_file=" + TestKey.FILE);
        }
        return set("hazelcast.members="
                + busPorts.stream().map(one -> "127.0.0.1:" + one).collect(Collectors.joining(",")));
    }

    /** Sets the jar of the next start, such as that of another release. */
    public ProcessAppliance jar(Path other) {
        jar = other;
        return this;
    }

    /** Sets the data folder. */
    public ProcessAppliance data(Path other) {
        data = other;
        return this;
    }

    /** Sets the words before the command line, of a program that runs it. */
    public ProcessAppliance within(List<String> words) {
        before = List.copyOf(words);
        return this;
    }

    /** Sets the JVM flags. */
    public ProcessAppliance flags(String... given) {
        flags = List.of(given);
        return this;
    }

    /** Adds a JVM flag. */
    public ProcessAppliance flag(String more) {
        flags = Stream.concat(flags.stream(), Stream.of(more)).toList();
        return this;
    }

    /** The command line. */
    List<String> command() {
        List<String> words = new ArrayList<>(List.of(
                "run",
                "--config",
                home.resolve("tocsin.yaml").toString(),
                "--data",
                data().toString(),
                "--rules",
                rules.toString(),
                "--color",
                "never",
                "--set",
                "http.port=" + port()));
        sets.forEach(value -> words.addAll(List.of("--set", value)));
        return PackagedJar.command(jar, flags, words);
    }

    /**
     * Under {@code nohup} the tests ignore SIGHUP, and their child processes inherit that; GNU's {@code env} restores
     * it.
     */
    private static List<String> restoreHangUpSignal() {
        List<String> words = List.of("env", "--default-signal=HUP");
        List<String> test = new ArrayList<>(words);
        test.add("true");
        return PackagedJar.finish(Path.of("."), Map.of(), test).code() == 0 ? words : List.of();
    }

    @Override
    protected Process spawn(ProcessBuilder builder) throws IOException {
        if (!Files.exists(home.resolve(OUT))) {
            PackagedJar.compile(home.resolve(rules));
        }
        return builder.command(Stream.of(RESTORE_SIGHUP, before, command())
                        .flatMap(List::stream)
                        .toList())
                .start();
    }

    @Override
    public ProcessAppliance start() {
        super.start();
        return this;
    }

    /** Runs a process that is expected to end by itself. */
    public PackagedJar.Result runUntilExit() {
        return PackagedJar.finish(home, Map.of(), command());
    }

    /**
     * Ctrl-C; returns the exit code. Child processes of a shell's background job ignore SIGINT, also in Java; then
     * SIGTERM replaces it, which has the same effect.
     */
    public int interrupt() {
        signal(ignoresInterrupts() ? "TERM" : "INT");
        return awaitEnd();
    }

    /** {@code kill -HUP}, which reloads the rules. */
    public void hangUp() {
        signal("HUP");
    }

    private boolean ignoresInterrupts() {
        Path status = Path.of("/proc", Long.toString(pid()), "status");
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("SigIgn:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 2) != 0);
        } catch (IOException noSuchFile) {
            return false;
        }
    }

    @Override
    public HttpCaller http() {
        return http;
    }

    /** Takes it out of the turn of {@link io.tocsin.it.failover.ThreeMemberProcesses#client}, or back into it. */
    public void avoided(boolean now) {
        avoided = now;
    }

    @Override
    public boolean available() {
        return !avoided && super.available();
    }

    public Path data() {
        return data;
    }

    /** The samples of {@code /metrics}, one a line. */
    public List<String> metrics() {
        return http.get("/metrics")
                .body()
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    /** Runs one {@code jcmd} with several commands on the process. */
    public String jcmd(String... commands) {
        Path file = home.resolve("jcmd.txt");
        try {
            Files.write(file, List.of(commands));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        PackagedJar.Result answer = PackagedJar.finish(
                home,
                Map.of(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-J-XX:+UseSerialGC",
                        // by default, a process that does not answer within ten seconds is an error
                        "-J-Dsun.tools.attach.attachTimeout=120000",
                        Long.toString(pid()),
                        "-f",
                        file.toString()));
        if (answer.code() != 0) {
            throw new AssertionError(answer.all());
        }
        return answer.out();
    }

    /**
     * Everything that it wrote to standard output and error since the first start, except that its event loop was delayed:
     * this depends on the load of the machine.
     */
    public String output() {
        return DELAYED.matcher(read(OUT) + read(ERR)).replaceAll("");
    }

    /** What is added to its {@link #output} from now on. */
    public Supplier<String> laterOutput() {
        int out = read(OUT).length();
        int err = read(ERR).length();
        return () -> DELAYED.matcher(read(OUT).substring(out) + read(ERR).substring(err))
                .replaceAll("");
    }
}
