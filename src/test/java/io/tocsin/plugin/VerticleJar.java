package io.tocsin.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a jar with the {@link ScriptedVerticle}, and with what else a test adds. */
public final class VerticleJar {
    public static final String CLASS = ScriptedVerticle.class.getName();

    private final Map<String, byte[]> entries = new LinkedHashMap<>();

    public VerticleJar() throws IOException {
        with(ScriptedVerticle.class);
    }

    public VerticleJar with(Class<?> type) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream content = type.getClassLoader().getResourceAsStream(name)) {
            entries.put(name, content.readAllBytes());
        }
        return this;
    }

    public VerticleJar with(String name, String text) {
        entries.put(name, text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /** As a jar with all its dependencies has it. Its class would fail if it were ever loaded. */
    public VerticleJar withVertx(String version) {
        return with("io/vertx/core/Vertx.class", "no class").with("META-INF/vertx/vertx-version.txt", version);
    }

    /** Marks the verticle as compiled for a Java of the far future. */
    public VerticleJar forANewerJava() {
        entries.get(CLASS.replace('.', '/') + ".class")[7] = 120;
        return this;
    }

    /** Writes over an existing file, as {@code cp} does. */
    public Path writeTo(Path file) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return file;
    }
}
