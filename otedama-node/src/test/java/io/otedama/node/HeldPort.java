package io.otedama.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Reserves the port of a stopped server, so that connections are refused and no other process takes it before the
 * server restarts.
 */
final class HeldPort {
    private Socket socket = new Socket();

    void hold(int port) {
        release();
        try {
            socket.setReuseAddress(true); // The server's last connections may still be closing.
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            release(); // Another process took the port; the server will report that when it restarts.
        }
    }

    void release() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        socket = new Socket();
    }
}
