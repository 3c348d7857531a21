package io.otedama.examples.guides;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Terminates TLS on a host's port 443 in front of its Bitcoin daemon, as nginx or stunnel would. */
final class TlsProxy implements AutoCloseable {
    private static final String PASSWORD = "changeit";

    private final ServerSocket server;

    TlsProxy(Host host, Certificate certificate) throws IOException, GeneralSecurityException {
        host.run("openssl pkcs12 -export -in '%s' -inkey '%s' -out proxy.p12 -passout pass:%s"
                .formatted(certificate.chain(), certificate.key(), PASSWORD));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(
                KeyStore.getInstance(host.path("proxy.p12").toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        server = tls.getServerSocketFactory().createServerSocket(host.port(443), 0, loopback);
        int daemonPort = host.port(Daemon.BITCOIN_RPC);
        untilClosed(() -> {
            while (true) {
                Socket client = server.accept();
                Socket daemon = new Socket(loopback, daemonPort);
                untilClosed(() -> copy(client, daemon));
                untilClosed(() -> copy(daemon, client));
            }
        });
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    private interface SocketTask {
        void run() throws IOException;
    }

    private static void untilClosed(SocketTask task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException e) {
                        // A closed socket is how every task ends.
                    }
                },
                "tls-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
