package io.tocsin;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the full signatures of all that a program can reach from some classes: their public and protected members, their
 * supertypes, their nested and permitted classes, and in turn every class of Tocsin that one of those names. Each line begins with
 * the name of a class.
 *
 * <p>It needs only the JDK, so that it also runs on a release: {@code java -cp target/tocsin.jar ClassSurface.java target/classes}
 * prints the lines that count as released from then on.
 */
final class ClassSurface {
    /** Marks a method that a program has to write when it implements or extends a class. */
    private static final String REQUIRES = " requires ";

    private static final String EXTENSIBLE = " can be extended";

    /** The packages of the client jar. */
    private static final List<String> CLIENT = List.of("model", "bus", "client");

    private final Set<Type> seen = new HashSet<>();
    private final Set<String> lines = new TreeSet<>();

    private ClassSurface() {}

    public static void main(String... words) throws IOException, ClassNotFoundException {
        ofTocsin(Path.of(words[0])).forEach(line -> System.out.println("class " + line));
    }

    /**
     * Lists the client jar.
     *
     * @param classes the folder of the compiled classes, which are on the class path too
     */
    static Set<String> ofTocsin(Path classes) throws IOException, ClassNotFoundException {
        List<Class<?>> roots = new ArrayList<>();
        for (String client : CLIENT) {
            try (Stream<Path> files = Files.list(classes.resolve("io/tocsin/" + client))) {
                for (Path file : files.toList()) {
                    String name = file.getFileName().toString();
                    if (name.matches("\\w+\\.class")) {
                        roots.add(load(client + "." + name.replace(".class", "")));
                    }
                }
            }
        }
        return of(roots);
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName("io.tocsin." + name, false, ClassSurface.class.getClassLoader());
    }

    /** Lists what can be reached from these classes. */
    static Set<String> of(List<Class<?>> roots) {
        ClassSurface surface = new ClassSurface();
        roots.forEach(surface::reach);
        return surface.lines;
    }

    /** What breaks a program written for a release: the lines that are gone, and methods that its subclasses now have to write. */
    static List<String> breaks(Collection<String> released, Set<String> present) {
        Set<String> then = Set.copyOf(released);
        Stream<String> gone = released.stream().filter(line -> !line.contains(REQUIRES) && !present.contains(line));
        Stream<String> required = present.stream()
                .filter(line -> line.contains(REQUIRES) && !then.contains(line))
                .filter(line -> then.contains(line.substring(0, line.indexOf(REQUIRES)) + EXTENSIBLE));
        return Stream.concat(gone.map(line -> "gone: " + line), required.map(line -> "new: " + line))
                .toList();
    }

    private void reach(Type type) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            reach(generic.getRawType());
            reachAll(generic.getActualTypeArguments());
        } else if (type instanceof WildcardType wildcard) {
            reachAll(wildcard.getUpperBounds());
            reachAll(wildcard.getLowerBounds());
        } else if (type instanceof TypeVariable<?> variable) {
            reachAll(variable.getBounds());
        } else if (type instanceof GenericArrayType array) {
            reach(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain) {
            if (plain.isArray()) {
                reach(plain.getComponentType());
            } else if (isOurs(plain) && isVisible(plain.getModifiers())) {
                list(plain);
            }
        }
    }

    private void reachAll(Type[] types) {
        Stream.of(types).forEach(this::reach);
    }

    private void list(Class<?> type) {
        String name = type.getName();
        lines.add(
                name + (type.isInterface() ? " is an interface" : " is a class") + variables(type.getTypeParameters()));
        reachAll(type.getTypeParameters());
        reachAll(type.getDeclaredClasses());
        if (type.isSealed()) {
            reachAll(type.getPermittedSubclasses());
        }
        listSupertypes(name, type);
        List<Constructor<?>> constructors = Stream.of(type.getDeclaredConstructors())
                .filter(ClassSurface::isListed)
                .toList();
        constructors.forEach(constructor -> lines.add(name + access(constructor) + signature("new", constructor)));
        boolean extensible = !type.isSealed()
                && !Modifier.isFinal(type.getModifiers())
                && (type.isInterface() || !constructors.isEmpty());
        if (extensible) {
            lines.add(name + EXTENSIBLE);
        }
        for (Field field : members(type.getFields(), type.getDeclaredFields())) {
            lines.add(name + access(field) + named(field.getGenericType()) + " " + field.getName());
        }
        for (Method method : members(type.getMethods(), type.getDeclaredMethods())) {
            if (isOfEveryObject(method)) {
                continue;
            }
            String signature = named(method.getGenericReturnType()) + " " + signature(method.getName(), method);
            lines.add(name + access(method) + signature);
            if (extensible && Modifier.isAbstract(method.getModifiers())) {
                lines.add(name + REQUIRES + signature);
            }
        }
    }

    private void listSupertypes(String name, Class<?> type) {
        List<Type> supertypes = new ArrayList<>(List.of(type.getGenericInterfaces()));
        if (type.getSuperclass() != null && type.getSuperclass() != Object.class) {
            supertypes.add(type.getGenericSuperclass());
        }
        for (Type supertype : supertypes) {
            Class<?> raw =
                    (Class<?>) (supertype instanceof ParameterizedType generic ? generic.getRawType() : supertype);
            if (isVisible(raw.getModifiers())) {
                lines.add(name + " extends " + named(supertype));
            }
            if (isOurs(raw)) {
                listSupertypes(name, raw);
            }
        }
    }

    /** Inherited members count as well, so a member may move into a supertype. */
    private static <M extends Member> List<M> members(M[] inherited, M[] declared) {
        return Stream.concat(Stream.of(inherited), Stream.of(declared))
                .filter(ClassSurface::isListed)
                .toList();
    }

    private String signature(String name, Executable member) {
        reachAll(member.getTypeParameters());
        String parameters = named(member.getGenericParameterTypes());
        // an unchecked exception is no part of what a caller compiles against
        Type[] checked = Stream.of(member.getGenericExceptionTypes())
                .filter(thrown -> !(thrown instanceof Class<?> plain && RuntimeException.class.isAssignableFrom(plain)))
                .toArray(Type[]::new);
        reachAll(member.getGenericExceptionTypes());
        return name
                + variables(member.getTypeParameters())
                + "(" + (member.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters) + ")"
                + (checked.length == 0 ? "" : " throws " + named(checked));
    }

    /** The names of types, which a program can reach from here on. */
    private String named(Type... types) {
        reachAll(types);
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    private String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(variable -> variable.getName() + " extends " + named(variable.getBounds()))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private static String access(Member member) {
        return " " + Modifier.toString(member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC))
                + " ";
    }

    private static boolean isListed(Member member) {
        return isOurs(member.getDeclaringClass()) && isVisible(member.getModifiers()) && !member.isSynthetic();
    }

    private static boolean isOfEveryObject(Method method) {
        return Stream.of(Object.class.getMethods())
                .anyMatch(common -> common.getName().equals(method.getName())
                        && List.of(common.getParameterTypes()).equals(List.of(method.getParameterTypes())));
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("io.tocsin.");
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
