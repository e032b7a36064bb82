package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.sources.add.Address;
import io.tocsin.cli.sources.add.ButtonAddition;
import io.tocsin.cli.sources.add.ConfigEdit;
import io.tocsin.cli.sources.add.Outcome;
import io.tocsin.cli.sources.add.PersonAddition;
import io.tocsin.cli.sources.add.ProbeWishes;
import io.tocsin.cli.sources.add.ReceiverAddition;
import io.tocsin.cli.sources.add.Service;
import io.tocsin.cli.sources.add.SiteAddition;
import io.tocsin.cli.sources.add.TextWishes;
import io.tocsin.cli.sources.add.ZoneAddition;
import io.tocsin.model.Dependency;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.secret.Secret;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code add}. */
@Command(
        name = "add",
        description = {
            "Watch hosts and web pages, or connect a receiver.",
            "Finds the exporters of each host at their usual ports, adds a probe for each URL, and enters them in the"
                    + " configuration. Exits with 1 if one was not added.",
            "After ntfy, slack, teams, discord, mattermost, google-chat or apprise, the URL is that of a receiver;"
                    + " pagerduty takes its integration key. The receiver is added if it accepts a test message."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin add web-1 db-1 https://shop.example.org",
            "  ./tocsin add db-2 db-2:9188 --label team=db --dry-run",
            "  ./tocsin add https://shop.example.org --depends-on web-1,db-1",
            "  ./tocsin add ntfy https://ntfy.sh/tocsin-4fZ8kQ2mVx",
            "  ./tocsin add ntfy https://ntfy.sh/tocsin-9hT3wLp7Rc --person bob",
            "  ./tocsin add slack"
        })
public final class AddCommand extends EditCommand {
    private static final List<String> FOR_SITES = List.of(
            "--label",
            "--depends-on",
            "--timeout",
            "--port",
            "--starttls",
            "--status",
            "--contains",
            "--not-contains",
            "--ca");
    private static final List<String> FOR_RECEIVERS =
            List.of("--person", "--name", "--alerts", "--time-zone", "--allow-http", "--phone-url", "--no-test");

    @Parameters(
            paramLabel = "HOST|URL",
            description = "Hosts, HOST:PORT for an exporter at another port, and URLs; or a service and its URL."
                    + " What is missing, or -, is read from standard input.")
    private List<String> words = List.of();

    @Option(
            names = "--label",
            paramLabel = "NAME=VALUE",
            description = "Label of the hosts and pages, such as team=db; repeatable.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--depends-on",
            paramLabel = "NODES",
            description = "Nodes that the hosts and pages need, such as web-1,db-1. A fault there is then one message.")
    private List<String> dependsOn = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "4s",
            description = "How long a host may take to answer. Default: ${DEFAULT-VALUE}.")
    private String timeout;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Probe this TCP port of the hosts instead of looking for exporters, as for a printer.")
    private Integer port;

    @Option(
            names = "--starttls",
            paramLabel = "PROTOCOL",
            description = "Also watch the certificate of that port: smtp, imap or postgres.")
    private String starttls;

    @Option(
            names = "--status",
            paramLabel = "CODE",
            description = "Status that the pages must return, such as 401. Default: 200 to 299.")
    private Integer status;

    @Option(
            names = "--contains",
            paramLabel = "TEXT",
            description = "Text that the pages must contain, taken literally.")
    private String contains;

    @Option(
            names = "--not-contains",
            paramLabel = "TEXT",
            description = "Text that the pages must not contain, taken literally.")
    private String notContains;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            description = "PEM file with the authority that signs the certificates of the pages or the port.")
    private Path ca;

    @Option(
            names = "--person",
            paramLabel = "NAME",
            description =
                    "Make the receiver this person's contact method. Unless the person is in a rota or is manager,"
                            + " they join the rota oncall.")
    private String person;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the receiver. Default: its service, or such as bob-phone for a person.")
    private String name;

    @Option(
            names = "--alerts",
            paramLabel = "WHICH",
            description = "What the receiver gets: critical, critical_and_warnings or critical_and_daytime_warnings."
                    + " Default: the first for PagerDuty, the last for ntfy, else the second.")
    private String alerts;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "Where the receiver's reader lives, such as Europe/Vienna. Default: time_zone of the"
                    + " configuration, else for ntfy that of this machine.")
    private String zone;

    @Option(names = "--allow-http", description = "Let the receiver's URL be http://, which is not encrypted.")
    private boolean allowHttp;

    @Option(
            names = "--phone-url",
            paramLabel = "URL",
            description = "Where phones reach the ntfy server. Default: as Tocsin does.")
    private String phoneUrl;

    @Option(names = "--no-test", description = "Add the receiver without a test message.")
    private boolean noTest;

    @Override
    protected int run() throws IOException {
        Optional<Service> service = words.stream().findFirst().flatMap(Service::named);
        for (String option : service.isPresent() ? FOR_SITES : FOR_RECEIVERS) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw Exit.failure(option + " applies only to "
                        + (service.isPresent() ? "hosts and pages" : "a receiver, as in ./tocsin add ntfy URL"));
            }
        }
        return service.isPresent() ? addReceiver(service.get()) : addSites();
    }

    private int addSites() throws IOException {
        refuseServices();
        Duration limit = limit();
        List<Address> addresses = addresses(words);
        addresses.forEach(AddCommand::refuseUrlOfService);
        ConfigEdit edit = open();
        ProbeWishes wishes = new ProbeWishes(port, starttls, status, ca, new TextWishes(contains, notContains));
        List<Outcome> outcomes = new SiteAddition(edit, siteLabels(), limit, wishes.checked(addresses))
                .add(
                        addresses,
                        member(edit),
                        services.resolver(),
                        terminal.clock().instant());
        refuseMistypedService(addresses, outcomes);
        int code = finish(edit, outcomes);
        suggestDependencies(addresses, outcomes);
        if (edit.isChanged()
                && !dryRun
                && edit.loaded().settings().receivers().stream().allMatch(LogSettings.class::isInstance)) {
            reply.note("So far, alerts reach only the log. To get them on your phone: ./tocsin add ntfy URL");
        }
        return code;
    }

    private Map<String, String> siteLabels() {
        Map<String, String> all = new TreeMap<>(labels);
        if (dependsOn.isEmpty()) {
            return all;
        }
        String given = String.join(",", dependsOn);
        List<String> nodes =
                Stream.of(given.split(",", -1)).map(String::strip).distinct().toList();
        if (nodes.stream().anyMatch(node -> node.isEmpty() || node.contains("://") || node.contains(" "))) {
            throw Exit.failure(
                    "--depends-on has a URL, a space or an empty name; allowed: names of nodes with commas between them, as in web-1,db-1");
        }
        if (all.put(Dependency.LABEL, String.join(",", nodes)) != null) {
            throw Exit.failure("give either --depends-on or --label depends_on, not both");
        }
        return all;
    }

    /** Whoever adds a page together with hosts has probably named the hosts that serve it. */
    private void suggestDependencies(List<Address> addresses, List<Outcome> outcomes) {
        Set<String> hosts = new LinkedHashSet<>();
        Set<String> pages = new LinkedHashSet<>();
        for (int i = 0; i < addresses.size(); i++) {
            if (outcomes.get(i).result() != Outcome.Result.FAILED) {
                (addresses.get(i) instanceof Address.Page ? pages : hosts)
                        .add(addresses.get(i).host());
            }
        }
        hosts.removeAll(pages);
        if (!hosts.isEmpty() && !pages.isEmpty() && !siteLabels().containsKey(Dependency.LABEL)) {
            reply.note("If a page needs these hosts, a fault there can be one message: ./tocsin add URL --depends-on "
                    + hosts.stream().limit(3).collect(Collectors.joining(",")));
        }
    }

    /** The secret URL after the name of a service must not become a probe. A host of such a name can come from standard input. */
    private void refuseServices() {
        for (int i = 0; i + 1 < words.size(); i++) {
            String word = words.get(i).toLowerCase(Locale.ROOT);
            if (words.get(i + 1).contains("://") && Service.words().contains(word)) {
                throw Exit.failure("a receiver needs a command of its own: ./tocsin add " + word + " URL");
            }
            if (words.get(i + 1).contains("://") && Service.BY_HAND.contains(word)) {
                throw Exit.failure("a receiver for " + word
                        + " needs more than a URL, see ./tocsin help notifications; add can connect "
                        + String.join(", ", Service.words()) + ". If " + word + " is a host, name it last");
            }
        }
    }

    /** The same for {@code add https://ntfy.sh/TOPIC}, where the name of the service was forgotten. */
    private static void refuseUrlOfService(Address address) {
        if (address instanceof Address.Page page) {
            Service.at(page).ifPresent(service -> {
                throw Exit.failure("the URL at " + page.host() + " is that of a receiver, so write ./tocsin add "
                        + service.wire() + " URL. Nothing was changed");
            });
        }
    }

    /** The same for {@code add ntyf URL}. */
    private static void refuseMistypedService(List<Address> addresses, List<Outcome> outcomes) {
        if (addresses.size() == 2
                && addresses.get(1) instanceof Address.Page
                && outcomes.get(0).result() == Outcome.Result.FAILED) {
            DidYouMean.of(addresses.get(0).shown(), Service.words()).ifPresent(meant -> {
                throw Exit.failure(
                        addresses.get(0).shown() + " is neither a service nor a host with an exporter; did you mean "
                                + meant + "? Nothing was changed");
            });
        }
    }

    private Duration limit() {
        try {
            Duration limit = Text.duration(timeout);
            if (limit.compareTo(Duration.ZERO) <= 0) {
                throw Exit.failure("--timeout " + timeout + ": is too short; allowed: 1ms or more");
            }
            return limit;
        } catch (IllegalArgumentException invalid) {
            throw Exit.failure("--timeout: " + invalid.getMessage());
        }
    }

    private int addReceiver(Service service) throws IOException {
        if (phoneUrl != null && (service != Service.NTFY || noTest)) {
            throw Exit.failure("--phone-url applies only to the button of ntfy, which --no-test leaves out");
        }
        if (person != null) {
            PersonAddition.checkOptions(service, person, alerts);
        }
        ConfigEdit edit = open();
        ReceiverAddition addition = new ReceiverAddition(
                edit, service, secret(service), new ReceiverAddition.Wishes(name, alerts, zone, allowHttp));
        return connect(edit, service, addition, terminal.canAsk());
    }

    /** @param mayAsk whether the user is asked for a token if the service wants one */
    private int connect(ConfigEdit edit, Service service, ReceiverAddition addition, boolean mayAsk)
            throws IOException {
        Instant now = terminal.clock().instant();
        boolean tested = !dryRun && !noTest;
        ButtonAddition button = new ButtonAddition(edit, phoneUrl, services.resolver(), terminal.clock());
        PersonAddition joining = person == null ? null : new PersonAddition(edit, service, addition, person);
        ReceiverAddition.Plan routed = joining == null ? addition.plan(now) : joining.plan(member(edit), now);
        ReceiverAddition.Plan plan = service == Service.NTFY && !noTest ? button.add(routed, tested) : routed;
        Optional<String> refusal =
                tested ? addition.test(plan, button.paths(), services.resolver(), now) : Optional.empty();
        if (refusal.isPresent()) {
            String token = mayAsk && addition.needsToken(plan, refusal.get()) ? askForToken() : "";
            if (token.isEmpty()) {
                throw addition.refusal(plan, refusal.get());
            }
            addition.useToken(Secret.of(token));
            return connect(edit, service, addition, false);
        }
        int code = finish(edit, plan, tested);
        button.notes().forEach(reply::note);
        if (service == Service.NTFY && !plan.usesPublicNtfy()) {
            reply.note(
                    "For iPhones, this server needs the setting upstream-base-url, or a page can take hours; see ./tocsin help guides/phone.");
        }
        if (service == Service.NTFY && noTest) {
            reply.note("To get the button Acknowledge, repeat the command without --no-test.");
        }
        if (joining != null) {
            joining.notes().forEach(reply::note);
            print(joining.summary(), edit, code);
        }
        if (!dryRun) {
            member(edit).pagingProblems().forEach(problem -> reply.note("warning: " + problem));
        }
        if (tested && button.isAdded() && terminal.canAsk() && !output.quiet()) {
            reply.note("Press Acknowledge on the test message. Waiting for a minute; all is saved, so Ctrl-C is safe.");
            reply.note(
                    button.awaitPress()
                            ? "The button works."
                            : "No press has arrived. If your phone reaches ntfy at another address, repeat the command with --phone-url.");
        }
        return plan.reached() ? code : Exit.NEGATIVE;
    }

    private int finish(ConfigEdit edit, ReceiverAddition.Plan plan, boolean tested) {
        ObjectNode document = Json.object().put("receiver", plan.name()).put("tested", tested);
        Json.putIfSet(document, "person", person);
        document.set("route", plan.route());
        int code = finish(edit, plan.config(), document, List.of(plan.name()), () -> {
            plan.text().lines().forEach(reply::line);
            if (person == null) {
                reply.line("A critical alert goes to: " + String.join(", ", plan.firstReceivers())
                        + ". ./tocsin route test severity=critical shows each step.");
            }
            if (tested) {
                // the response is left out, as that of ntfy repeats the secret topic
                reply.done("sent", "a test message, which " + plan.name() + " has accepted");
            }
        });
        if (zone != null) {
            ZoneAddition.advice(edit, plan.config(), zone).ifPresent(reply::note);
        }
        return code;
    }

    /** Empty if the user gives none. */
    private String askForToken() {
        String question = "The topic is protected. Paste an access token (tk_…), or press Enter to stop:";
        Console console = System.console();
        if (console == null) {
            return terminal.ask(question);
        }
        char[] typed = console.readPassword("%s ", question);
        return typed == null ? "" : new String(typed).strip();
    }

    private Secret secret(Service service) throws IOException {
        if (words.size() > 2) {
            throw Exit.failure("add " + service.wire() + " takes one " + service.secretName() + ", found "
                    + (words.size() - 1) + " arguments; add hosts and pages with a command of their own");
        }
        String given = FileText.value(words.size() == 2 && !words.get(1).equals(INPUT) ? words.get(1) : ask(service));
        if (given.isEmpty() || given.split("\\s+").length > 1) {
            throw Exit.failure("add " + service.wire() + " needs one " + service.secretName()
                    + ", as its next argument or on standard input");
        }
        return Secret.of(given);
    }

    /** A person is asked without an echo, so that the secret is neither on the screen nor in the history of the shell. */
    private String ask(Service service) throws IOException {
        Console console = terminal.canAsk() ? System.console() : null;
        if (console == null) {
            return input();
        }
        char[] typed = console.readPassword("Paste the %s for %s: ", service.secretName(), service.wire());
        return typed == null ? "" : new String(typed);
    }
}
