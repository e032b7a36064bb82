package io.tocsin;

import io.tocsin.cli.Cli;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.cli.rules.replay.Replay;
import io.tocsin.cli.rules.test.TestRun;
import io.tocsin.cli.run.check.RotaComparison;
import io.tocsin.cli.run.check.RuleCheck;
import io.tocsin.config.Kinds;
import io.tocsin.evaluate.cache.RuleCache;
import io.tocsin.notify.part.MessagePreview;
import io.tocsin.platform.execute.CommandRun;
import io.tocsin.platform.log.LogOutput;
import java.net.InetAddress;

/** The entry point: runs a command line with the services of the product. */
public final class Main {
    private Main() {}

    /** Runs one command and exits with its code. */
    public static void main(String[] args) {
        LogOutput.keepOutOfOutput();
        CommandRun.avoidSpawnHelper();
        RuleCache.useFolderOfUser(System.getenv());
        System.exit(Cli.run(args, Terminal.system(), services()));
    }

    /** The services as lambdas, so that a command loads only the classes that it uses; help and client commands stay fast. */
    static ProductServices services() {
        return new ProductServices(
                (settings, warnings, output) -> ApplianceProcess.run(settings, warnings, output),
                (folder, alone) -> RuleCheck.check(folder, alone),
                (options, terminal, output) -> TestRun.run(options, terminal, output),
                (options, terminal, output) -> Replay.run(options, terminal, output),
                (receivers, alert, now) -> MessagePreview.of(Kinds.RECEIVERS, receivers, alert, now),
                (settings, recipients, now) -> RotaComparison.of(settings, recipients, now),
                name -> InetAddress.getAllByName(name));
    }
}
