package io.tocsin.plugin;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.PrivateFiles;
import io.vertx.core.Deployable;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The checked jar of a verticle, with a class loader of its own. Opening it blocks, and runs none of its code. */
public final class PluginJar implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginJar.class);
    private static final String VERTX_CLASS = "io/vertx/core/Vertx.class";
    private static final String VERTX_VERSION = "META-INF/vertx/vertx-version.txt";
    private static final String CLASS = ".class";

    private final PluginSettings settings;

    /** The file that is read: the jar of the settings, or a copy of it. */
    private final Path file;

    private Loader loader;
    private Constructor<? extends Deployable> constructor;
    private String warning;

    /** Says why a jar cannot be used and what to do, and names it. */
    public static final class UnusableException extends Exception {
        UnusableException(String reason) {
            super(Text.clean(reason));
        }
    }

    private PluginJar(PluginSettings settings, Path file) {
        this.settings = settings;
        this.file = file;
    }

    /**
     * Finds out whether a verticle could be deployed.
     *
     * @return a warning about a jar that can be used all the same
     */
    public static Optional<String> check(PluginSettings settings) throws UnusableException {
        requireReadable(settings.jar());
        try (PluginJar jar = open(settings, settings.jar())) {
            return jar.warning();
        }
    }

    /**
     * Opens a copy in a folder, which {@link #close} deletes. Java reads a class when it is first used, so a verticle would break
     * if somebody wrote over the file that it runs from.
     */
    static PluginJar openCopy(PluginSettings settings, Path folder) throws UnusableException {
        requireReadable(settings.jar());
        Path copy = null;
        try (InputStream content = Files.newInputStream(settings.jar())) {
            copy = Files.createTempFile(PrivateFiles.createFolder(folder), settings.name() + "-", ".jar");
            Files.copy(content, copy, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException fault) {
            if (copy != null) {
                copy.toFile().delete();
            }
            throw new UnusableException(
                    settings.jar() + " cannot be copied to " + folder + ": " + FileErrors.reason(fault));
        }
        return open(settings, copy);
    }

    /** A text that changes when a file is written or replaced; empty if there is no such file. */
    public static String stamp(Path jar) {
        try {
            BasicFileAttributes now = Files.readAttributes(jar, BasicFileAttributes.class);
            return now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
        } catch (IOException missing) {
            return "";
        }
    }

    private static void requireReadable(Path jar) throws UnusableException {
        if (!Files.exists(jar)) {
            throw new UnusableException(jar + " does not exist"
                    + (jar.isAbsolute()
                            ? ""
                            : "; the path is relative to " + Path.of("").toAbsolutePath()));
        }
        if (!Files.isRegularFile(jar) || !Files.isReadable(jar)) {
            throw new UnusableException(jar + " is not a file that Tocsin's user can read");
        }
    }

    private static PluginJar open(PluginSettings settings, Path file) throws UnusableException {
        PluginJar jar = new PluginJar(settings, file);
        try {
            jar.inspect();
            return jar;
        } catch (UnusableException unusable) {
            jar.close();
            throw unusable;
        }
    }

    private void inspect() throws UnusableException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            checkVertx(zip);
            requireClass(zip);
            loader = new Loader(settings.name(), file.toUri().toURL());
        } catch (ZipException broken) {
            throw new UnusableException(settings.jar() + " is not a jar, or only a part of one");
        } catch (IOException fault) {
            throw new UnusableException(settings.jar() + " cannot be read: " + FileErrors.reason(fault));
        }
        constructor = findConstructor();
    }

    /** A verticle always runs on Tocsin's Vert.x. Another major version has removed methods, which would fail when first called. */
    private void checkVertx(ZipFile zip) throws IOException, UnusableException {
        if (zip.getEntry(VERTX_CLASS) == null) {
            return;
        }
        String ours = VertxInternal.version();
        ZipEntry version = zip.getEntry(VERTX_VERSION);
        String theirs = version == null
                ? "of an unknown version"
                : new String(zip.getInputStream(version).readNBytes(40), StandardCharsets.UTF_8).strip();
        String text = settings.jar() + " contains Vert.x " + theirs + ", but runs on Tocsin's Vert.x " + ours
                + "; build it against that version, and leave vertx-core out of the jar (Maven's scope provided)";
        if (version != null && !theirs.startsWith(ours.substring(0, ours.indexOf('.') + 1))) {
            throw new UnusableException(text);
        }
        warning = theirs.equals(ours) ? null : Text.clean(text);
    }

    private void requireClass(ZipFile zip) throws UnusableException {
        String wanted = settings.className();
        if (zip.getEntry(wanted.replace('.', '/') + CLASS) != null) {
            return;
        }
        List<String> classes = zip.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.endsWith(CLASS))
                .map(name -> name.substring(0, name.length() - CLASS.length()).replace('/', '.'))
                .toList();
        String simpleName = wanted.substring(wanted.lastIndexOf('.') + 1);
        Optional<String> meant = classes.stream()
                .filter(name -> ("." + name).endsWith("." + simpleName))
                .findFirst()
                .or(() -> DidYouMean.of(wanted, classes));
        throw new UnusableException(settings.jar() + " has no class " + wanted
                + (meant.isPresent()
                        ? DidYouMean.question(meant)
                        : "; write the name of the verticle with its package"));
    }

    private Constructor<? extends Deployable> findConstructor() throws UnusableException {
        String subject = settings.className() + " in " + settings.jar();
        try {
            Class<?> type = Class.forName(settings.className(), false, loader);
            if (!Deployable.class.isAssignableFrom(type)) {
                throw new UnusableException(subject + " is not a verticle; let it extend io.vertx.core.VerticleBase");
            }
            if (!Modifier.isPublic(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
                throw new UnusableException(subject + " cannot be created; it must be public, and not abstract");
            }
            return type.asSubclass(Deployable.class).getConstructor();
        } catch (NoSuchMethodException none) {
            throw new UnusableException(
                    subject + " cannot be created; give it a public constructor without parameters");
        } catch (UnsupportedClassVersionError newer) {
            int java = Runtime.version().feature();
            throw new UnusableException(
                    subject + " is compiled for a newer Java than Tocsin's; compile it with --release " + java);
        } catch (ClassNotFoundException | LinkageError | SecurityException fault) {
            throw new UnusableException(subject + " cannot be loaded: " + fault + VerticleFaults.hint(fault));
        }
    }

    Optional<String> warning() {
        return Optional.ofNullable(warning);
    }

    /** The loader of its classes, whose name the frames of stack traces have. */
    ClassLoader loader() {
        return loader;
    }

    /** Runs the code of the jar. */
    Deployable newVerticle() throws ReflectiveOperationException {
        return constructor.newInstance();
    }

    @Override
    public void close() {
        try {
            if (loader != null) {
                loader.close();
            }
            if (!file.equals(settings.jar())) {
                Files.deleteIfExists(file);
            }
        } catch (IOException fault) {
            LOG.debug("{} stays until the next start: {}", file, fault.toString());
        }
    }

    /** Prefers what the jar has to what Tocsin has, so that a verticle keeps its own versions of libraries. */
    private static final class Loader extends URLClassLoader {
        /** Tocsin and the verticle pass objects of these to each other, so both must mean the same classes. */
        private static final List<String> SHARED =
                List.of("io.vertx.", "io.netty.", "com.fasterxml.jackson.", "org.slf4j.");

        static {
            registerAsParallelCapable();
        }

        Loader(String name, URL jar) {
            super("verticle " + name, new URL[] {jar}, PluginJar.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            String path = name.replace('.', '/') + CLASS;
            if (SHARED.stream().anyMatch(name::startsWith)
                    || findResource(path) == null
                    || getPlatformClassLoader().getResource(path) != null) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }

        @Override
        public URL getResource(String name) {
            URL own = findResource(name);
            return own == null ? super.getResource(name) : own;
        }
    }
}
