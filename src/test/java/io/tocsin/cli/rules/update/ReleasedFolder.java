package io.tocsin.cli.rules.update;

import io.tocsin.cli.CliFixture;
import io.tocsin.cli.run.check.RuleCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** An installation with the rules, mappings and runbooks of a real release, as its archive had them. */
record ReleasedFolder(Path home, DefaultFiles defaults) {
    static ReleasedFolder of(String release, Path home) throws IOException {
        ReleasedFolder folder = new ReleasedFolder(home, DefaultFiles.shipped());
        for (String name : folder.defaults.names()) {
            if (release.equals("current") ? folder.defaults.text(name) != null : folder.has(release, name)) {
                folder.copy(release, name);
            }
        }
        folder.write("config/tocsin.yaml", "");
        return folder;
    }

    private boolean has(String release, String name) {
        return defaults.versionIn(name, release) != null;
    }

    void copy(String release, String name) throws IOException {
        write(name, defaults.text(name, defaults.versionIn(name, release)));
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), text);
    }

    String read(String name) throws IOException {
        return Files.readString(home.resolve(name));
    }

    void edit(String name, UnaryOperator<String> edit) throws IOException {
        String edited = edit.apply(read(name));
        if (edited.equals(read(name))) {
            throw new IllegalArgumentException("the edit does not change " + name);
        }
        write(name, edited);
    }

    CliFixture.Result run(String... words) {
        CliFixture cli = new CliFixture();
        cli.rules = RuleCheck::check;
        Stream<String> site = Stream.of("--rules", home + "/rules", "--config", home + "/config/tocsin.yaml");
        return cli.run(Stream.concat(Stream.of(words), site).toArray(String[]::new));
    }

    UpdatePlan plan() throws IOException {
        return UpdatePlan.of(Installation.below(home), defaults);
    }
}
