/**
 * The commands with which users write, test and tune rules: {@link RulesCommand}, {@link NewCommand},
 * {@link TestCommand}, {@link WhyNotCommand}, {@link TuneCommand} and {@link ReplayCommand}. The packages below this
 * one do their larger work, and may not import it.
 */
package io.tocsin.cli.rules;
