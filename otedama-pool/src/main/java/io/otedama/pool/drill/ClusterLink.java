package io.otedama.pool.drill;

import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP proxy for the connections from one cluster node to another. While it is cut it holds all traffic back, which
 * simulates a network partition.
 */
final class ClusterLink implements AutoCloseable {
    private static final int BACKLOG = 50;
    private static final int BUFFER = 64 * 1024;

    private final ServerSocket door;
    private final InetSocketAddress target;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private boolean isCut;

    /**
     * @param near the local address at which one cluster node reaches the others
     * @param port the port of the target node, which the proxy also listens on
     */
    ClusterLink(InetAddress near, int port) throws IOException {
        this.door = new ServerSocket(port, BACKLOG, near);
        this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        start(this::accept);
    }

    private static void start(Runnable work) {
        Threads.of("otedama-line", work).start();
    }

    private void accept() {
        while (!door.isClosed()) {
            try {
                Socket caller = door.accept();
                open.add(caller);
                start(() -> connect(caller));
            } catch (IOException e) {
                return; // The server socket was closed.
            }
        }
    }

    private void connect(Socket caller) {
        Socket member = new Socket();
        try {
            awaitHealed();
            open.add(member);
            member.connect(target);
            caller.setTcpNoDelay(true);
            member.setTcpNoDelay(true);
            start(() -> pass(member, caller));
            pass(caller, member);
        } catch (IOException e) {
            end(caller, member);
        }
    }

    private void pass(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                awaitHealed();
                out.write(buffer, 0, length);
            }
        } catch (IOException e) {
            // Closing both sockets below propagates the failure to the other side.
        }
        end(from, to);
    }

    private synchronized void awaitHealed() throws IOException {
        try {
            while (isCut) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new IOException("the connection to the cluster node is closed", e);
        }
    }

    private void end(Socket... sockets) {
        for (Socket socket : sockets) {
            open.remove(socket);
            SafeClose.close(socket);
        }
    }

    synchronized void cut(boolean cut) {
        isCut = cut;
        notifyAll();
    }

    @Override
    public void close() throws IOException {
        door.close();
        cut(false);
        end(open.toArray(new Socket[0]));
    }
}
