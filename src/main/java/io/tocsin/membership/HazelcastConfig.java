package io.tocsin.membership;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.spi.properties.ClusterProperty;
import io.tocsin.client.CommonHazelcastConfig;
import io.tocsin.platform.process.ProductVersion;
import java.util.List;
import java.util.UUID;

/**
 * The Hazelcast configuration: members found by a list or by Kubernetes, one bound interface, no calls to the outside.
 */
final class HazelcastConfig {
    /**
     * The version that members and other applications need: the cluster refuses another minor version. See {@link
     * io.tocsin.client.PatchedHazelcast} before a change.
     */
    static final String VERSION = CommonHazelcastConfig.VERSION;

    private HazelcastConfig() {}

    /**
     * The configuration of a member.
     *
     * @param address the numeric address of {@code settings.host}
     * @param members the members to contact
     */
    static Config of(HazelcastSettings settings, String address, List<String> members) {
        Config config = new Config().setClusterName(settings.clusterName());
        network(config, settings.port(), address);
        join(config.getNetworkConfig().getJoin(), settings, members);
        CommonHazelcastConfig.applyTo(config);
        config.setProperty(ClusterProperty.LOGGING_TYPE.getName(), "slf4j");
        // these two wake up all the time, only to log about Hazelcast's own load
        config.setProperty(ClusterProperty.HEALTH_MONITORING_LEVEL.getName(), "OFF")
                .setProperty(ClusterProperty.SLOW_OPERATION_DETECTOR_ENABLED.getName(), "false");
        AnnouncementMap.configure(config);
        config.getMemberAttributeConfig()
                .setAttribute(MemberAnnouncer.ID, UUID.randomUUID().toString())
                .setAttribute(MemberAnnouncer.VERSION, ProductVersion.running().text());
        return config;
    }

    /**
     * Binds one address. Hazelcast's interface list is not used: with it, names in the member list count only if they
     * resolve to a listed address, so members on several hosts would not find one another by name.
     */
    private static void network(Config config, int port, String address) {
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false).setReuseAddress(true);
        config.setProperty("hazelcast.local.localAddress", address);
    }

    private static void join(JoinConfig join, HazelcastSettings settings, List<String> members) {
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        if (settings.serviceDns() == null) {
            join.getTcpIpConfig()
                    .setEnabled(true)
                    .setConnectionTimeoutSeconds(2)
                    .setMembers(members);
        } else {
            join.getTcpIpConfig().setEnabled(false);
            join.getKubernetesConfig()
                    .setEnabled(true)
                    .setProperty("service-dns", settings.serviceDns())
                    .setProperty("service-port", Integer.toString(settings.port()));
        }
    }
}
