package io.otedama.node.regtest;

import static io.otedama.node.regtest.rpc.RpcError.badParameterIf;

import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.spi.PoolClock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.concurrent.TimeUnit;

/**
 * Simulates wallet encryption: the keys are usable if the wallet is not encrypted, or until the time-out of the last
 * {@code walletpassphrase}. Nothing is actually encrypted, since the keys have no value. Guarded by the chain's lock.
 */
final class WalletLock {
    private static final long MAX_SECONDS = 100_000_000;

    private final byte[] passphrase;
    private final PoolClock clock;
    private long unlockedUntilNs;
    private long unlockedUntilSeconds;

    /** @param passphrase empty for an unencrypted wallet */
    WalletLock(String passphrase, PoolClock clock) {
        this.passphrase = passphrase.getBytes(StandardCharsets.UTF_8);
        this.clock = clock;
        this.unlockedUntilNs = clock.nanoTime();
    }

    boolean isEncrypted() {
        return passphrase.length > 0;
    }

    /** Returns the Unix time in seconds until which the wallet is unlocked; 0 if it is locked. */
    long unlockedUntil() {
        return isUnlocked() ? unlockedUntilSeconds : 0;
    }

    /**
     * Unlocks the wallet for the given time.
     *
     * @throws RpcError with the daemon's error if the request is rejected
     */
    void unlock(String attempt, long seconds) {
        requireEncrypted("walletpassphrase");
        badParameterIf(seconds < 0, "Timeout cannot be negative.");
        badParameterIf(attempt.isEmpty(), "passphrase cannot be empty");
        if (!MessageDigest.isEqual(attempt.getBytes(StandardCharsets.UTF_8), passphrase)) {
            throw new RpcError(RpcError.WRONG_PASSPHRASE, "Error: The wallet passphrase entered was incorrect.");
        }
        long cappedSeconds = Math.min(seconds, MAX_SECONDS);
        unlockedUntilNs = clock.nanoTime() + TimeUnit.SECONDS.toNanos(cappedSeconds);
        unlockedUntilSeconds = TimeUnit.MILLISECONDS.toSeconds(clock.epochMillis()) + cappedSeconds;
    }

    void lock() {
        requireEncrypted("walletlock");
        unlockedUntilNs = clock.nanoTime();
    }

    void requireUnlocked() {
        if (isEncrypted() && !isUnlocked()) {
            throw new RpcError(
                    RpcError.UNLOCK_NEEDED, "Error: Please enter the wallet passphrase with walletpassphrase first.");
        }
    }

    private boolean isUnlocked() {
        return clock.nanoTime() - unlockedUntilNs < 0;
    }

    private void requireEncrypted(String method) {
        if (!isEncrypted()) {
            throw new RpcError(
                    RpcError.WRONG_ENCRYPTION_STATE,
                    "Error: running with an unencrypted wallet, but " + method + " was called.");
        }
    }
}
