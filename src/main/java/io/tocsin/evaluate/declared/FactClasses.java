package io.tocsin.evaluate.declared;

import io.tocsin.model.Sha256;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Loads the classes of declared facts, and all of Tocsin's. Equal declarations have the same class, so rules that were compiled apart
 * share their facts. The package of a class is a hash of its fields, so an edited declaration never meets what Drools has cached of
 * the former one. A class takes a few kilobytes, and stays until the process ends. Thread-safe.
 */
public final class FactClasses extends ClassLoader {
    /** The names of all such classes begin with it. */
    public static final String PACKAGE = "declared";

    /** The parent of the class loaders of compiled rules. */
    public static final FactClasses LOADER = new FactClasses();

    /** By the names of their class files, which the compiler reads. */
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    private FactClasses() {
        super(FactClasses.class.getClassLoader());
    }

    /** The class of a declaration whose names are valid and distinct. */
    public Class<?> define(String simpleName, List<FactField> fields) {
        byte[] hash = Sha256.digest().digest((simpleName + fields).getBytes(StandardCharsets.UTF_8));
        String name = PACKAGE + ".h" + HexFormat.of().formatHex(hash, 0, 8) + "." + simpleName;
        return define(name, new FactClassWriter(name.replace('.', '/'), fields).write());
    }

    /** The class of a full name, which is defined from a {@link #classFile} of this build unless it is known. */
    public synchronized Class<?> define(String name, byte[] code) {
        return files.putIfAbsent(pathOf(name), code) == null
                ? defineClass(name, code, 0, code.length)
                : findLoadedClass(name);
    }

    /** The class file of a declared fact. */
    public byte[] classFile(Class<?> fact) {
        return files.get(pathOf(fact.getName())).clone();
    }

    private static String pathOf(String name) {
        return name.replace('.', '/') + ".class";
    }

    /** A class that was {@linkplain #define defined}, by its full name; null if there is none. */
    public Class<?> defined(String name) {
        return name.startsWith(PACKAGE + ".") ? findLoadedClass(name) : null;
    }

    @Override
    protected URL findResource(String path) {
        byte[] code = files.get(path);
        try {
            return code == null ? null : URL.of(new URI(PACKAGE, null, "/" + path, null), new ClassFile(code));
        } catch (MalformedURLException | URISyntaxException impossible) {
            throw new IllegalStateException(path + " has no URL", impossible);
        }
    }

    /** The compiler reads class files only by their URLs. */
    private static final class ClassFile extends URLStreamHandler {
        private final byte[] code;

        ClassFile(byte[] code) {
            this.code = code;
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {
                    connected = true;
                }

                @Override
                public InputStream getInputStream() {
                    return new ByteArrayInputStream(code);
                }
            };
        }
    }
}
