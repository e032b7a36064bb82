package io.tocsin;

import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells which exceptions in the conditions of one wait are bugs of the product, which no waiting mends. */
final class ProductBugs implements Predicate<Throwable> {
    /** A condition may hand the product a null for what has not arrived yet, as in {@code decode(stored.get(name))}. */
    static final Duration NULL_ARGUMENT_FOR = Duration.ofSeconds(15);

    private static final int MAX_CAUSES = 10;

    /** The product never throws these to say that it is not ready. */
    private static final List<Class<?>> KINDS = List.of(
            NullPointerException.class,
            IndexOutOfBoundsException.class,
            ClassCastException.class,
            ArithmeticException.class,
            UnsupportedOperationException.class);

    private final LongSupplier nanos;
    private Long firstNull;

    ProductBugs(LongSupplier nanos) {
        this.nanos = nanos;
    }

    @Override
    public boolean test(Throwable thrown) {
        boolean bug = Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(
                        cause -> KINDS.stream().anyMatch(kind -> kind.isInstance(cause)) && comesFromTheProduct(cause));
        if (!bug || !(thrown instanceof NullPointerException)) {
            return bug;
        }
        firstNull = firstNull == null ? nanos.getAsLong() : firstNull;
        return nanos.getAsLong() - firstNull >= NULL_ARGUMENT_FOR.toNanos();
    }

    /** Whether the innermost of our own classes on the stack is one of the product. Tests use those of the benches as tools. */
    private static boolean comesFromTheProduct(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> name.startsWith("io.tocsin."))
                .findFirst()
                .filter(name -> !name.startsWith("io.tocsin.bench.") && isPackedWithTheAppliance(name))
                .isPresent();
    }

    private static boolean isPackedWithTheAppliance(String name) {
        try {
            return Class.forName(name, false, Appliance.class.getClassLoader())
                    .getProtectionDomain()
                    .getCodeSource()
                    .equals(Appliance.class.getProtectionDomain().getCodeSource());
        } catch (ClassNotFoundException ofAnotherRelease) {
            return false;
        }
    }
}
