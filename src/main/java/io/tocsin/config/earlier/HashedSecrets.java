package io.tocsin.config.earlier;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tocsin.model.Sha256;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Completes an earlier release's copy of the configuration that was last in force. Such a copy has only the length and a salted hash of each secret, by
 * which the secret is found in the edited file, even if that is no valid YAML.
 */
public final class HashedSecrets {
    private static final String LENGTH = "length";

    private final Path edited;

    /** The text of the file, followed by its values without their quoting; null until it is needed. */
    private String text;

    /** @param edited the configuration file as it is now */
    public HashedSecrets(Path edited) {
        this.edited = edited;
    }

    /** Whether a node stands for a secret. Nothing else in a copy has a number, as values are copied as text. */
    public static boolean isHashed(JsonNode json) {
        return json.path(LENGTH).isInt();
    }

    /** Replaces the hashes in a tree by their secrets, as far as the edited file has them. */
    public JsonNode restored(JsonNode json) {
        if (isHashed(json)) {
            return find(json);
        }
        if (json instanceof ObjectNode keys) {
            keys.properties().forEach(key -> key.setValue(restored(key.getValue())));
        } else if (json instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, restored(list.get(i)));
            }
        }
        return json;
    }

    /** The text with a length and a hash, where a word begins; the node itself if there is none. */
    private JsonNode find(JsonNode secret) {
        if (text == null) {
            text = read();
        }
        int length = Math.max(1, secret.path(LENGTH).asInt());
        String salt = secret.path("salt").asText();
        String wanted = secret.path("sha256").asText();
        for (int at = 0; at <= text.length() - length; at++) {
            boolean begins = !Character.isWhitespace(text.charAt(at))
                    && (at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1)));
            if (begins && Sha256.hex(salt + text.substring(at, at + length)).equals(wanted)) {
                return TextNode.valueOf(text.substring(at, at + length));
            }
        }
        return secret;
    }

    private String read() {
        byte[] content;
        try {
            content = YamlReader.bytes(edited);
        } catch (IOException gone) {
            return "";
        }
        StringBuilder all = new StringBuilder(FileText.beginning(content));
        // the start reports the mistakes of the file when it reads it as the configuration
        addValues(YamlReader.read(edited.toString(), content, (place, path, what, hint) -> {}), all);
        return all.toString();
    }

    private static void addValues(YamlNode node, StringBuilder all) {
        if (node instanceof YamlNode.Mapping keys) {
            keys.entries().values().forEach(entry -> addValues(entry.value(), all));
        } else if (node instanceof YamlNode.Sequence list) {
            list.items().forEach(item -> addValues(item, all));
        } else if (node instanceof YamlNode.Scalar value && value.text() != null) {
            all.append('\n').append(value.text());
        }
    }
}
