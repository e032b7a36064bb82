package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.rules.update.DefaultFiles;
import io.tocsin.cli.rules.update.Installation;
import io.tocsin.cli.rules.update.UpdatePlan;
import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import io.tocsin.cli.rules.update.UpdatePlan.Outcome;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * Prints the files of {@code rules update}, then how it has ended, and last what the user has to do. There is a method for each end, which
 * returns the exit code.
 *
 * @param recordings the folder of the user's recordings
 * @param idleRules the rules that do nothing after the update, because a file that they need stays behind
 */
record UpdateReport(
        Reply reply,
        Installation site,
        DefaultFiles defaults,
        UpdatePlan plan,
        Path recordings,
        List<RuleProblem> idleRules) {
    /** More unedited or deleted files of one outcome are only counted, so that they do not bury the edited ones. */
    private static final int FILES_SHOWN = 10;

    /** One deleted route can fail hundreds of cases, so the rest is only counted. */
    private static final int FAILED_SHOWN = 5;

    int upToDate() {
        String rest = plan.kept().isEmpty() ? "" : "apart from the files below";
        return print(
                document("unchanged", List.of()), false, null, () -> reply.done("the defaults are up to date", rest));
    }

    int updated(List<RuleProblem> failedCases, Path copies) {
        ObjectNode document = document("updated", lines(failedCases)).put("copies", copies.toString());
        return print(document, false, copies.resolve("differences"), () -> {
            reply.done(
                    "updated " + Text.counted(plan.changes().size(), "file"),
                    "(the former ones are in " + copies + ")");
            printFailed(failedCases);
        });
    }

    int dryRun(List<RuleProblem> failedCases, Path updated, Path former) {
        return print(document("dry_run", lines(failedCases)).put("new_rules", updated.toString()), true, null, () -> {
            printFailed(failedCases);
            reply.line("Nothing was changed. Without --dry-run, this updates "
                    + Text.counted(plan.changes().size(), "file") + ".");
            reply.line("To compare the new rules with yours on your recordings, run:");
            reply.line("  ./tocsin replay --rules " + updated + " --against " + former + " " + recordings);
        });
    }

    int behind(List<String> files) {
        return refused(
                "these files differ from the shared rules",
                files.stream()
                        .map(name -> site.rules().resolve(name).toString())
                        .toList(),
                "Run \"tocsin rules pull\", and then the update again. If this is an edit of yours that",
                "is not active yet, \"tocsin reload\" says why.");
    }

    int failsCheck(List<String> errors, Path updated) {
        return refused(
                "the result would fail \"tocsin check\"",
                errors,
                "Correct your file, or give up an edit with --take FILE, and run the update again.",
                "The rules that were checked are in " + updated + ".");
    }

    int breaksGuards(List<RuleProblem> guards, Path updated) {
        return refused(
                "the new defaults would break a rule guard",
                lines(guards),
                "To keep what the guard expects, add the limit exception that CHANGELOG.md gives for this alert.",
                "Otherwise change or delete the guard. Then run the update again. This shows the details:",
                "  ./tocsin test --rules " + updated + " "
                        + updated.resolve(guards.get(0).file()));
    }

    private int refused(String why, List<String> problems, String... advice) {
        reply.print(document("refused", problems).put("error", why), List.of(), () -> {
            printFiles(false);
            printKept(null);
        });
        reply.warn("Nothing was changed, as " + why + ":");
        problems.forEach(problem -> reply.warn("  " + problem));
        List.of(advice).forEach(reply::warn);
        return Exit.NEGATIVE;
    }

    /** @param differences the folder for those of the kept files; null for a temporary one */
    private int print(ObjectNode document, boolean allChanges, Path differences, Runnable end) {
        reply.print(document, plan.changes().stream().map(this::path).toList(), () -> {
            printFiles(allChanges);
            end.run();
            printKept(differences);
        });
        return 0;
    }

    private void printKept(Path differences) {
        if (!idleRules.isEmpty()) {
            reply.line("");
            reply.line("These rules depend on a default file that you do not have in its present version:");
            idleRules.forEach(rule -> reply.line("  " + site.rules() + "/" + rule));
        }
        new KeptFilesText(reply, site, defaults, plan, differences).print();
    }

    private void printFailed(List<RuleProblem> cases) {
        if (!cases.isEmpty()) {
            reply.line("These cases fail when the new defaults run together with your files:");
            lines(cases).stream().limit(FAILED_SHOWN).forEach(line -> reply.line("  " + line));
            if (cases.size() > FAILED_SHOWN) {
                reply.line("  and " + (cases.size() - FAILED_SHOWN) + " more");
            }
            reply.line("After the update, \"tocsin test\" shows why. A running Tocsin may keep its former rules");
            reply.line("until you adapt these cases or run \"tocsin reload --force\".");
        }
    }

    /** Leaves out the kept files, which come last. */
    private void printFiles(boolean allChanges) {
        List<Entry> kept = plan.kept();
        for (Outcome outcome : Outcome.values()) {
            List<Entry> files = plan.with(outcome).stream()
                    .filter(file -> outcome != Outcome.PAIRED && !kept.contains(file))
                    .toList();
            boolean edited = outcome == Outcome.MERGED || outcome == Outcome.EDITED;
            if (edited || files.size() <= FILES_SHOWN || allChanges && outcome.changes()) {
                files.forEach(file -> reply.line(verb(outcome) + path(file) + remark(outcome)));
            } else {
                reply.line(verb(outcome) + files.size() + " files"
                        + (outcome == Outcome.DELETED
                                ? " that count as deleted; -o json lists them, and \"tocsin init\" writes them"
                                : ""));
            }
        }
    }

    private static String verb(Outcome outcome) {
        return switch (outcome) {
            case REPLACED -> "replace    ";
            case MERGED -> "merge      ";
            case ADDED -> "add        ";
            case REMOVED -> "remove     ";
            case EDITED, PAIRED -> "keep       ";
            case DELETED -> "leave out  ";
        };
    }

    private static String remark(Outcome outcome) {
        return switch (outcome) {
            case MERGED -> ", keeping your edit";
            case REMOVED -> ", which is no longer a default";
            case EDITED -> ", which has your edit and all our changes";
            case DELETED -> ", which counts as deleted; --take brings it back";
            case REPLACED, ADDED, PAIRED -> "";
        };
    }

    private ObjectNode document(String result, List<String> problems) {
        ObjectNode document = Json.object().put("result", result);
        problems.forEach(document.putArray("problems")::add);
        ArrayNode warnings = document.putArray("warnings");
        idleRules.forEach(rule -> warnings.add(site.rules() + "/" + rule));
        ArrayNode files = document.putArray("files");
        for (Entry one : plan.entries()) {
            // scripts know a file that is written anew as replaced
            boolean merged = one.outcome() == Outcome.MERGED;
            ObjectNode file = files.addObject()
                    .put("file", path(one))
                    .put(
                            "outcome",
                            (merged ? Outcome.REPLACED : one.outcome()).name().toLowerCase(Locale.ROOT))
                    .put("merged", merged);
            List<String> difference = one.outcome() == Outcome.EDITED ? KeptFilesText.fromDefault(one) : List.of();
            difference.forEach(file.putArray("diff")::add);
            if (one.merge() != null) {
                file.put("not_merged_because", one.merge().objection());
                KeptFilesText.siteEdit(one).forEach(file.putArray("your_edit")::add);
                KeptFilesText.ourEdit(one).forEach(file.putArray("our_edit")::add);
                one.merge().doubts().forEach(file.putArray("in_doubt")::add);
                ArrayNode bases = file.putArray("bases");
                plan.basesOf(one).forEach(base -> bases.add(defaults.releaseName(one.name(), base)));
            }
        }
        return document;
    }

    private List<String> lines(List<RuleProblem> problems) {
        return problems.stream()
                .map(one -> site.rules().resolve(one.file()) + ":" + one.line() + ": " + one.what())
                .toList();
    }

    private String path(Entry file) {
        return site.path(file.name()).toString();
    }
}
