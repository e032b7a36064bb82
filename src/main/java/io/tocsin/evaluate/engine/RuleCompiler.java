package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.declared.FactClasses;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.DrlRewriter;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.drools.compiler.kie.builder.impl.KieBuilderImpl;
import org.drools.compiler.kie.builder.impl.MemoryKieModule;
import org.drools.model.Model;
import org.drools.model.Rule;
import org.drools.model.codegen.ExecutableModelProject;
import org.drools.modelcompiler.CanonicalKieModule;
import org.kie.api.KieServices;
import org.kie.api.builder.KieBuilder;
import org.kie.api.builder.KieFileSystem;
import org.kie.api.builder.Message;
import org.kie.api.builder.ReleaseId;
import org.kie.internal.builder.conf.ParallelRulesBuildThresholdOption;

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
            + Alert.class.getName() + "; import " + Severity.class.getName() + "; import static "
            + LabelNumbers.class.getName() + ".*;";

    /** An {@code accumulate} with code of its own. */
    private static final Pattern OWN_AGGREGATE = Pattern.compile("\\binit\\s*+\\(");

    private RuleCompiler() {}

    /**
     * The outcome of a compilation. Its classes are freed when nothing refers to it or to its rules.
     *
     * @param models the compiled rules; empty if there are errors
     * @param modules where they come from; later compilations reuse these for as long as the result is held
     * @param errors what the compiler reports
     * @param suspects the names of the files among which the errors are
     */
    public record Result(List<Model> models, List<RuleModule> modules, List<Error> errors, Set<String> suspects) {
        /** Whether there are errors, and so no rules. */
        public boolean failed() {
            return !errors.isEmpty();
        }
    }

    /** What one run of Drools' compiler gives: a module, or null and errors. */
    record Output(RuleModule module, List<Error> errors) {}

    /**
     * An error that the compiler reports.
     *
     * @param text its message
     * @param source the generated Java that it is about; empty if it is about the rules themselves
     * @param at the offset in that Java
     */
    public record Error(String text, String source, int at) {}

    /**
     * Compiles those files that {@link CompiledRuleCache} does not have compiled.
     *
     * @param texts DRL by file name
     */
    public static Result compile(Map<String, String> texts) {
        return CompiledRuleCache.compile(texts);
    }

    /** Compiles without the cache, for texts that will hardly come again. */
    public static Result compileUncached(Map<String, String> texts) {
        return IncrementalCompilation.whole(new CompilerFiles(texts), module -> {});
    }

    /** The class loader in which rules find the classes of facts. */
    static ClassLoader parent() {
        return ClassFileFinder.INSTANCE.getParent();
    }

    /** Compiles the named files into a module. */
    static Output build(CompilerFiles all, Set<String> names) {
        KieServices services = KieServices.get();
        ModuleIndex index = ModuleIndex.of(all, names);
        ReleaseId id = id(index);
        KieFileSystem files = services.newKieFileSystem();
        files.generateAndWritePomXML(id);
        files.write("src/main/resources/rules/imports.drl", IMPORTS);
        KieBuilder builder = services.newKieBuilder(files, ClassFileFinder.INSTANCE);
        List<Error> errors = new ArrayList<>();
        try {
            int number = 0;
            for (String text : DrlRewriter.rewrite(all.only(names).values())) {
                files.write("src/main/resources/rules/file" + number++ + ".drl", text);
            }
            if (all.only(names).values().stream()
                    .anyMatch(text -> OWN_AGGREGATE.matcher(text).find())) {
                buildOnOneThread((KieBuilderImpl) builder);
            } else {
                builder.buildAll(ExecutableModelProject.class);
            }
            errors.addAll(errors(builder.getResults().getMessages(Message.Level.ERROR)));
        } catch (RuntimeException fault) {
            errors.add(new Error(String.valueOf(fault.getMessage()), "", 0));
        } catch (StackOverflowError fault) {
            errors.add(new Error("an expression is too long or nested too deeply", "", 0));
        } finally {
            services.getRepository().removeKieModule(id);
        }
        if (!errors.isEmpty()) {
            return new Output(null, errors);
        }
        // the builder's own module would keep the syntax trees of all generated Java
        MemoryKieModule built = (MemoryKieModule) ((CanonicalKieModule) builder.getKieModule()).getInternalKieModule();
        all.only(names).values().stream()
                .flatMap(DeclaredTypes::importedBy)
                .distinct()
                .forEach(fact -> RuleModule.addFact(fact, built.getMemoryFileSystem()));
        return new Output(RuleModule.of(index, built.getMemoryFileSystem()), List.of());
    }

    /** Drools' threads would add the classes of {@link #OWN_AGGREGATE}s to one list without a lock, and lose one now and then. */
    private static void buildOnOneThread(KieBuilderImpl builder) {
        builder.buildAll(
                (module, loader) -> {
                    module.getKieModuleModel()
                            .setConfigurationProperty(ParallelRulesBuildThresholdOption.PROPERTY_NAME, "-1");
                    return ExecutableModelProject.SUPPLIER.apply(module, loader);
                },
                source -> true);
    }

    /**
     * Remembers where class files are, and which names have none. The compiler asks for the same thousands of names each time, and
     * looking for them in all jars takes a third of a compilation.
     */
    private static final class ClassFileFinder extends ClassLoader {
        static final ClassFileFinder INSTANCE = new ClassFileFinder(FactClasses.LOADER);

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

    static ReleaseId id(ModuleIndex index) {
        return KieServices.get().newReleaseId("io.tocsin", "rules", "1.0-" + index.digest());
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

    /** The rule model of each compiled rule, by name. */
    public static Map<String, Rule> rules(Result result) {
        Map<String, Rule> rules = new HashMap<>();
        result.models().forEach(model -> model.getRules().forEach(rule -> rules.put(rule.getName(), rule)));
        return rules;
    }
}
