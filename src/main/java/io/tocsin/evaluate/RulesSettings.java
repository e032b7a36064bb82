package io.tocsin.evaluate;

import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;

/**
 * Section {@code rules} of the configuration.
 *
 * @param path the folder with the rule files
 * @param staleAfter how long without news a reading, a source and the alerts on them are kept
 * @param watch whether changed files are loaded automatically
 * @param zone the time zone of {@link io.tocsin.model.TimeOfDay}
 * @param stuckAfter how long one piece of work may take before its rule counts as stuck
 * @param share whether members that share a database also share edits of their rules
 */
public record RulesSettings(
        Path path, Duration staleAfter, boolean watch, ZoneId zone, Duration stuckAfter, boolean share) {}
