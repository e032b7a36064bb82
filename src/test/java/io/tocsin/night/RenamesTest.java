package io.tocsin.night;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A rename changes nothing about who is notified of what, however its files are saved. {@code -Dtocsin.nights} plays more nights. */
@Slow
class RenamesTest {
    private static final long FIRST = Long.getLong("tocsin.nights.seed", 1);
    private static final long NIGHTS = Long.getLong("tocsin.nights", 100);

    private static RuleSet rules;

    @BeforeAll
    static void load() throws Exception {
        rules = RuleSet.load(Path.of("rules"));
    }

    @AfterAll
    static void close() {
        rules.close();
    }

    @Test
    void noWrongReceiverIsPagedAndNoAlertIsLost() {
        assertThat(nights(FIRST, NIGHTS).flatMap(one -> violations(one, one.reloads(rules)).stream()))
                .isEmpty();
    }

    @Test
    void takingEachFileWhenItIsSavedBreaksBothPromises() {
        for (String kind : List.of("wrong receiver", "lost")) {
            assertThat(nights(1, 500)
                            .anyMatch(one -> violations(one, one.reloadsOfEachSave()).stream()
                                    .anyMatch(violation -> violation.startsWith(kind))))
                    .as(kind)
                    .isTrue();
        }
    }

    private static Stream<Renames> nights(long first, long count) {
        return LongStream.range(first, first + count).mapToObj(Renames::of);
    }

    /** Compares with the same night without the rename. */
    private static List<String> violations(Renames renames, List<Event.Reload> reloads) {
        Set<String> expected = calls(renames.night());
        Set<String> made = calls(renames.with(reloads));
        // an edit does not wait for a receiver whose rows all have another one
        boolean mayMiss = reloads.size() > 1
                && renames.night().installation().rows().stream()
                        .noneMatch(row -> row.receivers().equals(List.of(renames.receiver())));
        String night = " in night " + renames.night().seed() + ", which renames " + renames.receiver();
        List<String> violations = new ArrayList<>();
        made.stream()
                .filter(call -> !expected.contains(call))
                .forEach(call -> violations.add("wrong receiver: " + call + night));
        expected.stream()
                .filter(call -> !made.contains(call) && !(mayMiss && call.startsWith(renames.receiver() + " ")))
                .forEach(call -> violations.add("lost: " + call + night));
        if (reloads.stream().noneMatch(one -> one.rows() != null)
                || reloads.stream().noneMatch(one -> one.renamed() != null)) {
            violations.add("an edit never goes into force" + night);
        }
        return violations;
    }

    /** Who is asked to act on which alert. */
    private static Set<String> calls(Night night) {
        return NightRun.play(night, rules).messages.stream()
                .filter(Transcript.Message::calls)
                .map(one -> Renames.original(one.receiver()) + " about " + one.alert() + " of "
                        + Span.clock(one.alert().firedAt))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
