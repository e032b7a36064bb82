package io.tocsin.config.reload;

import java.nio.file.Path;

/**
 * The settings of rule reloads.
 *
 * @param folder the rule folder
 * @param watch whether changed files are reloaded automatically
 * @param cluster the monitored cluster in which rejected rules raise an alert
 * @param optional whether the folder may be missing, as the shipped rules are in force without it
 */
record ReloadSettings(Path folder, boolean watch, String cluster, boolean optional) {}
