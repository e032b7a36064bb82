package io.tocsin;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.INTERFACES;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyDependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.resolvers.SelectedClassResolverFromClasspath;
import com.tngtech.archunit.lang.ArchRule;
import io.tocsin.port.Command;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /** Package | packages of Tocsin that it may use | libraries that it may use beside the JDK and slf4j | reason. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            model      |                                                 | javax.crypto.. com.google.re2j..                                     | the model is a library for other applications: no I/O, no clock, no logging
            bus        | model                                           | io.vertx.core.. com.fasterxml.jackson..                             | addresses and JSON are a library for other applications: no Drools, no SQL, no HTTP
            clock      |                                                 | io.vertx.core..                                                     | clock and timers are one argument, whatever they are for
            port       | model bus clock                                 | io.vertx.core..                                                     | callers and servers of a port know it, and it knows neither
            files      |                                                 |                                                                     | whole files are written alike everywhere, whatever they are for
            connect    | model                                           | io.vertx.core.. javax.security.auth.x500 io.netty.buffer io.netty.channel io.netty.channel.embedded io.netty.handler.codec io.netty.handler.codec.http io.netty.handler.codec.http.websocketx | reaches hosts for receivers and probes and knows neither
            membership | model bus                                       | io.vertx.core.. io.vertx.spi.cluster.. io.vertx.micrometer.. com.hazelcast.. io.micrometer.. | the only package that uses Hazelcast, so that the others run without it
            execute    |                                                 |                                                                     | commands have the same limits whatever they are for
            recover    | model bus port connect execute                  | io.vertx.. io.micrometer..                                          | runs what a monitor has decided and decides nothing
            serve      | model bus clock store                           | io.vertx.core.. io.vertx.ext.web..                                  | routes, bodies and errors are alike for the API and for telemetry; who may call is decided elsewhere
            collect    | model bus port clock connect execute serve      | io.vertx.. io.micrometer.. com.fasterxml.jackson.. oshi.. javax.naming.. com.google.protobuf.. io.netty.buffer io.netty.handler.codec io.netty.handler.codec.compression | a source knows neither rules nor receivers
            evaluate   | model routing                                   | org.kie.. org.drools..                                              | rules decide by facts alone: no bus, no store, no clock
            oncall     | model silence                                   |                                                                     | who is notified at a time is a pure function
            alert      | model                                           |                                                                     | the lifecycle is a pure function
            delivery   | model oncall                                    |                                                                     | what a receiver is told is decided without SQL, threads and clock
            silence    | model                                           |                                                                     | what suppresses an alert is a pure function
            routing    | model oncall silence                            |                                                                     | which rows fit an alert at a time is a pure function
            store      | model bus delivery                              | java.sql javax.sql org.jdbi.. org.flywaydb.. com.zaxxer.. org.sqlite.. org.postgresql.. io.micrometer.. | the only package that uses SQL
            record     | model bus oncall store                          | io.vertx.core.. io.micrometer..                                     | the format of recordings knows neither monitors nor rules
            monitor    | model bus port evaluate routing oncall alert delivery silence store record | io.vertx.core.. org.HdrHistogram..                                  | one cluster as a pure state machine: the only place where evaluate and alert meet
            simulate   | model bus evaluate routing oncall silence monitor store | io.vertx.core.json                                           | runs monitors off line: no clock, no bus, no disk
            owner.query | model bus port evaluate oncall silence monitor simulate store | io.vertx.core.. io.micrometer..                                     | answers from monitors and changes nothing
            owner.lane | model bus port evaluate oncall alert silence store membership record monitor simulate owner.query | io.vertx.core.. io.micrometer..                      | threads that run monitors, commit their steps and then publish them
            owner      | model bus port evaluate oncall alert silence store membership record monitor simulate | io.vertx.core.. io.micrometer..                       | finds the owner of a cluster, here or in another member
            reload     | model bus port clock files config evaluate routing oncall simulate store | io.vertx.core.. io.micrometer..             | loads changed rules and settings and judges them together; scenarios and the parts that get them are passed in
            notify     | model bus port clock connect store delivery     | io.vertx.. io.micrometer.. com.fasterxml.jackson.. ch.qos.logback.. com.samskivert.mustache javax.crypto.. | delivery uses the outbox, and neither alerts nor rules of the store
            api        | model bus port clock connect files serve silence store | io.vertx.. io.micrometer.. com.fasterxml.jackson.. io.netty.handler.codec.. io.netty.handler.ipfilter io.netty.util at.favre.lib.. org.commonmark.. | the HTTP API reads the store, asks who logs in, and calls ports for everything else
            health     | model bus port clock collect.host membership notify oncall owner.query store | io.vertx.core.. io.micrometer..             | reports on Tocsin's own parts; rules judge the reports
            process    | model bus collect evaluate notify               | io.vertx.core.. io.micrometer.. com.sun.jna com.sun.management      | knows the host of the process, and starts no part
            backup     | model files config evaluate store               | com.fasterxml.jackson..                                             | copies files where the configuration says; the database is the store's
            cli        | model bus port files execute config evaluate routing oncall alert silence monitor simulate owner.lane record store backup api | io.vertx.. io.micrometer.. picocli.. com.fasterxml.jackson.. ch.qos.logback.. com.github.difflib.. org.yaml.snakeyaml.. | a command reads config and runs rules in memory; the function that starts the appliance is passed in
            bench      | model bus config collect evaluate alert silence monitor simulate owner.lane record store cli | io.vertx.. io.micrometer.. com.fasterxml.jackson.. com.sun.management.. org.HdrHistogram.. picocli.. java.sql org.sqlite com.google.protobuf.. io.netty.buffer io.netty.handler.codec.compression | measures the product from outside, and its parts
            """)
    void usesOnlyWhatTheTableAllows(String area, String ours, String others, String reason) {
        List<String> allowed = new ArrayList<>(List.of("java..", "io.tocsin." + area + ".."));
        if (!area.equals("model")) {
            allowed.add("org.slf4j..");
            allowed.add("javax.net..");
        }
        for (String name : words(ours)) {
            allowed.add("io.tocsin." + name + "..");
        }
        allowed.addAll(words(others));
        holds(classes()
                .that()
                .resideInAPackage("io.tocsin." + area + "..")
                .should(onlyDependOnClassesThat(resideInAnyPackage(allowed.toArray(String[]::new))
                        .or(primitives())
                        .or(area.equals("cli") ? settings() : primitives())))
                .because(reason));
    }

    /**
     * The packages below evaluate: each uses only those before it, so there is no cycle, and only one uses Drools'
     * internals.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            evaluate.rules  | routing                                    | org.kie.api.. org.drools.drl.. org.kie.internal.builder.conf | reads the text of rules by its syntax tree; the parser takes its language level from that one internal package
            evaluate.engine | evaluate.rules                             | org.kie.. org.drools..               | everything beyond the public API of Drools is here, so that an upgrade concerns one folder
            evaluate.why    | evaluate.rules evaluate.engine             | org.kie.api.. org.drools.model..     | explains a rule by its model
            evaluate        | routing evaluate.rules evaluate.engine evaluate.why | org.kie.api.. org.drools.model..    | runs sessions by the public API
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

    private static DescribedPredicate<JavaClass> settings() {
        return DescribedPredicate.describe(
                "settings records", type -> outermost(type).getSimpleName().endsWith("Settings"));
    }

    private static void holds(ArchRule rule) {
        rule.allowEmptyShould(false).check(MAIN);
    }

    /** Packages of which only some types may be used. */
    @ParameterizedTest(name = "{0} sees of {1} only {2}")
    @CsvSource(delimiter = '|', textBlock = """
            notify | store | Outbox LeaseHeldException FencedException RecordStore ServiceIncident PhoneStore DocumentStore | it delivers what was decided and records how it went
            notify | delivery | DeliveryPlan OutageMessage | it asks what is left to send, and plans no notification
            store  | delivery | DeliveryQueue DeliveryPlan DeliveryPriority OutboxRow Outcome | it keeps rows, and plans no notification
            reload | store | Store StoreException                        | it keeps rule sets and nothing else
            api    | store | History Diagnostics AlertStatistics StoreException AuditLog RecordStore UsedLink | it reads, and writes down what was done and nothing else
            serve  | store | StoreException                              | it answers a failure of the store with 503
            api    | silence | MatcherSet                                   | it filters alerts as silences do
            owner.lane | membership | Ownership                              | it asks who owns a cluster and knows nothing of how members find each other
            backup | store | StoreFiles StoreSettings StoreException     | it moves the files of a database and never reads them
            cli    | store | Transaction ClusterSnapshot                 | a scenario and a replay keep nothing on disk
            simulate | store | Transaction ClusterSnapshot               | a simulated cluster keeps nothing on disk
            cli    | files | FileErrors                                   | it words errors of files as a backup does
            cli    | api   | AccountChanges AccountsSettings HttpSettings | user, token and check read and change the files of accounts
            cli    | alert | Signal                                      | a scenario acknowledges; what that does is the lifecycle's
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

    @Test
    void configUsesNothingButSettingsRecords() {
        DescribedPredicate<JavaClass> nouns = settings()
                .or(resideInAPackage("io.tocsin.model"))
                .or(DescribedPredicate.describe("enums", JavaClass::isEnum));
        holds(noClasses()
                .that()
                .resideInAPackage("io.tocsin.config..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.tocsin..")
                        .and(not(resideInAPackage("io.tocsin.config..")))
                        .and(not(nouns)))
                .because("config only turns text into each capability's settings record"));
    }

    @Test
    void nothingImportsTheRoot() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage("io.tocsin")
                .should()
                .dependOnClassesThat(resideInAPackage("io.tocsin"))
                .because("the root package wires the others, so none of them may depend on it"));
    }

    @ParameterizedTest(name = "only {0} uses {1}")
    @CsvSource(delimiter = '|', textBlock = """
            evaluate   | org.kie.. org.drools..
            membership | com.hazelcast.. io.vertx.spi.cluster..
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
                "port",
                "execute",
                "recover",
                "serve",
                "collect",
                "evaluate",
                "reload",
                "alert",
                "delivery",
                "silence",
                "routing",
                "oncall",
                "store",
                "record",
                "monitor",
                "simulate",
                "owner",
                "health",
                "notify",
                "api",
                "backup",
                "config"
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
    @ValueSource(strings = {"collect", "notify", "api", "serve", "reload"})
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
    void noTestSleeps() {
        noClasses()
                .should()
                .callMethod(Thread.class, "sleep", long.class)
                .orShould()
                .callMethod(Thread.class, "sleep", java.time.Duration.class)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class, int.class)
                .because("a test waits for a condition: a latch, Awaitility, or a time that it sets itself")
                .check(testsThatName("sleep"));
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
        holds(methods()
                .that()
                .areDeclaredInClassesThat(resideInAPackage("io.tocsin.port").and(INTERFACES))
                .and()
                .areNotDeclaredIn(Command.class)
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

    /** The released records of {@code model} and {@code bus} cannot get parts, and the benches are not the product. */
    @Test
    void constructorWithMoreThanEightParametersHasAReason() {
        String row = "the columns of a stored row or document";
        String released = "programs that start an appliance create it and read its components";
        String shown = "the fields of what is shown, each read by name";
        Map<String, String> reasons = Map.ofEntries(
                Map.entry("Settings", "one component a section of the configuration; Appliance.start takes it"),
                Map.entry("OidcSettings", released),
                Map.entry("PostgresSettings", released),
                Map.entry("ScrapeSettings", released),
                Map.entry("SlackSettings", released),
                Map.entry("WebhookSettings", released),
                Map.entry("ExporterSettings$Computed", released),
                Map.entry("LimitRow", "the columns of a limit table"),
                Map.entry("RuleOutline", "the parts of a rule in its file"),
                Map.entry("Preset", "the keys of the file of a preset"),
                Map.entry("RecordingHeader", row),
                Map.entry("AuditLog$Entry", row),
                Map.entry("ClusterSnapshot", "one component a table that a claim reads"),
                Map.entry("Transaction", "one component a table that a step writes"),
                Map.entry("History$Query", "the parameters of GET /api/v1/alerts"),
                Map.entry("ReplayStatistics", shown),
                Map.entry("ConstraintCheck", shown),
                Map.entry("TraceStep", shown),
                Map.entry("MemberView", shown),
                Map.entry("ReceiverAnswer", "what a service says of an answer, each read by name"),
                Map.entry("WhyNotRequest", "a copy of what a monitor knows, for another thread"),
                Map.entry("LaneVerticle$Services", "is the part that keeps the constructors of a lane short"),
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
