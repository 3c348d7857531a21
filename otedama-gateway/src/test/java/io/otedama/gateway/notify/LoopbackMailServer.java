package io.otedama.gateway.notify;

import io.otedama.spi.PoolClock;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.subethamail.smtp.DropConnectionException;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.smtp.server.SessionHandler;

/** SubEthaSMTP on a free loopback port, with a policy for each step. */
final class LoopbackMailServer implements AutoCloseable {
    /** Creating one searches the class path. */
    private static final Session SESSION = Session.getInstance(new Properties());

    final List<Mail> mails = new CopyOnWriteArrayList<>();
    final AtomicInteger sessions = new AtomicInteger();
    final AtomicInteger attempts = new AtomicInteger();
    volatile boolean isBusy;
    volatile Policy onSender = address -> {};
    volatile Policy onRecipient = address -> {};
    volatile Policy onContent = address -> {};

    private final SMTPServer server;
    private final PoolClock clock;

    interface Policy {
        void check(String address) throws RejectException;
    }

    record Mail(String to, String subject, String text, String sender, String replyTo, long atMillis) {}

    LoopbackMailServer(PoolClock clock, UnaryOperator<SMTPServer.Builder> settings) {
        this.clock = clock;
        server = settings.apply(SMTPServer.port(0)
                        .bindAddress(InetAddress.getLoopbackAddress())
                        .hostName("localhost")
                        .insertReceivedHeaders(false)
                        .sessionHandler(new Greeter())
                        .messageHandlerFactory(context -> new Transaction()))
                .build();
        server.start();
    }

    String url() {
        return "smtp://127.0.0.1:" + server.getPortAllocated();
    }

    List<Mail> to(String address) {
        return mails.stream().filter(mail -> mail.to.equals(address)).toList();
    }

    /** Hangs up after 421, as RFC 5321 has it. */
    static Policy rejecting(String reply, Predicate<String> applies) {
        int code = Integer.parseInt(reply.substring(0, 3));
        return address -> {
            String text = reply.substring(4).replace("RECIPIENT", address);
            if (applies.test(address)) {
                throw code == 421 ? new DropConnectionException(code, text) : new RejectException(code, text);
            }
        };
    }

    Policy greylisting() {
        Map<String, Long> firstSeen = new ConcurrentHashMap<>();
        return rejecting(
                "450 4.2.0 <RECIPIENT>: Greylisted",
                address -> clock.epochMillis() - firstSeen.computeIfAbsent(address, first -> clock.epochMillis())
                        < 300_000);
    }

    Policy limiting(int messages, Duration period, String reply) {
        return rejecting(
                reply,
                address -> mails.size() >= messages
                        && clock.epochMillis() - mails.get(mails.size() - messages).atMillis < period.toMillis());
    }

    private final class Greeter implements SessionHandler {
        @Override
        public SessionAcceptance accept(org.subethamail.smtp.server.Session session) {
            sessions.incrementAndGet();
            return isBusy ? SessionAcceptance.failure(421, "4.7.0 come back later") : SessionAcceptance.success();
        }

        @Override
        public void onSessionEnd(org.subethamail.smtp.server.Session session) {}
    }

    private final class Transaction implements MessageHandler {
        private String to = "";

        @Override
        public void from(String sender) throws RejectException {
            attempts.incrementAndGet();
            onSender.check(sender);
        }

        @Override
        public void recipient(String recipient) throws RejectException {
            onRecipient.check(recipient);
            to = recipient;
        }

        @Override
        public String data(InputStream data) throws RejectException, IOException {
            try {
                MimeMessage mail = new MimeMessage(SESSION, data);
                onContent.check(to);
                mails.add(new Mail(
                        to,
                        mail.getSubject(),
                        mail.getContent().toString(),
                        ((InternetAddress) mail.getFrom()[0]).getPersonal(),
                        mail.getHeader("Reply-To", ","),
                        clock.epochMillis()));
                return "queued";
            } catch (MessagingException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void done() {}
    }

    @Override
    public void close() {
        server.stop();
    }
}
