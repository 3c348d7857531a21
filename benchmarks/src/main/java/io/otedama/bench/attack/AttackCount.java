package io.otedama.bench.attack;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Counts an attack's connection attempts and their outcomes. Confined to the event loop while the attack runs.
 *
 * <p>Every attempt has one outcome: it could not connect ({@code failed}), the server closed it without sending
 * anything ({@code refused}) or after responding ({@code ended}), the attacker closed it ({@code left}), it was still
 * connected when the attack stopped ({@code open}), or it was still connecting then, which has no counter.
 */
@JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
final class AttackCount {
    long attempts;
    long failed;

    /** Connections that the server closed without sending anything. */
    long refused;

    /** Connections that the server closed after responding. */
    long ended;

    /** Connections that the attacker closed. */
    long left;

    /** Connections that were still open when the attack stopped. */
    @JsonProperty("openAtEnd")
    long open;

    long addresses;

    /** Lines, frames or requests sent, including partial ones. */
    long messages;

    long bytesSent;
    long bytesReceived;

    /** Attackers' shares that the pool accepted. */
    long sharesAccepted;

    long sharesRejected;
}
