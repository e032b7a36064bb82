package io.tocsin.cli;

import io.tocsin.evaluate.rules.ExternalReference;
import io.tocsin.model.FileText;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The default rules that route to {@code slack} and {@code pagerduty}, which most installations do not both have. */
final class DefaultRoutes {
    private static final Set<String> RECEIVERS = Set.of("slack", "pagerduty");

    private DefaultRoutes() {}

    /** The receivers whose default rule is in a folder as it was shipped, apart from comments and layout. */
    static Set<String> uneditedIn(Path folder) {
        Set<String> unedited = new TreeSet<>();
        try {
            Map<String, byte[]> shipped = ShippedFiles.read("rules/routing");
            for (String receiver : RECEIVERS) {
                Path own = folder.resolve(file(receiver));
                if (Files.isRegularFile(own)
                        && code(Files.readAllBytes(own)).equals(code(shipped.get("rules/" + file(receiver))))) {
                    unedited.add(receiver);
                }
            }
        } catch (IOException unreadable) {
            // the check of the rules reports the file, which counts as edited here
            return unedited;
        }
        return unedited;
    }

    /** Whether a reference is that of a default rule to one of these receivers. */
    static boolean names(ExternalReference reference, Set<String> receivers) {
        return receivers.contains(reference.name()) && reference.file().equals(file(reference.name()));
    }

    private static String file(String receiver) {
        return "routing/" + receiver + ".drl";
    }

    /** Earlier releases had other comments, and no annotation. */
    private static String code(byte[] file) throws IOException {
        return FileText.decode(file).replaceAll("(?s)/\\*.*?\\*/|@fallback|\\s", "");
    }
}
