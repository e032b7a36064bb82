package io.tocsin.api;

import io.tocsin.platform.process.ProductVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of the page from the jar. Only what {@code index.html} names and its modules import is served. The URLs
 * contain a version that changes with any content, so that browsers may cache them forever, and are relative, so that a
 * proxy may serve the page below any path.
 *
 * <p>A URL leaves out the folder of a view: {@code nodes/node-view.js} is served as {@code node-view.js}, and imports are
 * rewritten to match. A page that was opened before an upgrade therefore still finds a script that has changed its folder.
 */
final class PageFiles {
    /** The WebJar paths of the libraries, by the names that the page uses. */
    private static final Map<String, String> LIBRARIES = Map.of(
            "lib/lit-html.js", "lit-html/3.3.2/lit-html.js",
            "lib/uPlot.iife.min.js", "uplot/1.6.30/dist/uPlot.iife.min.js",
            "lib/uPlot.min.css", "uplot/1.6.30/dist/uPlot.min.css");

    /** Comments that have lines of their own, and indentation. No template of the page has lines in a {@code pre}. */
    private static final Pattern DOCUMENTATION =
            Pattern.compile("^ *(?:/\\*.*?\\*/|//[^\n]*)?\n|^ +", Pattern.MULTILINE | Pattern.DOTALL);

    /** The spaces and semicolons of a style sheet that only help its reader. No quoted text in one has these marks. */
    private static final Pattern SPACING = Pattern.compile("(?<=[{};:,])\\s|;?\\s(?=[{}])");

    private static final Pattern IMPORT = Pattern.compile("@import \"([a-z-]+\\.css)\";\n");
    private static final Pattern ASSET = Pattern.compile("\"assets/\\{version}/([A-Za-z0-9./-]+)");

    /** The import of a module; with a bracket, it is loaded on demand. */
    private static final Pattern MODULE = Pattern.compile("(from |import |import\\()'(\\.\\.?/[^']+)'");

    /** The line of the index that is replaced by links, so that a browser asks for all modules at once. */
    private static final String PRELOADS = "<!-- the modules that app.js imports -->\n";

    /** What installs the page and shows its notifications. Devices keep these addresses, so they have no version. */
    private static final List<String> APP =
            List.of("manifest.webmanifest", "service-worker.js", "icons/192.png", "icons/512.png", "icons/badge.png");

    /** Null before the first call of {@link #read}. */
    private static PageFiles shipped;

    private final Map<String, PageFile> files;
    private final PageFile index;
    private final Map<String, PageFile> app = APP.stream()
            .collect(Collectors.toMap(name -> name, name -> PageFile.of(name, resource("/io/tocsin/app/" + name))));
    private final String version;

    private PageFiles(Map<String, PageFile> files, PageFile index, String version) {
        this.files = files;
        this.index = index;
        this.version = version;
    }

    /** All files. The first call reads and compresses them; it blocks. */
    static synchronized PageFiles read() {
        if (shipped == null) {
            shipped = compressed();
        }
        return shipped;
    }

    private static PageFiles compressed() {
        String html = new String(resource("/io/tocsin/page/index.html"), StandardCharsets.UTF_8)
                .replace("{product}", ProductVersion.running().text());
        Map<String, byte[]> contents = new LinkedHashMap<>();
        Queue<String> onDemand = new ArrayDeque<>();
        ASSET.matcher(html).results().forEach(asset -> add(asset.group(1), contents, onDemand));
        String preloads = contents.keySet().stream()
                .filter(name -> !html.contains("/" + name + '"'))
                .map(name -> "<link rel=\"modulepreload\" href=\"assets/{version}/" + name + "\">\n")
                .collect(Collectors.joining());
        while (!onDemand.isEmpty()) {
            add(onDemand.remove(), contents, onDemand);
        }
        Map<String, PageFile> files = new LinkedHashMap<>();
        contents.forEach((name, content) -> files.put(name, PageFile.of(name, content)));
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        contents.values().forEach(all::writeBytes);
        String version = PageFile.digest(all.toByteArray());
        String page = html.replace(PRELOADS, preloads).replace("{version}", version);
        return new PageFiles(files, PageFile.of("index.html", page.getBytes(StandardCharsets.UTF_8)), version);
    }

    /** Adds a file, given by its path below {@code page/}, and the modules that it needs at once; notes those that it loads on demand. */
    private static void add(String file, Map<String, byte[]> contents, Queue<String> onDemand) {
        if (LIBRARIES.containsKey(file)) {
            contents.computeIfAbsent(file, any -> resource(path(file)));
        } else if (!contents.containsKey(servedName(file))) {
            String text = source(file);
            String served =
                    MODULE.matcher(text).replaceAll(module -> "$1'./" + servedName(imported(file, module)) + "'");
            contents.put(servedName(file), served.getBytes(StandardCharsets.UTF_8));
            for (Matcher module = MODULE.matcher(text); module.find(); ) {
                if (module.group(1).endsWith("(")) {
                    onDemand.add(imported(file, module));
                } else {
                    add(imported(file, module), contents, onDemand);
                }
            }
        }
    }

    /** The path below {@code page/} of a module that a file imports. */
    private static String imported(String file, MatchResult module) {
        return URI.create(file).resolve(module.group(2)).getPath();
    }

    private static String servedName(String file) {
        return LIBRARIES.containsKey(file) ? file : file.substring(file.lastIndexOf('/') + 1);
    }

    /** The page itself, served at {@code /}. */
    PageFile index() {
        return index;
    }

    /** A file by its name, such as {@code app.js} or {@code lib/lit-html.js}; null if there is none. */
    PageFile file(String name) {
        return files.get(name);
    }

    /** The manifest, the service worker or an icon, such as {@code icons/192.png}; null if there is none. */
    PageFile appFile(String name) {
        return app.get(name);
    }

    /** All files but the index, by name. */
    Map<String, PageFile> files() {
        return files;
    }

    /** The version in the files' URLs. */
    String version() {
        return version;
    }

    /** A file of our own with the style sheets that it imports, and without documentation, which is a sixth of its size. */
    private static String source(String name) {
        String text = new String(resource(path(name)), StandardCharsets.UTF_8);
        String whole = IMPORT.matcher(DOCUMENTATION.matcher(text).replaceAll(""))
                .replaceAll(sheet -> Matcher.quoteReplacement(source(sheet.group(1))));
        return name.endsWith(".css") ? SPACING.matcher(whole).replaceAll("") : whole;
    }

    private static String path(String name) {
        String library = LIBRARIES.get(name);
        return library == null ? "/io/tocsin/page/" + name : "/META-INF/resources/webjars/" + library;
    }

    /** A file in the jar. */
    static byte[] resource(String path) {
        try (InputStream in = PageFiles.class.getResourceAsStream(path)) {
            if (in == null) {
                throw new IllegalStateException(path + " is not in the jar");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read from the jar", e);
        }
    }
}
