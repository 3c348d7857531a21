package io.otedama.examples.guides;

import java.io.IOException;

/** Stands in for a public pool: another Otedama on loopback, with Stratum on port 3333 and TLS on port 3335. */
final class PublicPool {
    private PublicPool() {}

    /** Starts it on a host that has a node, and makes {@code customer} trust its certificate. */
    static RunningPool startWithTls(Host host, Host customer) throws IOException {
        Certificate certificate = Certificate.create(host, "tls");
        certificate.trustOn(customer);
        return start(host, """
                tls: {certificate: '%s', key: '%s'}
                ports: [{listen: '0.0.0.0:3335', tls: required}]
                """.formatted(certificate.chain(), certificate.key()));
    }

    static RunningPool start(Host host) throws IOException {
        return start(host, "");
    }

    private static RunningPool start(Host host, String more) throws IOException {
        host.saveSettings("nodes: " + Daemon.URL + "\naddress: bc1q…\n" + more);
        return host.startPool(Host.OTEDAMA + " run");
    }
}
