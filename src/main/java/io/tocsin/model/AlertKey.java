package io.tocsin.model;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Identifies what an alert is about; at most one alert of a key is open at a time. The end of a long subject is replaced by
 * a hash, so that the store can index the key.
 *
 * @param cluster the monitored cluster
 * @param alertType the type, such as {@code memory_usage}
 * @param subject a node, a component or check of a node, or a cluster
 */
public record AlertKey(String cluster, String alertType, String subject) {
    /** PostgreSQL takes 2,704 bytes, of which the names of the cluster and the type may need 768 each. */
    @Limit("bytes of an alert's subject")
    private static final int MAX_SUBJECT = 1000;

    private static final int HASH_DIGITS = 16;

    public AlertKey {
        subject = subject(subject);
    }

    /** Shortens a long subject. Readings, trends and findings use it too, as rules compare theirs with that of alerts. */
    static String subject(String full) {
        // a character has up to three bytes
        if (full == null || full.length() <= MAX_SUBJECT / 3) {
            return full;
        }
        byte[] bytes = full.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= MAX_SUBJECT
                ? full
                : Text.cut(full, (MAX_SUBJECT - HASH_DIGITS) / 3)
                        + Sha256.hex(bytes).substring(0, HASH_DIGITS);
    }

    /** Distributes keys whose parts differ by the same number, as in {@code n1/disk_2} and {@code n2/disk_1}. */
    @Override
    public int hashCode() {
        int hash = (cluster.hashCode() * 0x85EBCA6B + alertType.hashCode()) * 0xC2B2AE35 + subject.hashCode();
        return hash ^ (hash >>> 15);
    }

    /** {@code cluster/alert_type/subject}; a slash within the first two is escaped with a backslash. */
    @Override
    public String toString() {
        return SeriesNames.inner(cluster) + "/" + SeriesNames.inner(alertType) + "/" + subject;
    }

    /**
     * The id of one alert of this key: 12 hex digits of the key's hash, a dash, and the alert's number. Two members
     * that open the same alert give it the same id, so receivers that deduplicate by id see one alert.
     *
     * @param life 1 for the first alert of the key
     */
    public String id(long life) {
        long hash = 0xcbf29ce484222325L;
        for (byte b : toString().getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xff)) * 0x100000001b3L;
        }
        hash = (hash ^ (hash >>> 33)) * 0xff51afd7ed558ccdL;
        hash ^= hash >>> 33;
        return HexFormat.of().toHexDigits(hash >>> 16, 12) + "-" + life;
    }

    /** What the ids of all alerts of one key have in common: {@code 3f2a9c01d7e4-} for {@code 3f2a9c01d7e4-7}. */
    public static String idPrefix(String alertId) {
        return alertId.substring(0, alertId.lastIndexOf('-') + 1);
    }

    /** Whether two ids are those of alerts with the same key. */
    public static boolean haveSameKey(String oneId, String otherId) {
        return idPrefix(oneId).equals(idPrefix(otherId));
    }

    /** The number at the end of an id; 0 for a text that is no id. */
    public static long number(String alertId) {
        try {
            return Long.parseLong(alertId.substring(alertId.lastIndexOf('-') + 1));
        } catch (NumberFormatException noId) {
            return 0;
        }
    }
}
