package io.tocsin.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.admin.expose.Exposure;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.sources.add.ConfigEdit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code expose}. */
@Command(
        name = "expose",
        description = {
            "Let others log in: set up TLS, the first administrator and links.",
            "First lists the jobs, senders and health checks that need a new line, and asks. Your own commands go on working without"
                    + " options. You can repeat it, as it keeps what fits.",
            "Exits with 1 if you decline."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin expose tocsin.example.org --admin ann",
            "  ./tocsin expose tocsin.example.org --cert fullchain.pem --key privkey.pem",
            "  ./tocsin expose 192.0.2.7 --admin ann --password-file password --yes"
        })
@WorkingFolder(WorkingFolder.Of.SERVICE)
public final class ExposeCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "Name or IP address under which others reach this machine.")
    private String name;

    @Option(
            names = "--admin",
            paramLabel = "USER",
            description = "Your user, with the name that you have in the rota. Default: your login name.")
    private String admin;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read a new user's password from the first line of FILE instead of asking.")
    private Path passwordFile;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "Certificate with its chain, PEM. Default: the configured one, else a new, self-signed one.")
    private Path cert;

    @Option(names = "--key", paramLabel = "FILE", description = "Key of that certificate, PEM.")
    private Path key;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "Your own authority, if it has issued the certificate and your phones trust it.")
    private Path ca;

    @Option(names = "--renew", description = "Renew the self-signed certificate.")
    private boolean renew;

    @Option(
            names = {"-y", "--yes"},
            description = "Write without asking.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Show what would change, and write nothing.")
    private boolean dryRun;

    @Mixin
    private ConfigOptions config;

    @Mixin
    private ApiOption server;

    @Override
    protected int run() {
        Exposure exposure = planned();
        List<String> plan = exposure.plan();
        ObjectNode document = Json.object().put("url", exposure.url()).put("admin", exposure.admin());
        plan.forEach(document.putArray("plan")::add);
        boolean forPeople = !output.json() && !output.quiet();
        if (forPeople || !yes && !dryRun) {
            plan.forEach(forPeople ? reply::line : reply::warn);
        }
        if (dryRun) {
            reply.print(document, List.of(exposure.url()), () -> print(List.of("", "Nothing was changed.")));
            return 0;
        }
        confirm();
        Exposure.Written written = exposure.write(
                exposure.needsPassword() ? PasswordPrompt.password(passwordFile, exposure.admin()) : null);
        List<String> next = exposure.nextSteps();
        written.files().forEach(document.putArray("written")::add);
        next.forEach(document.putArray("next")::add);
        if (forPeople) {
            reply.line("");
            written.files().forEach(file -> reply.done("wrote", file));
            print(written.files().isEmpty() ? List.of("Nothing had to be changed.") : List.of());
        }
        written.warnings().forEach(warning -> reply.note("warning: " + warning));
        reply.print(document, List.of(exposure.url()), () -> {
            reply.line("");
            print(next);
        });
        return 0;
    }

    private Exposure planned() {
        if ((cert == null) != (key == null)) {
            throw Exit.failure(cert == null ? "--key needs --cert too" : "--cert needs --key too");
        }
        if (renew && cert != null) {
            throw Exit.failure("--renew is for a self-signed certificate; leave it out to take the one of --cert");
        }
        if (!Files.isRegularFile(config.place())) {
            throw Exit.failure(config.place()
                    + ": no such file; run the command in Tocsin's folder, or write the file with ./tocsin init");
        }
        ConfigEdit edit =
                ConfigEdit.of(config.source(terminal), config.valid(terminal, config.rules(), "correct them first"));
        if (!dryRun) {
            edit.checkWritable();
        }
        try {
            return new Exposure(new Exposure.Wishes(name, admin, cert, key, ca, renew), edit, server, terminal);
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure(invalid.getMessage());
        }
    }

    private void confirm() {
        if (yes) {
            return;
        }
        terminal.err().println();
        if (!terminal.canAsk()) {
            throw Exit.failure("nothing was changed, as there is no terminal to ask; add --yes");
        }
        if (!terminal.confirms("Write these changes?")) {
            throw Exit.negative("nothing was changed");
        }
    }

    private void print(List<String> lines) {
        lines.forEach(reply::line);
    }
}
