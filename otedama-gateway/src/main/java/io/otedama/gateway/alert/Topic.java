package io.otedama.gateway.alert;

import io.otedama.account.Contacts;
import java.time.Duration;

/** What an alert is about, most urgent first. The names are stored. */
enum Topic {
    ADDRESS("check your payout address", "changes of your payout address", Duration.ZERO, Duration.ofMinutes(1)),
    /** The workers of one outage are noticed over about a minute. */
    WORKERS("worker offline", "workers offline", Duration.ofSeconds(90), Duration.ofMinutes(15)),
    PAYOUTS("payout started", "payouts started", Duration.ZERO, Duration.ofMinutes(15));

    private final String singular;
    private final String plural;

    /** How long the first alert waits for others to join its message. */
    final Duration gathering;

    /** The minimum time between two messages to one contact. */
    final Duration interval;

    Topic(String singular, String plural, Duration gathering, Duration interval) {
        this.singular = singular;
        this.plural = plural;
        this.gathering = gathering;
        this.interval = interval;
    }

    String title(long count) {
        return count == 1 ? singular : count + " " + plural;
    }

    boolean isWantedBy(Contacts.Contact contact) {
        return switch (this) {
            case ADDRESS -> true;
            case WORKERS -> contact.workers();
            case PAYOUTS -> contact.payouts();
        };
    }
}
