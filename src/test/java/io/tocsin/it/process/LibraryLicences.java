package io.tocsin.it.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the licences that a library declares from its POM in Maven's local repository. */
final class LibraryLicences {
    private static final Pattern LICENCES = Pattern.compile("(?s)<licenses>(.*?)</licenses>");
    private static final Pattern PARENT = Pattern.compile("(?s)<parent>(.*?)</parent>");

    private final Path repository;

    LibraryLicences(Path repository) {
        this.repository = repository;
    }

    /** The library's jar. */
    Path jar(String group, String artifact, String version) {
        return file(group, artifact, version, "jar");
    }

    /** The names of the licences, which a POM without any inherits from its parent; empty if none declares one. */
    List<String> declared(String group, String artifact, String version) throws IOException {
        String pom = Files.readString(file(group, artifact, version, "pom"), StandardCharsets.ISO_8859_1);
        Matcher licences = LICENCES.matcher(pom);
        if (licences.find()) {
            return values("name", licences.group(1));
        }
        Matcher parent = PARENT.matcher(pom);
        if (!parent.find()) {
            return List.of();
        }
        return declared(
                values("groupId", parent.group(1)).get(0),
                values("artifactId", parent.group(1)).get(0),
                values("version", parent.group(1)).get(0));
    }

    private Path file(String group, String artifact, String version, String ending) {
        return repository.resolve(
                Path.of(group.replace('.', '/'), artifact, version, artifact + "-" + version + "." + ending));
    }

    private static List<String> values(String element, String xml) {
        return Pattern.compile("(?s)<" + element + ">(.*?)</")
                .matcher(xml)
                .results()
                .map(found -> found.group(1).strip())
                .toList();
    }
}
