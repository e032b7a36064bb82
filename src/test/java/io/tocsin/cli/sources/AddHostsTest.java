package io.tocsin.cli.sources;

import static io.tocsin.cli.sources.SmallSite.LINUX;
import static io.tocsin.cli.sources.SmallSite.START;
import static io.tocsin.cli.sources.SmallSite.active;
import static io.tocsin.cli.sources.SmallSite.respond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.fake.IssuedCertificate;
import io.tocsin.fake.StartTlsServer;
import io.tocsin.fake.TlsServer;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code add} and {@code remove} for hosts and pages. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@Slow
class AddHostsTest {
    private final int webPort = FreePorts.free();
    private final String shop = "http://shop:" + webPort;
    private SmallSite site;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        site = new SmallSite(home);
        site.exporter("web-1", site.nodePort, LINUX);
        site.exporter(
                "db-1", site.nodePort, LINUX + active("postgresql@15-main.service") + active("redis-server.service"));
        site.exporter("db-1", site.postgresPort, "pg_up 1\n");
        site.serve(
                "shop",
                webPort,
                exchange -> respond(
                        exchange, exchange.getRequestURI().getPath().equals("/cart") ? 503 : 200, "text/html", "<p>"));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    /** Gives hosts so much time that no stall of the test's machine makes them late. */
    private static String patient(String line) {
        return line.startsWith("add ") && !line.contains("--timeout") ? line + " --timeout 10m" : line;
    }

    private Result run(String line) {
        return site.run(patient(line));
    }

    private String out(Result result) {
        return site.shown(result.out()).replace("" + webPort, "WEB");
    }

    @Test
    void hostsAndPagesAreEnteredOnceAndRemovedWithoutATrace() throws IOException {
        Result added = run("add web-1 db-1 " + shop);
        assertThat(added.code()).as(added.err()).isZero();
        assertThat(out(added).replaceAll(" {3,}", " | ")).isEqualTo("""
                web-1 | Linux | 2 alerts
                db-1 | Linux, PostgreSQL | 3 alerts
                 | Redis runs here, and nothing watches it: sudo apt install prometheus-redis-exporter
                shop:WEB | the page

                ✅ wrote tocsin.yaml
                """);
        assertThat(added.err())
                .contains("Tocsin has applied the change", "./tocsin add ntfy URL")
                .doesNotContain("copy");
        String written = site.config();
        assertThat(written.replace("" + webPort, "WEB")).isEqualTo(START + """

                collect:
                  scrape:
                    node:
                      targets:
                        - "web-1:NODE"
                        - "db-1:NODE"
                    postgres:
                      targets:
                        - "db-1:POSTGRES"
                  probes:
                    shop-WEB: {node: shop, component: site, http: "http://shop:WEB", lands_on: shop}
                """);

        Result again = run("add WEB-1 db-1 " + shop + "/");
        assertThat(again.code()).isZero();
        assertThat(out(again)).contains("watched already: web-1:NODE in job node", "Nothing was changed.");
        assertThat(site.config()).isEqualTo(written);

        assertThat(run("remove db-1 " + shop + " web-1").code()).isZero();
        assertThat(site.config()).isEqualTo(START);
    }

    @Test
    void labelsGetAJobOfTheirOwnAndNamesComeFromStandardInput() throws IOException {
        run("add web-1");
        assertThat(site.run(patient("add - --label team=db"), "# ours\r\ndb-1  db-1 # twice\n\n")
                        .code())
                .isZero();
        assertThat(site.config()).contains("""
                    node-db:
                      targets:
                        - "db-1:NODE"
                      labels: {team: db}
                """);

        Result relabelled = run("add web-1 --label team=web");
        assertThat(relabelled.code()).isEqualTo(1);
        assertThat(relabelled.out()).contains("did not get", "./tocsin remove web-1", "Nothing was changed.");
    }

    @Test
    void pageGetsItsDependenciesAlsoAfterItWasAdded() throws IOException {
        site.config("");
        Result together = run("add web-1 " + shop);
        assertThat(together.out() + together.err()).contains("--depends-on web-1");
        assertThat(out(run("add " + shop + " --depends-on web-1,db-1"))).contains("depends on web-1,db-1");
        String written = site.config();
        assertThat(written).containsOnlyOnce("depends_on: \"web-1,db-1\"");
        assertThat(run("add " + shop + " --depends-on db-2").out()).contains("did not get");
        assertThat(run("add " + shop + " --depends-on web-1,").err()).contains("an empty name");
        assertThat(site.config()).isEqualTo(written);
    }

    @Test
    void dryRunShowsOnlyTheNewLines() throws IOException {
        String before = "receivers: {slack: {url: \"https://hooks.example.org/s3cret\"}}\n";
        site.config(before);
        Result result = run("add web-1 " + shop + " --dry-run");
        assertThat(out(result)).contains("- \"web-1:NODE\"", "lands_on: shop").doesNotContain("s3cret");
        assertThat(site.config()).isEqualTo(before);
        assertThat(site.member.requests).isEmpty();
    }

    @Test
    void hostThatIsConfiguredByHandGetsOnlyWhatItLacks() throws IOException {
        String before = """
                collect:
                  scrape:
                    dmz: {targets: ["127.0.82.2:NODE"], scheme: https, labels: {node: db, cluster: shop}}  # db-1
                    servers:
                      targets: ["old-1:NODE"%s]
                      every: 30s
                """;
        site.config(before.formatted(""));
        Result result = run("add db-1 web-1");
        assertThat(out(result)).contains("watched already: 127.0.82.2:NODE in job dmz");
        assertThat(site.config())
                .isEqualTo(before.formatted(", \"web-1:NODE\"")
                        + "    postgres-shop-db:\n      targets:\n        - \"db-1:POSTGRES\"\n"
                        + "      labels: {cluster: shop, node: db}\n");
    }

    @Test
    void targetThatOnlyTheMemberKnowsIsNotScrapedTwice() throws IOException {
        site.config("collect: {scrape: {found: {dns: [\"web.internal:NODE\"]}}}\n");
        site.member.answer(
                "/api/v1/targets",
                200,
                "{\"targets\":[{\"job\":\"found\",\"url\":\"http://127.0.82.1:" + site.nodePort + "/metrics\"}]}");
        assertThat(run("add web-1").out()).contains("in job found", "Nothing was changed.");
    }

    @Test
    void whatIsNoKnownExporterIsNamedAndLeftOut() throws IOException {
        site.serve("web-1", site.postgresPort, exchange -> respond(exchange, 200, "text/html", "<p>"));
        site.exporter("web-1", site.redisPort, "shop_orders_total 3\n");
        site.exporter("web-1", site.javaPort, "Welcome to our shop!\n");
        Result result = run("add web-1 nowhere shop http://nowhere/ " + shop + "/cart");
        assertThat(result.code()).isEqualTo(1);
        assertThat(out(result).replaceAll(" {3,}", " | "))
                .contains(
                        "port POSTGRES is left out, as no exporter answers there: returned text/html, expected metrics",
                        "port JAVA is left out, as no exporter answers there: returned a page without metrics",
                        "port REDIS has metrics of an unknown program; to scrape them: ./tocsin add web-1:REDIS",
                        "shop | not added: no exporter answers at the usual ports",
                        "it fails just now, which will raise an alert: it returned status 503")
                .containsPattern("(?s)(nowhere \\| not added: the name does not resolve.*){2}");
        assertThat(site.config())
                .contains("web-1:NODE", "component: cart")
                .doesNotContain("POSTGRES", "REDIS", "nowhere");

        assertThat(run("add web-1:" + site.redisPort).code()).isZero();
        assertThat(site.config()).contains("    exporter:\n      targets:\n        - \"web-1:REDIS\"\n");
    }

    @Test
    void programIsKnownByItsPageWhateverThePort() throws IOException {
        site.exporter(
                "odd",
                site.nodePort,
                LINUX + "node_memory_size_bytes 1\n" + active("redis.service")
                        + active("prometheus-redis-exporter.service"));
        site.exporter("odd", site.redisPort, "pg_up 0\n");
        site.exporter("odd", site.javaPort, "jvm_memory_used_bytes 1\n");
        assertThat(out(run("add odd")))
                .containsPattern("odd +BSD, (PostgreSQL, Java|Java, PostgreSQL)")
                .contains(
                        "PostgreSQL is down or refuses its exporter (pg_up is 0)",
                        "Redis runs here, and nothing watches it: its exporter runs too",
                        "no rule reads the metrics of Java");
        assertThat(site.config()).contains("    node:\n", "- \"http://odd:JAVA/actuator/prometheus\"");
    }

    /** No host answers or refuses before all have been asked, so the hosts are not searched one after the other. */
    @Test
    void thirtyHostsAreAskedAtOnceWhileOthersDropPacketsOrAnswerEndlessly() throws IOException {
        CountDownLatch asked = new CountDownLatch(30);
        Closeable dark = site.dropPackets("dark");
        for (int i = 0; i < 30; i++) {
            site.serve("s" + i, site.nodePort, exchange -> {
                asked.countDown();
                try {
                    boolean together = asked.await(2, TimeUnit.MINUTES);
                    dark.close();
                    respond(exchange, together ? 200 : 500, "text/plain", LINUX);
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                }
            });
        }
        site.serve("s0", site.redisPort, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            byte[] lines = "redis_up 1\n".repeat(1000).getBytes(StandardCharsets.UTF_8);
            while (true) {
                exchange.getResponseBody().write(lines);
            }
        });
        Result result =
                run("add dark " + IntStream.range(0, 30).mapToObj(i -> "s" + i).collect(Collectors.joining(" ")));
        assertThat(out(result)).containsPattern("dark +not added").contains("port REDIS is left out");
        assertThat(site.config().lines().filter(line -> line.contains(":NODE"))).hasSize(30);
    }

    @Test
    @Release
    void hostThatDropsPacketsIsGivenUpAfterTheDefaultTimeout() throws IOException {
        site.dropPackets("dark");
        assertThat(out(site.run("add dark"))).contains("not added: no complete response within 4s");
    }

    @Test
    void siteWithAPortIsRemovedByTheNameThatWasPrinted() throws IOException {
        String url = "http://shop:" + webPort;
        run("add " + url + "/admin --status 200");
        String withOtherPage = site.config();
        assertThat(out(run("add " + url))).contains("shop:WEB");

        assertThat(out(run("remove shop:" + webPort))).contains("removed the probe shop-WEB");
        assertThat(site.config()).isEqualTo(withOtherPage).contains("/admin");
    }

    @Test
    void passwordOfAPageIsKeptInAFileAndNeverPrinted() throws IOException {
        String url = "http://ann:s3cret@shop:" + webPort + "/admin?token=t0ken";
        Path secret = site.home.resolve("secrets/shop-" + webPort + "-admin-url");
        for (String command : new String[] {"add --dry-run -o json ", "add ", "add ", "remove "}) {
            Result result = run(command + url);
            assertThat(result.code()).as(result.toString()).isZero();
            assertThat(result.out() + result.err() + site.config()).doesNotContain("s3cret", "t0ken");
        }
        assertThat(secret).hasContent(url);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add web-1 127.0.82.0/24                 | name each host, as Tocsin scans no network
            add web-1 web-2:70000                   | is neither a host nor a URL; write web-1,
            add ann:s3cret@web-1                    | "…@web-1" is neither a host nor a URL
            add https://ann:12/s3cret@shop/         | %2F for a / in the password
            add web-1 --label my-team=db            | labels.my-team: is not a label name
            add web-1 --name phone                  | --name applies only to a receiver
            add web-1 --timeout soon                | --timeout:
            add web-1 slack https://nowhere/s3cret  | a receiver needs a command of its own
            add telegram https://nowhere/s3cret     | needs more than a URL
            add slak https://nowhere/s3cret         | did you mean slack?
            add https://ntfy.sh/s3cret              | so write ./tocsin add ntfy URL
            add https://hooks.slack.com/s3cret web-1 | so write ./tocsin add slack URL
            """)
    void badInputChangesNothing(String line, String message) throws IOException {
        Result result = run(line);
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(message);
        assertThat(result.out() + result.err()).doesNotContain("s3cret");
        assertThat(site.config()).isEqualTo(START);
    }

    /** The tests may run as root, who can write to any folder, so something is in the way instead. */
    @ParameterizedTest
    @ValueSource(strings = {"secrets", "tocsin.yaml.new"})
    void nothingIsWrittenUnlessAllCanBe(String obstacle) throws IOException {
        Files.createFile(site.home.resolve(obstacle));
        Result result = run("add web-1 " + shop + "/?token=t0ken");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(obstacle, "nothing was changed");
        assertThat(site.config()).isEqualTo(START);
        assertThat(site.home.toFile().list()).containsExactlyInAnyOrder("tocsin.yaml", "exporters", "rules", obstacle);
    }

    @Test
    void editByAPersonMeanwhileIsNotOverwritten() throws IOException {
        site.serve("slow", site.nodePort, exchange -> {
            site.config("rehearse: true\n");
            respond(exchange, 200, "text/plain", LINUX);
        });
        assertThat(run("add slow").err()).contains("was edited meanwhile; nothing was changed");
        assertThat(site.config()).isEqualTo("rehearse: true\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void fileKeepsItsEncodingItsPermissionsAndItsLink(String encoding) throws IOException {
        String before = "\ufeff# Müller\r\ntime_zone: UTC\r\n";
        Path real = Files.writeString(site.home.resolve("real.yaml"), before, Charset.forName(encoding));
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-r-----"));
        Files.delete(site.file);
        Files.createSymbolicLink(site.file, real);
        assertThat(run("add web-1").code()).isZero();
        assertThat(site.file).isSymbolicLink();
        assertThat(Files.readString(real, Charset.forName(encoding))).startsWith(before + "\r\ncollect:\r\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real)))
                .isEqualTo("rw-r-----");
    }

    @Test
    void mistakeInTheRulesKeepsNoHostOut() throws IOException {
        Files.writeString(site.rules.resolve("torn.drl"), "rule");
        assertThat(run("add web-1").out()).contains("not counted, as the rules have errors", "wrote");
    }

    @Test
    void severalMembersAreToldWhatToCopy() {
        site.member.answer("/api/v1/members", 200, "{\"members\":[{},{}]}");
        assertThat(site.shown(run("add web-1").err())).contains("copy tocsin.yaml to the other members");
    }

    @Test
    void removalNamesWhatItCannotRemove() throws IOException {
        Path list = Files.writeString(site.home.resolve("list.json"), "[{\"targets\": [\"db-1:9633\"]}]");
        String config = """
                collect:
                  scrape:
                    node: {targets: [%s"db-10:NODE"]}
                    more: {%sfiles: ["%s"]}
                  checkins:
                    dump: {every: 1d, node: db-1}
                """;
        site.config(config.formatted("\"db-1:NODE\", ", "targets: db-1, ", list));
        Result result = run("remove db-1 db-11");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out())
                .contains(
                        "job more still lists it as db-1:9633",
                        "collect.checkins.dump still expects",
                        "did you mean db-1");
        assertThat(site.config()).isEqualTo(config.formatted("", "", "list.json"));
    }

    @Test
    void runningTocsinTakesAHostUpAndNoticesAProgramThatIsStartedLater() throws IOException {
        AtomicReference<String> units =
                new AtomicReference<>(active("redis.service").replace("} 1", "} 0"));
        String host = "127.0.82.200";
        site.serve(host, site.nodePort, exchange -> respond(exchange, 200, "text/plain", LINUX + units.get()));
        try (LocalAppliance tocsin =
                new LocalAppliance(site.home, site.rules).withSkips().start()) {
            assertThat(run("add " + host + " --url " + tocsin.url()).err()).contains("has applied the change");
            tocsin.skipping(120)
                    .untilAsserted(() -> assertThat(tocsin.run("targets").out())
                            .containsPattern(host + " +up ")
                            .doesNotContain("Redis"));

            units.set(active("redis.service"));
            tocsin.skipping(120)
                    .untilAsserted(() -> assertThat(tocsin.run("targets").out())
                            .contains("Redis runs on " + host + ", and nothing watches it: sudo apt install"
                                    + " prometheus-redis-exporter, then ./tocsin add " + host));

            site.exporter(host, site.redisPort, "redis_up 1\n");
            run("add " + host + " --url " + tocsin.url());
            await().untilAsserted(() -> assertThat(tocsin.run("targets").out())
                    .contains(":" + site.redisPort)
                    .doesNotContain("nothing watches it"));

            run("remove " + host + " --url " + tocsin.url());
            tocsin.skipping(120)
                    .untilAsserted(
                            () -> assertThat(tocsin.http().get("/api/v1/nodes").body())
                                    .doesNotContain(host));
        }
    }

    @Test
    void printerIsOfferedAProbeOfAPortAndGetsItOnce() throws IOException {
        int port = FreePorts.free();
        site.exporter("printer", port, "");
        site.exporter("switch", port, "");
        assertThat(site.run("add printer").out()).contains("./tocsin add printer --port PORT");
        assertThat(site.run("add printer,switch, --port " + port).code()).isZero();
        assertThat(site.config()).contains("tcp: ", "printer:" + port, "switch:" + port);
        assertThat(site.run("add printer --port " + port).out()).contains("Nothing was changed");
        assertThat(site.run("add printer --port " + site.nodePort).code()).isOne();
        assertThat(site.run("add printer --port 0").err()).contains("allowed: 1 to 65535");
    }

    @Test
    void certificateBehindStarttlsIsAddedAlsoToAProbeOfItsPort() throws Exception {
        IssuedCertificate office = IssuedCertificate.root("Office CA", -1, 100);
        Vertx vertx = Vertx.vertx();
        try {
            var certificates = new TlsServer(vertx, new HttpServerOptions(), office.server("mail", -1, 89));
            String open = "add mail --port " + new StartTlsServer(vertx, "smtp", certificates).port();
            String secure = open + " --starttls smtp --ca " + office.write(site.home.resolve("ca.pem"));
            site.alias("mail", "127.0.0.1");

            assertThat(run(open + " --starttls smtp").out()).contains("not added", "unknown CA", "with --ca FILE");
            assertThat(run(secure + " --dry-run").out()).contains("and its certificate", "starttls: smtp");
            assertThat(run(open).code()).isZero();
            assertThat(run(secure).out()).contains("now checks the certificate too");
            assertThat(site.config()).containsOnlyOnce("tcp: ").contains("starttls: smtp", "ca.pem");
            assertThat(run(secure).out()).contains("Nothing was changed");
            assertThat(run(open + " --starttls pop").err()).contains("allowed: smtp, imap or postgres");
            assertThat(run("add mail --starttls smtp").err()).contains("--starttls needs --port");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void authorityMustBeACertificate() throws Exception {
        int port = FreePorts.free();
        site.exporter("intranet", port, "");
        Path ca = Files.writeString(site.home.resolve("ca.pem"), "no certificate");
        String add = "add https://intranet:" + FreePorts.free() + " --ca " + ca;
        assertThat(site.run(add).err()).contains("has no valid certificate");
        assertThat(site.config()).doesNotContain("intranet");
        IssuedCertificate.root("Office CA", -1, 1).write(ca);
        assertThat(site.run(add).code()).isZero();
        assertThat(site.config()).contains("intranet", "ca.pem");
    }

    @Test
    void textsAreTakenLiterallyAndTriedAtOnce() throws IOException {
        int port = FreePorts.free();
        site.serve("shop", port, exchange -> respond(exchange, 200, "text/html", "Total:\t$USD5.00(net) ${sum}"));
        String add = "add http://shop:" + port;

        assertThat(run(add + " --contains \t$USD5.00(net)").out())
                .contains("the page and its text")
                .doesNotContain("fails");
        assertThat(run(add + " --contains \t$USD5.00(net)").out()).contains("Nothing was changed");
        assertThat(run(add + " --not-contains ${sum}").out())
                .contains("now has this forbidden text", "it fails just now", "contains the forbidden text");
        assertThat(site.config()).contains("body: ", "body_not: ");
        assertThat(run(add + " --contains Total").out()).contains("has another expected text");
        assertThat(run(add + "/other --contains T.tal").out()).contains("without \"T.tal\"");
        assertThat(run("add web-1 --contains Total").err()).contains("--contains needs the URL of a page");
        assertThat(run(add + " --not-contains=").err()).contains("--not-contains is empty");
    }

    @Test
    void hostOnWhichAPageLandsIsWrittenOnceAndOnlyIfItPasses() throws IOException {
        AtomicReference<String> location = new AtomicReference<>(shop + "/login?state=s3cret");
        site.exporter("status", webPort, "We are down");
        site.serve("old", webPort, exchange -> {
            exchange.getResponseHeaders().add("Location", location.get());
            respond(exchange, 302, "text/html", "");
        });
        String old = "http://old:" + webPort;
        assertThat(out(run("add " + old))).contains("it redirects, and lands at http://shop:WEB/login\n");
        String written = site.config();
        assertThat(written).contains("lands_on: shop");

        location.set("http://status:" + webPort);
        assertThat(out(run("add " + old))).contains("if that is right, write lands_on: status");
        assertThat(site.config()).isEqualTo(written);
        assertThat(out(run("remove " + old))).contains("if the page has moved: ./tocsin add NEW-URL");

        run("add " + old + "/moved --status 302");
        assertThat(out(run("add " + old + " --contains socks")))
                .contains("it fails just now", "redirected to http://status:WEB");
        assertThat(site.config()).doesNotContain("lands_on");
    }

    @Test
    void commandsThatRenameAServerKeepItsLabelsAndPorts() throws IOException {
        run("add db-1 --label team=db");
        String before = site.config();
        site.alias("pg-1", "db-1");

        String advice = run("add pg-1").out().replaceFirst("(?s).*to rename it: ([^\n]*).*", "$1");
        for (String command : advice.split("; ")) {
            assertThat(run(command.replace("./tocsin ", "")).code()).as(command).isZero();
        }
        assertThat(site.config()).isEqualTo(before.replace("db-1", "pg-1"));

        site.config("collect: {scrape: {node: {targets: [\"db-1:NODE\"], every: 1m}}}\n");
        assertThat(out(run("add pg-1:" + site.nodePort))).contains("to rename it, replace that name");
    }

    @Test
    void removalNamesTheJobsAndNodesThatOnlyTheMemberKnows() {
        run("add web-1");
        assertThat(out(run("remove web-1 --dry-run"))).contains("could not be asked for its jobs");
        site.member.answer("/api/v1/checkins", 200, """
                {"checkins": [{"name": "logs", "node": "web-1.lan"}, {"name": "dump", "node": "web-10"}, {"name": "mail"}]}""");
        site.member.answer("/api/v1/nodes", 200, "{\"nodes\": [{\"node\": \"former\", \"cluster\": \"ops\"}]}");

        Result removed = run("remove web-1");
        assertThat(removed.code()).isOne();
        assertThat(out(removed)).contains("./tocsin checkin forget logs").doesNotContain("dump", "mail");
        assertThat(out(run("remove former"))).contains("./tocsin forget former --cluster ops");
    }

    @Test
    void pageWithAnUmlautBehindALogInGetsItsStatus() throws IOException {
        int port = FreePorts.free();
        site.serve("xn--bcher-kva.example", port, exchange -> SmallSite.respond(exchange, 401, "text/plain", "who?"));
        String add = "add http://bücher.example:" + port + "/a,b";
        assertThat(site.run(add).out()).contains("repeat the command with --status 401");
        assertThat(site.run(add + " --status 401").code()).isZero();
        assertThat(site.config()).contains("xn--bcher-kva.example:" + port + "/a,b", "status: 401");
        assertThat(site.run(add + " --status 401").out()).contains("Nothing was changed");
        assertThat(site.run(add + " --status 403").code()).isOne();
    }
}
