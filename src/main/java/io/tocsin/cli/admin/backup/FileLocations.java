package io.tocsin.cli.admin.backup;

import io.tocsin.api.runbook.Runbooks;
import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.plugin.PluginReader;
import io.tocsin.store.StoreFiles;
import io.tocsin.store.StoreSettings;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the files of a member are, by their names in a backup: {@code tocsin.db}, {@code session.key}, {@code tocsin.yaml},
 * {@code rules/…}, {@code exporters/…}, {@code runbooks/PATH}, and {@code files/KEY} for the file that a key of the configuration names, such as
 * {@code files/accounts.users_file}.
 */
public final class FileLocations {
    static final String DATABASE = "tocsin.db";
    static final String CONFIG = "tocsin.yaml";

    /** The configuration file as it was last in force. A backup has it only if Tocsin had refused the file. */
    static final String CONFIG_IN_FORCE = "tocsin.yaml.in-force";

    static final String RULES = "rules/";

    static final String EXPORTERS = "exporters/";

    /** Runbooks beside the rules folder, and those of the working folder if that is another one. */
    private static final String RUNBOOKS = "runbooks/";

    private static final String WORKING_RUNBOOKS = "working-runbooks/";
    private static final String SESSION_KEY = "session.key";
    private static final String NAMED = "files/";
    private static final String FILE_KEY = "_file";
    private static final String SQLITE = "sqlite:";
    private static final String ACCOUNTS = "accounts.";
    private static final Set<String> CERTIFICATES =
            Set.of("accounts.oidc.ca", "http.tls.cert", "http.tls.key", "store.tls_root_cert");

    /** A pointer such as {@code /log_file} names no file of this machine. */
    private static final Pattern JSON_OF_A_PROBE =
            Pattern.compile("collect\\.probes\\..{1,64}\\.json(\\./|_metrics\\.).*+");

    private static final Pattern CLIENT_CERTIFICATES =
            Pattern.compile("collect\\.(probes|queries|scrape)\\..+\\.tls\\.(ca|cert|key)|receivers\\.[^.]+\\.ca");

    /** Each incoming webhook has one of these keys. */
    private static final Pattern WEBHOOK =
            Pattern.compile("collect\\.webhooks\\.(.{1,256})(?<!\\.labels)\\.(?:preset|key)");

    private final Map<String, LoadedConfig.Value> values;
    private final Path data;
    private final Path config;

    /** Whether the configuration file of a backup is restored beside its place, as it does not load. */
    private final boolean setsConfigAside;

    /**
     * The locations that a configuration names.
     *
     * @param values the values in force
     * @param data the data folder
     * @param config the configuration file; may be missing
     */
    public FileLocations(List<LoadedConfig.Value> values, Path data, Path config) {
        this(
                values.stream().collect(Collectors.toMap(LoadedConfig.Value::key, Function.identity())),
                data,
                config,
                false);
    }

    private FileLocations(Map<String, LoadedConfig.Value> values, Path data, Path config, boolean setsConfigAside) {
        this.values = values;
        this.data = data;
        this.config = config;
        this.setsConfigAside = setsConfigAside;
    }

    /** These locations, and those of another configuration for the keys that have no value here. */
    public FileLocations orElse(FileLocations other) {
        Map<String, LoadedConfig.Value> both = new HashMap<>(values);
        other.values.forEach(
                (key, value) -> both.merge(key, value, (own, any) -> own.shown().isEmpty() ? value : own));
        return new FileLocations(both, data, config, setsConfigAside);
    }

    /** The same for a restore that leaves the place of the configuration to another file than {@code tocsin.yaml}. */
    FileLocations withConfigAside() {
        return new FileLocations(values, data, config, true);
    }

    /** Whether a restore has a use for a file of a backup. */
    boolean wants(String name) {
        return setsConfigAside || !name.equals(CONFIG_IN_FORCE);
    }

    /** The name in a backup of the file that a key names. */
    static String nameOf(String key) {
        return NAMED + key;
    }

    /** Whether the database is on a PostgreSQL server, not in a file. */
    public boolean onServer() {
        return !value("store.url").startsWith(SQLITE);
    }

    /** The names of the incoming webhooks, whose alerts no reading brings up to date after a restore. */
    public List<String> webhooks() {
        return values.keySet().stream()
                .map(WEBHOOK::matcher)
                .filter(Matcher::matches)
                .map(key -> key.group(1))
                .distinct()
                .toList();
    }

    StoreSettings store() {
        return StoreSettings.sqlite(onServer() ? null : value("store.url"), data);
    }

    Path rules() {
        return Path.of(value("rules.path"));
    }

    /**
     * Where mappings of exporters' metrics are restored: beside the configuration file, where they apply alone. In another
     * folder those of this machine would apply too.
     */
    Path exporters() {
        return config.resolveSibling("exporters");
    }

    private List<Path> runbookRoots() {
        return Runbooks.beside(rules()).roots();
    }

    private String value(String key) {
        LoadedConfig.Value value = values.get(key);
        return value == null ? "" : value.shown();
    }

    /** The place of a file; empty if the configuration names none. */
    Optional<Path> of(String name) {
        if (name.startsWith(RULES)) {
            return Optional.of(rules().resolve(name.substring(RULES.length())));
        }
        if (name.startsWith(EXPORTERS)) {
            return Optional.of(exporters().resolve(Path.of(name).getFileName()));
        }
        if (name.startsWith(RUNBOOKS) || name.startsWith(WORKING_RUNBOOKS)) {
            Path root = name.startsWith(RUNBOOKS) ? runbookRoots().get(0) : Path.of("");
            return Runbooks.markdownBelow(name.substring(name.indexOf('/') + 1)).map(root::resolve);
        }
        return switch (name) {
            case DATABASE -> onServer() ? Optional.empty() : Optional.of(StoreFiles.database(store()));
            case SESSION_KEY -> Optional.of(data.resolve(SESSION_KEY));
            case CONFIG ->
                Optional.of(setsConfigAside ? config.resolveSibling(config.getFileName() + ".refused") : config);
            case CONFIG_IN_FORCE -> Optional.of(config);
            default ->
                Optional.of(value(key(name))).filter(path -> !path.isEmpty()).map(Path::of);
        };
    }

    /** The key that names a file; empty for a file that has a fixed place. */
    static String key(String name) {
        return followsRules(name)
                ? "rules.path"
                : name.equals(DATABASE) ? "store.url" : name.startsWith(NAMED) ? name.substring(NAMED.length()) : "";
    }

    private static boolean followsRules(String name) {
        return name.startsWith(RULES) || name.startsWith(RUNBOOKS);
    }

    /** The option value that puts a file where it is. */
    String setting(String name) {
        Path place = followsRules(name) ? rules() : of(name).orElseThrow();
        return key(name) + "=" + (name.equals(DATABASE) ? SQLITE : "") + place;
    }

    /** A folder with its number of files, for people. */
    static String counted(Path folder, int files) {
        return folder + " (" + files + (files == 1 ? " file)" : " files)");
    }

    /**
     * Whether a file would leave the working folder, the data folder and that of the configuration because one of the given
     * configuration files says so, not an option or a variable.
     */
    boolean leaves(String name, List<Path> saved) {
        LoadedConfig.Value value = values.get(key(name));
        return value != null
                && saved.stream().anyMatch(file -> value.from().startsWith(file + ":"))
                && of(name).filter(this::isOutside).isPresent();
    }

    private boolean isOutside(Path path) {
        Path full = path.toAbsolutePath().normalize();
        return Stream.of(Path.of(""), data, config.toAbsolutePath().getParent())
                .map(folder -> folder.toAbsolutePath().normalize())
                .noneMatch(folder -> folder.getNameCount() > 0 && full.startsWith(folder));
    }

    /** The existing files to save, without the database. */
    SortedMap<String, Path> files() {
        SortedMap<String, Path> files = new TreeMap<>();
        rules(rules()).forEach((name, path) -> files.put(RULES + name, path));
        mappings(ExportersReader.folder(config)).forEach(path -> files.put(EXPORTERS + path.getFileName(), path));
        List<Path> naming = Stream.concat(
                        files.values().stream(), Stream.of(config).filter(Files::isRegularFile))
                .toList();
        for (Path root : runbookRoots()) {
            String prefix = root.equals(runbookRoots().get(0)) ? RUNBOOKS : WORKING_RUNBOOKS;
            OwnRunbooks.below(root, naming).forEach((name, path) -> files.put(prefix + name, path));
        }
        Stream.concat(
                        Stream.of(SESSION_KEY, CONFIG),
                        named().filter(key -> !isForeign(key)).map(key -> NAMED + key))
                .forEach(name -> of(name).filter(Files::exists).ifPresent(path -> files.put(name, path)));
        return files;
    }

    /** The files that other programs manage: certificates and secrets outside of Tocsin's folders. */
    List<Path> foreign() {
        return named().filter(this::isForeign)
                .map(key -> Path.of(value(key)))
                .distinct()
                .toList();
    }

    private Stream<String> named() {
        return values.keySet().stream()
                .filter(FileLocations::namesFile)
                .filter(key -> !value(key).isEmpty())
                .sorted();
    }

    private static boolean namesFile(String key) {
        return key.endsWith(FILE_KEY) && !JSON_OF_A_PROBE.matcher(key).matches()
                || PluginReader.isJar(key)
                || CERTIFICATES.contains(key)
                || CLIENT_CERTIFICATES.matcher(key).matches();
    }

    /**
     * Whether a mistake at a key may hide the store or a file. An unknown key may be a mistyped one that names a file, and the keys beside a
     * wrong {@code type} are not read.
     */
    public boolean mayDependOn(String key) {
        return !values.containsKey(key)
                || namesFile(key)
                || key.startsWith("store.")
                || key.equals("rules.path")
                || key.endsWith(".type");
    }

    private boolean isForeign(String key) {
        return !key.startsWith(ACCOUNTS) && isOutside(Path.of(value(key)));
    }

    /** The mappings of exporters' metrics in a folder; none if there is no such folder. */
    static List<Path> mappings(Path folder) {
        File[] mappings = folder.toFile().listFiles((any, name) -> name.endsWith(".yaml"));
        return mappings == null
                ? List.of()
                : Stream.of(mappings).map(File::toPath).sorted().toList();
    }

    /** The rules, limit tables and scenarios of a folder, by their names in it. */
    static SortedMap<String, Path> rules(Path folder) {
        if (!Files.exists(folder)) {
            return new TreeMap<>();
        }
        RuleFolderListing listing = RuleFolderListing.of(folder, ".drl", ".csv", ".scenario.yaml");
        if (!listing.problems().isEmpty()) {
            throw new BackupException(folder + "/" + listing.problems().get(0), null);
        }
        return listing.files();
    }
}
