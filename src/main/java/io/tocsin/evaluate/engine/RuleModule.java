package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.declared.FactClasses;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.drools.compiler.compiler.io.memory.MemoryFileSystem;
import org.drools.compiler.kie.builder.impl.KieBuilderImpl;
import org.drools.compiler.kie.builder.impl.KieModuleKieProject;
import org.drools.compiler.kie.builder.impl.MemoryKieModule;
import org.drools.compiler.kproject.models.KieBaseModelImpl;
import org.drools.model.Model;
import org.drools.model.Rule;
import org.drools.modelcompiler.CanonicalKieModule;
import org.drools.util.PortablePath;
import org.drools.wiring.api.classloader.ProjectClassLoader;
import org.kie.api.KieServices;
import org.kie.api.builder.model.KieModuleModel;

/**
 * The classes of the files that Drools has compiled together. Several rule sets can share them. The engine's repository does not
 * know the module, so its classes are freed once nothing refers to it. Thread-safe.
 */
final class RuleModule {
    private static final String FACTS = "META-INF/facts/";

    private final ModuleIndex index;
    private final CanonicalKieModule module;

    /** Whether a caller has got the models that Drools keeps in the module. */
    private boolean modelsTaken;

    private RuleModule(ModuleIndex index, MemoryFileSystem files) {
        this.index = index;
        KieModuleModel model = KieServices.get().newKieModuleModel();
        KieBuilderImpl.setDefaultsforEmptyKieModule(model);
        module = new CanonicalKieModule(new MemoryKieModule(RuleCompiler.id(index), model, files));
        KieModuleKieProject project = new KieModuleKieProject(module, RuleCompiler.parent());
        project.init();
        module.setModuleClassLoader((ProjectClassLoader) project.getClassLoader());
    }

    /** Of what Drools has just compiled. Its comparisons are corrected in the files, so a module that is read again has them already. */
    static RuleModule of(ModuleIndex index, MemoryFileSystem files) {
        for (PortablePath file : List.copyOf(files.getFilePaths())) {
            if (file.asString().endsWith(".class")) {
                byte[] compiled = files.getBytes(file);
                byte[] corrected = ValueEquality.in(NumericComparisons.in(compiled));
                if (corrected != compiled) {
                    files.write(file, corrected, true);
                }
            }
        }
        return new RuleModule(index, files);
    }

    /**
     * Loads what {@link #bytes} has returned. Drools' own {@code readFromJar} inflates byte by byte, a million native calls for the
     * shipped rules.
     */
    static RuleModule read(ModuleIndex index, byte[] bytes) {
        MemoryFileSystem files = new MemoryFileSystem();
        try (ZipInputStream jar = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                if (!entry.isDirectory()) {
                    byte[] content = jar.readAllBytes();
                    files.write(entry.getName(), content, true);
                    if (entry.getName().startsWith(FACTS)) {
                        FactClasses.LOADER.define(entry.getName().substring(FACTS.length()), content);
                    }
                }
            }
        } catch (IOException damaged) {
            throw new UncheckedIOException("compiled rules cannot be read", damaged);
        }
        return new RuleModule(index, files);
    }

    /**
     * Has a module carry the class of a declared fact. Drools loads all rules of a module, also in a later process that takes only some of them,
     * and whose folder declares that fact differently or not at all.
     */
    static void addFact(Class<?> fact, MemoryFileSystem files) {
        files.write(FACTS + fact.getName(), FactClasses.LOADER.classFile(fact), true);
    }

    ModuleIndex index() {
        return index;
    }

    /** The module as a jar. */
    synchronized byte[] bytes() {
        return module.getBytes();
    }

    /** Models of the rules that no other caller has. Building a network changes them, so rule sets share only the classes. */
    synchronized List<Model> newModels() {
        List<Model> models =
                models().map(model -> modelsTaken ? another(model) : model).toList();
        modelsTaken = true;
        return models;
    }

    /** The names of its rules, sorted. */
    synchronized List<String> ruleNames() {
        return models().flatMap(model -> model.getRules().stream())
                .map(Rule::getName)
                .sorted()
                .toList();
    }

    private Stream<Model> models() {
        return module.getKieModuleModel().getKieBaseModels().values().stream()
                .flatMap(base -> module.getModelForKBase((KieBaseModelImpl) base).stream());
    }

    private static Model another(Model model) {
        try {
            return model.getClass().getConstructor().newInstance();
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("Drools has made this model in the same way", impossible);
        }
    }
}
