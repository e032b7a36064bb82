package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.docs.CodeBlocks;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.plugin.VerticleJar;
import io.tocsin.plugin.Witness;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verticles of users in whole members, beginning with that of the guide. */
@Slow
class OwnVerticleIT {
    private static final Path GUIDE = Path.of("docs/guides/own-verticle.md");
    private static final Path EXAMPLE = Path.of("docs/examples/tickets/TicketVerticle.java");

    @TempDir
    Path folder;

    private final List<LocalAppliance> members = new ArrayList<>();
    private final List<Witness> witnesses = new ArrayList<>();

    @AfterEach
    void stop() {
        witnesses.forEach(witness -> witness.release().complete(null));
        members.forEach(LocalAppliance::close);
        witnesses.forEach(Witness::close);
    }

    private Path rules(String member) {
        return EditedRules.only(folder.resolve(member + "-rules"), "threshold/component", "routing/receiver_alerts")
                .folder();
    }

    private LocalAppliance member(String name) {
        LocalAppliance member = new LocalAppliance(folder.resolve(name), rules(name)).set("collect.host.node=" + name);
        members.add(member);
        return member;
    }

    private Witness witness() {
        Witness witness = new Witness();
        witnesses.add(witness);
        return witness;
    }

    private static String entry(String name, Path jar, String does, Witness witness) {
        return "  %s: {jar: %s, class: %s, config: {does: %s, witness: '%s', password: hunter2}}\n"
                .formatted(name, jar, VerticleJar.CLASS, does, witness.name());
    }

    private static void unhealthy(HttpCaller member, String component) {
        member.telemetry(
                JsonObject.of("type", "component_health", "node", "n1", "component", component, "status", "unhealthy"));
    }

    private static List<String> problems(LocalAppliance member) {
        return member.http().alerts("&alert_type=member_problem").stream()
                .filter(alert -> !alert.getString("state").equals("resolved"))
                .map(alert -> alert.getString("message"))
                .filter(message -> message.contains("/verticle "))
                .toList();
    }

    @Test
    void exampleIsBuiltAsTheGuideSaysAndDeployedWhenTheFileIsSaved() throws Exception {
        assertThat(Files.readString(EXAMPLE).replaceAll("(?m)^ +", ""))
                .contains(String.join("\n", CodeBlocks.lines(GUIDE, "java")).replaceAll("(?m)^ +", ""));
        Files.createSymbolicLink(folder.resolve("lib"), PackagedJar.PROJECT.resolve("target"));
        Files.createSymbolicLink(folder.resolve("docs"), PackagedJar.PROJECT.resolve("docs"));
        PackagedJar.Result built = PackagedJar.finish(
                folder,
                Map.of("PATH", Path.of(PackagedJar.JAVA).getParent() + ":" + System.getenv("PATH")),
                List.of("sh", "-ec", String.join("\n", CodeBlocks.lines(GUIDE, "sh"))));
        assertThat(built.code()).as(built.all()).isZero();

        try (ProcessAppliance tocsin = new ProcessAppliance(folder.resolve("m1"), rules("m1"))) {
            tocsin.start();
            tocsin.config(String.join("\n", CodeBlocks.lines(GUIDE, "yaml"))
                    .replace("plugins/", folder + "/plugins/")
                    .replace("data/", folder + "/"));
            await().until(() -> tocsin.output().contains("★ verticle tickets has started"));
            unhealthy(tocsin.http(), "db");

            String id = await().until(
                            () -> tocsin.http().alerts("&alert_type=component_unhealthy"), all -> !all.isEmpty())
                    .get(0)
                    .getString("id");
            await().untilAsserted(() -> assertThat(tocsin.output()).contains("acme.tickets replied: ticket " + id));
            assertThat(folder.resolve("tickets/" + id + ".txt")).content().startsWith("n1: db is unhealthy");
        }
    }

    @Test
    void alertsGoOnBesideBrokenVerticlesAndEachHasOneProblem() throws Exception {
        Path jar = new VerticleJar().writeTo(folder.resolve("good.jar"));
        Path old = new VerticleJar().withVertx("4.5.14").writeTo(folder.resolve("old.jar"));
        Witness well = witness();
        LocalAppliance tocsin = member("m1")
                .config("verticles:\n"
                        + entry("well", jar, "listen", well)
                        + entry("blocks", jar, "block", witness())
                        + entry("waits", jar, "wait", witness())
                        + entry("fails", jar, "fail", witness())
                        + entry("old", old, "listen", witness())
                        + "  lacks: {jar: " + jar + ", class: com.example.Tickets}\n")
                .start();

        await().untilAsserted(() -> assertThat(problems(tocsin))
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one).contains("m1/verticle blocks: has not finished", "has blocked its"),
                        one -> assertThat(one).contains("m1/verticle waits: has not finished starting within 5s"),
                        one -> assertThat(one).contains("m1/verticle fails: has failed to start", "with ***"),
                        one -> assertThat(one).contains("m1/verticle old: does not run", "Vert.x 4.5.14"),
                        one -> assertThat(one).contains("m1/verticle lacks: does not run", "has no class")));
        unhealthy(tocsin.http(), "db");
        await().until(() -> well.seen().contains("db is unhealthy"));

        PackagedJar.Result check = LocalAppliance.command(
                Map.of(),
                "check",
                folder + "/m1/tocsin.yaml",
                "--config",
                folder + "/m1/tocsin.yaml",
                "--show",
                "--rules",
                folder + "/m1-rules",
                "--data",
                folder + "/unused");
        assertThat(check.code()).isEqualTo(1);
        assertThat(check.all())
                .contains("tocsin.yaml:6:9: verticles.old: " + old + " contains Vert.x 4.5.14")
                .contains("tocsin.yaml:7:11: verticles.lacks: " + jar + " has no class com.example.Tickets")
                .contains("2 errors");

        tocsin.stop();
        assertThat(tocsin.output() + check.all()).doesNotContain("hunter2");
    }

    @Test
    @Release
    void consumerSeesAllMembersAndLocalConsumersSeeEachChangeOnce() throws Exception {
        Path jar = new VerticleJar().writeTo(folder.resolve("good.jar"));
        PostgresSettings database = PostgresServer.database();
        List<Witness> wide = List.of(witness(), witness());
        List<Witness> local = List.of(witness(), witness());
        List<LocalAppliance> both = List.of(member("m0"), member("m1"));
        for (int i = 0; i < 2; i++) {
            both.get(i)
                    .config("verticles:\n"
                            + entry("wide", jar, "listen", wide.get(i))
                            + entry("local", jar, "listen locally", local.get(i)))
                    .set("rules.watch=false")
                    .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                            + database.database())
                    .clustered(both.get(1 - i).busPort())
                    .set("hazelcast.cluster_name=verticles-" + both.get(0).busPort())
                    .start();
        }
        await().until(() ->
                both.stream().allMatch(one -> one.run("status").out().contains("2 ready")));

        // a subscription takes a moment to be known on the other member, and a change of the owner publishes an alert
        // again
        List<String> sent = new ArrayList<>();
        Predicate<String> seenByAll = text -> wide.stream().allMatch(one -> times(one, text) > 0);
        Predicate<String> seenOnce =
                text -> local.stream().filter(one -> times(one, text) > 0).count() == 1;
        String proof = await().until(
                        () -> {
                            unhealthy(both.get(0).http(), "c" + sent.size());
                            sent.add("c" + sent.size() + " is unhealthy");
                            // a later alert shows that a second local consumer would have had this one by now
                            return IntStream.range(1, sent.size())
                                    .filter(later -> seenByAll.test(sent.get(later)))
                                    .mapToObj(later -> sent.get(later - 1))
                                    .filter(seenByAll.and(seenOnce))
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow();

        int owner = times(local.get(0), proof) > 0 ? 0 : 1;
        both.get(owner).stop();
        await().untilAsserted(() -> {
            unhealthy(both.get(1 - owner).http(), "cache");
            assertThat(Stream.of(wide, local).map(kind -> kind.get(1 - owner)))
                    .allMatch(one -> times(one, "cache is unhealthy") > 0);
        });
    }

    private static long times(Witness witness, String text) {
        return witness.seen().stream().filter(text::equals).count();
    }
}
