package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.parse.DrlParts;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The shipped rules as the build compiled them, which is a resource of the jar. A release has none, so that it is reproducible. */
public final class ShippedRuleModule {
    private static final String MODULE = "shipped-rules.kjar";

    private static final Set<String> KEYS = readKeys();

    private ShippedRuleModule() {}

    /** Whether the build compiled exactly the rules of these texts, which therefore have no errors. */
    public static boolean contains(Map<String, String> texts) {
        List<String> keys = new DrlParts(texts).keys();
        return !KEYS.isEmpty() && keys.size() == KEYS.size() && KEYS.equals(Set.copyOf(keys));
    }

    /** The keys of the parts of the module; none if the jar has none. */
    static Set<String> keys() {
        return KEYS;
    }

    private static Set<String> readKeys() {
        try (InputStream packed = ShippedRuleModule.class.getResourceAsStream(MODULE)) {
            return packed == null
                    ? Set.of()
                    : Set.copyOf(RuleModule.indexOf(packed).keySet());
        } catch (IOException unusable) {
            // the rules are compiled instead
            return Set.of();
        }
    }

    static RuleModule read() {
        try (InputStream packed = ShippedRuleModule.class.getResourceAsStream(MODULE)) {
            return RuleModule.unpack(new ByteArrayInputStream(packed.readAllBytes()));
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
        Map<String, String> texts =
                new RuleFiles(RuleFolder.read(Path.of(args[0]), false).texts()).compilable();
        Path folder = Path.of(args[1])
                .resolve(ShippedRuleModule.class.getPackageName().replace('.', '/'));
        Files.deleteIfExists(folder.resolve(MODULE));
        RuleCompiler.Result result = texts.isEmpty() ? null : RuleCompiler.compileUncached(texts);
        if (result != null && result.errors().isEmpty()) {
            Files.write(folder.resolve(MODULE), result.modules().get(0).pack());
        }
    }
}
