package io.otedama.pool.settings;

import io.otedama.stratum.StratumServer;
import io.otedama.stratum.TlsUse;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Where miners of other pools can connect: the host that the operator has named, with the ports in use. Any thread. */
record PublicAddresses(String host, PoolSettings settings, StratumServer server) {

    /** As URLs; none as long as no port is open. */
    List<String> urls() {
        if (!server.isAccepting()) {
            return List.of();
        }
        try {
            return urls(OpenPort.of(settings, server));
        } catch (IllegalStateException e) {
            return List.of(); // it has just been closed
        }
    }

    private List<String> urls(List<OpenPort> open) {
        List<String> urls = new ArrayList<>();
        for (OpenPort port : open) {
            if (!port.isTls()) {
                urls.add(url("stratum+tcp", port.bound()));
            }
            if (port.wished().tls() != TlsUse.OFF && settings.ports().tls() != null) {
                urls.add(url("stratum+ssl", port.bound()));
            }
        }
        if (settings.sv2() != null) {
            urls.add(url("stratum2+tcp", server.sv2Address()) + "/" + server.authorityKey());
        }
        return urls;
    }

    private String url(String protocol, InetSocketAddress open) {
        return protocol + "://" + (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + open.getPort();
    }
}
