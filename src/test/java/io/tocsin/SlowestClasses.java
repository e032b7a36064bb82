package io.tocsin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Prints the slowest classes of a run from its reports. It needs only the JDK, so that it also runs after a failed build:
 * {@code java SlowestClasses.java target 2026-01-05T03:00:00Z}, where the time is the beginning of the run.
 */
final class SlowestClasses {
    private static final int SHOWN = 20;

    private SlowestClasses() {}

    public static void main(String... words) throws IOException {
        List<String> lines = lines(Path.of(words[0]), Instant.parse(words[1]));
        if (!lines.isEmpty()) {
            System.out.println("The slowest classes, of which several ran at a time:");
            lines.forEach(System.out::println);
        }
    }

    /** The slowest first. A class with tests in several tiers has the sum of its reports. */
    static List<String> lines(Path target, Instant began) throws IOException {
        Map<String, Double> seconds = new HashMap<>();
        for (Path folder : List.of(target.resolve("surefire-reports"), target.resolve("failsafe-reports"))) {
            if (Files.isDirectory(folder)) {
                try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
                    for (Path report : reports) {
                        if (!Files.getLastModifiedTime(report).toInstant().isBefore(began)) {
                            add(report, seconds);
                        }
                    }
                }
            }
        }
        return seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SHOWN)
                .map(one -> String.format(Locale.ROOT, "%7.1f s  %s", one.getValue(), one.getKey()))
                .toList();
    }

    private static void add(Path report, Map<String, Double> seconds) throws IOException {
        try (InputStream content = Files.newInputStream(report)) {
            XMLStreamReader suite = XMLInputFactory.newDefaultFactory().createXMLStreamReader(content);
            suite.nextTag();
            // such as io.tocsin.store.StoreTest(slow)
            String name = suite.getAttributeValue(null, "name").replaceAll("^io\\.tocsin\\.|\\(.*", "");
            seconds.merge(name, Double.parseDouble(suite.getAttributeValue(null, "time")), Double::sum);
        } catch (XMLStreamException unfinished) {
            System.out.println(report + " is left out, as it cannot be read: " + unfinished.getMessage());
        }
    }
}
