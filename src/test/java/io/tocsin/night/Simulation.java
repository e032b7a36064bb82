package io.tocsin.night;

import io.tocsin.Releases;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblems;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Plays and judges nights, each under the rules that it names, which stay loaded until it is closed. Any number of threads may use it. */
final class Simulation implements AutoCloseable {
    private record Choice(Path folder, boolean withSiteRules, boolean withSteps, boolean rotaWaits) {}

    private final Map<Choice, RuleSet> loaded = new HashMap<>();

    /** The default rules of this release or an earlier one. A night with steady scrapes has the {@link SiteRules} too. */
    synchronized RuleSet rules(Night night) {
        Path folder = night.all(Event.ReleasedRules.class).stream()
                .map(one -> Releases.rules(one.release()))
                .findFirst()
                .orElse(Path.of("rules"));
        return loaded.computeIfAbsent(
                new Choice(
                        folder,
                        night.repeatsAlerts(),
                        StepRules.areIn(night),
                        !night.all(Event.RotaWaits.class).isEmpty()),
                Simulation::load);
    }

    private static RuleSet load(Choice choice) {
        try {
            Map<String, String> texts = new TreeMap<>(
                    choice.withSiteRules
                            ? SiteRules.texts(choice.folder)
                            : RuleFolder.read(choice.folder, false).texts());
            if (choice.withSteps) {
                texts.put("site/steps.drl", StepRules.drl());
            }
            if (choice.rotaWaits) {
                texts.remove("routing/oncall_rota.drl");
            }
            return RuleSet.of(texts);
        } catch (RuleProblems refused) {
            throw new IllegalStateException(choice.toString(), refused);
        }
    }

    Transcript play(Night night) {
        return NightRun.play(night, rules(night));
    }

    /** The first violation of each invariant. */
    List<Violation> violations(Night night) {
        return Invariant.violations(night, play(night));
    }

    /** The same night, which names the messages to which its people respond. */
    Night pinned(Night night) {
        return night.without(Event.Chosen.class).with(play(night).chosen);
    }

    /** The smallest night that shows a kind of violation. It keeps the site rules, which the judges expect for their alerts. */
    Night shrunk(Night night, String kind) {
        return pinned(Shrinker.shrink(
                pinned(night),
                one -> one.repeatsAlerts() == night.repeatsAlerts()
                        && violations(one).stream()
                                .anyMatch(found -> found.kind().equals(kind))));
    }

    @Override
    public synchronized void close() {
        loaded.values().forEach(RuleSet::close);
    }
}
