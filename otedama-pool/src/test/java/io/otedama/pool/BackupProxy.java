package io.otedama.pool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.otedama.internal.SafeClose;
import io.otedama.s3.testkit.SeaweedServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/** A TCP proxy in front of an S3 server, which lets a test act or fail before each request and each response. */
final class BackupProxy implements AutoCloseable {
    static final String KEY = "5e".repeat(32);
    static final Observer PASS = (request, isResponse) -> {};

    /** An S3 error with which the proxy responds to a request, instead of forwarding it. */
    static final class ErrorResponse extends Exception {
        private static final long serialVersionUID = 1L;

        private final String response;

        /** @param status the status code and its reason phrase */
        ErrorResponse(String status, String code, String message) {
            String body = "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message);
            response = "HTTP/1.1 " + status + "\r\nContent-Type: application/xml\r\nContent-Length: " + body.length()
                    + "\r\nConnection: close\r\n\r\n" + body;
        }

        private void sendTo(Socket client) throws IOException {
            client.getOutputStream().write(response.getBytes(ISO_8859_1));
            // Closing a socket with unread input resets the connection, and the client would lose the response.
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    /** It may block. Any exception but an {@link ErrorResponse} closes the connection without a response. */
    interface Observer {
        /** @param request the request line */
        void on(String request, boolean isResponse) throws Exception;
    }

    private final URI server;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile Observer observer = PASS;

    BackupProxy(URI server) throws IOException {
        this.server = server;
        threads.execute(this::accept);
    }

    /** Returns the settings of a backup to {@code s3://BUCKET/PREFIX} through this proxy. */
    String backupTo(String url) {
        return """
                backup:
                  to: %s
                  endpoint: http://127.0.0.1:%d
                  accessKey: %s
                  secretKey: %s
                  key: "%s"
                  interval: 1
                """.formatted(url, listener.getLocalPort(), SeaweedServer.ACCESS_KEY, SeaweedServer.SECRET_KEY, KEY);
    }

    void observe(Observer newObserver) {
        observer = newObserver;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket upstream = new Socket(server.getHost(), server.getPort());
                AtomicReference<String> request = new AtomicReference<>("");
                threads.execute(() -> forward(client, upstream, request));
                threads.execute(() -> forward(upstream, client, request));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    /** The client does not pipeline, so each message begins a read. */
    private void forward(Socket from, Socket to, AtomicReference<String> request) {
        byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                String line = new String(buffer, 0, length, ISO_8859_1).split("\r\n", 2)[0];
                if (line.matches("(GET|PUT|DELETE) /.* HTTP/1.1")) {
                    request.set(line);
                    try {
                        observer.on(line, false);
                    } catch (ErrorResponse error) {
                        error.sendTo(from);
                        return;
                    }
                } else if (line.matches("HTTP/1.1 [2-5].*")) {
                    observer.on(request.get(), true);
                }
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (Exception e) {
            // Both sides see a closed connection.
        }
    }

    @Override
    public void close() {
        SafeClose.close(listener);
        threads.shutdownNow();
    }
}
