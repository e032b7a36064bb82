package io.tocsin.platform.settings;

/**
 * One value that a reader of settings has taken.
 *
 * @param key the dotted key
 * @param shown the value as it may be shown, so stars for a secret
 * @param from where it was set, {@code default} if nowhere
 */
public record SettingValue(String key, String shown, String from) {}
