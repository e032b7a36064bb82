/**
 * Keeps what is made of rule texts from one process to the next. {@link RuleCache} chooses the {@link CacheFolder}, whose files are valid
 * for one {@link BuildId build}. It knows nothing of rules, so this package may import no other one of {@code evaluate}.
 */
package io.tocsin.evaluate.cache;
