package io.tocsin.cli.admin.expose;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.platform.execute.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How Tocsin is run here: from a terminal, as a service or in a container.
 *
 * @param isService whether systemd starts it
 * @param isContainer whether the command runs in Tocsin's image
 * @param secrets the folder for secrets, whose owner is the user that runs Tocsin; it may be missing
 */
record Installation(boolean isService, boolean isContainer, Path secrets) {
    private static final int UNREADABLE = 9;

    static Installation of(Terminal terminal, Path secrets) {
        return new Installation(
                secrets.toAbsolutePath().startsWith("/etc/tocsin")
                        || Terminal.startCommand().contains("systemctl"),
                !terminal.env("TOCSIN_IMAGE", "").isEmpty(),
                secrets);
    }

    /** How the user calls a command that writes the files of accounts. */
    String command() {
        return isService ? "sudo tocsin" : isContainer ? "tocsin" : "./tocsin";
    }

    /** How to restart Tocsin, to follow a colon. */
    String restart() {
        if (isService) {
            return "sudo systemctl restart tocsin";
        }
        return isContainer
                ? "let user 10001 read the new files, and create the container again"
                : "stop it with Ctrl-C, and type ./tocsin run again";
    }

    /** The name by which the configuration refers to a file. A link stays one, as a renewal may point it elsewhere. */
    Path named(Path file) {
        Path full = file.toAbsolutePath().normalize();
        Path here = Path.of("").toAbsolutePath();
        return !secrets.isAbsolute() && full.startsWith(here) ? here.relativize(full) : full;
    }

    /**
     * Ends the command if Tocsin would not start with a file. Root can read the keys of Let's Encrypt, and the service cannot.
     *
     * @param option the one that names the file
     */
    void checkReadable(String option, Path file) {
        Path full = file.toAbsolutePath();
        try {
            Path owned =
                    Files.exists(secrets) ? secrets : secrets.toAbsolutePath().getParent();
            // the service has a /tmp of its own
            if (isService && (full.startsWith("/tmp") || full.startsWith("/var/tmp")) && !full.startsWith(owned)
                    || isHiddenFromOwnerOf(owned, full)) {
                String user = Files.getOwner(owned).getName();
                throw Exit.failure(List.of(
                        option + " " + file + ": Tocsin runs as " + user
                                + " and cannot read it, so it would not start.",
                        "Name a copy, and make it again at each renewal (./tocsin help operations/reverse-proxy#lets-encrypt):",
                        "  sudo install -D -o " + user + " -m 600 -t " + secrets.toAbsolutePath() + " " + full));
            }
        } catch (IOException notKnown) {
            // without setpriv, as on macOS, nobody can be asked
            return;
        }
    }

    /** Tries it as that user, because groups, links and access lists all count. Only root can; for others this is false. */
    private static boolean isHiddenFromOwnerOf(Path owned, Path file) throws IOException {
        CommandRun trial = CommandRun.start(List.of(
                "setpriv",
                "--reuid=" + Files.getAttribute(owned, "unix:uid"),
                "--regid=" + Files.getAttribute(owned, "unix:gid"),
                "--init-groups",
                "sh",
                "-c",
                "test -r \"$0\" || exit " + UNREADABLE,
                file.toString()));
        try {
            if (trial.waitFor(Duration.ofSeconds(10), () -> false)) {
                return trial.exitCode() == UNREADABLE;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        trial.kill();
        return false;
    }
}
