package io.tocsin.cli;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.connect.Connector;
import java.io.InputStream;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Runs command lines as a shell does and captures the output. */
public final class CliFixture {
    static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final CapturedTerminal paper = new CapturedTerminal();
    public final Map<String, String> env = new HashMap<>(Map.of("USER", "alice", "COLUMNS", "1000"));
    public boolean onTerminal;
    public int width = 100;
    /** What the user answers; null if the input is no terminal. */
    public InputStream keyboard;

    ProductServices.Appliance appliance = (settings, warnings, output) -> 0;
    public ProductServices.Rules rules = (folder, alone) -> new ProductServices.CheckResult(List.of(), 0, 0, List.of());
    public ProductServices.Scenarios scenarios = (options, terminal, output) -> 0;
    ProductServices.Replays replays = (past, terminal, output) -> 0;
    ProductServices.Previews previews = (receivers, alert, now) -> Map.of();
    ProductServices.Rotas rotas = (settings, recipients, now) -> Map.of();

    /** No name resolves, and no name server is asked. */
    public Connector.Resolver resolver = name -> {
        throw new UnknownHostException(name);
    };

    /** The result of a command line. */
    public record Result(int code, String out, String err) {}

    public Result run(String... args) {
        paper.clear();
        Terminal terminal = paper.terminal(env, onTerminal, width, Clock.fixed(NOW, ZoneOffset.UTC), keyboard);
        int code = Cli.run(args, terminal, services());
        return new Result(code, paper.out(), paper.err());
    }

    private ProductServices services() {
        return new ProductServices(appliance, rules, scenarios, replays, previews, rotas, resolver);
    }

    /** A new parser for a command line; without one, it has all commands. */
    CommandLine parser(String... args) {
        Terminal terminal = paper.terminal(env, false, width, Clock.fixed(NOW, ZoneOffset.UTC), null);
        return Cli.commands(args, terminal, services());
    }

    /** Runs a command against a fake member. */
    public Result ask(FakeApi api, String... args) {
        String[] all = Arrays.copyOf(args, args.length + 2);
        all[args.length] = "--url";
        all[args.length + 1] = api.url();
        return run(all);
    }
}
