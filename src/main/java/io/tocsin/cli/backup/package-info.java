/**
 * Saves what a member needs in one file, beside a running one, and puts it back. The command line says where things are; the
 * database itself belongs to {@code store}.
 */
package io.tocsin.cli.backup;
