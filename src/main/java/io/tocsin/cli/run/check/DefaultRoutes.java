package io.tocsin.cli.run.check;

import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The default rules that name what an installation need not have: the receivers {@code slack} and {@code pagerduty}, and people to
 * escalate to.
 */
final class DefaultRoutes {
    private static final String RULES = "rules/";

    private DefaultRoutes() {}

    /** The receivers whose default rule is in a folder as it was shipped, apart from comments and layout. */
    static Set<String> uneditedIn(Path folder) {
        Set<String> files = uneditedFiles(folder, "routing");
        return DefaultRoute.NAMES.stream()
                .filter(receiver -> files.contains(file(receiver)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The default rules of escalation that are in a folder as they were shipped, such as {@code escalation/quorum_top.drl}. */
    static Set<String> uneditedEscalationsIn(Path folder) {
        return uneditedFiles(folder, "escalation");
    }

    private static Set<String> uneditedFiles(Path folder, String family) {
        Set<String> unedited = new TreeSet<>();
        try {
            for (Map.Entry<String, byte[]> shipped :
                    ShippedFiles.read(RULES + family).entrySet()) {
                String file = shipped.getKey().substring(RULES.length());
                Path own = folder.resolve(file);
                if (file.endsWith(".drl")
                        && Files.isRegularFile(own)
                        && code(Files.readAllBytes(own)).equals(code(shipped.getValue()))) {
                    unedited.add(file);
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

    /** Earlier releases had other comments, no annotation, and no escalation to the next person. */
    private static String code(byte[] file) throws IOException {
        return FileText.decode(file).replaceAll("(?s)/\\*.*?\\*/|@fallback|@optional|\"oncall/next\",|\\s", "");
    }
}
