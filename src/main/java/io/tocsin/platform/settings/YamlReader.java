package io.tocsin.platform.settings;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a YAML file into nodes with their line and column. */
public final class YamlReader {
    private static final YAMLFactory YAML = new YAMLFactory();
    private static final Pattern PLACE = Pattern.compile("line (\\d{1,7}), column (\\d{1,7})");
    private static final Pattern KEY_WITHOUT_BLANK = Pattern.compile("[a-z][a-z_]{0,63}:(?=\\S)(?!//)");

    @Limit("levels of a configuration or scenario file")
    private static final int MAX_DEPTH = 64;

    @Limit("bytes of a configuration file")
    private static final int MAX_BYTES = 4 << 20;

    private final String file;
    private final Problems problems;
    private final YAMLParser parser;
    private int depth;

    private YamlReader(String file, Problems problems, YAMLParser parser) {
        this.file = file;
        this.problems = problems;
        this.parser = parser;
    }

    /** Receives the problems of a file. */
    @FunctionalInterface
    public interface Problems {
        /**
         * One problem.
         *
         * @param path the dotted key; empty for the file as a whole
         * @param what what was found
         * @param hint what to do about it; may be empty
         */
        void add(SettingPlace place, String path, String what, String hint);
    }

    /**
     * The only document of the file, an empty value for an empty file; null, after reporting the reason, if it cannot
     * be read.
     */
    public static YamlNode read(Path path, Problems problems) {
        SettingPlace top = SettingPlace.file(path.toString(), 1, 1);
        try {
            return read(path.toString(), bytes(path), problems);
        } catch (TooLargeException fault) {
            problems.add(top, "", fault.getMessage(), "");
        } catch (NoSuchFileException fault) {
            problems.add(SettingPlace.file(path.toString()), "", "no such file or folder", "");
        } catch (IOException fault) {
            problems.add(top, "", "cannot be read: " + Text.clean(fault.getMessage()), "");
        }
        return null;
    }

    /** A file that is too large; the message says what was found and what is allowed. */
    static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1;

        private TooLargeException(long bytes) {
            super("has " + bytes + " bytes; at most " + MAX_BYTES + " are allowed");
        }
    }

    /** The content of a configuration file, or of one that it names. */
    public static byte[] bytes(Path path) throws IOException {
        long size = Files.size(path);
        if (size > MAX_BYTES) {
            throw new TooLargeException(size);
        }
        return Files.readAllBytes(path);
    }

    /** The same for the content of a file that is read already. */
    public static YamlNode read(String file, byte[] content, Problems problems) {
        SettingPlace top = SettingPlace.file(file, 1, 1);
        String text = "";
        try {
            text = FileText.decode(content);
            try (YAMLParser parser = YAML.createParser(text)) {
                return new YamlReader(file, problems, parser).document();
            }
        } catch (FileText.UnknownEncodingException fault) {
            problems.add(
                    SettingPlace.file(file, fault.line(), fault.column()),
                    "",
                    "is " + fault.what(),
                    "save it as UTF-8");
        } catch (JsonProcessingException fault) {
            reportSyntax(file, text, fault, problems);
        } catch (IOException fault) {
            problems.add(top, "", "cannot be read: " + Text.clean(fault.getMessage()), "");
        } catch (IllegalArgumentException | IndexOutOfBoundsException fault) {
            problems.add(top, "", "is not valid YAML: " + Text.clean(Text.cut(fault.getMessage(), 120)), "");
        }
        return null;
    }

    /** Names the usual causes of a syntax error, which the parser notices in their line or the next. */
    private static void reportSyntax(String file, String text, JsonProcessingException fault, Problems problems) {
        SettingPlace place = place(file, fault);
        List<String> lines = text.lines().toList();
        for (int number = Math.min(place.line(), lines.size()); number >= Math.max(1, place.line() - 1); number--) {
            String line = lines.get(number - 1);
            int indent = line.length() - line.stripLeading().length();
            int tab = line.substring(0, indent).indexOf('\t');
            if (tab >= 0) {
                problems.add(
                        SettingPlace.file(file, number, tab + 1),
                        "",
                        "a tab begins the line",
                        "YAML is indented with spaces");
                return;
            }
            String key = keyWithoutBlank(line.substring(indent));
            if (key != null) {
                problems.add(SettingPlace.file(file, number, indent + 1), "", "write a blank after " + key, "");
                return;
            }
        }
        problems.add(place, "", "is not valid YAML here" + reason(fault), "check indentation, colons and quotes");
    }

    /** {@code port:} for a text such as {@code port:8700}, which YAML takes for one value; otherwise null. */
    static String keyWithoutBlank(String text) {
        Matcher key = KEY_WITHOUT_BLANK.matcher(text);
        return key.lookingAt() ? key.group() : null;
    }

    private YamlNode document() throws IOException {
        if (parser.nextToken() == null) {
            return new YamlNode.Scalar(SettingPlace.file(file, 1, 1), null, null);
        }
        YamlNode root = value("");
        if (parser.nextToken() != null) {
            problems.add(here(), "", "a second document begins here", "write one only");
        }
        return root;
    }

    private YamlNode value(String path) throws IOException {
        SettingPlace place = here();
        if (++depth > MAX_DEPTH) {
            throw new JsonParseException(parser, "nested deeper than " + MAX_DEPTH + " levels");
        }
        YamlNode node = switch (parser.currentToken()) {
            case START_OBJECT -> mapping(place, path);
            case START_ARRAY -> {
                List<YamlNode> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(path));
                }
                yield new YamlNode.Sequence(place, items);
            }
            case VALUE_NULL -> new YamlNode.Scalar(place, null, null);
            case VALUE_TRUE -> new YamlNode.Scalar(place, parser.getText(), true);
            case VALUE_FALSE -> new YamlNode.Scalar(place, parser.getText(), false);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                new YamlNode.Scalar(place, parser.getText(), parser.getNumberValue());
            default -> text(place, path);
        };
        depth--;
        return node;
    }

    private YamlNode.Mapping mapping(SettingPlace place, String path) throws IOException {
        YamlNode.Mapping mapping = new YamlNode.Mapping(place);
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            String full = path.isEmpty() ? key : path + "." + key;
            SettingPlace at = here();
            parser.nextToken();
            YamlNode.Entry first = mapping.entries().putIfAbsent(key, new YamlNode.Entry(at, value(full)));
            if (first != null) {
                problems.add(
                        at,
                        full,
                        "is written twice",
                        "the first one is on line " + first.key().line()
                                + (first.value() instanceof YamlNode.Mapping ? ", so move these keys there" : ""));
            }
        }
        return mapping;
    }

    /** Jackson returns an alias as the text of its name. */
    private YamlNode text(SettingPlace place, String path) throws IOException {
        if (parser.isCurrentAlias()) {
            problems.add(place, path, "YAML aliases (*name) are not supported", "write the value out");
            return new YamlNode.Scalar(place, null, null);
        }
        return new YamlNode.Scalar(place, parser.getText(), parser.getText());
    }

    private SettingPlace here() {
        return place(file, parser.currentTokenLocation());
    }

    private static SettingPlace place(String file, JsonLocation at) {
        return at == null
                ? SettingPlace.file(file, 1, 1)
                : SettingPlace.file(file, Math.max(1, at.getLineNr()), Math.max(1, at.getColumnNr()));
    }

    /** The message contains the place where the context began and then that of the problem. */
    private static SettingPlace place(String file, JsonProcessingException fault) {
        SettingPlace place = place(file, fault.getLocation());
        Matcher named = PLACE.matcher(String.valueOf(fault.getOriginalMessage()));
        while (named.find()) {
            place = SettingPlace.file(file, Integer.parseInt(named.group(1)), Integer.parseInt(named.group(2)));
        }
        return place;
    }

    /** The message contains the context, the problem and, indented, lines of the file, which can contain a secret. */
    private static String reason(JsonProcessingException fault) {
        List<String> lines = String.valueOf(fault.getOriginalMessage())
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                .limit(2)
                .toList();
        String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1).replaceFirst("[.] [(].*", "");
        return last.isBlank() ? "" : ": " + Text.clean(Text.cut(last, 120));
    }
}
