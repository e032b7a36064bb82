package io.tocsin.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the files of the systemd service for a command. */
public final class ServiceFiles {
    /** Each start leaves this file in its data folder. */
    private static final String USED = "tocsin.lock";

    private ServiceFiles() {}

    /**
     * The data folder for a command without {@code --data}. It is {@code /var/lib/tocsin} for {@code /etc/tocsin}, unless only that folder's
     * own {@code data} has been used. Otherwise it is {@code data}.
     *
     * @param home the folder that has {@code config/}
     */
    public static Path data(Path home) {
        Path full = home.toAbsolutePath().normalize();
        Path usual = Path.of("data");
        if (!full.endsWith("etc/tocsin")) {
            return usual;
        }
        Path service = full.getParent().resolveSibling("var/lib/tocsin");
        boolean usesOwn = Files.exists(full.resolve(usual).resolve(USED)) && Files.notExists(service.resolve(USED));
        return Files.isDirectory(service) && !usesOwn ? service : usual;
    }

    /** A default file such as {@code secrets/members.pem}. It is the service's if the caller has neither it nor an installation. */
    public static Path ofCallerOrService(Path file) {
        return Files.exists(file)
                ? file
                : Path.of(System.getProperty("tocsin.service", "")).resolve(file);
    }

    /** The file that an argument names, also if the launcher has changed to the {@linkplain WorkingFolder folder of the service}. */
    public static Path ofCaller(Path file) {
        return Path.of(System.getProperty("tocsin.caller", "")).resolve(file);
    }
}
