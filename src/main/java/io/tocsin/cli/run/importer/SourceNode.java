package io.tocsin.cli.run.importer;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value of an imported file, with its line. Aliases and merge keys are resolved, which Tocsin's own files do not allow. A
 * mapping remembers which keys were asked for, so that all others can be reported. A value of the wrong shape throws
 * {@link InvalidSourceException}.
 */
public final class SourceNode {
    @Limit("bytes of an imported file")
    private static final int MAX_BYTES = 4 << 20;

    @Limit("values of an imported file, with aliases written out")
    private static final int MAX_VALUES = 500_000;

    @Limit("levels of nesting in an imported file")
    private static final int MAX_DEPTH = 100;

    /** What is said of a file that {@link #isTemplate}. */
    public static final String TEMPLATE = "has a template of Helm or Jinja; import what the file renders";

    private static final String TOO_DEEP =
            "is nested too deep; allowed: " + MAX_DEPTH + " levels of lists and keys, of which a route takes two";
    private static final String NOT_YAML =
            "is not one valid YAML document; check indentation, colons, quotes and aliases";
    private static final Pattern MATCHER_KEY = Pattern.compile("(source_|target_)?(match|match_re|matchers)");

    private final String file;
    private final String key;
    private final int line;
    private final Set<String> asked = new HashSet<>();

    // at most one of the three is set
    private String text;
    private List<SourceNode> items;
    private Map<String, SourceNode> entries;

    private SourceNode(String file, String key, int line) {
        this.file = file;
        this.key = key;
        this.line = line;
    }

    /** The document of a file. */
    public static SourceNode read(Path file) {
        List<SourceNode> documents = readAll(file);
        if (documents.size() > 1) {
            throw new InvalidSourceException(file.toString(), documents.get(1).line, NOT_YAML);
        }
        return documents.isEmpty() ? new SourceNode(file.toString(), "the file", 1) : documents.getFirst();
    }

    /** Whether a text has what only a template of Helm or Jinja has, and none of Prometheus or Alertmanager. */
    public static boolean isTemplate(String text) {
        return Stream.of("{%", ".Values.", ".Release.", "{{`{{", "{{ \"{{\"", "{{ '{{'")
                .anyMatch(text::contains);
    }

    /** The documents of a file that may have several, as those of Kubernetes do. */
    public static List<SourceNode> readAll(Path file) {
        String name = file.toString();
        String content = "";
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(MAX_BYTES);
        options.setMaxAliasesForCollections(MAX_VALUES);
        options.setNestingDepthLimit(MAX_DEPTH);
        try {
            content = content(file);
            List<SourceNode> documents = new ArrayList<>();
            int[] left = {MAX_VALUES};
            for (Node document : new Yaml(options).composeAll(new StringReader(content))) {
                int line = documents.isEmpty() ? 1 : document.getStartMark().getLine() + 1;
                documents.add(new SourceNode(name, "the file", line));
                documents.getLast().fill(document, 0, left);
            }
            return documents;
        } catch (IOException fault) {
            throw new InvalidSourceException(name, 0, "cannot be read: " + FileErrors.reason(fault));
        } catch (YAMLException fault) {
            // the parser has no exception type for this, and does not say where
            if (!(fault instanceof MarkedYAMLException)
                    && String.valueOf(fault.getMessage()).startsWith("Nesting Depth exceeded")) {
                throw new InvalidSourceException(name, 0, TOO_DEEP);
            }
            // the parser's message quotes the file, which has secrets
            int line = fault instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                    ? marked.getProblemMark().getLine() + 1
                    : 0;
            throw new InvalidSourceException(name, line, isTemplate(content) ? TEMPLATE : NOT_YAML);
        }
    }

    /** The text of an imported file, or of one that it names. */
    public static String content(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes");
            }
            return FileText.decode(bytes);
        }
    }

    private void fill(Node node, int depth, int[] left) {
        if (depth > MAX_DEPTH || left[0]-- <= 0) {
            throw invalid("aliases expand to more than " + MAX_VALUES + " values or " + MAX_DEPTH + " levels");
        }
        if (node instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.NULL)) {
            text = scalar.getValue();
        } else if (node instanceof SequenceNode sequence) {
            items = new ArrayList<>();
            for (Node item : sequence.getValue()) {
                items.add(child(key, item, item, depth, left));
            }
        } else if (node instanceof MappingNode mapping) {
            fillEntries(mapping, depth, left);
        }
    }

    private void fillEntries(MappingNode mapping, int depth, int[] left) {
        entries = new LinkedHashMap<>();
        Set<String> written = new HashSet<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode name)) {
                throw invalid("has a key that is no text; if the file is a template, import what it renders");
            }
            SourceNode value = child(name.getValue(), name, entry.getValueNode(), depth, left);
            if (name.getTag().equals(Tag.MERGE)) {
                List<SourceNode> merged = value.items == null ? List.of(value) : value.items;
                for (int i = merged.size() - 1; i >= 0; i--) {
                    merged.get(i).entries().values().forEach(this::add);
                }
            } else if (written.add(name.getValue())) {
                add(value);
            } else {
                throw value.invalid("is written twice");
            }
        }
    }

    /** Alertmanager merges in its own way: the later value wins, even if it is the merged one, and matchers add up. */
    private void add(SourceNode value) {
        SourceNode former = entries.put(value.key, value);
        if (former == null || !MATCHER_KEY.matcher(value.key).matches()) {
            return;
        }
        if (former.items != null && value.items != null) {
            value.items.addAll(0, former.items);
        } else if (former.entries != null && value.entries != null) {
            former.entries.forEach(value.entries::putIfAbsent);
        }
    }

    private SourceNode child(String name, Node place, Node value, int depth, int[] left) {
        SourceNode child = new SourceNode(file, name, place.getStartMark().getLine() + 1);
        child.fill(value, depth + 1, left);
        return child;
    }

    /** The line of its key, or of the item, from 1; for a missing value that of the mapping. */
    public int line() {
        return line;
    }

    /** Its key; for an item that of the list. */
    public String key() {
        return Text.cut(key, 60);
    }

    /** Whether it has a value other than null and the empty text. */
    public boolean isSet() {
        return text != null && !text.isEmpty() || items != null || entries != null;
    }

    /** The value of a key; one that is not {@link #isSet set} if the key is missing. */
    public SourceNode get(String name) {
        asked.add(name);
        SourceNode value = entries().get(name);
        return value == null ? new SourceNode(file, name, line) : value;
    }

    /** This value if it is set, else the other one. */
    public SourceNode or(SourceNode other) {
        return isSet() || !other.isSet() ? this : other;
    }

    /** A single value; empty if it is not set. */
    public String text() {
        if (items != null || entries != null) {
            throw invalid("expected a single value");
        }
        return text == null ? "" : text;
    }

    /** A boolean of YAML 1.1. */
    public boolean flag(boolean otherwise) {
        return switch (text().toLowerCase(Locale.ROOT)) {
            case "" -> otherwise;
            case "true", "yes", "on", "y" -> true;
            case "false", "no", "off", "n" -> false;
            default -> throw invalid("expected true or false");
        };
    }

    /** The items of a list; none if it is not set. */
    public List<SourceNode> items() {
        if (items == null && isSet()) {
            throw invalid("expected a list");
        }
        return items == null ? List.of() : items;
    }

    /** The items of a list of single values. */
    public List<String> texts() {
        return items().stream().map(SourceNode::text).toList();
    }

    /** The entries of a mapping; none if it is not set. */
    public Map<String, SourceNode> entries() {
        if (entries == null && isSet()) {
            throw invalid("expected keys with values");
        }
        return entries == null ? Map.of() : entries;
    }

    /** The values of a mapping that are set and that no one has asked for. */
    public List<SourceNode> unread() {
        return entries().values().stream()
                .filter(value -> value.isSet() && !asked.contains(value.key))
                .toList();
    }

    /** The error that this value is wrong. */
    public InvalidSourceException invalid(String what) {
        return new InvalidSourceException(file, line, key() + ": " + what);
    }
}
