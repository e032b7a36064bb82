package io.tocsin.cli.admin;

import io.tocsin.api.manual.Manual;
import io.tocsin.api.manual.ManualPage;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command {@code help}, which prints what {@code --help} does, a page of the manual, or the pages that fit some words. */
@Command(
        name = "help",
        description = {
            "Show the options of a command, or read and search the manual.",
            "The name of a command gives its options, and that of a page prints the page. Other words list the pages that"
                    + " fit best. Tocsin need not run."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin help handbook",
            "  ./tocsin help silence add",
            "  ./tocsin help forgot password",
            "  ./tocsin help guides/silence",
            "  ./tocsin help guides/silence#plan-maintenance",
            "  ./tocsin help README"
        })
public final class HelpCommand extends Subcommand {
    private static final int HITS = 5;
    private static final int HITS_AFTER_OPTIONS = 3;

    @Parameters(
            paramLabel = "WORD",
            description = "A command, a page, or words to search for. Default: list all commands.")
    private List<String> words = List.of();

    @Override
    protected int run() {
        CommandLine command = spec.root().commandLine();
        int named = 0;
        while (named < words.size() && command.getSubcommands().containsKey(words.get(named))) {
            command = command.getSubcommands().get(words.get(named++));
        }
        List<String> rest = words.subList(named, words.size());
        Optional<String> meant = rest.size() == 1
                ? DidYouMean.of(rest.get(0), command.getSubcommands().keySet())
                : Optional.empty();
        if (named > 0 && meant.isPresent()) {
            throw new UnmatchedArgumentException(command, rest);
        }
        // "help why 3f2a" asks about a command, and "help change my password" does not
        if (rest.isEmpty() || named > 0 && rest.stream().allMatch(HelpCommand::isArgument)) {
            command.usage(command.getOut(), command.getColorScheme());
            return 0;
        }
        Manual manual = new Manual();
        if (words.equals(List.of("handbook"))) {
            return print(manual.page(Manual.INDEX).orElseThrow(), "the-handbook");
        }
        String[] place = withoutPunctuation(String.join(" ", words)).split("#", 2);
        Optional<ManualPage> page = manual.page(place[0]);
        if (page.isPresent()) {
            return print(page.get(), place.length > 1 ? place[1] : "");
        }
        // "help add ntfy" may ask about either
        if (named > 1
                || named == 1 && rest.size() == 1 && command.getSubcommands().isEmpty()) {
            command.usage(command.getOut(), command.getColorScheme());
            manual.search(String.join(" ", words), HITS_AFTER_OPTIONS)
                    .forEach(hit -> reply.note(hit.title() + ": ./tocsin help " + place(hit)));
            return 0;
        }
        return search(manual, named > 0 ? Optional.of(String.join(" ", words.subList(0, named))) : meant);
    }

    private static boolean isArgument(String word) {
        return withoutPunctuation(word).chars().anyMatch(c -> !Character.isLetter(c) && c != '-' && c != '\'');
    }

    /** A name that was copied from a message may still have the end of its sentence. */
    private static String withoutPunctuation(String text) {
        int end = text.length();
        while (end > 0 && ".,;:?)]".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return text.substring(0, end);
    }

    private int print(ManualPage page, String anchor) {
        List<String> anchors =
                page.sections().stream().map(ManualPage.Section::anchor).toList();
        if (!anchor.isEmpty() && !page.hasHeading(anchor)) {
            throw Exit.negative("the page " + page.name() + " has no section " + Text.clean(Text.cut(anchor, 60))
                    + (anchors.isEmpty() ? "" : DidYouMean.hint(anchor, anchors)));
        }
        reply.print(
                () -> Json.object()
                        .put("page", page.name())
                        .put("title", page.title())
                        .put("markdown", page.markdown()),
                () -> page.lines(anchors.contains(anchor) ? anchor : "", this::typed)
                        .forEach(this::print));
        if (terminal.outIsTerminal() && !output.json()) {
            reply.note("");
            reply.note("./tocsin help NAME prints a page that is named in [brackets].");
        }
        return 0;
    }

    private void print(ManualPage.Line line) {
        switch (line.kind()) {
            case HEADING -> reply.styled(reply.ansi().bold(line.text()));
            case PROSE -> reply.fitted(line.text());
            case CODE -> reply.styled(line.text());
        }
    }

    /** @param command one that the words begin with or resemble */
    private int search(Manual manual, Optional<String> command) {
        String query = String.join(" ", words);
        List<Manual.Hit> hits = manual.search(query, HITS);
        reply.print(
                () -> Json.array(hits.stream()
                        .map(hit -> Json.object()
                                .put("page", place(hit))
                                .put("title", hit.title())
                                .put("excerpt", hit.excerpt()))
                        .toList()),
                hits.stream().map(this::place).toList(),
                () -> hits.forEach(this::print));
        if (hits.isEmpty()) {
            reply.warn("no page of the manual has \"" + Text.cut(query, 60)
                    + "\"; try other words, or ./tocsin help questions");
        }
        command.ifPresent(
                name -> reply.note("For the options of the command " + name + ", type ./tocsin help " + name));
        return hits.isEmpty() ? Exit.NEGATIVE : 0;
    }

    private void print(Manual.Hit hit) {
        String heading = hit.section().map(section -> " › " + section.heading()).orElse("");
        reply.fitted(reply.ansi().bold(hit.title() + heading));
        reply.fitted("  " + hit.excerpt());
        reply.styled("  " + reply.ansi().cyan("./tocsin help " + place(hit)));
        reply.line("");
    }

    private String place(Manual.Hit hit) {
        return hit.section().map(section -> hit.page() + "#" + section.anchor()).orElse(typed(hit.page()));
    }

    /** The page {@code rules} is typed as {@code rules.md}, because a command has its name. */
    private String typed(String page) {
        return spec.root().subcommands().containsKey(page) ? page + ".md" : page;
    }
}
