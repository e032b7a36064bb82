package io.tocsin.cli.command;

import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Terminal;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that control the output of every command. */
public final class Output {
    /** Output formats. */
    enum Format {
        TABLE,
        JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** When colours are used. */
    enum Colour {
        AUTO,
        ALWAYS,
        NEVER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Parses {@code --output}. */
    static final class Formats implements ITypeConverter<Format> {
        @Override
        public Format convert(String word) {
            return oneOf(word, Format.values());
        }
    }

    /** Parses {@code --color}. */
    static final class Colours implements ITypeConverter<Colour> {
        @Override
        public Colour convert(String word) {
            return oneOf(word, Colour.values());
        }
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "table|json",
            defaultValue = "table",
            converter = Formats.class,
            description = "table, the default, is text for people; json is for programs.")
    private Format format;

    @Option(
            names = {"-q", "--quiet"},
            description = "Print only errors, and the ids of what is listed or changed. The log of run stays as it is.")
    private boolean quiet;

    @Option(
            names = "--color",
            paramLabel = "auto|always|never",
            defaultValue = "auto",
            converter = Colours.class,
            description = "When to use colours; auto: on a terminal, unless NO_COLOR is set. Default: auto.")
    private Colour colour;

    /** Takes each option that is not given from a parent command: {@code oncall -o json take 6h}. */
    void inherit(Output parent) {
        format = format == Format.TABLE ? parent.format : format;
        quiet |= parent.quiet;
        colour = colour == Colour.AUTO ? parent.colour : colour;
    }

    /** Whether to print JSON instead of text. */
    public boolean json() {
        return format == Format.JSON;
    }

    /** Whether to print as little as possible. */
    public boolean quiet() {
        return quiet;
    }

    AnsiStyle ansi(Terminal terminal) {
        return new AnsiStyle(colours(colour, terminal));
    }

    public ProductServices.OutputOptions options(Terminal terminal) {
        return new ProductServices.OutputOptions(colours(colour, terminal), json(), quiet);
    }

    /** Whether to colour help, which is printed before the options are parsed. */
    public static Ansi helpAnsi(String[] args, Terminal terminal) {
        Colour colour = Colour.AUTO;
        for (int i = 0; i < args.length; i++) {
            String value = args[i].startsWith("--color=")
                    ? args[i].substring("--color=".length())
                    : args[i].equals("--color") && i + 1 < args.length ? args[i + 1] : "";
            for (Colour each : Colour.values()) {
                colour = each.toString().equals(value) ? each : colour;
            }
        }
        return colours(colour, terminal) ? Ansi.ON : Ansi.OFF;
    }

    private static <T> T oneOf(String word, T[] allowed) {
        for (T each : allowed) {
            if (each.toString().equals(word)) {
                return each;
            }
        }
        throw new TypeConversionException(
                "allowed: " + Arrays.stream(allowed).map(Object::toString).collect(Collectors.joining(", ")));
    }

    private static boolean colours(Colour colour, Terminal terminal) {
        boolean wanted = terminal.env("NO_COLOR", "").isEmpty()
                && !terminal.env("TERM", "").equals("dumb");
        return colour == Colour.ALWAYS || (colour == Colour.AUTO && terminal.outIsTerminal() && wanted);
    }
}
