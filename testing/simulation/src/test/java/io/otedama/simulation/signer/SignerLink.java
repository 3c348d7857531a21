package io.otedama.simulation.signer;

import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The network between a pool and its signer. It keeps one port across the signer's restarts, and silences a killed
 * process at either end. Thread-safe.
 */
final class SignerLink implements AutoCloseable {
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private InetSocketAddress signer;
    private volatile boolean isPoolIsolated;

    SignerLink() {
        try {
            listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Threads.expendable("signer-link", this::acceptAll).start();
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** @param address null while the signer is down */
    synchronized void setSigner(InetSocketAddress address) {
        signer = address;
        sockets.forEach(this::disconnect);
    }

    /**
     * A connection breaks only with its next bytes. The call that triggers a kill must not fail before that kill is
     * complete, or the simulation would go on mining with a pool whose disk is already lost.
     */
    synchronized void setPoolIsolated(boolean isIsolated) {
        if (isPoolIsolated && !isIsolated) {
            sockets.forEach(this::disconnect);
        }
        isPoolIsolated = isIsolated;
    }

    private void acceptAll() {
        while (!listener.isClosed()) {
            Socket pool = null;
            try {
                pool = listener.accept();
                connect(pool);
            } catch (IOException e) {
                SafeClose.close(pool);
            }
        }
    }

    private synchronized void connect(Socket pool) throws IOException {
        if (signer == null || isPoolIsolated) {
            pool.close();
            return;
        }
        Socket target = new Socket(signer.getAddress(), signer.getPort());
        sockets.addAll(Set.of(pool, target));
        Threads.expendable("signer-requests", () -> forward(pool, target)).start();
        Threads.expendable("signer-responses", () -> forward(target, pool)).start();
    }

    private void forward(Socket from, Socket to) {
        try {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[8_192];
            for (int count = in.read(buffer); count >= 0 && !isPoolIsolated; count = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // Both ends learn of it below.
        }
        disconnect(from);
        disconnect(to);
    }

    private void disconnect(Socket socket) {
        SafeClose.close(socket);
        sockets.remove(socket);
    }

    @Override
    public void close() {
        SafeClose.close(listener);
        setSigner(null);
    }
}
