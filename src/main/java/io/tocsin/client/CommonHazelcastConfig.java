package io.tocsin.client;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.MapConfig;
import com.hazelcast.config.MultiMapConfig;
import com.hazelcast.spi.properties.ClusterProperty;

/**
 * The Hazelcast settings that members and applications share. The oldest process detects failures and merges clusters for all, and
 * that may be an application. Internal: not for other applications, as any version may change it.
 */
public final class CommonHazelcastConfig {
    /** The version of Hazelcast that members have. The cluster refuses a process with another minor version. */
    public static final String VERSION = "5.7.0";

    /** The member attribute with the version of Tocsin; applications do not have it. */
    public static final String TOCSIN_ATTRIBUTE = "tocsin.version";

    /** The member attribute by which Vert.x knows a process. */
    public static final String NODE_ID_ATTRIBUTE = "__vertx.nodeId";

    private CommonHazelcastConfig() {}

    /** Sets time limits, the filter of deserialized classes and the maps of Vert.x; nothing about addresses or logging. */
    public static void applyTo(Config config) {
        properties(config);
        serialization(config);
        structures(config);
    }

    private static void properties(Config config) {
        // collected every few seconds for Hazelcast's own console
        config.getMetricsConfig().setEnabled(false);
        config.setProperty(ClusterProperty.SOCKET_BIND_ANY.getName(), "false")
                .setProperty(ClusterProperty.PHONE_HOME_ENABLED.getName(), "false")
                .setProperty(ClusterProperty.SHUTDOWNHOOK_ENABLED.getName(), "false")
                // a frozen member is removed after this time, so its clusters have another owner within seconds
                .setProperty(ClusterProperty.HEARTBEAT_INTERVAL_SECONDS.getName(), "1")
                .setProperty(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS.getName(), "10")
                // an operation that is lost while two clusters merge holds up the bus for twice this time; by default
                // 60 s
                .setProperty(ClusterProperty.OPERATION_CALL_TIMEOUT_MILLIS.getName(), "10000")
                // a member whose port refuses connections is removed within a tenth of a second, by default within half
                .setProperty(ClusterProperty.CONNECTION_MONITOR_INTERVAL.getName(), "20")
                // by default the first member makes every newcomer wait for five seconds
                .setProperty(ClusterProperty.WAIT_SECONDS_BEFORE_JOIN.getName(), "0")
                // a third member would wait for a second until it has connections that its first operations open anyway
                .setProperty(ClusterProperty.CONNECT_ALL_WAIT_SECONDS.getName(), "0")
                .setProperty(ClusterProperty.SOCKET_CONNECT_TIMEOUT_SECONDS.getName(), "2")
                // how often separated clusters look for each other: a healed partition is one cluster within seconds
                .setProperty(ClusterProperty.MERGE_FIRST_RUN_DELAY_SECONDS.getName(), "3")
                .setProperty(ClusterProperty.MERGE_NEXT_RUN_DELAY_SECONDS.getName(), "3")
                .setProperty(ClusterProperty.MAX_JOIN_SECONDS.getName(), "20")
                .setProperty(ClusterProperty.GRACEFUL_SHUTDOWN_MAX_WAIT.getName(), "3");
    }

    /** Any client can send bytes to the port: only classes that Hazelcast and Vert.x need are deserialized. */
    private static void serialization(Config config) {
        JavaSerializationFilterConfig java = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        java.getWhitelist()
                .addPrefixes("java.", "com.hazelcast.", "[")
                .addClasses("io.vertx.spi.cluster.hazelcast.impl.HazelcastCounter");
        config.getSerializationConfig().setJavaSerializationFilterConfig(java);
        JavaSerializationFilterConfig compact = new JavaSerializationFilterConfig().setDefaultsDisabled(true);
        compact.getWhitelist().addPrefixes("io.tocsin.");
        config.getSerializationConfig().getCompactSerializationConfig().setZeroConfigFilter(compact);
    }

    /** The maps of vertx-hazelcast, as in its default configuration, which other applications use. */
    private static void structures(Config config) {
        config.addMultiMapConfig(new MultiMapConfig("__vertx.subs")
                .setBackupCount(1)
                .setValueCollectionType(MultiMapConfig.ValueCollectionType.SET));
        config.addMapConfig(new MapConfig("__vertx.haInfo").setBackupCount(1));
        config.addMapConfig(new MapConfig("__vertx.nodeInfo").setBackupCount(1));
    }
}
