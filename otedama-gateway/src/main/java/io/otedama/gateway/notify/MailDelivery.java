package io.otedama.gateway.notify;

import io.otedama.gateway.alert.Channel;
import io.otedama.gateway.notify.Delivery.DeliveryRejectedException;
import io.otedama.gateway.notify.Delivery.DeliveryRejectedException.Scope;
import io.otedama.security.RepeatLog;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Properties;
import java.util.regex.Pattern;
import javax.net.SocketFactory;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

/**
 * Sends notifications as plain-text e-mail, using TLS where the server supports it. A password is sent only to a server with a
 * trusted certificate.
 */
final class MailDelivery implements Delivery {
    /**
     * A server may scan a message for this long before acknowledging it (RFC 5321, 4.5.3.2.6). Giving up sooner would
     * cause duplicates.
     */
    private static final int DATA_TIMEOUT_MS = (int) Duration.ofMinutes(10).toMillis();

    private static final int CUSTOMER_TIMEOUT_MS = 60_000;
    private static final String END_OF_DATA = ".";

    /** The codes of RFC 3463 that blame the recipient. Others, such as a denied relay, are for the operator to fix. */
    private static final Pattern BAD_MAILBOX = Pattern.compile("5\\d\\d[ -]5\\.(1\\.[1236]|2\\.[12])\\b");

    private final NotifyTarget target;
    private final URI server;
    private final int timeoutMs;

    MailDelivery(NotifyTarget target) {
        this(target, TIMEOUT_MS);
    }

    /** @param timeoutMs the timeout for each server response until the login has completed */
    MailDelivery(NotifyTarget target, int timeoutMs) {
        this.target = target;
        this.server = URI.create(target.server());
        this.timeoutMs = timeoutMs;
    }

    private Session session(Socket socket) {
        String protocol = "mail." + server.getScheme() + ".";
        Properties properties = new Properties();
        for (String timeoutKey : new String[] {"connectiontimeout", "timeout", "writetimeout"}) {
            properties.setProperty(protocol + timeoutKey, String.valueOf(timeoutMs));
        }
        properties.setProperty("mail.from", target.from()); // Otherwise the Message-ID names this host.
        properties.put(protocol + "socketFactory", new FixedSocketFactory(socket));
        properties.setProperty(protocol + "socketFactory.fallback", "false");
        properties.setProperty(protocol + "quitwait", "false");
        properties.setProperty(protocol + "starttls.enable", "true");
        properties.setProperty(protocol + "starttls.required", String.valueOf(hasPassword()));
        boolean mayBePlain = !hasPassword() && server.getScheme().equals("smtp");
        properties.setProperty(protocol + "ssl.checkserveridentity", String.valueOf(!mayBePlain));
        if (mayBePlain) { // An unverified certificate is still better than plaintext.
            properties.setProperty(protocol + "ssl.trust", "*");
        }
        return Session.getInstance(properties);
    }

    private boolean hasPassword() {
        return !target.secret().isEmpty();
    }

    @Override
    public void send(Digest digest) throws IOException {
        sendTo(target.to(), "Otedama: " + digest.title(), digest.text(), DATA_TIMEOUT_MS);
    }

    /** Waits less than for the operator: a duplicate is better than one slow recipient that holds up all other customers. */
    void sendToCustomer(String to, String subject, String text) throws IOException {
        try {
            sendTo(to, subject, text, CUSTOMER_TIMEOUT_MS);
        } catch (IOException e) {
            if (e.getCause() != null
                    && e.getCause().getCause() instanceof SMTPAddressFailedException rejected
                    && rejected.getReturnCode() > 0) {
                boolean isPermanent = BAD_MAILBOX
                        .matcher(String.valueOf(rejected.getMessage()))
                        .lookingAt();
                throw new Channel.RejectedException(rejected.getReturnCode(), isPermanent, Duration.ZERO);
            }
            throw e;
        }
    }

    private void sendTo(String to, String subject, String text, int messageTimeoutMs) throws IOException {
        try (Socket socket = new Socket()) {
            Session session = session(socket);
            MimeMessage mail = new MimeMessage(session);
            mail.setFrom(new InternetAddress(target.from()));
            mail.setRecipient(RecipientType.TO, new InternetAddress(to));
            mail.setSubject(subject, StandardCharsets.UTF_8.name());
            mail.setText(text, StandardCharsets.UTF_8.name());
            mail.setHeader("Auto-Submitted", "auto-generated");
            mail.saveChanges();
            Transport transport = session.getTransport(server.getScheme());
            try {
                if (hasPassword()) {
                    String user = target.user().isEmpty() ? target.from() : target.user();
                    transport.connect(server.getHost(), server.getPort(), user, target.secret());
                } else {
                    transport.connect(server.getHost(), server.getPort(), null, null);
                }
                socket.setSoTimeout(messageTimeoutMs);
                transport.sendMessage(mail, mail.getAllRecipients());
                socket.setSoTimeout(timeoutMs);
            } finally {
                quit(transport);
            }
        } catch (MessagingException e) {
            throw toIoException(e);
        }
    }

    private static void quit(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            // A failed QUIT does not affect whether the server has accepted the message.
        }
    }

    /** Converts a mail error. Only the response to the message content is specific to this one message. */
    private static IOException toIoException(MessagingException e) {
        String reason = RepeatLog.clean(String.valueOf(e.getMessage()).strip());
        if (e instanceof SMTPSendFailedException rejected
                && END_OF_DATA.equals(rejected.getCommand())
                && rejected.getReturnCode() > 0) {
            Scope scope = rejected.getReturnCode() >= 500 ? Scope.THIS_MESSAGE_FOR_GOOD : Scope.THIS_MESSAGE;
            return new DeliveryRejectedException(reason, scope, Duration.ZERO);
        }
        return new IOException(reason, e);
    }

    /**
     * Supplies Jakarta Mail with an unconnected socket that this class keeps a reference to, so that its timeout can be
     * changed during the session.
     */
    private static final class FixedSocketFactory extends SocketFactory {
        private final Socket socket;

        FixedSocketFactory(Socket socket) {
            this.socket = socket;
        }

        @Override
        public Socket createSocket() {
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress from, int fromPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort) {
            throw new UnsupportedOperationException();
        }
    }
}
