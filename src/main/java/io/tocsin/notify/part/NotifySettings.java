package io.tocsin.notify.part;

import io.tocsin.connect.ProxySettings;
import io.tocsin.notify.ReceiverSettings;
import java.util.List;

/**
 * The part of the configuration that the notifiers read.
 *
 * @param receivers all receivers, including one for each contact method of a person
 * @param proxies through which their services are reached
 * @param sharedStore whether several members may take turns in delivering
 * @param healthCluster the cluster in which the health of receivers is reported
 * @param healthNode the node for which it is reported
 */
public record NotifySettings(
        List<ReceiverSettings> receivers,
        ProxySettings proxies,
        boolean sharedStore,
        String healthCluster,
        String healthNode) {}
