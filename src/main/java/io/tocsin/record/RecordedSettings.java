package io.tocsin.record;

import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import java.util.Map;

/**
 * What a monitor decides by and a reload or a user can change. A recording has the names of receivers and people, but not their
 * addresses, keys or phone numbers.
 *
 * @param ruleHash the rules in force
 * @param ruleFiles their texts by file name
 * @param silences the silences and maintenance windows
 * @param recipients receivers, people, rotas and overrides
 * @param outputs the kinds of the receivers and the recovery actions, as the JSON that monitors write and read
 */
public record RecordedSettings(
        String ruleHash, Map<String, String> ruleFiles, SilenceIndex silences, Recipients recipients, String outputs) {}
