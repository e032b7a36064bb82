package io.tocsin.night;

import java.util.Locale;
import java.util.function.LongFunction;

/** The generators of nights. The comment of each one says what it adds to the plain night. */
enum NightKind {
    MIXED(NightKind::mixed),
    PLAIN(NightGenerator::night),
    OUTAGES(NightGenerator::nightWithOutage),
    MIXTURES(Mixtures::night),
    PHONE_TROUBLES(PhoneTroubles::night),
    PREFERENCES(Preferences::night),
    ALL_SETTINGS(AllSettings::night),
    RHYTHMS(Rhythms::night),
    RESPONDED_OUTAGES(RespondedOutages::night),
    CHAINS(Chains::night),
    DAYS_OFF(DaysOff::night),
    HAND_BACKS(HandBacks::night),
    SLOW_RECEIVERS(SlowReceivers::night);

    private final LongFunction<Night> generator;

    NightKind(LongFunction<Night> generator) {
        this.generator = generator;
    }

    Night night(long seed) {
        return generator.apply(seed);
    }

    /** The name of a night in reports and files, such as {@code mixed-12}. */
    String nameOf(long seed) {
        return name().toLowerCase(Locale.ROOT) + "-" + seed;
    }

    /** A night of the kind that the last digit of its seed chooses. */
    private static Night mixed(long seed) {
        return switch (Math.floorMod(seed, 10)) {
            case 0 -> AllSettings.night(seed);
            case 1 -> HandBacks.night(seed);
            case 2, 4, 7, 8 -> Mixtures.night(seed);
            case 3 -> Rhythms.night(seed);
            case 6 -> DaysOff.night(seed);
            case 9 -> seed % 20 == 9 ? SlowReceivers.night(seed) : PhoneTroubles.night(seed);
            default -> seed % 20 == 5 ? RespondedOutages.night(seed) : Preferences.night(seed);
        };
    }
}
