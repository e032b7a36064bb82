package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.Exit;
import io.tocsin.config.ConfigDraft;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.ConfigSource;
import io.tocsin.config.LoadedConfig;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileOwner;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.files.NewFile;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One change of the configuration file, with the secrets that it names. Nothing is written before {@link #write}, and then all or
 * nothing. The file keeps its encoding, owner and permissions, and a link to it stays a link. Errors end the command with {@link Exit}.
 */
public final class ConfigEdit {
    static final String UNCHANGED = "; nothing was changed";

    private static final String MARK = "\ufeff";

    private final ConfigSource source;
    private final byte[] former;
    private final LoadedConfig loaded;
    private final Charset charset;

    /** The byte order mark that the file begins with, or nothing. */
    private final String mark;

    private final Map<String, String> secrets = new LinkedHashMap<>();
    private YamlEdit yaml;
    private YamlEdit inserted;

    private ConfigEdit(ConfigSource source, byte[] former, LoadedConfig loaded) {
        this.source = source;
        this.former = former;
        this.loaded = loaded;
        this.charset = FileText.charset(former);
        this.mark = new String(former, charset).startsWith(MARK) ? MARK : "";
        reset();
    }

    /** Reads the file, which must be there and have no errors. */
    public static ConfigEdit of(ConfigSource source, LoadedConfig loaded) {
        try {
            return new ConfigEdit(source, Files.readAllBytes(source.file()), loaded);
        } catch (IOException fault) {
            throw Exit.failure(source.file() + " cannot be read: " + FileErrors.reason(fault));
        }
    }

    /** The configuration file. */
    public Path file() {
        return source.file();
    }

    /** The configuration before the change. */
    public LoadedConfig loaded() {
        return loaded;
    }

    /** Takes back all changes. */
    void reset() {
        secrets.clear();
        inserted = new YamlEdit("");
        edit(() -> yaml = new YamlEdit(FileText.beginning(former)));
    }

    /** See {@link YamlEdit#entries}. */
    Map<String, Object> entries(String... path) {
        return yaml.entries(List.of(path));
    }

    void put(List<String> path, Map<String, ?> entries) {
        inserted.put(path, entries);
        edit(() -> yaml.put(path, entries));
    }

    /** Gives a key such as {@code http.host} a text or a flag, whether the file has that key or not. */
    public void set(String key, Object value) {
        List<String> path = List.of(key.split("\\."));
        inserted.set(path, value);
        edit(() -> yaml.set(path, value));
    }

    void append(List<String> path, List<String> items) {
        inserted.put(path.subList(0, path.size() - 1), Map.of(path.get(path.size() - 1), items));
        edit(() -> yaml.append(path, items));
    }

    void remove(List<String> path) {
        edit(() -> yaml.remove(path));
    }

    void removeItem(List<String> path, int index) {
        edit(() -> yaml.removeItem(path, index));
    }

    void moveFirstItemToEnd(List<String> path) {
        edit(() -> yaml.moveFirstItemToEnd(path));
    }

    private void edit(Runnable change) {
        try {
            change.run();
        } catch (YamlEdit.UnknownLayout unknown) {
            List<String> lines = new ArrayList<>(List.of(file() + " has a layout that cannot be edited" + UNCHANGED));
            if (!inserted.text().isEmpty()) {
                lines.add("Add these lines by hand:");
                lines.addAll(insertedLines());
            }
            throw Exit.failure(lines);
        }
    }

    /** Only what is new, as YAML of its own. The lines around it are left out, as they can have secrets. */
    public List<String> insertedLines() {
        return inserted.text().lines().toList();
    }

    /**
     * Keeps a secret in a file of its own, and returns the name by which the configuration refers to that. No other secret is
     * overwritten, as the configuration in force may still need it.
     *
     * @param name such as {@code ntfy-url}; it gets a number if a file of that name has another content
     */
    String secretFile(String name, Secret secret) {
        Path folder = secretsFolder();
        String free = Names.free(name, one -> {
            Path file = folder.resolve(one);
            return secrets.containsKey(file.toString())
                    || Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !holds(file.toString(), secret);
        });
        String file = folder.resolve(free).toString();
        if (!holds(file, secret)) {
            secrets.put(file, secret.reveal());
        }
        return file;
    }

    /** Whether a file can be read and has this secret. */
    static boolean holds(String file, Secret secret) {
        try {
            return FileText.value(Files.readAllBytes(Path.of(file))).equals(secret.reveal());
        } catch (IOException | InvalidPathException unreadable) {
            return false;
        }
    }

    /** The folder for secrets, beside {@code config}. Its path is absolute unless that is the working directory, to which other paths are relative. */
    public Path secretsFolder() {
        Path folder = file().toAbsolutePath().normalize().getParent();
        Path home = folder.endsWith("config") ? folder.getParent() : folder;
        return (home.equals(Path.of("").toAbsolutePath()) ? Path.of("") : home).resolve("secrets");
    }

    /** Whether there is anything to write. */
    public boolean isChanged() {
        return !Arrays.equals(content(), former);
    }

    /** The files that {@link #write} writes. */
    public List<String> files() {
        return Stream.concat(Stream.of(file().toString()), secrets.keySet().stream())
                .toList();
    }

    private byte[] content() {
        return (mark + yaml.text()).getBytes(charset);
    }

    /** The configuration after the change, which is checked as {@code check} does it. */
    public LoadedConfig checked() {
        try {
            return ConfigDraft.load(source, content(), secrets);
        } catch (ConfigProblems problems) {
            throw Exit.failure(Stream.concat(
                            Stream.of("the configuration would have errors" + UNCHANGED),
                            problems.problems().stream().map(one -> "  " + one.message()))
                    .toList());
        }
    }

    /** The warnings that the change brings. */
    public List<String> newWarnings(LoadedConfig changed) {
        List<String> warnings = new ArrayList<>(
                changed.warnings().stream().map(ConfigProblem::message).toList());
        loaded.warnings().forEach(one -> warnings.remove(one.message()));
        return warnings;
    }

    /** Ends the command if the file cannot be replaced, so that this is known before anything is sent. */
    public void checkWritable() {
        try {
            Path real = file().toRealPath();
            for (Path place : List.of(real, real.getParent())) {
                if (!Files.isWritable(place)) {
                    throw Exit.failure(place + " cannot be written" + UNCHANGED
                            + ". Run the command as its owner or with sudo, or see the lines with --dry-run");
                }
            }
        } catch (IOException fault) {
            throw notWritten(fault);
        }
    }

    /** Writes the secrets, and then replaces the file in one step. Call {@link #checked} first. */
    public void write() {
        checkWritable();
        List<Path> created = new ArrayList<>();
        try (NewFile next = NewFile.exclusive(file().toRealPath())) {
            if (!Arrays.equals(Files.readAllBytes(next.place()), former)) {
                throw Exit.failure(file() + " was edited meanwhile" + UNCHANGED + ", so repeat the command");
            }
            Files.write(next.unfinished(), content());
            try {
                writeSecrets(created);
                next.replace();
            } finally {
                if (Files.exists(next.unfinished())) {
                    for (Path made : created) {
                        Files.deleteIfExists(made);
                    }
                }
            }
        } catch (FileAlreadyExistsException exists) {
            throw exists.getFile().endsWith(".new")
                    ? Exit.failure(exists.getFile() + " shows that another command is changing the file" + UNCHANGED
                            + ". If none is, delete it")
                    : notWritten(exists);
        } catch (IOException fault) {
            throw notWritten(fault);
        }
    }

    /** @param created gets what has to be deleted to take it back, in that order */
    private void writeSecrets(List<Path> created) throws IOException {
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            Path place = Path.of(secret.getKey()).toAbsolutePath();
            if (!Files.isDirectory(place.getParent())) {
                created.add(FileOwner.createFolders(place.getParent()));
                Files.setPosixFilePermissions(place.getParent(), PosixFilePermissions.fromString("rwx------"));
            }
            try (NewFile file = NewFile.of(place)) {
                Files.writeString(file.unfinished(), secret.getValue() + "\n");
                FileOwner.copy(place.getParent(), file.unfinished());
                file.complete();
                created.add(0, place);
            }
        }
    }

    private Exit notWritten(IOException fault) {
        return Exit.failure(
                String.join(" and ", files()) + " cannot be written: " + FileErrors.text(fault) + UNCHANGED);
    }
}
