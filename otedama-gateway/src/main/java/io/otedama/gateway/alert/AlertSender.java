package io.otedama.gateway.alert;

import static io.otedama.operation.Operation.NOTIFY_TEST;

import io.otedama.account.Contacts;
import io.otedama.internal.Log;
import io.otedama.security.RepeatLog;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Sends the messages of one channel. {@link #sendNext} is confined to one thread. */
final class AlertSender {
    private static final Log LOG = Log.of(AlertSender.class);

    private final RepeatLog log = new RepeatLog(LOG);
    private final Channel channel;
    private final Channel.Server server;
    private final ContactBook book;
    private final AlertQueue alerts;
    private final PoolClock clock;
    private long resumeNs;

    /** The latest code of each account, oldest first. Guarded by this. */
    private final Map<String, CodeMessage> codes = new LinkedHashMap<>();

    private enum Outcome {
        SENT,
        UNWANTED,
        FAILED
    }

    private record CodeMessage(String account, String address, String text) {}

    AlertSender(Channel channel, Channel.Server server, ContactBook book, AlertQueue alerts, PoolClock clock) {
        this.channel = channel;
        this.server = server;
        this.book = book;
        this.alerts = alerts;
        this.clock = clock;
        this.resumeNs = clock.nanoTime();
    }

    /** Queues a code. It is tried only once, because nobody has confirmed that its address wants messages. */
    synchronized void sendCode(String account, String address, String text) {
        codes.put(account, new CodeMessage(account, address, text));
    }

    private synchronized Optional<CodeMessage> takeCode() {
        return codes.keySet().stream().findFirst().map(codes::remove);
    }

    /** Tries one message. A customer is waiting for a code, so only a warning about a payout address goes before it. */
    void sendNext() {
        if (clock.nanoTime() - resumeNs < 0) {
            return;
        }
        Optional<AlertQueue.Message> alert = alerts.next(to -> addressOf(to).isPresent());
        boolean isWarning = alert.isPresent() && alert.get().to().topic() == Topic.ADDRESS;
        Optional<CodeMessage> code = isWarning ? Optional.empty() : takeCode();
        code.ifPresentOrElse(
                message -> trySend(message.account(), message.address(), "confirmation code", message.text()),
                () -> alert.ifPresent(this::send));
    }

    private void send(AlertQueue.Message alert) {
        Topic topic = alert.to().topic();
        String text = AlertTexts.message(topic, alert.count(), alert.lines());
        addressOf(alert.to()).ifPresent(address -> {
            Outcome outcome = trySend(alert.to().account(), address, topic.title(alert.count()), text);
            // A customer who has blocked the messages is no health issue, until there is a warning for them.
            if (outcome == Outcome.SENT || (outcome == Outcome.UNWANTED && topic != Topic.ADDRESS)) {
                alerts.delivered(alert);
            } else {
                alerts.failed(alert);
            }
        });
    }

    /** Returns empty if the contact is not on this channel. */
    Optional<String> addressOf(AlertQueue.Recipient to) {
        return book.find(to.account(), to.contactId())
                .map(Contacts.Contact::address)
                .filter(address -> Channel.of(address).equals(Optional.of(channel)));
    }

    private Outcome trySend(String account, String address, String title, String text) {
        String failure = "Failed to send '" + title + "' to " + channel.description() + " of account " + account;
        try {
            server.send(address, account + ": " + title, text);
            return Outcome.SENT;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Channel.RejectedException e) {
            resumeNs = clock.nanoTime() + e.retryAfter.toNanos();
            log.warn("rejected", failure + ": " + e.getMessage());
            return e.isPermanent ? Outcome.UNWANTED : Outcome.FAILED;
        } catch (IOException | RuntimeException e) { // Its message may quote the address.
            log.warn("undelivered", failure + ". Run " + NOTIFY_TEST.command() + " to try the server");
        }
        return Outcome.FAILED;
    }
}
