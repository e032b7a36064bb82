package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.declared.FactClasses;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fact types that rule files declare. All files share them, as they share their functions. */
public final class DeclaredTypes {
    /** The name under which the {@link #imports} are compiled. */
    public static final String FILE = "(facts)";

    private static final String IMPORT = "import " + FactClasses.PACKAGE + ".";
    private static final Pattern IMPORTED = Pattern.compile("import (" + FactClasses.PACKAGE + "\\.\\w++\\.\\w++);");

    private final List<FactDeclaration> all = new ArrayList<>();

    /** Of two declarations with one name, the first. */
    private final Map<String, FactDeclaration> byName = new HashMap<>();

    private final Map<String, Class<?>> types = new TreeMap<>();

    /** Reads files as they are written, or as the compiler gets them, with the {@link #imports} in place of the declarations. */
    public DeclaredTypes(Collection<DrlText> files) {
        for (DrlText file : files) {
            file.declarations().forEach(section -> all.add(FactDeclaration.of(file, section)));
            if (file.text().contains(IMPORT)) {
                importedBy(file.code()).forEach(type -> types.put(type.getSimpleName(), type));
            }
        }
        all.forEach(one -> byName.putIfAbsent(one.name(), one));
        byName.forEach((name, one) -> types.put(name, one.type()));
        types.values().removeIf(Objects::isNull);
    }

    /** The classes of declared facts that some DRL {@linkplain #imports imports}. */
    public static Stream<Class<?>> importedBy(CharSequence drl) {
        return IMPORTED.matcher(drl)
                .results()
                .<Class<?>>map(one -> FactClasses.LOADER.defined(one.group(1)))
                .filter(Objects::nonNull);
    }

    /** Every declaration as written, also those with errors. */
    public List<FactDeclaration> all() {
        return all;
    }

    /** The declaration of a name, which may have an error; null if there is none. */
    public FactDeclaration declaration(String name) {
        return byName.get(name);
    }

    /** The declared or built-in fact type of a name; null if there is none, or its declaration has an error. */
    public Class<?> factType(String name) {
        return types.getOrDefault(name, FactTypes.type(name));
    }

    /** The names of the declared types without errors, sorted. */
    public Set<String> names() {
        return types.keySet();
    }

    /** The errors of all declarations. */
    public List<RuleProblem> problems() {
        List<RuleProblem> problems = new ArrayList<>();
        for (FactDeclaration one : all) {
            FactDeclaration first = byName.get(one.name());
            if (one.problem() != null) {
                problems.add(one.problem());
            } else if (first != one) {
                problems.add(one.text()
                        .problem(
                                one.section().start(),
                                one.name() + " is declared twice",
                                "all files share their facts; the other is at " + first.place()));
            }
        }
        return problems;
    }

    /** DRL that imports their classes, one on each line. */
    public String imports() {
        return types.values().stream()
                .map(type -> "import " + type.getName() + ";\n")
                .collect(Collectors.joining("", "package rules;\n", ""));
    }
}
