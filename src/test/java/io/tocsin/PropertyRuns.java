package io.tocsin;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.sessions.JqwikSession;

/**
 * Gives each property test the same random values in every build, so that a build fails only because of what was changed.
 * {@code -Dtocsin.properties.seed=random} draws new values, {@code -Dtocsin.properties.seed=…} takes those of a failure,
 * and {@code -Dtocsin.properties.factor=50} tries 50 times as many. With {@code -Dtocsin.properties.sample=4}, the classes
 * {@code *Properties} try only the first quarter.
 */
public final class PropertyRuns implements AroundPropertyHook {
    private static final String SEED = System.getProperty("tocsin.properties.seed", "1");
    private static final int FACTOR = Integer.getInteger("tocsin.properties.factor", 1);
    private static final int SAMPLE = Integer.getInteger("tocsin.properties.sample", 1);

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        PropertyAttributes attributes = context.attributes();
        if (!SEED.equals("random") && attributes.seed().isEmpty()) {
            attributes.setSeed(SEED);
        }
        attributes.setTries(Math.max(1, attributes.tries().orElse(1_000) * FACTOR / SAMPLE));
        return property.execute();
    }

    /**
     * Checks a property inside a Jupiter test, which runs beside other classes; jqwik's own engine runs alone after all of them.
     * Seed and factor apply as above, and a value that fails is shrunk.
     */
    public static <T> void forAll(int tries, Supplier<Arbitrary<T>> values, Consumer<T> property) {
        long seed = SEED.equals("random") ? new Random().nextLong() : Long.parseLong(SEED);
        Random random = new Random(seed);
        JqwikSession.start();
        try {
            RandomGenerator<T> generator = values.get().generator(tries * FACTOR, true);
            for (int i = 0; i < tries * FACTOR; i++) {
                Optional<Failure<T>> failure = Failure.of(generator.next(random), property);
                if (failure.isPresent()) {
                    Failure<T> least = failure.get().shrunk(property);
                    throw new AssertionError(
                            "fails with seed " + seed + " for " + least.sample().value(), least.cause());
                }
            }
        } finally {
            JqwikSession.finish();
        }
    }

    private record Failure<T>(Shrinkable<T> sample, Throwable cause) {
        private static final Duration SHRINKING = Duration.ofSeconds(10);

        static <T> Optional<Failure<T>> of(Shrinkable<T> sample, Consumer<T> property) {
            return Optional.ofNullable(catchThrowable(() -> property.accept(sample.value())))
                    .map(cause -> new Failure<>(sample, cause));
        }

        Failure<T> shrunk(Consumer<T> property) {
            long end = System.nanoTime() + SHRINKING.toNanos();
            Failure<T> least = this;
            Iterator<Shrinkable<T>> smaller = sample.shrink().iterator();
            while (smaller.hasNext() && System.nanoTime() - end < 0) {
                Optional<Failure<T>> failure = of(smaller.next(), property);
                if (failure.isPresent()) {
                    least = failure.get();
                    smaller = least.sample.shrink().iterator();
                }
            }
            return least;
        }
    }
}
