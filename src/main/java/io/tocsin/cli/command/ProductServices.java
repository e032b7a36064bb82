package io.tocsin.cli.command;

import io.tocsin.cli.output.Terminal;
import io.tocsin.config.Settings;
import io.tocsin.connect.Connector;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.Recipients;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The services of the product that commands use. The root package provides them; each is loaded on first use.
 *
 * @param appliance runs the appliance, for {@code run}
 * @param rules checks rules, for {@code check}
 * @param scenarios runs scenarios, for {@code test}
 * @param replays replays recorded telemetry, for {@code replay}
 * @param previews shows messages without sending them, for {@code notify preview}
 * @param rotas compares rotas with those in force, for {@code check}
 * @param resolver looks up the names of hosts, for {@code add}
 */
public record ProductServices(
        Appliance appliance,
        Rules rules,
        Scenarios scenarios,
        Replays replays,
        Previews previews,
        Rotas rotas,
        Connector.Resolver resolver) {

    /** Compares the rotas of a configuration with those in force. */
    @FunctionalInterface
    public interface Rotas {
        /**
         * Who would come instead of whom after a start, by the name of each rota that it changes. Changes nothing.
         *
         * @throws IOException if the store cannot be read
         */
        Map<String, String> changes(Settings settings, Recipients recipients, Instant now) throws IOException;
    }

    /** Runs the appliance. */
    @FunctionalInterface
    public interface Appliance {
        /**
         * Starts the appliance and returns when it has stopped.
         *
         * @param settings the configuration
         * @param warnings warnings about the configuration, a line each
         * @param output the format of the log
         * @return the exit code
         */
        int run(Settings settings, List<String> warnings, OutputOptions output) throws Exception;
    }

    /**
     * The output options of a command.
     *
     * @param colour whether to use ANSI colours on stdout
     * @param json whether to print JSON instead of text
     * @param quiet whether to print as little as possible
     */
    public record OutputOptions(boolean colour, boolean json, boolean quiet) {}

    /** Compiles and checks rules without running them. */
    @FunctionalInterface
    public interface Rules {
        /**
         * Checks a rules folder.
         *
         * @param alone whether to skip subfolders
         */
        CheckResult check(Path folder, boolean alone) throws Exception;
    }

    /**
     * The result of a check.
     *
     * @param problems the problems, with file names relative to the folder
     * @param files the number of rule files
     * @param rules the number of rules
     * @param references references to receivers and runbooks
     */
    public record CheckResult(List<RuleProblem> problems, int files, int rules, List<ExternalReference> references) {}

    /** Shows messages to receivers without sending them. */
    @FunctionalInterface
    public interface Previews {
        /**
         * The messages about an alert, by the name of the receiver.
         *
         * @param alert as the API describes it; null for a sample alert
         */
        Map<String, String> of(List<ReceiverSettings> receivers, JsonObject alert, Instant now);
    }

    /** Runs scenario files. */
    @FunctionalInterface
    public interface Scenarios {
        /**
         * Runs scenarios and prints the results.
         *
         * @param options what to run
         * @param terminal where to print
         * @param output the output options
         * @return the exit code
         */
        int run(TestOptions options, Terminal terminal, OutputOptions output) throws Exception;
    }

    /**
     * The options of {@code test}.
     *
     * @param paths scenario files or folders, at least one
     * @param rules the rules folder; null for the folder of the scenarios
     * @param cases texts of which a case's name must contain one; empty for all cases
     * @param junit a file or folder for JUnit XML; null for none
     * @param watch whether to rerun when a file changes
     * @param verbose whether to print the timeline of every case
     * @param config the configuration file whose mappings apply; null for that of the rules
     */
    public record TestOptions(
            List<Path> paths, Path rules, List<String> cases, Path junit, boolean watch, boolean verbose, Path config) {
        public TestOptions {
            paths = List.copyOf(paths);
            cases = List.copyOf(cases);
        }
    }

    /** Replays recorded telemetry. */
    @FunctionalInterface
    public interface Replays {
        /**
         * Replays telemetry and prints the result.
         *
         * @param options what to replay
         * @param terminal where to print
         * @param output the output options
         * @return the exit code
         */
        int run(ReplayOptions options, Terminal terminal, OutputOptions output) throws Exception;
    }

    /**
     * The options of {@code replay}.
     *
     * @param files recordings, folders of recordings, or files to import
     * @param rules the rules folder to evaluate
     * @param against the rules folder to compare with; null for none
     * @param html the file for an HTML report; null for none
     * @param stuckAfter how long one piece of work may take before its rule counts as stuck
     */
    public record ReplayOptions(List<Path> files, Path rules, Path against, Path html, Duration stuckAfter) {}
}
