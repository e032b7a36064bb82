package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.cache.CacheFolder;
import io.tocsin.evaluate.cache.RuleCache;
import io.tocsin.evaluate.engine.IncrementalCompilation.Candidate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Keeps compiled modules, so that an edit, a start or a command compiles only the files that are new. There are three places: the
 * modules that this process uses, the jar with the {@linkplain ShippedRuleModule shipped rules}, and a {@link ModuleFolder}.
 */
final class CompiledRuleCache {
    /** A module leaves this set when no rule set has it any more. */
    private static final Set<RuleModule> LOADED =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private CompiledRuleCache() {}

    static RuleCompiler.Result compile(Map<String, String> texts) {
        ModuleFolder folder = RuleCache.folder().map(ModuleFolder::new).orElse(null);
        RuleCompiler.Result result = compile(texts, new ArrayList<>(LOADED), folder);
        LOADED.addAll(result.modules());
        return result;
    }

    /**
     * Compiles as a new process would that has this folder.
     *
     * @param build differs between builds of Tocsin, whose modules do not fit each other
     */
    static RuleCompiler.Result compile(Map<String, String> texts, Path place, String build) {
        return compile(texts, List.of(), new ModuleFolder(new CacheFolder(place, place.getParent(), build)));
    }

    /** Compiles as a process would that has loaded these modules, and has this folder or null. */
    static RuleCompiler.Result compile(Map<String, String> texts, List<RuleModule> loaded, ModuleFolder stored) {
        List<Candidate> candidates = new ArrayList<>();
        loaded.forEach(module -> candidates.add(new Candidate(module.index(), () -> Optional.of(module))));
        ShippedRuleModule.candidate().ifPresent(candidates::add);
        if (stored == null) {
            return IncrementalCompilation.of(new CompilerFiles(texts), candidates, module -> {});
        }
        candidates.addAll(stored.candidates());
        RuleCompiler.Result result = IncrementalCompilation.of(new CompilerFiles(texts), candidates, stored::write);
        stored.markUsed(result.modules());
        return result;
    }
}
