package io.otedama.p2p.dht;

import io.netty.util.NetUtil;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.Signer;
import io.otedama.p2p.wire.SignedRecord;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines this pool's public address by majority of what other pools report, and signs the record that announces it.
 */
final class OwnAddress {
    /** The number of most recent responders whose reports are counted. */
    static final int MAX_VOTES = 9;

    private static final long RENEW_INTERVAL_MS = AddressRecord.TTL_MS / 4;

    private final Signer signer;
    private final LongSupplier wallClock;
    private final int port;
    private final Map<PeerKey, InetAddress> votes = RecentMap.byAge(MAX_VOTES);
    private boolean peerVotesOnly;
    private @Nullable InetAddress host;
    private AddressReach reach = AddressReach.PUBLIC;
    private long number;
    private long signedMs;
    private @Nullable SignedRecord record;

    /** @param port the port on which this pool listens, or 0 if it cannot be found */
    OwnAddress(Signer signer, LongSupplier wallClock, int port) {
        this.signer = signer;
        this.wallClock = wallClock;
        this.port = port;
    }

    /**
     * Records the address from which another pool saw this pool's request. Once peer pools have reported one, other
     * pools are ignored.
     *
     * @return whether this pool's address has changed as a result
     */
    boolean addVote(PeerKey voter, boolean isPeer, String observedHost) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(observedHost);
        if (address == null || (peerVotesOnly && !isPeer)) {
            return false;
        }
        if (isPeer && !peerVotesOnly) {
            peerVotesOnly = true;
            votes.clear();
        }
        votes.remove(voter);
        votes.put(voter, address);
        return updateAddress();
    }

    /**
     * Discards the report of a disconnected peer, which may be unable to find this pool and report again after a move.
     * If no reports remain, the current address is kept.
     *
     * @return whether this pool's address has changed as a result
     */
    boolean removeVote(PeerKey peer) {
        return votes.remove(peer) != null && !votes.isEmpty() && updateAddress();
    }

    private boolean updateAddress() {
        InetAddress elected = winner();
        if (elected.equals(host)) {
            return false;
        }
        host = elected;
        reach = AddressReach.of(elected);
        record = null;
        return true;
    }

    /**
     * Returns the most frequently reported address, preferring public addresses to private ones. The latest report
     * breaks a tie.
     */
    private InetAddress winner() {
        Comparator<InetAddress> order = Comparator.comparing(
                        (InetAddress vote) -> AddressReach.of(vote) == AddressReach.PUBLIC)
                .thenComparingInt(vote -> Collections.frequency(votes.values(), vote));
        return votes.values().stream()
                .reduce((best, vote) -> order.compare(vote, best) >= 0 ? vote : best)
                .orElseThrow();
    }

    /** Returns the scope of this pool's address, which determines the addresses that it may connect to. */
    AddressReach reach() {
        return reach;
    }

    /**
     * Ensures that the next record has a higher number than one that another pool still holds, even if the clock was
     * set back.
     */
    void advanceNumberTo(long existingNumber) {
        if (existingNumber > number) {
            number = existingNumber;
            record = null;
        }
    }

    /** Returns this pool's signed address record, or null if its address is unknown or it does not listen. */
    @Nullable
    SignedRecord record() {
        long nowMs = wallClock.getAsLong();
        if (port == 0 || host == null || reach == AddressReach.NONE) {
            return null;
        }
        if (record == null || Math.abs(nowMs - signedMs) > RENEW_INTERVAL_MS) {
            number = Math.max(number + 1, nowMs);
            signedMs = nowMs;
            record = AddressRecord.sign(signer, number, nowMs + AddressRecord.TTL_MS, host.getHostAddress(), port);
        }
        return record;
    }
}
