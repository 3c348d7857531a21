package io.otedama.gateway.notify;

import io.otedama.testkit.TestCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;

/** A mail server that imitates behaviour of real servers that GreenMail lacks. It never responds to QUIT. */
final class ScriptedMailServer implements AutoCloseable {
    /** A self-signed certificate. */
    final TestCertificate certificate = TestCertificate.of("EC", "localhost", Duration.ofDays(1));

    final List<String> received = new CopyOnWriteArrayList<>();
    volatile Supplier<String> afterData = () -> "250 queued";
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final boolean offersTls;

    ScriptedMailServer(boolean offersTls) throws IOException {
        this.offersTls = offersTls;
        Thread thread = new Thread(this::serve, "mail-server");
        thread.setDaemon(true);
        thread.start();
    }

    String url() {
        return "smtp://localhost:" + server.getLocalPort();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                socket.setSoLinger(true, 0);
                reply(socket, "220 ready");
                handleSession(socket);
            } catch (IOException | GeneralSecurityException e) {
                received.add(e.toString());
            }
        }
    }

    private void handleSession(Socket socket) throws IOException, GeneralSecurityException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        boolean inData = false;
        for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
            received.add(line);
            if (line.equals("STARTTLS")) {
                reply(socket, "220 go on");
                SSLSocket secured = (SSLSocket)
                        certificate.serverContext().getSocketFactory().createSocket(socket, null, true);
                handleSession(secured);
                return;
            } else if (line.equals("DATA") || line.equals(".")) {
                inData = line.equals("DATA");
                reply(socket, inData ? "354 go on" : afterData.get());
            } else if (line.startsWith("EHLO")) {
                reply(socket, "250-here\r\n" + (offersTls ? "250-STARTTLS\r\n" : "") + "250 AUTH PLAIN");
            } else if (!inData) {
                reply(socket, line.startsWith("AUTH") ? "235 welcome" : "250 ok");
            }
        }
    }

    private static void reply(Socket socket, String line) throws IOException {
        socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
