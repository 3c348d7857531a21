package io.otedama.gateway.notify;

import io.otedama.gateway.alert.Channel;
import io.otedama.gateway.notify.Delivery.DeliveryRejectedException.Scope;
import io.otedama.gateway.notify.MailConnection.Mail;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Sends a target's notifications and its customers' alerts as plain-text e-mail. Thread-safe. */
final class MailDelivery implements Delivery, Channel.Server {
    /**
     * A server may scan a message for this long before acknowledging it (RFC 5321, 4.5.3.2.6). Giving up sooner would
     * cause duplicates.
     */
    private static final int DATA_TIMEOUT_MS = (int) Duration.ofMinutes(10).toMillis();

    /** A duplicate is better than one slow recipient that holds up everybody else. */
    private static final int CUSTOMER_TIMEOUT_MS = 60_000;

    private final NotifyTarget target;
    private final MailAccount account;
    private final Letterhead letterhead;

    MailDelivery(NotifyTarget target, MailAccount account, Letterhead letterhead) {
        this.target = target;
        this.account = account;
        this.letterhead = letterhead;
    }

    @Override
    public Optional<MailAccount> sharedAccount() {
        return Optional.of(account);
    }

    @Override
    public void send(Digest digest) throws IOException {
        try {
            account.send(new Mail(
                    target.from(),
                    letterhead,
                    target.to(),
                    letterhead.operatorSubject(digest.title()),
                    digest.text(),
                    DATA_TIMEOUT_MS));
        } catch (MailFailure e) {
            Scope scope = switch (e.extent) {
                case SERVER, HOURLY_QUOTA, DAILY_QUOTA -> throw e;
                case MAILBOX -> Scope.EVERYTHING;
                case RECIPIENT -> e.isPermanent ? Scope.EVERYTHING : Scope.DEFERRED;
                case MESSAGE -> e.isPermanent ? Scope.THIS_MESSAGE_FOR_GOOD : Scope.THIS_MESSAGE_DEFERRED;
            };
            throw new DeliveryRejectedException(e.reason(), scope, Duration.ZERO);
        }
    }

    @Override
    public void send(String address, String title, String text) throws IOException {
        try {
            account.send(new Mail(
                    target.from(), letterhead, address, letterhead.customerSubject(title), text, CUSTOMER_TIMEOUT_MS));
        } catch (MailFailure e) {
            if (e.affectsAllMail()) {
                throw e;
            }
            Channel.Rejection permanent =
                    e.extent == MailFailure.Extent.MAILBOX ? Channel.Rejection.BOUNCED : Channel.Rejection.DENIED;
            throw new Channel.RejectedException(
                    e.reason(), e.isPermanent ? permanent : Channel.Rejection.TEMPORARY, Duration.ZERO);
        }
    }

    @Override
    public boolean admits(boolean isUrgent) {
        return account.admitsCustomer(isUrgent);
    }

    @Override
    public Optional<String> quotaProblem() {
        return account.quotaProblem();
    }
}
