package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Saves the pages of one exporter, or of those of several members, during a drill, in the format of {@link SavedPages}. */
final class Recorder {
    /** The default of a scrape job. */
    static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(10);

    /** By what stands before each sample of that page, which is nothing for a single exporter. */
    private final Map<String, URI> urls = new TreeMap<>();

    private final List<String> lines = new ArrayList<>();
    private final Set<String> types = new HashSet<>();
    private Map<String, String> samples = Map.of();
    private int endOfHeader;
    private Predicate<String> kept = series -> true;

    /** For the page at a port and path of loopback. {@code programs} names what is run, with versions. */
    Recorder(Lab lab, String programs, int port, String path) {
        this(lab, programs);
        urls.put("", URI.create("http://127.0.0.1:" + port + path));
    }

    /** For the pages of several members, by their instances such as {@code db1:9187}. Signs begin with the instance too. */
    Recorder(Lab lab, String programs, Map<String, URI> members) {
        this(lab, programs);
        members.forEach((instance, url) -> urls.put(instance + " ", url));
        lines.add("# members: " + String.join(" ", new TreeSet<>(members.keySet())));
    }

    private Recorder(Lab lab, String programs) {
        lines.add("# recorded: " + programs);
        lines.add("# begins: " + lab.run("date -u +%FT%H:%M:00Z"));
    }

    /** Saves only the series that begin with a match of a regular expression, because a small file is played faster. */
    Recorder only(String series) {
        kept = Pattern.compile("^(?:\\w+:\\d+ )?+(?:" + series + ")").asPredicate();
        return this;
    }

    /** Saves the page as the next step, as soon as it has a whole line for each of some regular expressions. */
    Recorder step(String name, String... signs) {
        return step(name, page -> List.of(signs).stream().allMatch(sign -> has(page, sign)));
    }

    /** The same as soon as the page has lost the lines that match. */
    Recorder stepWithout(String name, String sign) {
        return step(name, page -> !has(page, sign));
    }

    /** Saves a step in which the exporter refuses connections. */
    Recorder refused(String name) {
        FreePorts.awaitClosed(urls.get("").getPort());
        begin(name);
        return header("scrape", "refused");
    }

    /** Says which alert the last step must raise, as {@code TYPE SEVERITY}, and a part of its message. */
    Recorder raises(String alert, String says) {
        return header("alert", alert).header("says", says);
    }

    /** Says how long the last step is played, such as {@code 8m}. */
    Recorder lasts(String duration) {
        return header("for", duration);
    }

    /** Adds a line to the header of the last step. */
    Recorder header(String key, String value) {
        lines.add(endOfHeader++, "# " + key + ": " + value);
        return this;
    }

    /** Writes the file, such as {@code redis/server}. */
    void save(String name) throws IOException {
        Path file = SavedPages.FOLDER.resolve(name + ".pages");
        Files.createDirectories(file.getParent());
        Files.write(file, lines);
    }

    private Recorder step(String name, Predicate<String> isReady) {
        String page = await(name)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(this::fetch, isReady);
        begin(name);
        page.lines()
                .filter(line -> line.startsWith("# ") && line.endsWith(" hangs"))
                .forEach(line -> header("hangs", line.split(" ")[1]));
        Map<String, String> now = new LinkedHashMap<>();
        for (String line : page.lines().toList()) {
            if (!kept.test(line.replace("# TYPE ", ""))) {
                continue;
            }
            if (line.startsWith("# TYPE ") && types.add(line)) {
                lines.add(line);
            } else if (!line.startsWith("#") && !line.isBlank()) {
                String series = line.substring(0, line.lastIndexOf(' '));
                now.put(series, line);
                if (!line.equals(samples.get(series))) {
                    lines.add(line);
                }
            }
        }
        samples.keySet().stream().filter(series -> !now.containsKey(series)).forEach(gone -> lines.add("- " + gone));
        samples = now;
        return this;
    }

    private void begin(String name) {
        lines.addAll(List.of("", "# step: " + name));
        endOfHeader = lines.size();
    }

    private static boolean has(String page, String sign) {
        return page.lines().anyMatch(Pattern.compile(sign).asMatchPredicate());
    }

    /** A member that refuses connections adds only the comment {@code # db2:2379 refuses}, for use as a sign. One that hangs adds {@code hangs}. */
    private String fetch() throws IOException {
        if (urls.containsKey("")) {
            return fetch(urls.get(""), Duration.ofSeconds(30));
        }
        StringBuilder all = new StringBuilder();
        for (Map.Entry<String, URI> member : urls.entrySet()) {
            try {
                all.append(fetch(member.getValue(), SCRAPE_TIMEOUT).replaceAll("(?m)^(?=\\w)", member.getKey()));
            } catch (ConnectException refused) {
                all.append("# ").append(member.getKey()).append("refuses\n");
            } catch (SocketTimeoutException late) {
                all.append("# ").append(member.getKey()).append("hangs\n");
            }
        }
        return all.toString();
    }

    private static String fetch(URI url, Duration timeout) throws IOException {
        URLConnection connection = url.toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Accept", "text/plain");
        connection.setReadTimeout((int) timeout.toMillis());
        try (InputStream page = connection.getInputStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
