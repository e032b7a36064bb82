package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The shipped rules as the build compiled them: two resources of the jar, the module and the digest of its texts. */
public final class ShippedRuleModule {
    static final String VERSION = "1.0-shipped";

    private static final String MODULE = "shipped-rules.kjar";
    private static final String DIGEST = "shipped-rules.sha256";

    private ShippedRuleModule() {}

    /** Whether the build compiled exactly these texts, which therefore have no errors. */
    public static boolean contains(Map<String, String> texts) {
        byte[] digest = resource(DIGEST);
        return digest != null && new String(digest, StandardCharsets.US_ASCII).equals(digest(texts));
    }

    static byte[] read() {
        return resource(MODULE);
    }

    private static byte[] resource(String name) {
        try (InputStream resource = ShippedRuleModule.class.getResourceAsStream(name)) {
            return resource == null ? null : resource.readAllBytes();
        } catch (IOException fault) {
            throw new UncheckedIOException("the jar cannot be read", fault);
        }
    }

    private static String digest(Map<String, String> texts) {
        return RuleCompiler.digest(new TreeMap<>(texts));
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
        Files.deleteIfExists(folder.resolve(DIGEST));
        RuleCompiler.Result result = texts.isEmpty() ? null : RuleCompiler.compile(texts, VERSION);
        if (result != null && result.container() != null) {
            Files.write(folder.resolve(MODULE), result.module().getBytes());
            Files.writeString(folder.resolve(DIGEST), digest(texts));
        }
    }
}
