package io.tocsin.bench.command;

import io.tocsin.cli.command.CommandGroup;
import picocli.CommandLine.Command;

/** {@code tocsin bench}. */
@Command(
        name = "bench",
        description = "Run benchmarks of this version on this machine.",
        footer = {"", "Example:", "  ./tocsin bench engine"})
final class BenchCommand extends CommandGroup {}
