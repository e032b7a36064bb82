package io.tocsin.api.manual;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.OrderedList;

/**
 * The pages of the manual, by their {@linkplain ManualPage#name names}. A name is only looked up among the files that the jar lists, so
 * none leads to the disk or to another resource. Nothing is read before it is asked for, and only a search builds the index.
 *
 * <p>All methods block, and may be called by several threads. They throw an {@link IllegalStateException} if the jar has no manual.
 */
public final class Manual {
    /** The name of the page with the table of contents. */
    public static final String INDEX = "README";

    static final String PICTURES = "docs/images/";

    private final Object indexing = new Object();

    /** The path of each file by its name; empty until the first call. */
    private SortedMap<String, String> paths = new TreeMap<>();

    private Optional<SearchIndex> index = Optional.empty();

    /**
     * A page that a search has found.
     *
     * @param page its name
     * @param title its title
     * @param section the part that fits best; empty for the beginning of the page
     * @param excerpt a few lines of that part, as plain text
     */
    public record Hit(String page, String title, Optional<ManualPage.Section> section, String excerpt) {}

    /**
     * A page, a file that one links to, or the list of a folder.
     *
     * @param name such as {@code guides/silence} or {@code runbooks/}; a path such as {@code docs/guides/silence.md} works too
     * @return empty if the manual has nothing of that name
     */
    public Optional<ManualPage> page(String name) {
        String wanted = ManualPage.nameOf(name.startsWith("docs/") ? name : "docs/" + name);
        return Optional.ofNullable(paths().get(wanted))
                .filter(path -> !path.startsWith(PICTURES))
                .map(Manual::read)
                .or(() ->
                        wanted.contains("/") ? folder(wanted.endsWith("/") ? wanted : wanted + "/") : Optional.empty());
    }

    /** The pages to which the table of contents links, in its order. */
    public List<ManualPage> contents() {
        return page(INDEX).orElseThrow().links().stream()
                .map(ManualPage.Reference::page)
                .distinct()
                .flatMap(name -> page(name).stream())
                .toList();
    }

    /** The names of the handbook's pages in reading order, which are those in the numbered lists of the table of contents. */
    public List<String> handbook() {
        ManualPage contents = page(INDEX).orElseThrow();
        return ManualPage.below(contents.document(), OrderedList.class).stream()
                .flatMap(list -> contents.links(list).stream())
                .map(ManualPage.Reference::page)
                .toList();
    }

    /** The content of a picture such as {@code alert-wide.png}; empty if the manual has none of that name. */
    public Optional<byte[]> picture(String file) {
        return Optional.ofNullable(paths().get(ManualPage.nameOf(PICTURES + file)))
                .map(ManualFiles::bytes);
    }

    /** At most so many pages that fit some words, the best first. Whatever is no letter or digit only separates words. */
    public List<Hit> search(String words, int most) {
        return index().search(words, most, name -> page(name).orElseThrow());
    }

    /** Reads all pages for the search, which takes a second or two. The first search does so by itself. */
    public void prepareSearch() {
        index();
    }

    private synchronized SortedMap<String, String> paths() {
        if (paths.isEmpty()) {
            paths = new TreeMap<>(
                    ManualFiles.list().stream().collect(Collectors.toMap(ManualPage::nameOf, path -> path)));
        }
        return paths;
    }

    private SearchIndex index() {
        // a lock of its own, so that pages are served while the first search reads them all
        synchronized (indexing) {
            if (index.isEmpty()) {
                index = Optional.of(new SearchIndex(paths().values().stream()
                        .filter(path ->
                                path.endsWith(".md") && (path.startsWith("docs/") || path.startsWith("docker/")))
                        .map(Manual::read)
                        .toList()));
            }
            return index.orElseThrow();
        }
    }

    private static ManualPage read(String path) {
        String text = ManualFiles.text(path);
        return new ManualPage(
                path,
                path.endsWith(".md") ? text : "# `" + path + "`\n\n~~~~~~\n" + text.stripTrailing() + "\n~~~~~~\n");
    }

    /** A page that links to all that is below a folder, in the order of the titles. */
    private Optional<ManualPage> folder(String name) {
        List<Map.Entry<String, String>> below = paths().entrySet().stream()
                .filter(file ->
                        file.getKey().startsWith(name) && !file.getValue().startsWith(PICTURES))
                .toList();
        if (below.isEmpty()) {
            return Optional.empty();
        }
        Stream<String> lines = below.stream()
                .map(file -> read(file.getValue()))
                .map(page -> "* [" + page.title() + "](/" + page.path() + ")\n")
                .sorted(String.CASE_INSENSITIVE_ORDER);
        String last = name.substring(name.lastIndexOf('/', name.length() - 2) + 1, name.length() - 1);
        String title = Character.toUpperCase(last.charAt(0)) + last.substring(1);
        return Optional.of(new ManualPage("docs/" + name, "# " + title + "\n\n" + lines.collect(Collectors.joining())));
    }
}
