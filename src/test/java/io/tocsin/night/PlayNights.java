package io.tocsin.night;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Plays nights on one thread without Maven, prints a line for each violation, and exits with 1 if there was one. */
@CommandLine.Command(name = "PlayNights")
final class PlayNights implements Callable<Integer> {
    @Parameters(
            arity = "1..*",
            paramLabel = "NIGHTS",
            description =
                    "A seed, a range such as 1-500, a file, a folder, the histories of a small site such as hours:4, or one such as hours.disk-ack.")
    private List<String> nights;

    @Option(names = "--kind", description = "The generator for seeds: ${COMPLETION-CANDIDATES}.")
    private NightKind kind = NightKind.MIXED;

    @Option(names = "--shrink", description = "Shrink each failing night into target/nights.")
    private boolean shrink;

    @Option(names = "--print", description = "Print the messages, and the changes of alerts.")
    private boolean print;

    @Option(
            names = "--transcripts",
            paramLabel = "FOLDER",
            description = "Write the messages of each night, for diff -r.")
    private Path transcripts;

    @Option(
            names = "--save",
            paramLabel = "FOLDER",
            description = "Write each night as data, with the messages that its people chose.")
    private Path saved;

    private final Simulation simulation = new Simulation();
    private int played;
    private int failed;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new PlayNights())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        try (simulation) {
            for (String some : nights) {
                if (some.matches("\\d+(-\\d+)?")) {
                    String[] ends = some.split("-");
                    LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]))
                            .forEach(seed -> play(kind.nameOf(seed), kind.night(seed)));
                } else if (some.matches("\\w+:\\d")) {
                    String[] parts = some.split(":");
                    site(parts[0]).nights(Integer.parseInt(parts[1])).forEach(this::play);
                } else if (some.matches("\\w+\\.[\\w-]+")) {
                    play(
                            some,
                            site(some.split("\\.")[0])
                                    .nights(some.split("-").length)
                                    .get(some));
                } else {
                    NightFile.below(Path.of(some)).forEach(file -> play(NightFile.name(file), NightFile.read(file)));
                }
            }
        }
        System.out.printf("%d nights played, %d failed%n", played, failed);
        return failed == 0 ? 0 : 1;
    }

    private static SmallSite site(String name) {
        return SmallSite.valueOf(name.toUpperCase(Locale.ROOT));
    }

    private void play(String name, Night night) {
        played++;
        try {
            Transcript transcript = simulation.play(night);
            show(name, night, transcript);
            List<Violation> violations = Invariant.violations(night, transcript);
            violations.forEach(one -> System.out.println("FAILED " + name + ": " + one));
            if (shrink && !violations.isEmpty()) {
                System.out.println(FailureReport.write(
                        simulation, name, night, violations.get(0).kind()));
            }
            failed += violations.isEmpty() ? 0 : 1;
        } catch (IOException | RuntimeException fault) {
            failed++;
            System.out.println("FAILED " + name + ": it cannot be played: " + fault);
            fault.printStackTrace();
        }
    }

    private void show(String name, Night night, Transcript transcript) throws IOException {
        if (print) {
            System.out.print("== " + name + "\n" + TranscriptText.withAlerts(transcript));
        }
        if (transcripts != null) {
            Files.writeString(
                    Files.createDirectories(transcripts).resolve(name + ".txt"), TranscriptText.of(transcript));
        }
        if (saved != null) {
            Night pinned = night.without(Event.Chosen.class).with(transcript.chosen);
            Files.writeString(
                    Files.createDirectories(saved).resolve(name + NightFile.SUFFIX), NightFile.text(pinned, name));
        }
    }
}
