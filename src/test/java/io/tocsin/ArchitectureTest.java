package io.tocsin;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyDependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath;
import com.tngtech.archunit.lang.ArchRule;
import io.tocsin.config.Kinds;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.call.Port;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The package table of the design: the dependencies that each package may have. */
class ArchitectureTest {
    private static final List<Path> SOURCES = List.of(Path.of("src/main/java"), Path.of("src/bench/java"));

    /** With the supertypes of Vert.x; other classes of libraries are checked by name. */
    private static final JavaClasses MAIN = ArchConfiguration.withThreadLocalScope(configuration -> {
        configuration.setClassResolver(SelectedClassResolverFromClasspath.class);
        configuration.setClassResolverArguments("io.vertx.core");
        return classesBeside(Appliance.class, any -> true);
    });

    /** From the top. Only {@code bench} stands above them, beside the root. */
    private static final List<String> ORDER = List.of(
            "cli",
            "config",
            "api",
            "report",
            "notify",
            "scenario",
            "collect",
            "recover",
            "plugin",
            "replay",
            "monitor",
            "record",
            "evaluate",
            "oncall",
            "store",
            "silence",
            "membership",
            "connect",
            "serve",
            "tracking",
            "sources",
            "platform",
            "display",
            "labels",
            "recipients",
            "client",
            "bus",
            "model");

    /** The folders of the alert's core, from the top. */
    private static final List<String> CORE = List.of(
            "monitor",
            "monitor.readings",
            "monitor.webhooks",
            "monitor.pages",
            "monitor.responses",
            "monitor.settle",
            "monitor.notifications",
            "monitor.recovery",
            "monitor.outage",
            "monitor.likely",
            "monitor.teams",
            "monitor.causes",
            "monitor.coverage",
            "monitor.guard",
            "monitor.registry",
            "monitor.escalation",
            "monitor.evidence",
            "monitor.plan",
            "monitor.earlier",
            "monitor.alert");

    static List<String> coreFolders() {
        return CORE;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("coreFolders")
    void folderOfTheCoreUsesOnlyThoseBelowIt(String folder) {
        List<String> ours = new ArrayList<>(CORE.subList(CORE.indexOf(folder), CORE.size()));
        ours.addAll(
                words(
                        "model bus platform.call platform.json platform.settings evaluate.. oncall silence store store.kept store.outbox record monitor.port tracking sources display labels recipients"));
        usesOnly(
                folder,
                ours.stream().map(name -> "." + name).toList(),
                words("io.vertx.core.. org.HdrHistogram.."),
                "one cluster is a pure state machine, whose parts stand in one order: " + CORE);
    }

    @Test
    void everyFolderOfTheMonitorIsPartOfTheCoreOrRunsIt() {
        List<String> around = words("health lane owner part port query simulate");
        assertThat(MAIN.getPackage("io.tocsin.monitor").getSubpackages())
                .extracting(JavaPackage::getRelativeName)
                .allMatch(name -> CORE.contains("monitor." + name) || around.contains(name));
    }

    /** An upgrade of Vert.x or Hazelcast has to compare these classes with what they use. */
    @Test
    void architecturePageListsTheClassesThatUseTheInternalsOfALibrary() throws IOException {
        String page = Files.readString(Path.of("docs/development/architecture.md"));
        Set<String> listed = Pattern.compile("`([\\w/]+)\\.java`")
                .matcher(page.substring(
                        page.indexOf("## The internals of libraries"), page.indexOf("## Outside the packages")))
                .results()
                .map(found -> "io.tocsin." + found.group(1).replace('/', '.'))
                .collect(Collectors.toSet());
        Pattern internal = Pattern.compile("(io\\.vertx|com\\.hazelcast).*\\.(impl|internal)\\..*");
        assertThat(MAIN.stream()
                        .filter(type -> !type.getPackageName().startsWith("io.tocsin.bench"))
                        .filter(type -> type.getDirectDependenciesFromSelf().stream()
                                .anyMatch(used -> internal.matcher(
                                                used.getTargetClass().getName())
                                        .matches()))
                        .map(type -> outermost(type).getName())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(listed);
    }

    static List<String> packages() {
        return ORDER;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("packages")
    void usesOnlyPackagesBelowIt(String area) {
        List<String> above = new ArrayList<>(List.of("io.tocsin"));
        ORDER.subList(0, ORDER.indexOf(area)).forEach(name -> above.add("io.tocsin." + name + ".."));
        holds(noClasses()
                .that()
                .resideInAPackage("io.tocsin." + area + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(above.toArray(String[]::new))
                .because("the packages stand in one order, so that each can be understood from those below it: "
                        + ORDER));
    }

    @Test
    void everyPackageHasItsPlaceInTheOrder() {
        List<String> found = MAIN.getPackage("io.tocsin").getSubpackages().stream()
                .map(JavaPackage::getRelativeName)
                .filter(name -> !name.equals("bench"))
                .toList();
        assertThat(found).containsExactlyInAnyOrderElementsOf(ORDER);
    }

    /** Package with those inside it | libraries that it may use beside the JDK and slf4j. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            bench      | io.vertx.. io.micrometer.. com.fasterxml.jackson.. com.sun.management.. org.HdrHistogram.. picocli.. org.sqlite com.google.protobuf.. io.netty.buffer io.netty.handler.codec.compression
            cli        | io.vertx.. io.micrometer.. picocli.. com.fasterxml.jackson.. ch.qos.logback.. com.github.difflib.. org.eclipse.jgit.diff.. org.eclipse.jgit.merge.. org.yaml.snakeyaml..
            config     | io.vertx.core.. io.micrometer.. com.fasterxml.jackson.. javax.crypto..
            api        | io.vertx.. io.micrometer.. com.fasterxml.jackson.. io.netty.handler.codec.. io.netty.handler.ipfilter io.netty.handler.ssl io.netty.util io.netty.util.concurrent at.favre.lib.. org.commonmark..
            notify     | io.vertx.. io.micrometer.. com.fasterxml.jackson.. ch.qos.logback.. com.samskivert.mustache javax.crypto..
            collect    | io.vertx.. io.micrometer.. com.fasterxml.jackson.. oshi.. javax.naming.. com.google.protobuf.. io.netty.buffer io.netty.handler.codec io.netty.handler.codec.compression org.htmlunit.cyberneko.. org.xml.sax..
            report     | io.vertx.core..
            recover    | io.vertx.. io.micrometer..
            plugin     | io.vertx.core.. io.micrometer.. io.netty.channel io.netty.util.concurrent
            scenario   | io.vertx.core..
            replay     | io.vertx.core.. io.micrometer..
            monitor    | io.vertx.core.. io.micrometer.. org.HdrHistogram..
            record     | io.vertx.core.. io.micrometer..
            evaluate   | org.kie.. org.drools.. org.objectweb.asm.. com.github.javaparser..
            oncall     | io.vertx.core..
            store      | javax.sql org.jdbi.. org.flywaydb.. com.zaxxer.. org.sqlite.. org.postgresql.. io.micrometer.. io.vertx.core..
            silence    |
            membership | io.vertx.core.. io.vertx.spi.cluster.. io.vertx.micrometer.. com.hazelcast.. io.micrometer..
            connect    | io.vertx.core.. javax.security.auth.x500 jdk.net io.netty.bootstrap io.netty.buffer io.netty.util.concurrent io.netty.channel io.netty.channel.socket.. io.netty.channel.embedded io.netty.handler.codec io.netty.handler.codec.http io.netty.handler.codec.http.websocketx
            serve      | io.vertx.core.. io.vertx.ext.web..
            platform   | io.vertx.core.. io.micrometer.. com.fasterxml.jackson.. org.yaml.snakeyaml.. ch.qos.logback.. com.sun.jna com.sun.management javax.management
            """)
    void usesOnlyItsLibraries(String area, String libraries) {
        usesOnly(area + "..", List.of(".."), words(libraries), "each library is known to few packages");
    }

    /** Package, with two dots if those inside it count | packages of Tocsin that it may use | libraries | reason. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            model            |                                        | javax.crypto.. com.google.re2j..            | the model is a library for other applications: no I/O, no clock, no logging
            bus              | model                                  | io.vertx.core.. com.fasterxml.jackson.. | addresses and JSON are a library for other applications: no Drools, no SQL, no HTTP
            client           | model bus                              | io.vertx.core io.vertx.core.buffer io.vertx.core.http io.vertx.core.net javax.security.auth.x500 io.vertx.core.eventbus io.vertx.core.json io.vertx.core.spi.cluster io.vertx.spi.cluster.hazelcast com.hazelcast.. | it runs in other applications, also with Vert.x 4.5
            tracking         | model labels                           |                                         | what is tracked of an alert is a value, whoever stores or shows it
            tracking.json    | model bus labels tracking              | io.vertx.core.json                      | the store, recordings and the API share one form
            sources          | model bus                              |                                         | collectors, scenarios and the monitor read series alike
            display          | model                                  |                                         | an alert reads the same wherever it is shown
            labels           | model                                  |                                         | a matcher means the same wherever it is written
            recipients       | model                                  |                                         | configuration, rotas and store use the same names
            platform.time    | model                                  |                                         | times are read and written alike everywhere
            platform.secret  |                                        |                                         | secrets are kept alike, whatever they are for
            platform.clock   |                                        | io.vertx.core..                         | clock and timers are one argument, whatever they are for
            platform.binary  |                                        |                                         | bytes are encoded alike wherever they are kept
            platform.files   | model                                  | org.yaml.snakeyaml.reader               | whole files are written alike everywhere, whatever they are for
            platform.execute |                                        |                                         | commands have the same limits whatever they are for
            silence          | model platform.settings labels platform.time |                                         | what suppresses an alert is a pure function
            plugin           | model bus platform..                   | io.vertx.core.. io.micrometer.. io.netty.. | a user's verticle reaches Tocsin by the event bus alone
            store.outbox     | model tracking recipients              |                                         | what a receiver is told is decided without SQL, threads and clock
            oncall           | model silence platform.json platform.settings recipients platform.time |                                         | who is notified at a time is a pure function
            evaluate..       | model oncall silence platform.binary tracking sources display labels platform.files | org.kie.. org.drools.. org.objectweb.asm.. com.github.javaparser.. | rules decide by facts alone: no bus, no store, no clock
            evaluate.exceptions | model                               |                                         | which exceptions apply depends on names and labels alone
            evaluate.routes  | model oncall silence tracking labels   |                                         | which rows fit an alert at a time is a pure function
            monitor.alert    | model tracking sources display         |                                         | the lifecycle is a pure function
            monitor.earlier  | model monitor.alert tracking display   |                                         | old alerts are converted by pure functions
            monitor.outage   | model evaluate.. silence monitor.alert monitor.registry monitor.coverage tracking sources labels |                        | outages are found from alerts, which only rules and lifecycle change
            monitor.plan     | model oncall store.outbox tracking sources display recipients |                                         | who is told of a change is decided without SQL, threads and clock
            monitor.simulate | model bus platform.json evaluate.. oncall silence monitor monitor.registry monitor.teams monitor.notifications store store.outbox tracking sources labels platform.time | io.vertx.core.json           | runs monitors off line: no clock, no bus, no disk
            collect..        | model bus platform.. serve connect membership store store.kept sources display labels | io.vertx.. io.micrometer.. io.netty.. com.. oshi.. javax.. org.htmlunit.cyberneko.. org.xml.sax.. | a source knows neither rules nor receivers
            """)
    void decidesWithoutTheRest(String area, String ours, String libraries, String reason) {
        List<String> names = words(ours).stream().map(name -> "." + name).toList();
        usesOnly(area, names, words(libraries), reason);
    }

    private static void usesOnly(String area, List<String> ours, List<String> libraries, String reason) {
        List<String> allowed = new ArrayList<>(List.of("java..", "io.tocsin." + area));
        if (!area.equals("model")) {
            allowed.addAll(List.of("org.slf4j..", "javax.net.."));
        }
        if (!List.of("model", "client").contains(area)) {
            // a record declares its JSON, except in the client jar, whose users need not have these annotations
            allowed.add("com.fasterxml.jackson.annotation");
        }
        ours.forEach(name -> allowed.add("io.tocsin" + name));
        allowed.addAll(libraries);
        holds(classes()
                .that()
                .resideInAPackage("io.tocsin." + area)
                .should(onlyDependOnClassesThat(
                        resideInAnyPackage(allowed.toArray(String[]::new)).or(primitives())))
                .because(reason));
    }

    /**
     * The packages below evaluate: each uses only those before it, so there is no cycle, and only one uses Drools'
     * internals.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            evaluate.cache  | platform.binary                           | org.kie.api                          | keeps bytes between processes, whatever they mean
            evaluate.declared | model                                   | org.kie.api.. org.objectweb.asm..    | makes the classes of declared facts, which the parser needs already
            evaluate.parse  | evaluate.declared evaluate.exceptions sources display labels platform.files | org.kie.api.. org.drools.drl.. org.kie.internal.builder.conf | reads the text of rules by its syntax tree; the parser takes its language level from that one internal package
            evaluate.tables | evaluate.parse evaluate.routes evaluate.exceptions tracking sources display labels | org.kie.api..                  | reads tables, and writes the rules that their rows stand for
            evaluate.checks | evaluate.parse evaluate.tables display labels | org.kie.api.. org.drools.drl..       | judges rules by their text
            evaluate.earlier | evaluate.parse evaluate.routes display    | org.kie.api.. org.drools.drl..       | adapts the texts and annotations of earlier releases
            evaluate.rules  | evaluate.cache platform.binary evaluate.earlier evaluate.parse evaluate.tables evaluate.checks evaluate.routes evaluate.exceptions sources display labels | org.kie.api.. org.drools.drl.. | loads a folder without compiling it
            evaluate.engine | evaluate.cache evaluate.declared evaluate.parse evaluate.rules evaluate.exceptions display | org.kie.. org.drools.. org.objectweb.asm.. | everything beyond the public API of Drools is here, so that an upgrade concerns one folder
            evaluate.why    | evaluate.parse evaluate.rules evaluate.engine evaluate.exceptions | org.kie.api.. org.drools.model.. com.github.javaparser.. | explains a rule by its model
            evaluate        | evaluate.cache evaluate.declared evaluate.earlier evaluate.routes evaluate.exceptions evaluate.parse evaluate.tables evaluate.rules evaluate.engine evaluate.why platform.binary tracking sources display labels | org.kie.api.. org.drools.model..    | runs sessions by the public API
            """)
    void evaluateIsLayered(String area, String ours, String drools, String reason) {
        List<String> allowed =
                new ArrayList<>(List.of("java..", "org.slf4j..", "io.tocsin.model", "io.tocsin." + area));
        words(ours).forEach(name -> allowed.add("io.tocsin." + name));
        allowed.addAll(words(drools));
        holds(classes()
                .that()
                .resideInAPackage("io.tocsin." + area)
                .should(onlyDependOnClassesThat(
                        resideInAnyPackage(allowed.toArray(String[]::new)).or(primitives())))
                .because(reason));
    }

    /**
     * Two released records of {@code collect} cannot move apart: its sources use {@code MappingSettings}, and {@code SourceSettings}
     * holds their settings. Only the latter may look into the packages of the sources. In {@code notify}, the released
     * {@code ReceiverSettings} and {@code WordingSettings} name each other.
     */
    @Test
    void noPackagesFormACycle() {
        holds(slices().matching("io.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        JavaClass.Predicates.equivalentTo(io.tocsin.collect.SourceSettings.class),
                        DescribedPredicate.alwaysTrue())
                .ignoreDependency(ReceiverSettings.class, WordingSettings.class)
                .because("a package in a cycle cannot be understood or changed without the others"));
    }

    @Test
    void notifyKnowsNoKindOfReceiver() {
        String[] kinds = Kinds.RECEIVERS.all().stream()
                .map(kind -> kind.getClass().getPackageName() + "..")
                .toArray(String[]::new);
        holds(noClasses()
                .that()
                .resideInAPackage("io.tocsin.notify..")
                .and()
                .resideOutsideOfPackages(kinds)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(kinds)
                .because("a kind is added by one line in config.Kinds"));
    }

    private static JavaClasses classesBeside(Class<?> one, ImportOption which) {
        return new ClassFileImporter()
                .withImportOption(which)
                .importUrl(one.getProtectionDomain().getCodeSource().getLocation());
    }

    private static List<String> words(String text) {
        return text == null || text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    private static DescribedPredicate<JavaClass> primitives() {
        return DescribedPredicate.describe(
                "primitives and arrays of them",
                type -> type.getBaseComponentType().isPrimitive());
    }

    private static void holds(ArchRule rule) {
        rule.allowEmptyShould(false).check(MAIN);
    }

    /** Packages of which only some types may be used. */
    @ParameterizedTest(name = "{0} sees of {1} only {2}")
    @CsvSource(delimiter = '|', textBlock = """
            notify | store | Outbox LeaseHeldException FencedException RecordStore ServiceIncident PhoneStore MessageLog SentMessage DocumentKind DocumentStore SharedDocuments DeliveryPlan ChangeFilter DeliveryTraits OutageMessage MergedTriggers History Store StoreException | it delivers what was decided and records how it went
            notify | monitor.plan |                                      | it plans no notification
            api    | store | History Diagnostics AlertStatistics StoreException AuditLog Note NoteStore RecordStore UsedLink StoreSettings | it reads, and writes down what was done and nothing else
            api    | silence | MatcherSet AccountScope                      | it filters alerts as silences do, and passes on what an account may change
            cli.admin.backup | store | StoreFiles StoreSettings StoreException | it moves the files of a database and never reads them
            scenario | store | Transaction ClusterSnapshot       | a scenario keeps nothing on disk
            cli.rules.replay | store | Transaction ClusterSnapshot             | a replay keeps nothing on disk
            replay | monitor.lane |                              | a replay cannot touch what is evaluated
            monitor.simulate | store | Transaction ClusterSnapshot StoredForm DeliveryPlan DeliveryQueue DeliveryTraits OutageMessage Outcome | a simulated cluster keeps nothing on disk
            cli    | api   | AccountChanges AccountsSettings HttpSettings NoteResponse Runbooks Manual ManualPage | user, token and check read and change the files of accounts, and check and help read runbooks and the manual as the server does
            scenario | collect | SimulatedTargets Conversion ScrapeSettings MappingSettings | a scenario reads pages as a scrape does, and fetches none
            scenario | monitor.alert | Signal                    | a scenario acknowledges; what that does is the lifecycle's
            """)
    void seesOnlyAPartOf(String area, String other, String names, String reason) {
        List<String> allowed = words(names);
        DescribedPredicate<JavaClass> beyond = resideInAPackage("io.tocsin." + other + "..")
                .and(DescribedPredicate.describe(
                        "other than " + names,
                        type -> !allowed.contains(outermost(type).getSimpleName())));
        holds(noClasses()
                .that()
                .resideInAPackage("io.tocsin." + area + "..")
                .should()
                .dependOnClassesThat(beyond)
                .because(reason));
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
    }

    @ParameterizedTest(name = "only {0} uses {1}")
    @CsvSource(delimiter = '|', textBlock = """
            evaluate   | org.kie.. org.drools.. org.objectweb.asm..
            store      | java.sql.. javax.sql.. org.jdbi.. org.flywaydb.. com.zaxxer.. org.sqlite.. org.postgresql..
            collect    | oshi.. com.google.protobuf..
            cli        | picocli..
            api        | at.favre.lib..
            model      | com.google.re2j..
            notify     | com.samskivert.mustache
            """)
    void onlyOnePackageUsesALibrary(String area, String library) {
        holds(noClasses()
                .that()
                .resideOutsideOfPackages("io.tocsin." + area + "..", "io.tocsin", "io.tocsin.bench..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(library.strip().split("\\s+"))
                .because("a library that only " + area + " knows can be replaced there"));
    }

    @Test
    void onlyMembershipAndTheClientUseHazelcast() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackages("io.tocsin.membership..", "io.tocsin.client", "io.tocsin", "io.tocsin.bench..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.hazelcast..", "io.vertx.spi.cluster..")
                .because("members join in the one, applications in the other"));
    }

    @Test
    void productRunsWithoutTheBenches() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage("io.tocsin.bench..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.tocsin.bench..")
                .because("they are packed in tocsin-bench.jar"));
    }

    @Test
    void nothingUsesDate() {
        holds(noClasses()
                .that()
                .doNotHaveSimpleName("TlsFiles")
                .and()
                .doNotHaveSimpleName("CertificatePath")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Date")
                .because("Instant replaces it, except for the expiry of a certificate"));
    }

    /** Time is an argument, so that decisions are the same live, in a scenario and in a replay. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "model",
                "bus",
                "tracking",
                "sources",
                "display",
                "labels",
                "recipients",
                "platform.time",
                "platform.secret",
                "platform.call",
                "platform.execute",
                "platform.settings",
                "serve",
                "silence",
                "store",
                "oncall",
                "evaluate",
                "record",
                "monitor",
                "scenario",
                "replay",
                "recover",
                "plugin",
                "collect",
                "notify",
                "api",
                "config",
                "cli.admin.backup"
            })
    void takesTimeAsAnArgument(String area) {
        holds(noClasses()
                .that()
                .resideInAPackage("io.tocsin." + area + "..")
                .should()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(java.time.Clock.class, "systemUTC")
                .orShould()
                .callMethod(java.time.Clock.class, "systemDefaultZone")
                .orShould()
                .callMethod(java.time.LocalDateTime.class, "now")
                .because("time comes in through the constructor, so that a test sets it"));
    }

    /** Time limits of outgoing requests are not meant: they measure what takes real time. */
    @ParameterizedTest
    @ValueSource(strings = {"collect", "notify", "api", "serve", "config"})
    void takesTimersAsAnArgument(String area) {
        holds(noClasses()
                .that()
                .resideInAPackage("io.tocsin." + area + "..")
                .should()
                .callMethodWhere(target(owner(assignableTo(Vertx.class)))
                        .and(target(nameMatching("setTimer|setPeriodic|timer"))))
                .because("a test sets the timers of a TimerClock"));
    }

    @Test
    void testThatSleepsHasAReason() {
        String kills = "kills real processes at random moments";
        Map<String, String> reasons = Map.of(
                "ThreeMembersIT",
                kills,
                "OracleIT",
                kills,
                "CrashIT",
                kills,
                "CuttableProxy",
                "is a slow network",
                "SyntheticRecording",
                "polls for room in the queue of the recorder",
                "ReplayThreadTest",
                "is a replay that runs until it is stopped");
        Set<String> owners = Set.of(Thread.class.getName(), TimeUnit.class.getName(), LockSupport.class.getName());

        assertThat(Stream.of("sleep", "parkNanos")
                        .flatMap(method -> testsThatName(method).stream()
                                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                                .filter(call -> call.getName().equals(method)
                                        && owners.contains(call.getTargetOwner().getName())))
                        .map(call -> outermost(call.getOriginOwner()).getSimpleName())
                        .distinct())
                .as("a test waits for a condition: a latch, Awaitility, or a time that it sets itself")
                .containsExactlyInAnyOrderElementsOf(reasons.keySet());
    }

    @Test
    void noTestWaitsForTheCommonPool() {
        assertThat(Stream.of("runAsync", "supplyAsync")
                        .flatMap(method -> testsThatName(method).stream()
                                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                                .filter(call -> call.getName().equals(method)
                                        && call.getTarget()
                                                        .getRawParameterTypes()
                                                        .size()
                                                == 1))
                        .map(call -> outermost(call.getOriginOwner()).getSimpleName()))
                .as("all tests share its one thread; use OwnThread")
                .isEmpty();
    }

    /** A class that calls a method has its name in its file. Without the classes of libraries, as only calls are checked. */
    private static JavaClasses testsThatName(String method) {
        return ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return classesBeside(
                    ArchitectureTest.class, file -> text(Path.of(file.asURI())).contains(method));
        });
    }

    private static String text(Path classFile) {
        try {
            return Files.readString(classFile, StandardCharsets.ISO_8859_1);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Test
    void portsReturnFutures() {
        Set<JavaClass> served = MAIN.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getRawType().isEquivalentTo(Port.class))
                .flatMap(field -> field.getType().getAllInvolvedRawTypes().stream())
                .filter(JavaClass::isInterface)
                .collect(Collectors.toSet());
        holds(methods()
                .that()
                .areDeclaredInClassesThat(DescribedPredicate.describe("are served by a Port", served::contains))
                .should()
                .haveRawReturnType(Future.class)
                .because("a call runs on the thread of another verticle"));
    }

    @Test
    void verticlesExtendVerticleBase() {
        holds(noClasses()
                .that(not(assignableTo(io.vertx.core.VerticleBase.class)))
                .should()
                .beAssignableTo(io.vertx.core.Deployable.class)
                .because("a verticle returns the future of its start"));
    }

    /** The records of {@code model} and {@code bus} have the fields that rules and clients read, and the benches are not the product. */
    @Test
    void constructorWithMoreThanEightParametersHasAReason() {
        String row = "the columns of a stored row or document";
        String keys = "the keys of its section of the configuration";
        String shown = "the fields of what is shown, each read by name";
        String neighbours = "a part of the monitor names each part that it uses, so that it can fetch no other";
        Map<String, String> reasons = Map.ofEntries(
                Map.entry("MonitorParts", "builds the parts of a monitor from all that it starts with"),
                Map.entry("AlertDeadlines", neighbours),
                Map.entry("AlertEscalator", neighbours),
                Map.entry("AlertNotifications", neighbours),
                Map.entry("NotificationPipeline", neighbours),
                Map.entry("AlertRegistry", neighbours),
                Map.entry("AlertResponses", neighbours),
                Map.entry("ReadingIntake", neighbours),
                Map.entry("RequestedEscalations", neighbours),
                Map.entry("SeriesRemoval", neighbours),
                Map.entry("SettleLoop", neighbours),
                Map.entry("TeamUpdates", neighbours),
                Map.entry("Settings", "one component a section of the configuration"),
                Map.entry("OidcSettings", keys),
                Map.entry("OnCallSettings", keys),
                Map.entry("PostgresSettings", keys),
                Map.entry("QuerySettings", keys),
                Map.entry("ScrapeSettings", keys),
                Map.entry("SlackSettings", keys),
                Map.entry("WebhookSettings", keys),
                Map.entry("ExporterSettings$Computed", keys),
                Map.entry("ExporterSettings", "the keys of a mapping"),
                Map.entry("LimitRow", "the columns of a limit table"),
                Map.entry("RuleOutline", "the parts of a rule in its file"),
                Map.entry("Preset", "the keys of the file of a preset"),
                Map.entry("RecordingHeader", row),
                Map.entry("RecordingHeader$Json", row),
                Map.entry("ClusterSnapshotJson", row),
                Map.entry("SettingsCodec$SilenceJson", row),
                Map.entry("RotaJson$LayerJson", row),
                Map.entry("AuditLog$Entry", row),
                Map.entry("AlertSummary", row),
                Map.entry("AffectedTeam", row),
                Map.entry("GroupState", row),
                Map.entry("LifecycleState", row),
                Map.entry("Notification", row),
                Map.entry("Silence", row),
                Map.entry("StoredFinding", row),
                Map.entry("Transition", row),
                Map.entry("ClusterSnapshot", "one component a table that a claim reads"),
                Map.entry("Transaction", "one component a table that a step writes"),
                Map.entry("History$Query", "the parameters of GET /api/v1/alerts"),
                Map.entry("ReplayStatistics", shown),
                Map.entry("ConstraintCheck", shown),
                Map.entry("TraceStep", shown),
                Map.entry("MemberView", shown),
                Map.entry("OnCallResponse", shown),
                Map.entry("PersonResponse", shown),
                Map.entry("MemberDeliveryStatus", shown),
                Map.entry("ReceiversResponse$ReceiverStatus", shown),
                Map.entry("CheckInsResponse$Job", shown),
                Map.entry("TargetsResponse$TargetStatus", shown),
                Map.entry("TargetsResponse$QueryRun", shown),
                Map.entry("NoteResponse", shown),
                Map.entry("ProblemsResponse$PastAlert", shown),
                Map.entry("ReportResponse$Person", shown),
                Map.entry("ReportResponse$InterruptionEntry", shown),
                Map.entry("ReportResponse$Noise", shown),
                Map.entry("Announcement", "the keys of the JSON that members of all releases exchange"),
                Map.entry("Command$Acknowledge", "the keys of the JSON in which a member passes it to the owner"),
                Map.entry("LaneInputs$Input", "the keys of the JSON with which a lane answers a query"),
                Map.entry("NotifiedAlert", "the keys of the JSON with which an owner answers a query"),
                Map.entry("Responder", "who responds, in which way and to which message, each read by name"),
                Map.entry("ReceiverAnswer", "what a service says of an answer, each read by name"),
                Map.entry("WhyNotRequest", "a copy of what a monitor knows, for another thread"),
                Map.entry("LaneVerticle$Services", "is the part that keeps the constructors of a lane short"),
                Map.entry("CollectPart$Services", "is the part that keeps the constructor of the collectors short"),
                Map.entry("LaneSettings", "is the part of the configuration that lanes read, each value by name"),
                Map.entry("SqlOutbox", "shares the threads and queues of SqlStore, its only caller"));

        assertThat(MAIN.stream()
                        .filter(not(resideInAnyPackage("io.tocsin.model", "io.tocsin.bus", "io.tocsin.bench..")))
                        .filter(type -> !type.isEnum() && !type.isAnonymousClass())
                        .filter(type -> type.getConstructors().stream()
                                .anyMatch(one -> one.getParameters().size() > 8))
                        .map(type ->
                                type.getName().substring(type.getPackageName().length() + 1)))
                .as("give it parts, or a reason here")
                .containsExactlyInAnyOrderElementsOf(reasons.keySet());
    }

    @Test
    void everyPackageSaysWhatItIsFor() throws IOException {
        assertThat(sources().map(Path::getParent).distinct())
                .allSatisfy(folder -> assertThat(folder.resolve("package-info.java"))
                        .as("one sentence what it does, one what it may not import")
                        .exists());
    }

    private static Stream<Path> sources() throws IOException {
        Stream.Builder<Path> files = Stream.builder();
        for (Path folder : SOURCES) {
            try (Stream<Path> walk = Files.walk(folder)) {
                walk.filter(file -> file.toString().endsWith(".java")).forEach(files);
            }
        }
        return files.build();
    }
}
