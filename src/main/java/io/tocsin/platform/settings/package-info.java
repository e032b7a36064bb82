/**
 * Reads YAML into records by the declared keys, and collects all mistakes with their places. It knows no feature: each has
 * its reader in its own folder.
 */
package io.tocsin.platform.settings;
