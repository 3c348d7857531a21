package io.otedama.gateway.alert;

import io.otedama.account.Contacts;
import java.time.Duration;

/** What an alert is about, most urgent first. The names are stored. */
enum Topic {
    ADDRESS(Duration.ZERO, Duration.ofMinutes(1)),
    /** The changes arrive gathered. This wait lets the operator's message go first. */
    WORKERS(Duration.ofSeconds(30), Duration.ofMinutes(15)),
    PAYOUTS(Duration.ZERO, Duration.ofMinutes(15));

    /** How long the first alert waits for others to join its message. */
    final Duration gathering;

    /** The minimum time between two messages to one contact. */
    final Duration interval;

    Topic(Duration gathering, Duration interval) {
        this.gathering = gathering;
        this.interval = interval;
    }

    boolean isWantedBy(Contacts.Contact contact) {
        return switch (this) {
            case ADDRESS -> true;
            case WORKERS -> contact.workers();
            case PAYOUTS -> contact.payouts();
        };
    }
}
