package io.tocsin.collect.probe;

import io.tocsin.connect.CertificateValidity;

/**
 * The certificate that counts for one server of a check, which is the first to expire on its path to a trusted authority.
 *
 * @param host the name for which it was verified, with the port unless that is 443
 * @param redirected whether a redirect has led there from the configured server
 */
record SeenCertificate(String host, boolean redirected, CertificateValidity validity) {
    static String host(String name, int port) {
        String host = Redirects.normalHost(name);
        return port < 0 || port == 443 ? host : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
