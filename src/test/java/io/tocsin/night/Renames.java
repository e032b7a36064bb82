package io.tocsin.night;

import io.tocsin.config.reload.Part;
import io.tocsin.config.reload.ReloadDecision;
import io.tocsin.config.reload.ReloadDecision.Routing;
import io.tocsin.config.reload.ReloadSchedule;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.monitor.simulate.CriticalRouting;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Renames a receiver during a night. Table and configuration are saved in any order, up to ten minutes apart, and the table may be
 * half-written for two seconds before.
 *
 * @param night without the rename
 * @param saves in the order of their seconds
 */
record Renames(Night night, String receiver, List<Save> saves) {
    private static final String SUFFIX = "-renamed";

    /** @param rows null for the configuration */
    record Save(int at, List<Row> rows) {
        Part part() {
            return rows == null ? Part.CONFIGURATION : Part.RULES;
        }
    }

    static Renames of(long seed) {
        Night all = NightGenerator.night(seed);
        // a start takes the files as they are, and which message is answered depends on all messages
        List<Event> events = all.events().stream()
                .filter(one ->
                        !(one instanceof Event.Edit || one instanceof Event.Restart || one instanceof Event.Answer))
                .toList();
        SplittableRandom random = new SplittableRandom(~seed);
        List<Row> rows = all.installation().rows();
        List<String> used = rows.stream()
                .flatMap(row -> row.receivers().stream())
                .filter(all.installation().receivers()::contains)
                .toList();
        String receiver = used.isEmpty() ? Installation.NOC : used.get(random.nextInt(used.size()));
        Span during = events.isEmpty()
                ? new Span(0, 0)
                : events.get(random.nextInt(events.size())).span();
        int first = random.nextInt(during.from(), during.until() + 1) + 3;
        int second = first + random.nextInt(List.of(1, 3, 10, 600).get(random.nextInt(4)));
        boolean tableFirst = random.nextBoolean();
        int table = tableFirst ? first : second;
        List<Row> renamed = rows.stream()
                .map(row -> row.renamed(receiver, renamed(receiver)))
                .toList();
        List<Save> saves =
                new ArrayList<>(List.of(new Save(table, renamed), new Save(tableFirst ? second : first, null)));
        if (random.nextBoolean() && !rows.isEmpty()) {
            saves.add(new Save(table - 2, renamed.subList(0, random.nextInt(rows.size()))));
        }
        saves.sort(Comparator.comparing(Save::at));
        return new Renames(new Night(seed, all.installation(), events), receiver, saves);
    }

    static String renamed(String receiver) {
        return receiver + SUFFIX;
    }

    /** The name that a receiver had when the night began. */
    static String original(String receiver) {
        return receiver.replace(SUFFIX, "");
    }

    /** The reloads that the product makes of the saves. */
    List<Event.Reload> reloads(RuleSet rules) {
        ProductSettings settings = new ProductSettings(night);
        Routing inForce = new Routing(withTable(rules, night.installation().rows()), receivers(settings));
        settings.rename(receiver);
        ReloadSchedule schedule = new ReloadSchedule();
        Set<Part> heldBack = Set.of();
        List<Row> written = null;
        List<Event.Reload> reloads = new ArrayList<>();
        for (int at = saves.get(0).at(); at <= saves.get(saves.size() - 1).at() + Span.MINUTE; at++) {
            long now = TimeUnit.SECONDS.toNanos(at);
            for (Save save : saves) {
                if (save.at() == at) {
                    schedule.seen(save.part(), saves.indexOf(save) + 1, now);
                    written = save.rows() == null ? written : save.rows();
                }
            }
            Set<Part> due = new HashSet<>(schedule.due(Set.of(), heldBack, now));
            if (due.isEmpty()) {
                continue;
            }
            due.forEach(part -> schedule.judged(part, schedule.versions().get(part)));
            Routing edited = new Routing(
                    due.contains(Part.RULES) ? withTable(rules, written) : inForce.rules(),
                    due.contains(Part.CONFIGURATION) ? receivers(settings) : inForce.receivers());
            CriticalRouting critical = new CriticalRouting(ZoneOffset.UTC, Span.instant(at), List.of());
            heldBack = ReloadDecision.of(inForce, edited, critical, false).heldBack();
            due.removeAll(heldBack);
            boolean table = due.contains(Part.RULES);
            boolean configuration = due.contains(Part.CONFIGURATION);
            if (!due.isEmpty()) {
                inForce =
                        new Routing((table ? edited : inForce).rules(), (configuration ? edited : inForce).receivers());
                reloads.add(
                        new Event.Reload(new Span(at, at), table ? written : null, configuration ? receiver : null));
            }
        }
        return reloads;
    }

    /** The reloads of a product that takes each file by itself when it is saved. */
    List<Event.Reload> reloadsOfEachSave() {
        return saves.stream()
                .map(save -> new Event.Reload(
                        new Span(save.at(), save.at()), save.rows(), save.rows() == null ? receiver : null))
                .toList();
    }

    Night with(List<Event.Reload> reloads) {
        List<Event> events = new ArrayList<>(night.events());
        events.addAll(reloads);
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(night.seed(), night.installation(), events);
    }

    private static RuleSet withTable(RuleSet rules, List<Row> rows) {
        return rules.withRouteTables(new RouteFiles(Map.of("routing/scenario.csv", Row.table(rows))));
    }

    private static CriticalRouting.Receivers receivers(ProductSettings settings) {
        return new CriticalRouting.Receivers(settings.recipients(), Set.of("log"));
    }
}
