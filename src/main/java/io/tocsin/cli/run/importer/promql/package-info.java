/**
 * Parses the part of PromQL that the import translates, and refuses the rest with a reason. It evaluates nothing, and imports no other
 * package of the import.
 */
package io.tocsin.cli.run.importer.promql;
