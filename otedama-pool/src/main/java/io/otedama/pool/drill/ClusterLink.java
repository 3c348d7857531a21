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
    private static final int BUFFER_BYTES = 64 * 1024;

    private final ServerSocket serverSocket;
    private final InetSocketAddress target;
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private boolean isCut;

    /**
     * @param localAddress the local address at which one cluster node reaches the others
     * @param port the port of the target node, which the proxy also listens on
     */
    ClusterLink(InetAddress localAddress, int port) throws IOException {
        this.serverSocket = new ServerSocket(port, BACKLOG, localAddress);
        this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        start(this::accept);
    }

    private static void start(Runnable task) {
        Threads.of("otedama-line", task).start();
    }

    private void accept() {
        while (!serverSocket.isClosed()) {
            try {
                Socket client = serverSocket.accept();
                openSockets.add(client);
                start(() -> connect(client));
            } catch (IOException e) {
                return; // The server socket was closed.
            }
        }
    }

    private void connect(Socket client) {
        Socket node = new Socket();
        try {
            awaitHealed();
            openSockets.add(node);
            node.connect(target);
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            start(() -> forward(node, client));
            forward(client, node);
        } catch (IOException e) {
            closeSockets(client, node);
        }
    }

    private void forward(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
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
        closeSockets(from, to);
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

    private void closeSockets(Socket... sockets) {
        for (Socket socket : sockets) {
            openSockets.remove(socket);
            SafeClose.close(socket);
        }
    }

    synchronized void cut(boolean cut) {
        isCut = cut;
        notifyAll();
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        cut(false);
        closeSockets(openSockets.toArray(new Socket[0]));
    }
}
