/** Creates a rule with its scenario from a template, for {@code tocsin new rule}. May not import {@code cli}, which calls it. */
package io.tocsin.cli.rules;
