package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.Alternatives;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.ImportDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.QueryDescr;

/** Checks what a rule file holds beside its rules: imports of allowed classes, and no declarations. */
public final class HeaderCheck {
    private static final String ALLOWED =
            "rules may import io.tocsin.model, java.util and java.time, and static io.tocsin.model.Rules";
    private static final Pattern TYPES =
            Pattern.compile("(io\\.tocsin\\.model|java\\.util|java\\.time)\\.([A-Z]\\w*|\\*)");
    private static final Pattern HELPERS = Pattern.compile("io\\.tocsin\\.model\\.Rules\\.\\S+");

    /** The static import that gives a file all helpers. */
    public static final String ALL_HELPERS = "io.tocsin.model.Rules.*";

    private final DrlText text;
    private final PackageDescr tree;
    private final List<RuleProblem> problems = new ArrayList<>();

    private HeaderCheck(RuleFile file) {
        this.text = file.text();
        this.tree = file.tree();
    }

    /** What is wrong with the imports and declarations of a file; empty if nothing is. */
    public static List<RuleProblem> problems(RuleFile file) {
        HeaderCheck check = new HeaderCheck(file);
        check.tree.getImports().forEach(check::checkImport);
        check.tree.getFunctionImports().forEach(check::checkStaticImport);
        check.checkDeclarations();
        return check.problems;
    }

    /** Whether rules may import a type, and it exists. */
    public static boolean isAllowed(String type) {
        return TYPES.matcher(type).matches() && (type.endsWith("*") || FactTypes.load(type) != null);
    }

    private void checkImport(ImportDescr imported) {
        String type = imported.getTarget();
        if (!TYPES.matcher(type).matches()) {
            add(at(imported), "import of " + type + " is not allowed", ALLOWED);
        } else if (!isAllowed(type)) {
            add(at(imported), "there is no " + type, "the facts are " + String.join(", ", FactTypes.names()));
        }
    }

    private void checkStaticImport(ImportDescr imported) {
        if (!HELPERS.matcher(imported.getTarget()).matches()) {
            add(at(imported), "import of " + imported.getTarget() + " is not allowed", ALLOWED);
        }
    }

    private void checkDeclarations() {
        Map<String, Collection<?>> declarations = new TreeMap<>(Map.of(
                "global", tree.getGlobals(),
                "function", tree.getFunctions(),
                "accumulate", tree.getAccumulateImports(),
                "query",
                        tree.getRules().stream()
                                .filter(QueryDescr.class::isInstance)
                                .toList(),
                "unit", tree.getUnit() == null ? List.of() : List.of(tree.getUnit())));
        List<Object> declared = new ArrayList<>(tree.getTypeDeclarations());
        declared.addAll(tree.getEnumDeclarations());
        declared.addAll(tree.getEntryPointDeclarations());
        declarations.put("window", tree.getWindowDeclarations());
        declarations.put("declare", declared);
        declarations.forEach((word, found) -> {
            if (!found.isEmpty()) {
                forbidden(word);
            }
        });
        tree.getAttributes().stream()
                .filter(attribute -> !RuleAttributes.isDefault(attribute))
                .forEach(attribute -> forbidden(attribute.getName()));
    }

    private void forbidden(String word) {
        add(find(word, 0), "\"" + word + "\" is not allowed", Alternatives.to(word));
    }

    private int at(ImportDescr imported) {
        return find("import", text.offset(imported.getLine(), 1));
    }

    private int find(String word, int from) {
        return Math.max(0, text.find(word, from, text.text().length()));
    }

    private void add(int at, String what, String hint) {
        problems.add(text.problem(at, what, hint));
    }
}
