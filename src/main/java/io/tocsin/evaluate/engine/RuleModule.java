package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.parse.DrlParts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.drools.model.Model;
import org.drools.model.Rule;
import org.drools.modelcompiler.CanonicalKieModule;

/**
 * The classes that one run of Drools' compiler has made, with an index of the {@linkplain DrlParts parts} that they were made
 * for. All rule sets that have some of these parts share the module, and its classes are unloaded after the last of them.
 * Thread-safe.
 */
final class RuleModule {
    /** The first entry of a packed module, so that it can be read without the others. */
    private static final String INDEX = "META-INF/tocsin-parts";

    private final Map<String, String> index;

    /** By their paths; null once the rules are loaded. */
    private Map<String, byte[]> files;

    private Map<String, Rule> rules;

    RuleModule(Map<String, String> index, Map<String, byte[]> files) {
        this.index = Map.copyOf(index);
        this.files = files;
    }

    /** By the key of each part, the name of its rule, or {@link DrlParts#FUNCTION}. */
    Map<String, String> index() {
        return index;
    }

    /** Drools' model of each rule, by name. The first call loads the classes. */
    synchronized Map<String, Rule> rules() {
        if (rules == null) {
            Map<String, Rule> loaded = new TreeMap<>();
            ClassLoader loader = new Loader(files);
            for (String model : modelClasses()) {
                instance(loader, model).getRules().forEach(rule -> loaded.put(rule.getName(), rule));
            }
            rules = loaded;
            files = null;
        }
        return rules;
    }

    /** Drools lists them in a file, below a line with its version. */
    private List<String> modelClasses() {
        byte[] list = files.get(CanonicalKieModule.getModelFileWithGAV(RuleCompiler.id("1")));
        return new String(list, StandardCharsets.UTF_8).lines().skip(1).toList();
    }

    private static Model instance(ClassLoader loader, String model) {
        try {
            return (Model) loader.loadClass(model).getConstructor().newInstance();
        } catch (ReflectiveOperationException fault) {
            throw new IllegalStateException("the compiled rules cannot be loaded", fault);
        }
    }

    /** The module as a jar. Call it before {@link #rules}. */
    synchronized byte[] pack() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(packed)) {
            jar.putNextEntry(new ZipEntry(INDEX));
            DataOutputStream data = new DataOutputStream(jar);
            data.writeInt(index.size());
            for (Map.Entry<String, String> part : new TreeMap<>(index).entrySet()) {
                data.writeUTF(part.getKey());
                data.writeUTF(part.getValue());
            }
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                jar.putNextEntry(new ZipEntry(file.getKey()));
                jar.write(file.getValue());
            }
        }
        return packed.toByteArray();
    }

    /** Reads what {@link #pack} has written. */
    static RuleModule unpack(InputStream packed) throws IOException {
        try (ZipInputStream jar = new ZipInputStream(packed)) {
            Map<String, String> index = firstEntry(jar);
            Map<String, byte[]> files = new HashMap<>();
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                files.put(entry.getName(), jar.readAllBytes());
            }
            return new RuleModule(index, files);
        }
    }

    /** Reads only the {@link #index} of a packed module. */
    static Map<String, String> indexOf(InputStream packed) throws IOException {
        try (ZipInputStream jar = new ZipInputStream(packed)) {
            return firstEntry(jar);
        }
    }

    private static Map<String, String> firstEntry(ZipInputStream jar) throws IOException {
        ZipEntry first = jar.getNextEntry();
        if (first == null || !first.getName().equals(INDEX)) {
            throw new IOException("the module has no index");
        }
        DataInputStream data = new DataInputStream(new ByteArrayInputStream(jar.readAllBytes()));
        Map<String, String> index = new HashMap<>();
        for (int left = data.readInt(); left > 0; left--) {
            index.put(data.readUTF(), data.readUTF());
        }
        return index;
    }

    /** Defines the classes of a module, and forgets the bytes of each once Java has it. */
    private static final class Loader extends ClassLoader {
        private static final String CLASS = ".class";

        private final Map<String, byte[]> undefined = new HashMap<>();

        Loader(Map<String, byte[]> files) {
            super(RuleModule.class.getClassLoader());
            files.forEach((path, content) -> {
                if (path.endsWith(CLASS)) {
                    undefined.put(
                            path.substring(0, path.length() - CLASS.length()).replace('/', '.'), content);
                }
            });
        }

        /** Looks here first, which spares a search of all jars for each of a thousand classes. */
        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            byte[] compiled = undefined.get(name);
            if (compiled == null) {
                return super.loadClass(name, resolve);
            }
            byte[] content = NumericComparisons.useIn(compiled);
            Class<?> defined = defineClass(name, content, 0, content.length);
            undefined.remove(name);
            return defined;
        }
    }
}
