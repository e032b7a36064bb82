package io.tocsin.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.platform.secret.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A jar that cannot be used is refused with what was found and what to do. */
class PluginJarTest {
    @TempDir
    Path folder;

    private Path jar() {
        return folder.resolve("tickets.jar");
    }

    private PluginSettings entry(String className) {
        return new PluginSettings("tickets", jar(), className, Secret.of("{}"), Map.of());
    }

    private void assertRefused(String className, String... parts) {
        assertThatThrownBy(() -> PluginJar.check(entry(className))).hasMessageContainingAll(parts);
        assertThatThrownBy(() -> PluginJar.openCopy(entry(className), folder.resolve("copies")))
                .hasMessageContainingAll(parts);
        assertThat(folder.resolve("copies").toFile().list()).isNullOrEmpty();
    }

    @Test
    void missingOrHalfCopiedFileIsRefused() throws Exception {
        assertRefused(VerticleJar.CLASS, jar() + " does not exist");
        byte[] whole = Files.readAllBytes(new VerticleJar().writeTo(jar()));
        Files.write(jar(), Arrays.copyOf(whole, whole.length / 2));
        assertRefused(VerticleJar.CLASS, jar() + " is not a jar, or only a part of one");
        Files.write(jar(), new byte[0]);
        assertRefused(VerticleJar.CLASS, jar() + " is not a jar");
    }

    @Test
    void missingClassIsNamedWithWhatWasMeant() throws Exception {
        new VerticleJar().writeTo(jar());
        assertRefused("com.example.Tickets", jar() + " has no class com.example.Tickets; write the name");
        assertRefused("ScriptedVerticle", "did you mean " + VerticleJar.CLASS + "?");
        assertRefused("io.tocsin.plugin.ScriptedVertical", "did you mean " + VerticleJar.CLASS + "?");
        assertRefused("io.tocsin.api.ApiVerticle", "has no class io.tocsin.api.ApiVerticle");
    }

    @Test
    void classThatCannotBeDeployedIsRefused() throws Exception {
        new VerticleJar()
                .with(Witness.class)
                .with("com/example/Broken.class", "text")
                .writeTo(jar());
        assertRefused(Witness.class.getName(), "is not a verticle; let it extend io.vertx.core.VerticleBase");
        assertRefused("com.example.Broken", "cannot be loaded: java.lang.ClassFormatError");
        new VerticleJar().forANewerJava().writeTo(jar());
        assertRefused(
                VerticleJar.CLASS,
                "is compiled for a newer Java",
                "--release " + Runtime.version().feature());
    }

    @Test
    void anotherMajorVersionOfVertxIsRefusedAndAnotherMinorOneWarns() throws Exception {
        String ours = VertxInternal.version();
        new VerticleJar().withVertx("4.5.14").writeTo(jar());
        assertRefused(VerticleJar.CLASS, "contains Vert.x 4.5.14, but runs on Tocsin's Vert.x " + ours, "provided");
        new VerticleJar().withVertx("5.0.1").writeTo(jar());
        assertThat(PluginJar.check(entry(VerticleJar.CLASS))).get().asString().contains("contains Vert.x 5.0.1");
        new VerticleJar().withVertx(ours).writeTo(jar());
        assertThat(PluginJar.check(entry(VerticleJar.CLASS))).isEmpty();
    }

    @Test
    void verticleKeepsItsOwnLibrariesButNotItsOwnVertx() throws Exception {
        new VerticleJar()
                .withVertx("5.0.1")
                .with(org.yaml.snakeyaml.nodes.NodeId.class)
                .writeTo(jar());
        try (PluginJar opened = PluginJar.openCopy(entry(VerticleJar.CLASS), folder.resolve("copies"))) {
            ClassLoader loader = opened.loader();
            assertThat(loader.loadClass("org.yaml.snakeyaml.nodes.NodeId").getClassLoader())
                    .isSameAs(loader);
            assertThat(loader.loadClass(Vertx.class.getName())).isSameAs(Vertx.class);
        }
    }
}
