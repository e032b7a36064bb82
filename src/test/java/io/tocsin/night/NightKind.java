package io.tocsin.night;

import io.tocsin.Releases;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/** The generators of nights. The comment of each one says what it adds to the plain night. */
enum NightKind {
    MIXED(seed -> varied(mixed(seed))),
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
    SLOW_RECEIVERS(SlowReceivers::night),
    SECOND_MORNINGS(SecondMornings::night),
    STEP_RULES(seed -> StepRules.addTo(mixed(seed))),
    LATE_CLOCK(seed -> withLateClock(mixed(seed))),
    /** The rules of 0.2.0 and of each later release take turns. */
    RELEASED_RULES(seed -> withReleasedRules(mixed(seed))),
    /** The rules before 0.2.0 know no chains. */
    EARLY_RULES(seed -> withRules(NightGenerator.night(seed), seed % 2 == 0 ? "ccae0988" : "bcbc7798"));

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

    private static Night varied(Night plain) {
        SplittableRandom random = new SplittableRandom(Long.rotateLeft(plain.seed(), 47));
        Night night = random.nextInt(5) == 0 ? SecondMornings.addTo(plain) : plain;
        return random.nextInt(5) == 0 ? withLateClock(night) : night;
    }

    private static Night withLateClock(Night night) {
        return night.with(
                List.of(new Event.LateClock(new Span(0, 0), new SplittableRandom(night.seed()).nextInt(1, 1000))));
    }

    private static Night withReleasedRules(Night night) {
        List<String> releases = Releases.ALL.subList(Releases.ALL.indexOf("0.2.0"), Releases.ALL.size());
        return withRules(night, releases.get(Math.floorMod(night.seed() / 20, releases.size())));
    }

    private static Night withRules(Night night, String release) {
        return night.with(List.of(new Event.ReleasedRules(new Span(0, 0), release)));
    }
}
