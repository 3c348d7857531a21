package io.otedama.stratum.v2;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import java.time.Duration;

/**
 * Limits and options that are specific to Stratum V2, in addition to the server's general limits. Immutable.
 *
 * @param plaintextAnywhere true to accept unencrypted connections from any address, not only from localhost; for
 *     trusted networks
 * @param maxChannels the maximum number of open channels per connection
 * @param maxChannelsPerAddress the maximum number of channels over all connections from one address; exempt networks
 *     have no per-address limit
 * @param maxChannelsInAll the maximum number of channels on the server; those from exempt networks are counted
 *     separately, up to the same number
 * @param acknowledgedShares the number of accepted shares that one SubmitShares.Success covers; a channel's first few
 *     shares are acknowledged individually
 * @param acknowledgeWait how long the acknowledgement of an accepted share may be delayed for batching
 * @param maxHandshakesPerSecond the rate of Noise handshakes; further ones are queued
 * @param maxWaitingHandshakes the maximum number of queued handshakes; further connections are closed
 * @param jobDeclaration whether miners may declare their own jobs, if the payout scheme allows that
 */
public record Sv2Settings(
        boolean plaintextAnywhere,
        int maxChannels,
        int maxChannelsPerAddress,
        int maxChannelsInAll,
        int acknowledgedShares,
        Duration acknowledgeWait,
        int maxHandshakesPerSecond,
        int maxWaitingHandshakes,
        boolean jobDeclaration) {
    /**
     * The maximum payload of a message to a mining server, enough for a custom job with 64 KiB of outputs and a long
     * merkle branch.
     */
    public static final int MAX_PAYLOAD_BYTES = 80 * 1024;

    private static final Sv2Settings DEFAULTS =
            new Sv2Settings(false, 1_024, 8_192, 262_144, 10, Duration.ofSeconds(5), 500, 4_096);

    /**
     * @throws ConfigurationException listing every value that is invalid
     */
    public Sv2Settings {
        ConfigChecks checks = new ConfigChecks("stratum.sv2.");
        checks.atLeast("maxChannels", maxChannels, 1);
        checks.atLeast("maxChannelsPerAddress", maxChannelsPerAddress, 1);
        checks.atLeast("maxChannelsInAll", maxChannelsInAll, 1);
        checks.atLeast("acknowledgedShares", acknowledgedShares, 1);
        checks.atLeast("maxHandshakesPerSecond", maxHandshakesPerSecond, 1);
        checks.atLeast("maxWaitingHandshakes", maxWaitingHandshakes, 1);
        boolean validWait = !acknowledgeWait.isNegative() && acknowledgeWait.compareTo(Duration.ofHours(1)) <= 0;
        checks.require(validWait, "acknowledgeWait", "is " + acknowledgeWait, "Use at least 0 and at most an hour");
        checks.throwIfAny();
    }

    /** Creates settings that allow job declaration. */
    public Sv2Settings(
            boolean plaintextAnywhere,
            int maxChannels,
            int maxChannelsPerAddress,
            int maxChannelsInAll,
            int acknowledgedShares,
            Duration acknowledgeWait,
            int maxHandshakesPerSecond,
            int maxWaitingHandshakes) {
        this(
                plaintextAnywhere,
                maxChannels,
                maxChannelsPerAddress,
                maxChannelsInAll,
                acknowledgedShares,
                acknowledgeWait,
                maxHandshakesPerSecond,
                maxWaitingHandshakes,
                true);
    }

    /**
     * Returns the defaults: 1,024 channels per connection, 8,192 per address and 262,144 in total; an acknowledgement
     * every 10 shares or after 5 seconds; 500 handshakes per second.
     */
    public static Sv2Settings defaults() {
        return DEFAULTS;
    }

    /** Returns a copy that does or does not accept unencrypted connections from other hosts. */
    public Sv2Settings withPlaintextAnywhere(boolean value) {
        return withAccess(value, maxChannels, maxChannelsPerAddress, maxChannelsInAll);
    }

    /** Returns a copy with at most this many open channels per connection. */
    public Sv2Settings withMaxChannels(int value) {
        return withAccess(plaintextAnywhere, value, maxChannelsPerAddress, maxChannelsInAll);
    }

    /** Returns a copy with these channel limits per IP address and per server. */
    public Sv2Settings withChannelsOfAll(int perAddress, int total) {
        return withAccess(plaintextAnywhere, maxChannels, perAddress, total);
    }

    /**
     * Returns a copy with this batching of acknowledgements. One share and a zero wait acknowledge each share
     * immediately.
     */
    public Sv2Settings withAcknowledgements(int shares, Duration wait) {
        return withThroughput(shares, wait, maxHandshakesPerSecond, maxWaitingHandshakes);
    }

    /** Returns a copy with this rate of Noise handshakes, and this limit of queued ones. */
    public Sv2Settings withHandshakes(int perSecond, int waiting) {
        return withThroughput(acknowledgedShares, acknowledgeWait, perSecond, waiting);
    }

    /** Returns a copy that does or does not let miners declare their own jobs. */
    public Sv2Settings withJobDeclaration(boolean value) {
        return new Sv2Settings(
                plaintextAnywhere,
                maxChannels,
                maxChannelsPerAddress,
                maxChannelsInAll,
                acknowledgedShares,
                acknowledgeWait,
                maxHandshakesPerSecond,
                maxWaitingHandshakes,
                value);
    }

    private Sv2Settings withAccess(
            boolean plaintextAnywhere, int maxChannels, int maxChannelsPerAddress, int maxChannelsInAll) {
        return new Sv2Settings(
                plaintextAnywhere,
                maxChannels,
                maxChannelsPerAddress,
                maxChannelsInAll,
                acknowledgedShares,
                acknowledgeWait,
                maxHandshakesPerSecond,
                maxWaitingHandshakes,
                jobDeclaration);
    }

    private Sv2Settings withThroughput(
            int acknowledgedShares, Duration acknowledgeWait, int maxHandshakesPerSecond, int maxWaitingHandshakes) {
        return new Sv2Settings(
                plaintextAnywhere,
                maxChannels,
                maxChannelsPerAddress,
                maxChannelsInAll,
                acknowledgedShares,
                acknowledgeWait,
                maxHandshakesPerSecond,
                maxWaitingHandshakes,
                jobDeclaration);
    }
}
