/**
 * The commands that set up and run Tocsin, such as {@link InitCommand}, {@link RunCommand}, {@link StatusCommand},
 * {@link CheckCommand} and {@link ImportCommand}. This package may not import the commands in {@code cli.rules}, which
 * use it.
 */
package io.tocsin.cli.run;
