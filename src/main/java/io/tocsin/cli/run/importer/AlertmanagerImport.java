package io.tocsin.cli.run.importer;

import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Translates the file of an Alertmanager and compares the result with it. Writes nothing, and calls no server. */
public final class AlertmanagerImport {
    /** The folder of the secrets, below the new one. */
    public static final String SECRETS = "secrets";

    private static final String TABLE = "routing/alertmanager";
    private static final String CAUSES = "rules/cause/alertmanager";

    private final Path file;
    private final Notes notes = new Notes();
    private final SourceNode source;
    private final Receivers receivers;
    private final SourceRoute root;
    private final Inhibitions inhibitions;
    private final DeadMansSwitches switches;

    /**
     * How much to compare.
     *
     * @param labelSets how many sets of labels are compared with the route tree; three for each route at least
     * @param amtool the program; null to do without
     * @param amtoolSets how many sets are compared with amtool, which runs once for each
     */
    public record Comparison(int labelSets, Path amtool, int amtoolSets) {}

    /**
     * Reads a file, and those that it names.
     *
     * @throws InvalidSourceException if it cannot be read, or is no configuration of an Alertmanager
     */
    public AlertmanagerImport(Path file) {
        this.file = file;
        source = SourceNode.read(file);
        receivers = new Receivers(source, file.toAbsolutePath().getParent(), notes);
        root = SourceRoute.readTree(
                source.get("route"), receivers.sourceNames(), new TimeIntervals(source, notes), notes);
        receivers.group(WebhookGroups.of(root));
        inhibitions = new Inhibitions(source.get("inhibit_rules"), notes);
        source.get("global").unread().forEach(value -> notes.add(value, "is not used"));
        notes.addUnread(source);
        switches = new DeadMansSwitches(root, source.get("receivers"), receivers, notes);
    }

    /**
     * Translates and compares.
     *
     * @param folder where the files will be; the configuration names the secrets by their absolute paths
     * @throws IOException if amtool cannot be run
     */
    public ImportResult translate(Path folder, Comparison comparison) throws IOException, InterruptedException {
        FlatRoutes rows = new FlatRoutes(root, receivers, notes);
        TableText text = new TableText(rows, switches);
        RouteFiles read = new RouteFiles(Map.of(TABLE + ".csv", text.text()));
        read.problems().stream()
                .filter(problem -> !problem.warning())
                .forEach(problem -> notes.add(
                        text.row(problem.line()).route().line(),
                        "correct its row, line " + problem.line() + " of the table: " + problem.what()));
        RouteProof proof = new RouteProof(root, rows, text, read.table());

        Map<String, String> files = new LinkedHashMap<>();
        files.put(
                "config/tocsin.yaml",
                "# The receivers of Alertmanager. tocsin config reference lists all other keys.\n"
                        + receivers.configuration(
                                folder.toAbsolutePath().normalize().resolve(SECRETS)));
        files.put(
                "config/trial.yaml",
                "# For running beside Alertmanager: every receiver only writes to the log.\n"
                        + receivers.trialConfiguration());
        files.put("rules/" + TABLE + ".csv", text.text());
        proof.scenario().ifPresent(scenario -> files.put("rules/" + TABLE + ".scenario.yaml", scenario));
        if (inhibitions.count() > 0) {
            files.put(CAUSES + ".drl", inhibitions.rules());
            files.put(CAUSES + ".scenario.yaml", inhibitions.scenario());
        }

        int routes = (int) root.all().count();
        List<Map<String, String>> labelSets = proof.draw(Math.max(comparison.labelSets, 3 * routes));
        List<ImportResult.Proof> proofs = new ArrayList<>(List.of(proof.withTree(labelSets)));
        List<String> remarks = new ArrayList<>();
        if (comparison.amtool != null) {
            try (Amtool amtool = new Amtool(comparison.amtool, file)) {
                if (!amtool.reads(source.get("route"), receivers.sourceNames())) {
                    remarks.add("amtool refuses these routes, so it was not compared; amtool check-config says why.");
                } else {
                    proofs.add(proof.withAmtool(amtool, proof.draw(comparison.amtoolSets)));
                    if (amtool.readsCopy()) {
                        remarks.add("amtool refuses the whole file, so it was given a copy with only the routes.");
                    }
                }
            }
        }
        if (!root.all().allMatch(SourceRoute::complete)) {
            remarks.add("Labels that can reach a route which is not translated were not compared.");
        }
        remarks.add(proof.ownAlerts());
        List<ImportResult.Unreached> unreached = rows.unreached().stream()
                .map(route -> new ImportResult.Unreached(route.line(), route.receiver()))
                .sorted(Comparator.comparingInt(ImportResult.Unreached::line))
                .toList();
        return new ImportResult(
                files, receivers.secrets(), summary(routes, rows), notes.all(), proofs, remarks, unreached);
    }

    private String summary(int routes, FlatRoutes rows) {
        List<String> names = receivers.sourceNames();
        int usable =
                names.stream().mapToInt(name -> receivers.usable(name).size()).sum();
        int all = names.stream().mapToInt(name -> receivers.all(name).size()).sum();
        return Text.counted(routes, "route") + " as " + Text.counted(rows.all().size(), "row") + ", " + usable + " of "
                + Text.counted(all, "integration") + " as receivers, " + inhibitions.count() + " of "
                + Text.counted(source.get("inhibit_rules").items().size(), "inhibition");
    }
}
