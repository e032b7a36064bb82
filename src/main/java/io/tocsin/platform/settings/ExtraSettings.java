package io.tocsin.platform.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The settings that have no component in a released record. Programs call the constructors of those records, so each new component
 * would need one more constructor for ever. A new section, or a new key of a released section, gets a {@link Slot} instead:
 *
 * <pre>{@code
 * // in the package of the feature
 * public static final Slot<QuotaSettings> SLOT = new Slot<>("quota", QuotaSettings.DEFAULT);
 * // in ConfigLoader
 * extras.with(QuotaSettings.SLOT, QuotaReader.read(root.section("quota")))
 * // where it is needed
 * settings.extras().get(QuotaSettings.SLOT)
 * }</pre>
 *
 * <p>It is immutable. Two are equal if each slot has equal values in both.
 */
public final class ExtraSettings {
    /** Has the default in each slot. */
    public static final ExtraSettings DEFAULTS = new ExtraSettings(Map.of());

    /** Only the values that differ from their defaults. */
    private final Map<Slot<?>, Object> values;

    /**
     * The place of one section or key.
     *
     * @param key as it is written in the configuration, such as {@code verticles}; no two slots have the same
     * @param byDefault its value in settings that a program has created itself; immutable, and not null
     */
    public record Slot<T>(String key, T byDefault) {
        public Slot {
            Objects.requireNonNull(key, "key");
            Objects.requireNonNull(byDefault, "byDefault");
        }
    }

    private ExtraSettings(Map<Slot<?>, Object> values) {
        this.values = Map.copyOf(values);
    }

    /** The value in a slot, or else its default. */
    @SuppressWarnings("unchecked") // only a T gets into a Slot<T>
    public <T> T get(Slot<T> slot) {
        return (T) values.getOrDefault(slot, slot.byDefault());
    }

    /** The same settings with another value in one slot. The value must be immutable, and not null. */
    public <T> ExtraSettings with(Slot<T> slot, T value) {
        Map<Slot<?>, Object> changed = new HashMap<>(values);
        changed.put(slot, value);
        changed.remove(slot, slot.byDefault());
        return new ExtraSettings(changed);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExtraSettings extras && values.equals(extras.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
