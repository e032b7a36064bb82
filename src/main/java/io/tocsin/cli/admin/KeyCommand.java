package io.tocsin.cli.admin;

import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.command.ServiceFiles;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.client.MemberKey;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.NewFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code key}. */
@Command(
        name = "key",
        description = {
            "Create or change the key of members and applications.",
            "With it in hazelcast.key_file, only those who have the file can join."
        },
        subcommands = {KeyCommand.Create.class, KeyCommand.Rotate.class, KeyCommand.Finish.class},
        footer = {"", "Example:", "  ./tocsin key create"})
public final class KeyCommand extends CommandGroup {
    /** The commands read no configuration, as that is invalid while it names a key that does not exist yet. */
    private abstract static class KeyFileCommand extends Subcommand {
        @Parameters(arity = "0..1", paramLabel = "FILE", description = "File of the key. Default: secrets/members.pem.")
        Path file = ServiceFiles.ofCallerOrService(Path.of("secrets/members.pem"));

        MemberKey read() {
            try {
                return MemberKey.read(file);
            } catch (IOException unusable) {
                throw Exit.failure(unusable.getMessage());
            }
        }

        /** Writes the whole file or nothing. A new one can be read only by its owner. */
        int write(MemberKey key, String done, String next) {
            try {
                Path place = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
                Files.createDirectories(place.getParent());
                try (NewFile written = NewFile.of(place)) {
                    Files.writeString(written.unfinished(), key.fileText());
                    written.replace();
                }
            } catch (IOException fault) {
                throw Exit.failure(file + " cannot be written: " + FileErrors.reason(fault));
            }
            reply.print(
                    Json.object().put("file", file.toString()).put("key", key.id()),
                    List.of(key.id()),
                    () -> reply.line(done));
            reply.note(next);
            return 0;
        }
    }

    /** The command {@code key create}. */
    @Command(
            name = "create",
            description = {"Create the key.", "Exits with 1 if the file exists."},
            footer = {"", "Examples:", "  ./tocsin key create", "  ./tocsin key create /etc/tocsin/secrets/members.pem"
            })
    static final class Create extends KeyFileCommand {
        @Override
        protected int run() {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw Exit.negative(file + " exists already; \"tocsin key rotate\" changes a key that is in use");
            }
            MemberKey key = MemberKey.generate();
            return write(
                    key,
                    "created key " + key.id() + " in " + file,
                    "copy the file to all members and applications, name it in hazelcast.key_file, and restart all members together");
        }
    }

    /** The command {@code key rotate}. */
    @Command(
            name = "rotate",
            description = {
                "Replace the key by a new one that still accepts the former.",
                "Members can take the new file one at a time. Then run key finish."
            },
            footer = {"", "Example:", "  ./tocsin key rotate"})
    static final class Rotate extends KeyFileCommand {
        @Override
        protected int run() {
            MemberKey former = read();
            if (former.acceptsFormer()) {
                throw Exit.negative(
                        file + " is in the middle of a change; once all members and applications run with it,"
                                + " end that with \"tocsin key finish\"");
            }
            MemberKey key;
            try {
                key = former.rotated();
            } catch (IllegalStateException unable) {
                throw Exit.failure(file + ": " + unable.getMessage()
                        + "; make another file with \"tocsin key create\", and restart all members together");
            }
            return write(
                    key,
                    file + " now has key " + key.id() + ", and still accepts " + former.id(),
                    "copy the file to all members and applications, and restart them one at a time; then run \"tocsin key finish\"");
        }
    }

    /** The command {@code key finish}. */
    @Command(
            name = "finish",
            description = {
                "Stop accepting the former key.",
                "Run it once all members and applications have the file of key rotate."
            },
            footer = {"", "Example:", "  ./tocsin key finish"})
    static final class Finish extends KeyFileCommand {
        @Override
        protected int run() {
            MemberKey key = read();
            if (!key.acceptsFormer()) {
                throw Exit.negative(file + " accepts no former key; \"tocsin key rotate\" begins a change");
            }
            return write(
                    key.withoutFormer(),
                    file + " now accepts only key " + key.id(),
                    "copy the file to all members and applications, and restart them one at a time");
        }
    }
}
