package io.tocsin.cli.sources;

import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.sources.add.Address;
import io.tocsin.cli.sources.add.ConfigEdit;
import io.tocsin.cli.sources.add.HostRemains;
import io.tocsin.cli.sources.add.Outcome;
import io.tocsin.cli.sources.add.PersonRemoval;
import io.tocsin.cli.sources.add.Removal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code remove}. */
@Command(
        name = "remove",
        description = {
            "Stop watching hosts and pages, or remove a receiver or a person.",
            "Takes their targets and probes out of the configuration, and a running Tocsin resolves their alerts."
                    + " Exits with 1 if one was not found, or is still named elsewhere."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin remove web-3 https://old.example.org",
            "  ./tocsin remove db-1:9187 --dry-run",
            "  ./tocsin remove --receiver ntfy",
            "  ./tocsin remove --person bob"
        })
public final class RemoveCommand extends EditCommand {
    @Parameters(
            paramLabel = "HOST|URL",
            description = "Hosts, HOST:PORT for one exporter, and URLs. None, or -, reads them from standard input.")
    private List<String> words = List.of();

    @Option(names = "--receiver", paramLabel = "NAME", description = "Receiver to remove.")
    private String receiver;

    @Option(
            names = "--person",
            paramLabel = "NAME",
            description =
                    "Person to take out of the rotas, with the receivers that serve nobody else. Withdraws their acknowledgements.")
    private String person;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() throws IOException {
        if (person != null) {
            return removePerson();
        }
        List<Address> addresses = receiver != null && words.isEmpty() ? List.of() : addresses(words);
        ConfigEdit edit = open();
        Removal removal = new Removal(edit);
        HostRemains remains = new HostRemains(edit, member(edit));
        List<Outcome> outcomes = new ArrayList<>();
        addresses.forEach(address -> outcomes.add(removal.remove(address, remains)));
        if (receiver != null) {
            outcomes.add(removal.removeReceiver(receiver));
        }
        return finish(edit, outcomes);
    }

    private int removePerson() {
        if (receiver != null || !words.isEmpty()) {
            throw Exit.failure("--person needs a command of its own, without hosts, URLs and --receiver");
        }
        ConfigEdit edit = open();
        String by = actor.name(terminal);
        PersonRemoval removal = new PersonRemoval(edit, person);
        int code = finish(
                edit, List.of(removal.remove(member(edit), terminal.clock().instant())));
        boolean handedOn = dryRun || removal.acks().handOn(active, by, reply);
        print(removal.summary(), edit, code);
        return handedOn ? code : Exit.NEGATIVE;
    }
}
