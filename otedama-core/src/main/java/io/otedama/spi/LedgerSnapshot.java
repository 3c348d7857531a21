package io.otedama.spi;

import io.otedama.chain.Hash256;
import io.otedama.internal.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * A pool's ledger as of one journal record, so that a restart need not replay the journal up to there.
 *
 * @param sequence the last record applied, at least 1
 * @param format the version of {@code state}; unsupported versions are not read
 * @param poolName the pool's name: 1 to {@value BootRecord#MAX_NAME_CHARS} ASCII characters
 * @param genesis the chain's genesis hash
 * @param digest the SHA-256 of {@code state}, not byte-reversed
 * @param replayFrom the record from which a restart rebuilds what the ledger lacks: header hashes, difficulties and
 *     hashrates; the ledger itself resumes after {@code sequence}
 * @param retainFrom the oldest record that a pool restored from this snapshot may read; at most {@code replayFrom}
 * @param state the serialised ledger; shared, so do not modify it
 * @param coins the ledgers of all coins ever merge-mined; empty if there are none or they were not included
 */
@SuppressWarnings("ArrayRecordComponent") // Compare snapshots by their digest instead.
public record LedgerSnapshot(
        long sequence,
        int format,
        String poolName,
        Hash256 genesis,
        Hash256 digest,
        long replayFrom,
        long retainFrom,
        byte[] state,
        List<CoinState> coins) {
    /**
     * Validates the snapshot's metadata.
     *
     * @throws IllegalArgumentException if the sequences are inconsistent or the pool name is invalid
     */
    public LedgerSnapshot {
        if (sequence < 1 || retainFrom < 1 || retainFrom > replayFrom || replayFrom > sequence + 1) {
            throw new IllegalArgumentException("inconsistent ledger snapshot of record " + sequence + ": retainFrom is "
                    + retainFrom + " and replayFrom is " + replayFrom);
        }
        if (poolName.isEmpty()
                || poolName.length() > BootRecord.MAX_NAME_CHARS
                || !poolName.chars().allMatch(c -> c < 0x80)) {
            throw new IllegalArgumentException("a pool's name has 1 to " + BootRecord.MAX_NAME_CHARS
                    + " ASCII characters, found \"" + poolName + "\"");
        }
        coins = List.copyOf(coins);
    }

    /** Creates a snapshot without merge-mined coins. */
    public LedgerSnapshot(
            long sequence,
            int format,
            String poolName,
            Hash256 genesis,
            Hash256 digest,
            long replayFrom,
            long retainFrom,
            byte[] state) {
        this(sequence, format, poolName, genesis, digest, replayFrom, retainFrom, state, List.of());
    }

    /** Returns a copy with these merge-mined ledgers, which need the journal from {@code coinsRetainFrom} on. */
    public LedgerSnapshot with(List<CoinState> coinStates, long coinsRetainFrom) {
        return new LedgerSnapshot(
                sequence,
                format,
                poolName,
                genesis,
                digest,
                replayFrom,
                Math.min(retainFrom, coinsRetainFrom),
                state,
                coinStates);
    }

    /** Returns one merge-mined coin's ledger as a snapshot of its own; empty if it is not included. */
    public Optional<LedgerSnapshot> of(String chain) {
        return coins.stream()
                .filter(coin -> coin.chain().equals(chain))
                .map(coin -> new LedgerSnapshot(
                        sequence,
                        coin.format(),
                        poolName,
                        genesis,
                        digest(coin.state()),
                        replayFrom,
                        retainFrom,
                        coin.state()))
                .findFirst();
    }

    /** Returns the SHA-256 of a ledger state, not byte-reversed. */
    public static Hash256 digest(byte[] state) {
        return Hash256.ofInternal(Sha256.of(state));
    }

    /** Returns whether the state matches the digest. */
    public boolean isIntact() {
        return digest(state).equals(digest);
    }

    @Override
    public String toString() {
        return "snapshot of record " + sequence + " of pool \"" + poolName + "\", " + state.length + " bytes, digest "
                + digest;
    }
}
