/**
 * Brings the default files of an installation up to date, for {@code tocsin rules update}. {@link Installation} reads the folders, and
 * {@link DefaultFiles} knows what each release shipped. {@link Bases} finds the version that each file comes from, with the help of the
 * {@link BaseRecord}. {@link UpdatePlanner} makes the {@link UpdatePlan} of what changes, with a {@link Merge} for each edited file.
 * {@link UpdateTrial} tries the result in a temporary folder, {@link UpdateCheck} gives up the merges that fail there, and {@link
 * UpdateWriter} puts it in place. {@link KeptFileCheck} finds the rules that a kept file leaves without effect. This package prints no
 * results, and starts no appliance.
 */
package io.tocsin.cli.rules.update;
