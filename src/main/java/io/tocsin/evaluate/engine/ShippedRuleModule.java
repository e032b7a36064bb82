package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.engine.IncrementalCompilation.Candidate;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.ShippedSummary;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The shipped rules as the build compiled them: two resources of the jar, the module and its index. A release has only the index,
 * because Drools does not compile to the same bytes twice.
 */
public final class ShippedRuleModule {
    private static final String MODULE = "shipped-rules.kjar";
    private static final String INDEX = "default-rules.index";

    /** Loading its thousands of classes takes a second, so a process that opens and closes rule sets does that once. */
    private static SoftReference<RuleModule> loaded = new SoftReference<>(null);

    private ShippedRuleModule() {}

    /** Whether the build compiled exactly these texts, which therefore have no errors. */
    public static boolean contains(Map<String, String> texts) {
        CompilerFiles files = new CompilerFiles(texts);
        return index().filter(ModuleIndex.of(files, files.names())::equals).isPresent();
    }

    /** Empty if the build has compiled no rules. */
    static Optional<ModuleIndex> index() {
        return Optional.ofNullable(resource(INDEX))
                .map(text -> ModuleIndex.parse(new String(text, StandardCharsets.UTF_8)));
    }

    static Optional<Candidate> candidate() {
        return index().map(index -> new Candidate(index, () -> module(index)));
    }

    private static synchronized Optional<RuleModule> module(ModuleIndex index) {
        Optional<RuleModule> module = Optional.ofNullable(loaded.get())
                .or(() -> Optional.ofNullable(resource(MODULE)).map(bytes -> RuleModule.read(index, bytes)));
        loaded = new SoftReference<>(module.orElse(null));
        return module;
    }

    private static byte[] resource(String name) {
        try (InputStream resource = ShippedRuleModule.class.getResourceAsStream(name)) {
            return resource == null ? null : resource.readAllBytes();
        } catch (IOException fault) {
            throw new UncheckedIOException("the jar cannot be read", fault);
        }
    }

    /**
     * Compiles the rules of a folder into the jar; the build runs it. If they have errors, the jar gets none, and the product
     * reports the errors when it starts.
     *
     * @param args the folder of the rules, and the folder of the classes
     */
    public static void main(String[] args) throws IOException {
        RuleFiles files = new RuleFiles(RuleFolder.read(Path.of(args[0]), false).texts());
        ShippedSummary.write(files, Path.of(args[1]));
        Map<String, String> texts = files.compilable();
        Path folder = Path.of(args[1])
                .resolve(ShippedRuleModule.class.getPackageName().replace('.', '/'));
        Files.deleteIfExists(folder.resolve(INDEX));
        for (RuleModule module : RuleCompiler.compileUncached(texts).modules()) {
            Files.write(folder.resolve(MODULE), module.bytes());
            Files.writeString(folder.resolve(INDEX), module.index().text());
        }
    }
}
