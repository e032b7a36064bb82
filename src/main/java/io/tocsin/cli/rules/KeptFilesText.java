package io.tocsin.cli.rules;

import io.tocsin.cli.command.Reply;
import io.tocsin.cli.rules.update.DefaultFiles;
import io.tocsin.cli.rules.update.Installation;
import io.tocsin.cli.rules.update.UpdatePlan;
import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Prints the end of {@code rules update}: each file that stays without our changes, why, and the command that settles it. */
final class KeptFilesText {
    /** More rules and rows in doubt are only counted, as the differences have them all. */
    private static final int DOUBTS_SHOWN = 8;

    private final Reply reply;
    private final Installation site;
    private final DefaultFiles defaults;
    private final UpdatePlan plan;

    /** Where the differences are written; null until a temporary folder is needed. */
    private Path folder;

    /** @param folder for the differences; null for a temporary one */
    KeptFilesText(Reply reply, Installation site, DefaultFiles defaults, UpdatePlan plan, Path folder) {
        this.reply = reply;
        this.site = site;
        this.defaults = defaults;
        this.plan = plan;
        this.folder = folder;
    }

    static List<String> fromDefault(Entry file) {
        return RulesDiffCommand.lines("shipped/" + file.name(), file.name(), file.shipped(), file.present());
    }

    static List<String> siteEdit(Entry file) {
        return RulesDiffCommand.lines(
                "base/" + file.name(), file.name(), file.merge().base(), file.present());
    }

    static List<String> ourEdit(Entry file) {
        return RulesDiffCommand.lines(
                "base/" + file.name(), "shipped/" + file.name(), file.merge().base(), file.shipped());
    }

    void print() {
        List<Entry> kept = plan.kept();
        if (kept.isEmpty()) {
            return;
        }
        reply.line("");
        reply.line(
                Text.counted(kept.size(), "file") + (kept.size() == 1 ? " stays" : " stay") + " without our changes:");
        for (Entry file : kept) {
            reply.line("");
            reply.line(path(file) + ", as " + reason(file) + ".");
            String heldBack = plan.heldBackBy(file).stream().map(this::path).collect(Collectors.joining(", "));
            if (!heldBack.isEmpty()) {
                reply.line("  These can only change together with it: " + heldBack);
            }
            printDifferences(file);
            if (file.merge() != null && !file.merge().doubts().isEmpty()) {
                printDoubts(file);
            } else {
                reply.line("  " + purposeOfTaking(file) + ":");
                reply.line("    ./tocsin rules update --take " + path(file));
            }
        }
    }

    private static String reason(Entry file) {
        if (file.merge() != null) {
            return file.merge().objection();
        }
        if (file.present() == null) {
            return "you have deleted it";
        }
        return file.shipped() == null
                ? "you have edited it, and it is no longer a default"
                : "it seems to be a file of your own with the name of a default";
    }

    private static String purposeOfTaking(Entry file) {
        if (file.present() == null) {
            return "To get it, run";
        }
        if (file.shipped() == null) {
            return "Move what you still need to a file of your own, and then remove it with";
        }
        return file.merge() == null
                ? "Give your file another name, and then get ours with"
                : "Take the default, and then make your edit again";
    }

    private void printDoubts(Entry file) {
        List<String> doubts = file.merge().doubts();
        reply.line("  In doubt:");
        doubts.stream().limit(DOUBTS_SHOWN).forEach(doubt -> reply.line("    " + doubt));
        if (doubts.size() > DOUBTS_SHOWN) {
            reply.line("    and " + (doubts.size() - DOUBTS_SHOWN) + " more");
        }
        List<String> bases = plan.basesOf(file);
        for (int at = bases.size() - 1; at >= 0; at--) {
            String release = defaults.releaseName(file.name(), bases.get(at));
            reply.line(
                    at == bases.size() - 1
                            ? "  If you have deleted or changed these yourself, this keeps them so:"
                            : "  If your file is from the older release " + release
                                    + ", this brings what we have changed since:");
            reply.line("    ./tocsin rules update --base " + path(file) + "=" + release);
        }
    }

    private void printDifferences(Entry file) {
        try {
            if (file.merge() == null) {
                write("From ours to yours: ", file.name() + ".diff", fromDefault(file));
            } else {
                write("Your edit:  ", file.name() + ".yours.diff", siteEdit(file));
                write("Our change: ", file.name() + ".ours.diff", ourEdit(file));
            }
        } catch (IOException fault) {
            reply.line("  The differences cannot be written, but -o json has them: " + FileErrors.text(fault));
        }
    }

    private void write(String label, String name, List<String> lines) throws IOException {
        if (!lines.isEmpty()) {
            folder = folder == null ? Files.createTempDirectory("tocsin-differences-") : folder;
            Files.createDirectories(folder.resolve(name).getParent());
            reply.line("  " + label + Files.write(folder.resolve(name), lines));
        }
    }

    private String path(Entry file) {
        return site.path(file.name()).toString();
    }
}
