package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.rules.update.merge.Conflict;
import io.tocsin.cli.rules.update.merge.FileMerge;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Edits each released version of each rule file and table, and merges it with the version that followed. */
@Slow
class ReleasedVersionsTest {
    /** A limit or a hold in a rule or a row, with the text before it that says what it is. */
    private static final Pattern VALUE = Pattern.compile(
            "(?m)(holdFor\\(\"|quietFor\\(\"|limit\\(|^(?!#).*,(?:max|min),)(\\d++(?:\\.\\d++)?+[a-z]*+)");

    private static final String OWN_VALUE = "987654";

    private int merged;
    private int conflicts;

    /** Judges a merge from one version to the next. */
    @FunctionalInterface
    private interface Trial {
        void run(String name, String base, String ours) throws Conflict;
    }

    private static void forEachChange(Trial trial) throws IOException, Conflict {
        DefaultFiles defaults = DefaultFiles.shipped();
        for (String name : defaults.names()) {
            List<String> versions = name.matches(".*\\.(drl|csv)") ? defaults.versions(name) : List.of();
            for (int at = 1; at < versions.size(); at++) {
                trial.run(name, defaults.text(name, versions.get(at - 1)), defaults.text(name, versions.get(at)));
            }
        }
    }

    @Test
    void commentOfTheSiteAfterAnyLineNeverConflictsAndChangesNoCode() throws Exception {
        forEachChange((name, base, ours) -> {
            String comment = name.endsWith(".csv") ? "# mine " : "// mine ";
            StringBuilder site = new StringBuilder();
            int count = 0;
            for (String line : base.lines().toList()) {
                boolean inComment = line.strip().matches("/?\\*.*") && !line.endsWith("*/");
                site.append(line)
                        .append(inComment ? "" : "\n" + comment + count++ + ".")
                        .append("\n");
            }
            FileMerge file = new FileMerge(name);
            String result = file.merged(base, site.toString(), ours, Set.of());

            assertThat(file.differences(ours, result)).as(name).isEmpty();
            for (int number = 0; number < count; number++) {
                assertThat(result).as(name).containsOnlyOnce(comment + number + ".");
            }
        });
    }

    @Test
    void changedValueConflictsOrIsAllThatDiffersFromOurs() throws Exception {
        forEachChange(
                (name, base, ours) -> VALUE.matcher(base).results().forEach(value -> edit(name, base, ours, value)));
        assertThat(merged).as("merged, beside %d conflicts", conflicts).isGreaterThan(3 * conflicts);
    }

    private void edit(String name, String base, String ours, MatchResult value) {
        String site = base.substring(0, value.start(2)) + OWN_VALUE + base.substring(value.end(2));
        try {
            String result = new FileMerge(name).merged(base, site, ours, Set.of());
            merged++;
            assertThat(result).as(name).containsOnlyOnce(OWN_VALUE);
            assertThat(new FileMerge(name).differences(ours, result.replace(OWN_VALUE, value.group(2))))
                    .as(name + ": " + value.group())
                    .isEmpty();
            if (name.endsWith(".drl")) {
                assertThat(result).as(name).contains(value.group(1) + OWN_VALUE);
            }
        } catch (Conflict conflict) {
            conflicts++;
        }
    }
}
