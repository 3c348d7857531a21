package io.otedama.gateway.notify;

import io.otedama.gateway.notify.MailFailure.Step;
import io.otedama.internal.SafeClose;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import javax.net.SocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * One SMTP session, which its first mail opens. It uses TLS where the server supports it, and sends a password only to a server with a
 * trusted certificate. Not thread-safe, except for {@link #abort}.
 */
final class MailConnection {
    /** Servers limit the messages of a session. */
    static final int MAX_MAILS = 100;

    private final Socket socket = new Socket();
    private final URI server;
    private final UrlLogin login;
    private final int timeoutMs;
    private final Dialog dialog;
    private int mails;

    /** @param timeoutMs the timeout for each response to this mail */
    record Mail(String from, Letterhead letterhead, String to, String subject, String text, int timeoutMs) {}

    /** @param timeoutMs the timeout for the responses that belong to no mail */
    MailConnection(URI server, UrlLogin login, int timeoutMs) {
        this.server = server;
        this.login = login;
        this.timeoutMs = timeoutMs;
        this.dialog = new Dialog(session(), server.getScheme(), isSmtps());
    }

    private Session session() {
        String protocol = "mail." + server.getScheme() + ".";
        Properties properties = new Properties();
        for (String timeoutKey : new String[] {"connectiontimeout", "timeout", "writetimeout"}) {
            properties.setProperty(protocol + timeoutKey, String.valueOf(timeoutMs));
        }
        properties.setProperty(protocol + "noop.strict", "false");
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
        return !login.password().isEmpty();
    }

    private boolean isSmtps() {
        return server.getScheme().equals("smtps");
    }

    /** Asks the server whether the session is still open. */
    boolean isReusable() {
        try {
            socket.setSoTimeout(timeoutMs);
            return mails < MAX_MAILS && dialog.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    void send(Mail mail) throws MailFailure {
        dialog.begin(Step.GREETING);
        try {
            MimeMessage message = compose(mail);
            if (mails++ == 0) {
                socket.setTcpNoDelay(true); // The final dot would wait for the acknowledgement of the text.
                dialog.connect(
                        server.getHost(),
                        server.getPort(),
                        hasPassword() ? login.user() : null,
                        hasPassword() ? login.password() : null);
            }
            socket.setSoTimeout(mail.timeoutMs());
            dialog.begin(Step.SENDER);
            dialog.sendMessage(message, message.getAllRecipients());
        } catch (MessagingException | IOException e) {
            throw dialog.rejection.isEmpty()
                    ? MailFailure.ofConnection(e, isSmtps(), dialog.step)
                    : MailFailure.ofReply(dialog.step, dialog.rejection);
        }
    }

    private MimeMessage compose(Mail mail) throws MessagingException, IOException {
        String charset = StandardCharsets.UTF_8.name();
        Letterhead letterhead = mail.letterhead();
        MimeMessage message = dialog.newMessage(mail.from());
        InternetAddress from = new InternetAddress(mail.from());
        if (!letterhead.name().isEmpty()) {
            from.setPersonal(letterhead.name(), charset);
        }
        message.setFrom(from);
        if (letterhead.replyAddress().isPresent()) {
            message.setReplyTo(InternetAddress.parse(letterhead.replyAddress().get()));
        }
        message.setRecipient(RecipientType.TO, new InternetAddress(mail.to()));
        message.setSubject(mail.subject(), charset);
        message.setText(letterhead.signed(mail.text()), charset);
        message.setHeader("Auto-Submitted", "auto-generated");
        message.saveChanges();
        return message;
    }

    void quit() {
        try (socket) {
            if (!socket.isClosed()) {
                socket.setSoTimeout(timeoutMs);
            }
            dialog.close();
        } catch (MessagingException | IOException e) {
            // A failed QUIT does not affect what the server has accepted.
        }
    }

    /** Makes a delivery on another thread fail at once. */
    void abort() {
        SafeClose.close(socket);
    }

    /** Keeps the reply that rejects a step. Jakarta Mail loses it if the server then hangs up, as it does after 421. */
    private static final class Dialog extends SMTPTransport {
        private static final int FIRST_ERROR = 400;

        Step step = Step.GREETING;
        String rejection = "";

        Dialog(Session session, String protocol, boolean isSmtps) {
            super(session, null, protocol, isSmtps);
        }

        MimeMessage newMessage(String from) {
            session.getProperties().setProperty("mail.from", from); // Otherwise the Message-ID names this host.
            return new MimeMessage(session);
        }

        void begin(Step next) {
            step = next;
            rejection = "";
        }

        @Override
        protected boolean ehlo(String domain) throws MessagingException {
            begin(Step.LOGIN);
            return super.ehlo(domain);
        }

        @Override
        protected void rcptTo() throws MessagingException {
            begin(Step.RECIPIENT);
            super.rcptTo();
            begin(Step.SENDER); // The response to DATA precedes the content, and so cannot be about it.
        }

        @Override
        protected void finishData() throws IOException, MessagingException {
            begin(Step.CONTENT);
            super.finishData();
        }

        @Override
        protected int readServerResponse() throws MessagingException {
            int code = super.readServerResponse();
            if (code >= FIRST_ERROR && rejection.isEmpty()) {
                rejection = getLastServerResponse();
            }
            return code;
        }

        @Override
        protected void helo(String domain) throws MessagingException {
            super.helo(domain);
            begin(Step.LOGIN); // The server has only rejected EHLO.
        }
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
