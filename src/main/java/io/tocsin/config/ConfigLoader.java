package io.tocsin.config;

import io.tocsin.api.HttpReader;
import io.tocsin.api.HttpSettings;
import io.tocsin.collect.bus.BusIntakeSettings;
import io.tocsin.collect.host.HostSettings;
import io.tocsin.collect.http.HttpIntakeSettings;
import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.collect.part.SourcesReader;
import io.tocsin.collect.probe.ProbesReader;
import io.tocsin.collect.webhook.IncomingWebhookReader;
import io.tocsin.connect.ProxyReader;
import io.tocsin.evaluate.RulesSettings;
import io.tocsin.membership.HazelcastReader;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.model.Topology;
import io.tocsin.monitor.TelemetryReader;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.ReceiverTemplates;
import io.tocsin.notify.ReceiversReader;
import io.tocsin.notify.TargetsByLabel;
import io.tocsin.notify.WayServiceSettings;
import io.tocsin.notify.log.LogKind;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.watchdog.WatchdogSettings;
import io.tocsin.oncall.OnCallReader;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.TimeZones;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.SettingProblem;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.plugin.PluginReader;
import io.tocsin.recover.RecoveryReader;
import io.tocsin.report.ReportSettings;
import io.tocsin.silence.MaintenanceReader;
import io.tocsin.store.StoreReader;
import io.tocsin.store.StoreSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the configuration: the file, overridden by the environment ({@code TOCSIN__A__B}), overridden by {@code --set
 * a.b=c}. Unknown keys are errors, and all problems are reported at once.
 */
public final class ConfigLoader {
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    /** Every start creates this file in the data folder. */
    private static final String USED = "tocsin.lock";

    private final ProblemCollector report;
    private final Overrides overrides;
    private final ConfigSection root;

    private ConfigLoader(ProblemCollector report, Overrides overrides, ConfigSection root) {
        this.report = report;
        this.overrides = overrides;
        this.root = root;
    }

    /**
     * Loads the configuration in force.
     *
     * @param file the YAML file; null for none
     * @param sets the values of {@code --set}, in their order
     * @param environment the environment variables; only those that begin with {@code TOCSIN__} are used
     * @param overrides values of dedicated command-line options
     * @throws ConfigProblems with every problem
     */
    public static LoadedConfig load(
            Path file, Map<String, String> sets, Map<String, String> environment, Overrides overrides)
            throws ConfigProblems {
        return load(new ConfigSource(file, false, sets, environment, overrides));
    }

    /** The same for a source. */
    static LoadedConfig load(ConfigSource source) throws ConfigProblems {
        ProblemCollector report = new ProblemCollector();
        ConfigFile file = ConfigFile.read(source.present(), report);
        YamlNode.Mapping tree = tree(source, file.keys(), report);
        return withOrigin(read(source, tree, report), source, file, tree, null, List.of());
    }

    /** The settings that the keys of all sources stand for, without an origin. */
    static LoadedConfig read(ConfigSource source, YamlNode.Mapping tree) throws ConfigProblems {
        return read(source, tree, new ProblemCollector());
    }

    static LoadedConfig read(ConfigSource source, YamlNode.Mapping tree, ProblemCollector report)
            throws ConfigProblems {
        Settings settings = settings(source, tree, report);
        if (report.failed()) {
            throw ConfigProblems.of(report.problems(), report);
        }
        return LoadedConfig.of(settings, report);
    }

    /** @param copy the one that was read in the place of the file; null if none was */
    private static LoadedConfig withOrigin(
            LoadedConfig loaded,
            ConfigSource source,
            ConfigFile file,
            YamlNode.Mapping tree,
            LastInForce copy,
            List<String> leftOut) {
        WrittenValues values = WrittenValues.of(tree, loaded.values());
        ConfigOrigin origin = new ConfigOrigin(
                file.path() == null ? source : source.required(),
                file.hash(),
                tree,
                values,
                copy == null ? LastInForce.of(file) : copy,
                leftOut);
        return new LoadedConfig(loaded.settings().with(origin), loaded.warnings(), loaded.values());
    }

    /**
     * Loads the configuration for a start. After a reload has refused the file, this is the one that was last in force, unless the
     * file has been corrected. Otherwise, in a data folder that was used before, it is the {@linkplain #loadValidParts valid
     * parts}, as a restart after a crash must go on watching.
     *
     * @throws ConfigProblems with every problem of the file, if none of these can be used
     */
    public static LoadedConfig loadForStart(ConfigSource source) throws ConfigProblems {
        if (source.isPipe()) {
            return load(source);
        }
        Optional<LastInForce.Saved> last = LastInForce.read(source);
        LoadedConfig valid;
        try {
            valid = load(source);
        } catch (ConfigProblems problems) {
            Optional<LoadedConfig> former = last.flatMap(saved -> loadCopy(source, saved));
            if (former.isEmpty() && !Files.exists(source.data().resolve(USED))) {
                throw problems;
            }
            return former.isPresent() ? former.get() : loadValidParts(source);
        }
        // without a default file the settings are valid, but a reload has refused its deletion
        return last.filter(saved -> source.present() == null || saved.waiting().equals(ConfigFile.hash(source.file())))
                .flatMap(saved -> loadCopy(source, saved))
                .orElse(valid);
    }

    /** Empty if it lacks what a start needs by now, such as the password of the store. */
    private static Optional<LoadedConfig> loadCopy(ConfigSource source, LastInForce.Saved saved) {
        try {
            keepKeyFile(
                    ConfigFile.read(source.present(), new ProblemCollector()).keys(), saved.keys());
            ConfigFile file = new ConfigFile(source.present(), saved.keys(), null);
            return Optional.of(validParts(source, file, new ProblemCollector(), saved.copy()));
        } catch (ConfigProblems unusable) {
            return Optional.empty();
        }
    }

    /** A copy from before {@code hazelcast.key_file} was added to the file would open the ports that the user has closed. */
    private static void keepKeyFile(YamlNode.Mapping file, YamlNode.Mapping copy) {
        if (file.get("hazelcast") instanceof YamlNode.Mapping written && written.get("key_file") != null) {
            YamlNode.Mapping section = copy.get("hazelcast") instanceof YamlNode.Mapping copied
                    ? copied
                    : new YamlNode.Mapping(written.place());
            section.entries().put("key_file", written.entries().get("key_file"));
            copy.entries().put("hazelcast", new YamlNode.Entry(section.place(), section));
        }
    }

    /**
     * The same without the parts that have mistakes and that the appliance can work without; {@link Settings#mistakes} names
     * them.
     *
     * @throws ConfigProblems with every problem, if one is in another part
     */
    public static LoadedConfig loadValidParts(
            Path file, Map<String, String> sets, Map<String, String> environment, Overrides overrides)
            throws ConfigProblems {
        return loadValidParts(new ConfigSource(file, false, sets, environment, overrides));
    }

    private static LoadedConfig loadValidParts(ConfigSource source) throws ConfigProblems {
        ProblemCollector reading = new ProblemCollector();
        return validParts(source, ConfigFile.read(source.present(), reading), reading, null);
    }

    private static LoadedConfig validParts(
            ConfigSource source, ConfigFile file, ProblemCollector reading, LastInForce copy) throws ConfigProblems {
        YamlNode.Mapping tree = tree(source, file.keys(), reading);
        List<SettingProblem> found = new ArrayList<>(reading.problems());
        FaultyParts faulty = new FaultyParts(tree);
        ProblemCollector report = new ProblemCollector();
        Settings settings = settings(source, tree, report);
        found.addAll(report.problems());
        while (report.failed()) {
            if (!faulty.remove(report.problems())) {
                throw ConfigProblems.of(found, report);
            }
            report = new ProblemCollector();
            settings = settings(source, tree, report);
        }
        if (!found.stream().allMatch(problem -> FaultyParts.isOptional(problem.key()))) {
            throw ConfigProblems.of(found, report);
        }
        if (copy != null) {
            found.replaceAll(copy::explained);
        }
        LoadedConfig valid = LoadedConfig.of(withMistakes(settings, found, faulty.removed()), report);
        return withOrigin(valid, source, file, tree, copy, faulty.removed());
    }

    /**
     * The settings with their mistakes in words. If only the log is left of the receivers, no heartbeat is sent either, so that
     * the external monitor raises an alarm.
     */
    private static Settings withMistakes(Settings settings, List<SettingProblem> found, List<String> removed) {
        List<String> mistakes =
                new ArrayList<>(found.stream().map(SettingProblem::toString).toList());
        mistakes.addAll(leftOut(removed));
        boolean silent = settings.watchdog() != null
                && removed.stream().anyMatch(part -> part.startsWith("receivers"))
                && settings.receiversWithoutWays().stream().allMatch(LogSettings.class::isInstance);
        if (silent) {
            mistakes.add("no heartbeat is sent to watchdog.url, as the log is the only receiver that is left");
        }
        return settings.withMistakes(mistakes, silent ? null : settings.watchdog());
    }

    /** Names the removed parts: a line for those that need a start, and one for those that a reload brings back. */
    static List<String> leftOut(List<String> removed) {
        Map<Boolean, List<String>> parts = removed.stream()
                .sorted()
                .collect(Collectors.partitioningBy(part -> ReloadableKeys.includes(List.of(part.split("\\.")))));
        List<String> lines = new ArrayList<>();
        if (!parts.get(false).isEmpty()) {
            lines.add("ignored until a start without these errors: " + String.join(", ", parts.get(false)));
        }
        if (!parts.get(true).isEmpty()) {
            lines.add("ignored until a reload without these errors: " + String.join(", ", parts.get(true)));
        }
        return lines;
    }

    /** The keys of all sources. */
    static YamlNode.Mapping tree(ConfigSource source, YamlNode.Mapping file, ProblemCollector report) {
        YamlNode.Mapping tree = ConfigFile.copy(file);
        OverrideLayers layers = new OverrideLayers(tree, report);
        layers.environment(source.environment());
        layers.commandLine(source.sets());
        ProxyReader.addVariables(tree, source.environment());
        ReceiverTemplates.apply(tree);
        TargetsByLabel.apply(Kinds.KEYS.keys().get("receivers"), tree);
        ExportersReader.addFiles(tree, source.file(), report);
        return tree;
    }

    private static Settings settings(ConfigSource source, YamlNode.Mapping tree, ProblemCollector report) {
        try (ConfigSection root = new ConfigSection(Kinds.KEYS, tree, report)) {
            return new ConfigLoader(report, source.overrides(), root).settings();
        }
    }

    private Settings settings() {
        Path data = overrides.data() == null ? Path.of("data") : overrides.data();
        HttpSettings http = HttpReader.read(root, data);
        ConfigSection rulesSection = root.section("rules");
        TimeZones zones = TimeZonesReader.read(root, rulesSection);
        MovedHours moved = MovedHours.read(root, rulesSection, zones);
        RulesSettings rules = rules(rulesSection);
        ConfigSection storeSection = root.section("store");
        StoreSettings store =
                StoreReader.read(storeSection, data, http.accounts().session());
        HazelcastSettings hazelcast =
                HazelcastReader.read(root.section("hazelcast"), http.accounts().required(), store.shared());
        ConfigSection collect = root.section("collect");
        String link = HttpReader.link(root, apiUrl(http));
        ReceiversReader receiversReader =
                new ReceiversReader(root, Kinds.RECEIVERS, LogKind.DEFAULT, link, http.answerLinks());
        List<WayServiceSettings> wayServices = Kinds.RECEIVERS.readWayServices(root, link);
        OnCallReader onCallReader = new OnCallReader(
                receiversReader.routedLike(), receiversReader.names(), WayServiceSettings.ways(wayServices));
        ZoneId readerZone = zones.readers();
        OnCallSettings onCall = onCallReader.read(root, rules.zone(), readerZone);
        List<ReceiverSettings> receivers =
                receiversReader.read(readerZone, onCallReader.receiverZones(), onCallReader.quietHours());
        new TreeMap<>(onCall.personSettings())
                .forEach((name, person) ->
                        receivers.addAll(WayServiceSettings.settings(wayServices, name, person.zone())));
        HttpReader.checkSharedKey(
                root,
                http,
                store,
                receiversReader.answerable()
                        || wayServices.stream().anyMatch(WayServiceSettings::hasAnswerLink)
                                && !http.answerLinks().isZero());
        // has no effect, but older files have it
        root.value("rehearse");
        return new Settings(
                http,
                rules,
                store,
                hazelcast,
                TelemetryReader.read(root.section("telemetry"), data),
                collect.section("host").byDefault("node", hostName()).build(HostSettings.class),
                collect.section("http").build(HttpIntakeSettings.class),
                collect.section("bus").build(BusIntakeSettings.class),
                collect.entries("probes", probe -> ProbesReader.read(probe, Kinds.PROBES)),
                receivers,
                HazelcastReader.withMembers(root.entries("clusters", ConfigLoader::cluster), hazelcast),
                watchdog(root.section("watchdog")),
                ProxyReader.read(root.section("proxy")),
                MaintenanceReader.read(root, rules.zone(), onCall.holidays()),
                root.entries("recovery", RecoveryReader::read),
                SourcesReader.read(collect, ExportersReader.read(root, report), Kinds.DISCOVERIES, readerZone),
                onCall.withRouting(
                        receiversReader.defaultRoutes(), onCallReader.withNights(zones, receiversReader.namedZones())),
                List.of(),
                ConfigOrigin.NONE,
                ReportSettings.read(
                        root.section("report"), readerZone, receiversReader.names(), keepingIncidents(receivers)),
                "none".equals(link) || Objects.equals(link, apiUrl(http)) ? null : link,
                root.entries(PluginReader.SECTION, PluginReader::read),
                IncomingWebhookReader.read(collect),
                onCallReader.testedRotas(),
                moved,
                StoreReader.unverified(storeSection, store));
    }

    private static Set<String> keepingIncidents(List<ReceiverSettings> receivers) {
        return receivers.stream()
                .filter(ReceiverSettings::keepsIncidents)
                .map(ReceiverSettings::name)
                .collect(Collectors.toSet());
    }

    private RulesSettings rules(ConfigSection section) {
        Path path = section.value("path");
        if (overrides.rules() != null) {
            path = overrides.rules();
            report.value(
                    "rules.path", path.toString(), new SettingPlace(SettingPlace.Source.COMMAND_LINE, "--rules", 0, 0));
        }
        return section.with("path", path).build(RulesSettings.class);
    }

    private static Topology cluster(ConfigSection entry) {
        List<String> nodes = entry.list("nodes");
        int size = Math.max(1, nodes.size());
        entry.byDefault("quorum", size / 2 + 1).declare("quorum", Key.Attribute.MAX, size);
        return new Topology(entry.name(), nodes, entry.value("quorum"));
    }

    /** Null without a valid URL. */
    private static WatchdogSettings watchdog(ConfigSection section) {
        Duration every = section.value("every");
        if (!section.has("url")) {
            section.show("url", null);
        }
        boolean needsDelivery = Boolean.TRUE.equals(section.value("needs_delivery"));
        Secret url = section.has("url") || section.has("every") ? section.secret("url") : null;
        return url == null ? null : new WatchdogSettings(url, every, needsDelivery);
    }

    /** The URL of the API for links in notifications; null while the port is not known. */
    private static String apiUrl(HttpSettings http) {
        if (http.port() == 0) {
            return null;
        }
        boolean everywhere = http.host().equals("0.0.0.0") || http.host().equals("::");
        String host = everywhere ? hostName() : http.host();
        return (http.tls() == null ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + http.port();
    }

    /** The name of this host as the kernel knows it; on systems other than Linux as the network knows it. */
    private static String hostName() {
        try {
            // a network look-up can wait for a name server that does not answer
            return Files.isReadable(HOST_NAME)
                    ? Files.readString(HOST_NAME).trim()
                    : InetAddress.getLocalHost().getHostName();
        } catch (IOException e) {
            return "localhost";
        }
    }
}
