package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.parse.DrlParts;
import io.tocsin.evaluate.parse.DrlRewriter;
import io.tocsin.model.Severity;
import io.tocsin.model.Sha256;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.drools.compiler.kie.builder.impl.MemoryKieModule;
import org.drools.model.Rule;
import org.drools.model.codegen.ExecutableModelProject;
import org.drools.modelcompiler.CanonicalKieModule;
import org.kie.api.KieServices;
import org.kie.api.builder.KieBuilder;
import org.kie.api.builder.KieFileSystem;
import org.kie.api.builder.Message;
import org.kie.api.builder.ReleaseId;

/**
 * Compiles rule texts into a Drools module, with all rules in one package whatever their folders: Drools 10.2.0 silently loses a
 * rule across packages.
 */
public final class RuleCompiler {
    /** Begins the message with which the compiler adds the Java that it generated and could not compile. */
    private static final String SOURCE = "Java source of ";

    /** What {@link DrlRewriter} writes into rules. The files of a package share their imports. */
    private static final String IMPORTS = "package rules; import " + AggregateResults.class.getName() + "; import "
            + AggregateArgument.class.getName() + "; import " + MarkedLimits.class.getName() + "; import "
            + Severity.class.getName() + ";";

    private RuleCompiler() {}

    /** The outcome of a compilation: the modules that hold the rules, or errors. */
    public static final class Result {
        private final List<String> keys;
        private final List<RuleModule> modules;
        private final Set<String> reused;
        private final List<Error> errors;

        private Result(List<String> keys, List<RuleModule> modules, Set<String> reused, List<Error> errors) {
            this.keys = keys;
            this.modules = modules;
            this.reused = reused;
            this.errors = errors;
        }

        /** What the compiler reports; empty if the rules can run. */
        public List<Error> errors() {
            return errors;
        }

        /** The names of the rules that the compiler did not get, because it has compiled them before without an error. */
        public Set<String> reused() {
            return reused;
        }

        List<RuleModule> modules() {
            return modules;
        }

        private RuleModule moduleOf(String key) {
            return modules.stream()
                    .filter(module -> module.index().containsKey(key))
                    .findFirst()
                    .orElseThrow();
        }

        private boolean hasNameTwice() {
            Set<String> seen = new HashSet<>();
            return keys.stream()
                    .map(key -> moduleOf(key).index().get(key))
                    .anyMatch(name -> !name.equals(DrlParts.FUNCTION) && !seen.add(name));
        }
    }

    /**
     * An error that the compiler reports.
     *
     * @param text its message
     * @param source the generated Java that it is about; empty if it is about the rules themselves
     * @param at the offset in that Java
     */
    public record Error(String text, String source, int at) {}

    /**
     * Compiles those rules that {@link CompiledRuleCache} does not have compiled.
     *
     * @param texts DRL by file name
     */
    public static Result compile(Map<String, String> texts) {
        return CompiledRuleCache.compile(texts, List.of());
    }

    /** Compiles all rules, and keeps none in the cache; for texts that will hardly come again. */
    public static Result compileUncached(Map<String, String> texts) {
        return compile(new DrlParts(texts), List.of());
    }

    /** Compiles the parts that none of some modules has into one more module. */
    static Result compile(DrlParts parts, List<RuleModule> known) {
        List<String> keys = parts.keys();
        Set<String> missing = new HashSet<>(keys);
        Set<String> reused = new HashSet<>();
        known.forEach(module -> module.index().forEach((key, name) -> {
            if (missing.remove(key) && !name.equals(DrlParts.FUNCTION)) {
                reused.add(name);
            }
        }));
        List<RuleModule> modules = new ArrayList<>(known);
        if (!missing.isEmpty() || known.isEmpty()) {
            List<Error> errors = new ArrayList<>();
            Map<String, byte[]> files = build(parts.only(missing), errors);
            if (!errors.isEmpty()) {
                return new Result(keys, known, reused, errors);
            }
            modules.add(new RuleModule(parts.names(missing), files));
        }
        Result result = new Result(keys, modules, reused, List.of());
        // Drools reports two rules with one name only if it gets both
        return !known.isEmpty() && result.hasNameTwice() ? compile(parts, List.of()) : result;
    }

    /** Runs Drools' compiler. Returns the files that it has made by their paths, or adds to the errors. */
    private static Map<String, byte[]> build(Map<String, String> texts, List<Error> errors) {
        KieServices services = KieServices.get();
        ReleaseId id = id("1.0-" + digest(texts));
        KieFileSystem files = services.newKieFileSystem();
        files.generateAndWritePomXML(id);
        files.write("src/main/resources/rules/imports.drl", IMPORTS);
        int number = 0;
        for (String text : texts.values()) {
            files.write("src/main/resources/rules/file" + number++ + ".drl", DrlRewriter.rewrite(text));
        }
        KieBuilder builder = services.newKieBuilder(files, ClassFileFinder.INSTANCE);
        try {
            builder.buildAll(ExecutableModelProject.class);
            errors.addAll(errors(builder.getResults().getMessages(Message.Level.ERROR)));
        } catch (RuntimeException fault) {
            errors.add(new Error(String.valueOf(fault.getMessage()), "", 0));
        } catch (StackOverflowError fault) {
            errors.add(new Error("an expression is too long or nested too deeply", "", 0));
        } finally {
            services.getRepository().removeKieModule(id);
        }
        if (!errors.isEmpty()) {
            return Map.of();
        }
        // the builder's own module would keep the syntax trees of all generated Java
        MemoryKieModule built = (MemoryKieModule) ((CanonicalKieModule) builder.getKieModule()).getInternalKieModule();
        Map<String, byte[]> made = new HashMap<>();
        built.getMemoryFileSystem().getMap().forEach((path, content) -> made.put(path.asString(), content));
        return made;
    }

    /**
     * Remembers where class files are, and which names have none. The compiler asks for the same thousands of names each time, and
     * looking for them in all jars takes a third of a compilation.
     */
    private static final class ClassFileFinder extends ClassLoader {
        static final ClassFileFinder INSTANCE = new ClassFileFinder(RuleCompiler.class.getClassLoader());

        /**
         * The package of all rules. The compiler also looks for the classes that it generates there, up to thirty for a rule, whose
         * names are new each time.
         */
        private static final String GENERATED = "rules/";

        /** A few other names are new in each compilation too, so all are forgotten now and then. */
        private static final int MAX_NAMES = 20_000;

        private final Map<String, Optional<URL>> places = new ConcurrentHashMap<>();

        private ClassFileFinder(ClassLoader parent) {
            super(parent);
        }

        /** The compiler tries each name of a rule as a class in every imported package. */
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (getResource(name.replace('.', '/') + ".class") == null) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }

        @Override
        public URL getResource(String name) {
            if (!name.endsWith(".class")) {
                return super.getResource(name);
            }
            if (name.startsWith(GENERATED)) {
                return null;
            }
            Optional<URL> known = places.get(name);
            if (known == null) {
                if (places.size() >= MAX_NAMES) {
                    places.clear();
                }
                known = Optional.ofNullable(super.getResource(name));
                places.put(name, known);
            }
            return known.orElse(null);
        }
    }

    static ReleaseId id(String version) {
        return KieServices.get().newReleaseId("io.tocsin", "rules", version);
    }

    /** Joins each error with the message that holds the Java it is about. */
    private static List<Error> errors(List<Message> messages) {
        Map<String, String> sources = new HashMap<>();
        for (Message message : messages) {
            if (message.getText().startsWith(SOURCE)) {
                String text = message.getText();
                int end = Math.max(0, text.indexOf('\n'));
                sources.put(text.substring(SOURCE.length(), end).replace(" in error:", ""), text.substring(end + 1));
            }
        }
        return messages.stream()
                .filter(message -> !message.getText().startsWith(SOURCE))
                .map(message ->
                        new Error(message.getText(), sources.getOrDefault(message.getPath(), ""), message.getColumn()))
                .toList();
    }

    /**
     * The rule model of each compiled rule, by name. They are in the order of their files and lines, whichever modules hold them,
     * so that the engine fires the same rules in the same order after any history of edits.
     */
    public static Map<String, Rule> rules(Result result) {
        Map<String, Rule> rules = new LinkedHashMap<>();
        for (String key : result.keys) {
            RuleModule module = result.moduleOf(key);
            String name = module.index().get(key);
            if (!name.equals(DrlParts.FUNCTION)) {
                rules.put(name, module.rules().get(name));
            }
        }
        // a rule that begins no line, as in "import java.util.*; rule …", is in a header, and each module has all
        // headers
        RuleModule any = result.modules.get(0);
        Map<String, Rule> inHeaders = new LinkedHashMap<>(any.rules());
        any.index().values().forEach(inHeaders::remove);
        rules.putAll(inHeaders);
        return rules;
    }

    /** SHA-256 over names and texts, in hex. */
    public static String digest(Map<String, String> texts) {
        MessageDigest digest = Sha256.digest();
        texts.forEach((name, text) -> {
            digest.update(name.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
            digest.update(text.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
        });
        return HexFormat.of().formatHex(digest.digest());
    }
}
