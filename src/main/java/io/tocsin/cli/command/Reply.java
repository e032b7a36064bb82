package io.tocsin.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.LineBreaks;
import io.tocsin.cli.output.Table;
import io.tocsin.cli.output.Terminal;
import io.tocsin.model.Text;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Prints the result of a command: a document with {@code -o json}, else ids with {@code --quiet}, else text for people.
 * Results go to stdout, remarks to stderr. Control characters in ids, lines and remarks are escaped here. Colours are
 * control characters too, so the caller escapes the parts of a {@link #styled} line.
 */
public record Reply(Terminal terminal, Output output) {
    private static final int PIPE_WIDTH = 80;
    private static final int MIN_WIDTH = 40;

    /** Prints a result in the selected form; {@code text} prints it for people. */
    public void print(JsonNode document, List<String> ids, Runnable text) {
        print(() -> document, ids, text);
    }

    /** The same with a document that is built on demand, as loading the JSON library delays a short command. */
    public void print(Supplier<JsonNode> document, List<String> ids, Runnable text) {
        if (output.json()) {
            styled(Json.pretty(document.get()));
        } else if (output.quiet()) {
            ids.forEach(this::line);
        } else {
            text.run();
        }
    }

    /** Prints a result whose text is needed with {@code --quiet} too. */
    public void print(Supplier<JsonNode> document, Runnable text) {
        if (output.json()) {
            styled(Json.pretty(document.get()));
        } else {
            text.run();
        }
    }

    /**
     * Prints a list.
     *
     * @param none what people read instead of an empty table
     * @return the exit code: 1 for an empty list
     */
    public int list(JsonNode document, List<String> ids, String none, Supplier<Table> table) {
        print(document, ids, ids.isEmpty() ? () -> warn(none) : () -> table(table.get()));
        return ids.isEmpty() ? Exit.NEGATIVE : 0;
    }

    /** Prints one event of a stream as one line in each form; {@code text} returns it for people, with colours. */
    public void event(JsonNode document, List<String> ids, Supplier<String> text) {
        if (output.json()) {
            styled(Json.line(document));
        } else {
            print(document, ids, () -> styled(text.get()));
        }
    }

    /** Prints something with an {@code id} that was changed; people read the line of {@link #done}. */
    public void changed(JsonNode document, String verb, String details) {
        print(document, List.of(Json.text(document, "id")), () -> done(verb, details));
    }

    /** Prints an alert that was changed; {@code how} follows its id, type and subject. */
    public void changedAlert(JsonNode alert, String verb, String how) {
        changed(alert, verb, AlertTable.title(alert) + "  " + how);
    }

    /** Prints a line that confirms a change, such as {@code ✅ expired 3f2a}. */
    public void done(String verb, String details) {
        styled(ansi().green("✅ " + Text.clean(verb)) + " " + Text.clean(details));
    }

    /** Prints a line without colours. */
    public void line(String text) {
        terminal.out().println(Text.clean(text));
    }

    /** Prints a line as it is. */
    public void styled(String line) {
        terminal.out().println(line);
    }

    /** Prints a line, which may have colours, in as many lines as {@link #textWidth} requires. */
    public void fitted(String line) {
        LineBreaks.fit(line, textWidth()).forEach(this::styled);
    }

    /** The columns for a text that is meant to be read: those of the terminal, and for a pipe {@code COLUMNS} or 80. */
    public int textWidth() {
        String columns = terminal.env("COLUMNS", "");
        return terminal.outIsTerminal()
                ? terminal.width()
                : columns.matches("\\d{1,5}") ? Math.max(MIN_WIDTH, Integer.parseInt(columns)) : PIPE_WIDTH;
    }

    /** Prints a table; only a terminal cuts its last column. */
    public void table(Table table) {
        table(table, (column, cell) -> cell);
    }

    /** The same with colours: {@code cell} formats a padded cell, given its column number. */
    public void table(Table table, BiFunction<Integer, String, String> cell) {
        table.lines(width(), ansi(), cell).forEach(this::styled);
    }

    /** Prints a remark, unless {@code --quiet} is given. */
    public void note(String text) {
        if (!output.quiet()) {
            warn(text);
        }
    }

    /** Prints a remark, also with {@code --quiet}. */
    public void warn(String text) {
        terminal.err().println(Text.clean(text));
    }

    /** Prints a table of commands and their purposes as a remark. */
    public void nextSteps(Table steps) {
        if (!output.quiet()) {
            terminal.err().println();
            steps.lines(0, ansi(), (column, cell) -> column == 1 ? ansi().faint(cell) : cell)
                    .forEach(terminal.err()::println);
        }
    }

    /** The style for standard output, which is plain when colours are off. */
    public AnsiStyle ansi() {
        return output.ansi(terminal);
    }

    /** The columns that a line may fill; 0 for no limit. */
    public int width() {
        return terminal.outIsTerminal() ? terminal.width() : 0;
    }
}
